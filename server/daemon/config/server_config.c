#include "server/daemon/config/server_config.h"

#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/node/core/budget.h"
#include "engine/node/core/limits_fit.h"
#include "server/client/address.h"
#include "server/daemon/config/advertise.h"
#include "server/daemon/config/daemon_rows.h"
#include "server/daemon/config/tiny_settings.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"
#include "server/tls/tls_rehearsal.h"
#include "server/yaml/config_file.h"
#include "server/yaml/config_reader.h"
#include "server/yaml/retired_names.h"

#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/statvfs.h>

#define LIMITS_MEMORY_DEFAULT_MAX ((uint64_t)1 << 30)
static const char DEFAULT_NODE[] = "n1";

struct settings {
    struct bytes text; /* of the file */
    struct config_problem problem;
};

/* `group` is where the file has the keys, or "--" for flags. */
static void apply(struct settings *settings, const char *group, const struct setting_table *table,
                  const void *texts, void *config) {
    struct setting_problem problem = {0};
    if (!settings_read(table, texts, config, &problem))
        config_refuse_setting(&settings->problem, settings->text, group, &problem);
}

/* A quarter of the node's share of memory. The store takes its own part, and some of what is
 * counted once exists in several copies. */
static uint64_t default_memory(uint64_t share) {
    uint64_t quarter = share / 4;
    if (quarter > LIMITS_MEMORY_DEFAULT_MAX)
        return LIMITS_MEMORY_DEFAULT_MAX;
    return quarter < BUDGET_BYTES_MIN ? BUDGET_BYTES_MIN : quarter;
}

/* An eighth of it, in whole mebibytes. The system's page cache holds more of the tables. */
static uint64_t default_cache(uint64_t share) {
    uint64_t mebibytes = share / 8 >> 20;
    return (mebibytes > 0 ? mebibytes : 1) << 20;
}

/* The directory may not exist yet, so its nearest ancestor counts. Returns 0 if none tells. */
static uint64_t disk_size(const char *directory) {
    char copy[PATH_MAX];
    struct statvfs disk;
    snprintf(copy, sizeof copy, "%s", directory);
    for (char *path = copy; statvfs(path, &disk) != 0; path = dirname(path)) {
        if (strcmp(path, ".") == 0 || path[strspn(path, "/")] == 0)
            return 0;
    }
    return (uint64_t)disk.f_blocks * disk.f_frsize;
}

/* A start reads all hints, so the share has a ceiling. */
static uint64_t default_hints(uint64_t disk) {
    enum { ONE_IN = 50, GIBIBYTES_MAX = 16 };
    return min_u64(max_u64(disk / ONE_IN >> 30, 1), GIBIBYTES_MAX) << 30;
}

/* Limits that the file leaves out are made to fit the memory that the node will have, which a large
 * limits.value raises. That needs no warning. */
static void apply_limits(struct settings *settings, const struct limits_texts *limits,
                         uint64_t share, struct node_config *node) {
    const struct limits_texts first = {.memory = limits->memory, .value = limits->value};
    struct buffer unsaid = {0};
    node->memory_bytes_max = default_memory(share);
    apply(settings, "limits.", &LIMITS_TABLE, &first, node);
    uint64_t memory = node->memory_bytes_max;
    limits_fit(node, &unsaid);
    node->memory_bytes_max = memory;
    buffer_deinit(&unsaid);
    apply(settings, "limits.", &LIMITS_TABLE, limits, node);
}

static void set_text(const char *text, struct bytes *bytes) {
    if (text != NULL)
        *bytes = bytes_of_text(text);
}

static void apply_members(struct server_config *config, bool discovers) {
    const struct config_file *file = config->file;
    for (uint32_t i = 0; i < file->members_count; i++)
        config->is_founder |= bytes_equal(bytes_of_text(file->members[i].name), config->node.name);
    bool is_alone = file->members_count == 0 || (discovers && !config->is_founder);
    config->node.member_count = is_alone ? 1 : file->members_count;
    config->members = memory_allocate_zeroed(config->node.member_count, sizeof config->members[0]);
    config->node.members = config->members;
    if (is_alone) {
        config->members[0] = (struct member_config){.name = config->node.name,
                                                    .address = bytes_of_text(config->listen_peers),
                                                    .client_address = bytes_of_text(config->listen),
                                                    .weight = 1};
        return;
    }
    for (uint32_t i = 0; i < file->members_count; i++) {
        const struct member_file *from = &file->members[i];
        struct member_config *to = &config->members[i];
        set_text(from->name, &to->name);
        set_text(from->address, &to->address);
        to->client_address = to->address;
        set_text(from->client_address, &to->client_address);
        set_text(from->host, &to->host);
        set_text(from->rack, &to->rack);
        set_text(from->datacentre, &to->datacentre);
        to->weight = from->weight == 0 ? 1 : from->weight;
    }
}

static void apply_keyspaces(struct settings *settings, struct server_config *config) {
    const struct config_file *file = config->file;
    bool has_default = false;
    uint32_t count = 0;
    config->keyspaces =
        memory_allocate_zeroed(file->keyspaces_count + 2, sizeof config->keyspaces[0]);
    for (uint32_t i = 0; i < file->keyspaces_count + !has_default; count = ++i) {
        struct setting_problem problem = {0};
        char group[32];
        snprintf(group, sizeof group, "keyspaces[%u].", i);
        config->keyspaces[i] = keyspace_config_default();
        if (i < file->keyspaces_count &&
            !keyspace_config_read(&config->keyspaces[i], &file->keyspaces[i], &problem))
            config_refuse_setting(&settings->problem, settings->text, group, &problem);
        has_default |= keyspace_is_default(&config->keyspaces[i]);
    }
    config->node.omits_keyspaces = file->keyspaces_count == 0;
    if (config->node.omits_keyspaces)
        config->keyspaces[count++] = keyspace_config_of_locks();
    config->node.keyspaces = config->keyspaces;
    config->node.keyspace_count = count;
}

/* Cuts the file's text into its addresses. */
static void apply_join(struct settings *settings, struct server_config *config, bool discovers) {
    struct cluster_access *join = &config->join;
    char *left = config->file->join, host[ADDRESS_TEXT_SIZE];
    int port;
    for (const char *address; (address = strsep(&left, " ")) != NULL;) {
        if (discovers)
            config_refuse(&settings->problem, settings->text, "join",
                          "--discover joins by itself: leave this key out");
        else if (!address_split(address, host, &port))
            config_refuse(&settings->problem, settings->text, "join",
                          "'%s' is not an address: write HOST:PORT, or a list of them", address);
        else if (join->count == CLUSTER_ADDRESSES_MAX)
            config_refuse(&settings->problem, settings->text, "join", "has more than %d addresses",
                          CLUSTER_ADDRESSES_MAX);
        else
            join->addresses[join->count++] = address;
    }
}

static const char *first_of(const char *first, const char *second, const char *third) {
    return first != NULL ? first : second != NULL ? second : third;
}

static void apply_log_style(struct server_config *config,
                            const struct server_overrides *overrides) {
    config->log.is_json = config->log_format == LOG_FORMAT_JSON;
    snprintf(config->log.node, sizeof config->log.node, "%s",
             config->file != NULL ? first_of(overrides->node, config->file->node, DEFAULT_NODE)
                                  : first_of(overrides->node, "", NULL));
}

static void apply_all(struct settings *settings, struct server_config *config,
                      const struct server_overrides *overrides) {
    const struct config_file *file = config->file;
    struct node_config *node = &config->node;
    node_config_default(node);
    retired_names_warn(settings->problem.unmet_retired, &config->warnings);
    node->cluster = bytes_of_text(first_of(file->cluster, "dunlin", NULL));
    node->name = bytes_of_text(first_of(overrides->node, file->node, DEFAULT_NODE));
    apply(settings, "", &GENERAL_TABLE, &file->general, node);
    apply(settings, "--", &GENERAL_TABLE, &overrides->general, node);
    node->omits_scripts = file->general.scripts == NULL;
    config->sizes = overrides->sizes;
    if (config->sizes.memory == 0)
        config->sizes = (struct machine_sizes){machine_memory(), disk_size(config->directory)};
    uint64_t share = server_config_share(config, config->sizes.memory);
    node->store.cache_bytes = default_cache(share);
    apply(settings, "store.", &STORE_TABLE, &file->store, &node->store);
    apply(settings, "--", &STORE_TABLE, &overrides->store, &node->store);
    apply(settings, "timing.", &TIMING_TABLE, &file->timing, node);
    node->hint_bytes_max = default_hints(config->sizes.volume);
    apply_limits(settings, &file->limits, share, node);
    if (file->limits.memory == NULL)
        limits_fit(node, &config->warnings);
    limits_fit_values(node, &config->warnings);
    tiny_settings_warn(node, &config->warnings);
    apply_members(config, overrides->discover != NULL);
    advertise_apply(config);
    apply_join(settings, config, overrides->discover != NULL);
    apply_keyspaces(settings, config);
}

/* What is only wrong together: "limits.memory: must be at least ...". */
static void check_whole(struct settings *settings, const struct node_config *node) {
    struct buffer sentence = {0};
    if (!settings->problem.found && !node_config_is_valid(node, &sentence)) {
        buffer_put_u8(&sentence, 0);
        char *key = (char *)sentence.data, *end = strstr(key, ": ");
        CHECK(end != NULL);
        *end = 0;
        config_refuse(&settings->problem, settings->text, key, "%s", end + 2);
    }
    buffer_deinit(&sentence);
}

/* A node that dials nobody with TLS still starts: it may have less demanding clients. */
static void check_handshake(struct settings *settings, struct server_config *config) {
    struct tls_config *tls = &config->tls;
    struct buffer why = {0};
    if (settings->problem.found || tls->context == NULL || tls_rehearse(tls->context, &why))
        return;
    if (config->node.member_count > 1 && tls->settings.peers != TLS_PEERS_ACCEPT)
        config_refuse(&settings->problem, settings->text, "tls", "%.*s", (int)why.size,
                      (const char *)why.data);
    else
        append_format(&config->warnings, "tls: %.*s\n", (int)why.size, (const char *)why.data);
    tls->fails_handshakes = true;
    buffer_deinit(&why);
}

/* A flag has no line; it is the key with other dashes. */
static void tell(const struct config_problem *found, const char *path, struct buffer *problem) {
    if (path != NULL && strncmp(found->key, "--", 2) != 0) {
        config_problem_append(found, path, problem);
        return;
    }
    for (const char *at = found->key; *at != 0; at++)
        buffer_put_u8(problem, *at == '_' ? '-' : (uint8_t)*at);
    text_append(problem, ": ");
    text_append(problem, found->why);
}

/* Like the file's other paths, so that the working directory does not choose the data. */
static void resolve_directory(struct server_config *config, const char *path) {
    const char *given = config->file->directory, *slash = path == NULL ? NULL : strrchr(path, '/');
    if (slash == NULL || config->directory != given || given[0] == '/' || given[0] == 0)
        return;
    append_format(&config->resolved_directory, "%.*s%s", (int)(slash + 1 - path), path, given);
    buffer_put_u8(&config->resolved_directory, 0);
    config->directory = (const char *)config->resolved_directory.data;
}

bool server_config_load(struct server_config *config, const char *path,
                        const struct server_overrides *overrides, struct buffer *problem) {
    struct settings settings = {0};
    struct buffer text = {0};
    memset(config, 0, sizeof *config);
    if (path == NULL)
        text_append(&text, "{}");
    if (path == NULL || config_read_text(path, CONFIG_FILE_MEBIBYTES_MAX, &text, &settings.problem))
        config->file = config_file_load(buffer_bytes(&text), &settings.problem);
    settings.text = buffer_bytes(&text);
    daemon_rows_apply(config, overrides, settings.text, &settings.problem);
    apply_log_style(config, overrides);
    if (config->file != NULL) {
        resolve_directory(config, path);
        apply_all(&settings, config, overrides);
        config_secrets_apply(config, overrides, path, settings.text, &settings.problem);
        check_whole(&settings, &config->node);
        const struct tls_config_source tls = {path, settings.text, &config->file->tls,
                                              &overrides->tls, config->node.name};
        tls_config_load(&config->tls, &tls, &settings.problem);
        check_handshake(&settings, config);
    }
    buffer_deinit(&text);
    if (!settings.problem.found)
        return true;
    tell(&settings.problem, path, problem);
    struct log_style log = config->log;
    server_config_deinit(config);
    config->log = log;
    return false;
}

void server_config_deinit(struct server_config *config) {
    if (config->file != NULL)
        config_file_free(config->file);
    arena_deinit(&config->secrets.memory);
    tls_context_close(config->tls.context);
    memory_release(config->members);
    memory_release(config->keyspaces);
    buffer_deinit(&config->warnings);
    buffer_deinit(&config->announced);
    buffer_deinit(&config->resolved_directory);
    buffer_deinit(&config->map);
    free(config->cluster);
    memset(config, 0, sizeof *config);
}
