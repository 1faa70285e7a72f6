/* SIGHUP: reads the file and all that it names again. Everything is checked before anything is
 * applied, and applying cannot fail, so the node has either the old settings or the new ones. */
#include "server/daemon/config/client_limit.h"
#include "server/daemon/config/compared_settings.h"
#include "server/daemon/config/config_changes.h"
#include "server/daemon/config/config_check.h"
#include "server/daemon/host/host_internal.h"
#include "server/daemon/system/service_manager.h"
#include "server/log/notes.h"
#include "server/text/quoting.h"

#include "engine/base/text.h"

#include <sys/stat.h>

static void log_line(enum note_level level, const char *words, struct bytes more) {
    struct buffer line = {0};
    text_append(&line, words);
    append_one_line(&line, more);
    note_print(level, buffer_bytes(&line));
    buffer_deinit(&line);
}

/* A pipe has been read to its end, and would look like a file without a password. */
static bool can_read_again(const char *path, struct buffer *problem) {
    struct stat status;
    if (path == NULL || stat(path, &status) != 0 || S_ISREG(status.st_mode))
        return true;
    append_format(problem, "%s is not a regular file", path);
    return false;
}

/* As the next start would see the file, if the machine's memory and volume had not changed. */
static bool check_for_restart(const struct host_source *source, struct buffer *keys,
                              struct buffer *problem) {
    struct server_config config;
    struct server_overrides overrides = *source->overrides;
    overrides.sizes = source->started->sizes;
    if (!server_config_load(&config, source->path, &overrides, problem))
        return false;
    bool is_own = bytes_equal(config.node.name, source->started->node.name);
    if (is_own)
        config_changes_append(source->started, &config, keys);
    else
        append_format(problem, "the file is that of another node, %.*s", (int)config.node.name.size,
                      (const char *)config.node.name.data);
    bool is_valid = is_own && config_check(&config, NULL, problem);
    server_config_deinit(&config);
    return is_valid;
}

/* The node keeps its addresses. Those decide whether it may do without a password. */
static bool load_for_now(const struct host_source *source, struct server_config *config,
                         struct buffer *problem) {
    struct server_overrides overrides = *source->overrides;
    overrides.listen = source->started->listen;
    overrides.listen_peers = source->started->listen_peers;
    return server_config_load(config, source->path, &overrides, problem);
}

static bool choose_client_limit(const struct host *host, const struct server_config *config,
                                struct descriptor_shares *shares, struct buffer *problem) {
    const struct client_demand demand = {.wanted = config->node.clients_max,
                                         .connected =
                                             host->client_count + host->queued.sockets.count,
                                         .loop_descriptors = host->loop_descriptors};
    return client_limit_choose(&host->source.started->node, demand, shares, problem);
}

static void apply(struct host *host, const struct server_config *config,
                  struct descriptor_shares shares) {
    notes_set_style(&config->log);
    notes_set_level(config->node.note_level);
    struct buffer compared = {0};
    compared_settings_append(&compared, host->source.started, config);
    struct node_config node = config->node;
    node.compared = buffer_bytes(&compared);
    node.clients_max = host->clients_max = shares.clients;
    store_directory_limit(&host->directory, shares.files);
    host_step(host, &(struct event){.kind = EVENT_RELOAD, .config = &node});
    buffer_deinit(&compared);
    host_tls_configure(host, &config->tls);
    log_line(NOTE_INFO, "has reloaded its configuration", (struct bytes){0});
}

void host_reload(struct host *host) {
    struct buffer problem = {0}, keys = {0};
    struct server_config config;
    struct descriptor_shares shares;
    bool is_loaded = can_read_again(host->source.path, &problem) &&
                     check_for_restart(&host->source, &keys, &problem) &&
                     load_for_now(&host->source, &config, &problem);
    host->report.reload_failed =
        !is_loaded || !choose_client_limit(host, &config, &shares, &problem);
    if (host->report.reload_failed) {
        log_line(NOTE_ERROR, "cannot reload, and keeps the old settings: ", buffer_bytes(&problem));
    } else {
        apply(host, &config, shares);
        if (keys.size > 0)
            log_line(NOTE_WARNING,
                     "these settings have changed, and need a restart: ", buffer_bytes(&keys));
        if (keys.size > 0 && memmem(keys.data, keys.size, "keyspaces", strlen("keyspaces")) != NULL)
            log_line(NOTE_WARNING,
                     "only a command changes keyspaces. Before the restart, run the one that "
                     "`dunlin serve --check` prints",
                     (struct bytes){0});
    }
    if (is_loaded)
        server_config_deinit(&config);
    service_manager_reloaded(host->report.reload_failed, buffer_bytes(&problem));
    buffer_deinit(&problem);
    buffer_deinit(&keys);
}
