#include "server/daemon/join/founding_watch.h"

#include "engine/base/text.h"
#include "server/files/whole_file.h"
#include "server/offline/mark_file.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* `dunlin init` writes one ticket, beside the first founder's file. Whichever founder starts first
 * takes it, so that none is left over for a late one. */
static bool find_ticket(const struct server_config *config, const char *path,
                        char ticket[PATH_MAX]) {
    (void)snprintf(ticket, PATH_MAX, "%s" FOUNDING_TICKET, path);
    if (access(ticket, F_OK) == 0)
        return true;
    const char *slash = strrchr(path, '/');
    struct bytes first = config->members[0].name;
    (void)snprintf(ticket, PATH_MAX, "%.*s%.*s.yaml" FOUNDING_TICKET,
                   slash == NULL ? 0 : (int)(slash + 1 - path), path, (int)first.size,
                   (const char *)first.data);
    return config->is_founder && config->join.count == 0 && access(ticket, F_OK) == 0;
}

/* The mark comes first, so that a crash loses neither. A ticket that cannot be removed would found
 * again and again, so it does not count. */
bool founding_use_ticket(const struct server_config *config, const char *path,
                         struct buffer *problem) {
    char ticket[PATH_MAX];
    if (path == NULL || !find_ticket(config, path, ticket))
        return true;
    bool was_marked = mark_file_is_set(config->directory);
    if (!was_marked && !mark_file_set(config->directory, problem))
        return false;
    if ((unlink(ticket) == 0 && whole_file_sync_name(ticket)) || was_marked ||
        mark_file_remove(config->directory))
        return true;
    append_format(problem, "cannot write in %s: %s", config->directory, strerror(errno));
    return false;
}

/* A node that has a map from a member joins, whatever its file says. */
bool founding_is_allowed(const struct server_config *config) {
    return config->map.size == 0 &&
           (config->founding == FOUNDING_ALWAYS || mark_file_is_set(config->directory));
}

bool founding_watch_finds_mark(const struct server_config *config, const struct node *node) {
    return node_awaits_mark(node) && mark_file_is_set(config->directory);
}

static void append_absolute(struct buffer *to, const char *path) {
    char whole[PATH_MAX];
    append_shell_word(to, realpath(path, whole) != NULL ? whole : path);
}

/* The command needs no file, secret or working directory, so it works in any shell on this host. */
static void advise(const struct server_config *config) {
    struct buffer command = {0};
    append_absolute(&command, "/proc/self/exe");
    text_append(&command, " serve --found --dir ");
    append_absolute(&command, config->directory);
    note_report(NOTE_WARNING,
                "serves no key: it has no data, and has met no member that has any. If its "
                "cluster exists, mount the volumes and restart, or %s. To found a new cluster, "
                "run this once, for one node only: %.*s",
                config->node.member_count > 1 || config->map.size > 0
                    ? "start the other members"
                    : "add `join: HOST:PORT` with another member to its file",
                (int)command.size, (const char *)command.data);
    buffer_deinit(&command);
}

void founding_watch_follow(struct founding_watch *watch, const struct server_config *config,
                           const struct node *node) {
    if (!watch->has_advised && node_awaits_mark(node)) {
        watch->has_advised = true;
        advise(config);
    }
    watch->is_done = node_is_durably_confirmed(node);
    if (watch->is_done && !mark_file_remove(config->directory))
        note_report(NOTE_WARNING, "cannot remove the founding mark in %s: %s", config->directory,
                    strerror(errno));
}
