#include "server/daemon/join/sole_founder.h"

#include "engine/base/text.h"
#include "engine/node/peers/settings_match.h"
#include "engine/store/store.h"
#include "server/client/address.h"
#include "server/daemon/join/map_copy.h"
#include "server/files/store_directory.h"
#include "server/files/whole_file.h"
#include "server/text/quoting.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#define FOUNDED "founded"
#define MUST_JOIN "must-join"
#define ASIDE "before-join/"

struct path {
    char text[PATH_MAX];
};

static struct path path_of(const struct server_config *config, const char *folder,
                           const char *name) {
    struct path path;
    (void)snprintf(path.text, sizeof path.text, "%s/%s%s", config->directory, folder, name);
    return path;
}

static bool has_marker(const struct server_config *config, const char *name) {
    return access(path_of(config, "", name).text, F_OK) == 0;
}

static bool set_marker(const struct server_config *config, const char *name, bool is_set) {
    struct path path = path_of(config, "", name);
    if (is_set)
        return whole_file_replace(path.text, bytes_of_text(""), 0640);
    return unlink(path.text) == 0 ? whole_file_sync_name(path.text) : errno == ENOENT;
}

static bool is_alone(const struct server_config *config) {
    return config->node.member_count == 1 && config->map.size == 0;
}

/* Under the directory's lock, so never beside a running node. */
static bool change_directory(const struct server_config *config,
                             bool (*change)(const struct server_config *), struct buffer *problem) {
    struct store_directory directory;
    if (!store_directory_open(&directory, config->directory, problem))
        return false;
    bool is_done = change(config);
    if (!is_done)
        append_format(problem, "cannot write in %s: %s", config->directory, strerror(errno));
    store_directory_close(&directory);
    return is_done;
}

/* --- the store's files ------------------------------------------------------------------------ */

struct store_names {
    struct dirent **items;
    int count; /* negative, with errno, when the directory cannot be read */
};

static int is_of_store(const struct dirent *entry) {
    struct file_id file;
    uint32_t checkpoint;
    return file_parse(entry->d_name, &file) || checkpoint_parse(entry->d_name, &checkpoint);
}

static struct store_names list_store(const struct server_config *config) {
    struct store_names names = {0};
    names.count = scandir(config->directory, &names.items, is_of_store, NULL);
    return names;
}

static void free_names(struct store_names *names) {
    for (int i = 0; i < names->count; i++)
        free(names->items[i]);
    free(names->items);
}

/* The start itself reports a directory that cannot be read. */
static bool lacks_store(const struct server_config *config) {
    struct store_names names = list_store(config);
    bool lacks = names.count == 0 || (names.count < 0 && errno == ENOENT);
    free_names(&names);
    return lacks;
}

/* --- founding --------------------------------------------------------------------------------- */

static bool mark_founded(const struct server_config *config) {
    return (!lacks_store(config) || map_copy_write(config->directory, NULL)) &&
           set_marker(config, FOUNDED, true) && set_marker(config, MUST_JOIN, false);
}

bool sole_founder_found(const struct server_config *config, struct buffer *problem) {
    return change_directory(config, mark_founded, problem);
}

/* A node that listens on loopback may still be reached through a proxy, at the address it gives. */
static bool has_only_local_peers(const struct server_config *config) {
    struct bytes own = config->node.members[0].address;
    char address[ADDRESS_TEXT_SIZE + 16];
    (void)snprintf(address, sizeof address, "%.*s", (int)own.size, (const char *)own.data);
    return address_is_loopback(config->listen_peers) && address_is_loopback(address);
}

static bool may_found(const struct server_config *config) {
    return config->founding == FOUNDING_ALWAYS || has_marker(config, FOUNDED) ||
           (config->founding == FOUNDING_LOOPBACK && has_only_local_peers(config));
}

bool sole_founder_may_start(const struct server_config *config, struct buffer *problem) {
    if (!is_alone(config))
        return true;
    if (has_marker(config, MUST_JOIN))
        text_append(
            problem,
            "this node started empty, and was then dialled by a member that it does not know");
    else if (!may_found(config) && lacks_store(config))
        append_format(problem, "%s holds no data", config->directory);
    else
        return true;
    text_append(problem, ". If the node has lost its disk, add `join: HOST:PORT` with another "
                         "member to its file. Only if it is to be a cluster of its own, run this "
                         "command once with --found, as the node's user");
    return false;
}

/* --- refusing, and rejoining ------------------------------------------------------------------ */

void sole_founder_watch(const struct server_config *config, const struct node *node,
                        bool *was_refusing) {
    if (!is_alone(config) || node_phase(node) != NODE_SERVING)
        return;
    /* A node that started with keys has not just lost its disk, whatever a peer claims. */
    const struct store *store = node_store(node);
    bool refuses = node_map_version(node) == 1 && settings_match_refusal(node) != NULL &&
                   (*was_refusing || store_was_born(store) || store_count_total(store) == 0);
    if (refuses != *was_refusing && !set_marker(config, MUST_JOIN, refuses))
        note_report(NOTE_ERROR, "cannot update %s/" MUST_JOIN ": %s", config->directory,
                    strerror(errno));
    *was_refusing = refuses;
}

/* The marker goes last, so the next start completes what a crash has interrupted. */
static bool set_store_aside(const struct server_config *config) {
    if (mkdir(path_of(config, ASIDE, "").text, 0750) != 0 && errno != EEXIST)
        return false;
    struct store_names names = list_store(config);
    bool is_done = names.count >= 0;
    for (int i = 0; is_done && i < names.count; i++) {
        struct path from = path_of(config, "", names.items[i]->d_name);
        struct path to = path_of(config, ASIDE, names.items[i]->d_name);
        is_done = rename(from.text, to.text) == 0 && whole_file_sync_name(to.text) &&
                  whole_file_sync_name(from.text);
    }
    free_names(&names);
    return is_done && set_marker(config, FOUNDED, false) && set_marker(config, MUST_JOIN, false);
}

bool sole_founder_rejoin(const struct server_config *config, struct buffer *problem) {
    if (config->map.size == 0 || !has_marker(config, MUST_JOIN))
        return true;
    note_report(NOTE_WARNING,
                "what this node stored while it was alone is not part of the "
                "cluster: it moves to %s/" ASIDE,
                config->directory);
    return change_directory(config, set_store_aside, problem);
}
