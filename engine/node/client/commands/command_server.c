/* Commands about this node: CONFIG INFO TIME WAIT. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/commands/key_walk.h"
#include "engine/node/client/failover/sentinel.h"
#include "engine/node/client/metrics/metrics.h"
#include "engine/redis/glob.h"

enum { SETTINGS_MAX = 32 };

/* What CONFIG GET shows: the names that tools ask a Redis for, and Dunlin's own limits. */
struct setting {
    const char *name;
    const char *text; /* null: the number */
    uint64_t number;
};

static const char *fsync_policy(enum store_sync sync) {
    switch (sync) {
    case STORE_SYNC_ALWAYS:
        return "always";
    case STORE_SYNC_INTERVAL:
        return "everysec";
    case STORE_SYNC_NEVER:
        return "no";
    }
    CHECK_UNREACHABLE("each policy has its name");
}

/* Rounded up, because 0 means never. */
static uint64_t whole_seconds(struct duration time) {
    uint64_t second = duration_of_seconds(1).nanoseconds;
    return time.nanoseconds / second + (time.nanoseconds % second != 0);
}

static uint32_t collect_settings(const struct session *session,
                                 struct setting settings[SETTINGS_MAX]) {
    const struct node_config *config = session->config;
    const struct setting all[] = {
        {"appendfsync", fsync_policy(config->store.sync), 0},
        {"appendonly", "yes", 0},
        {"client-output-bytes-max", NULL, config->client_output_bytes_max},
        {"cluster-enabled", "yes", 0},
        {"databases", NULL, session->config->databases},
        {"hint-bytes-max", NULL, config->hint_bytes_max},
        {"key-bytes-max", NULL, config->key_bytes_max},
        {"maxclients", NULL, config->clients_max},
        {"maxmemory", NULL,
         config->memory_bytes_max + config->store.memtable_bytes + config->store.cache_bytes},
        {"maxmemory-policy", "noeviction", 0},
        {"memory-bytes-max", NULL, config->memory_bytes_max},
        {"pipeline-max", NULL, config->pipeline_max},
        {"proto-max-bulk-len", NULL, config->value_bytes_max},
        {"requests-max", NULL, config->requests_max},
        {"save", "", 0},
        {"slowlog-log-slower-than", NULL, config->slowlog_after.nanoseconds / 1000},
        {"slowlog-max-len", NULL, config->slowlog_max},
        {"sync-interval-ms", NULL, config->store.sync_interval.nanoseconds / 1000000},
        {"tcp-keepalive", NULL, whole_seconds(config->tcp_keepalive)},
        {"timeout", NULL, whole_seconds(config->client_idle_timeout)},
        {"value-bytes-max", NULL, config->value_bytes_max},
    };
    static_assert(sizeof all / sizeof all[0] <= SETTINGS_MAX, "every setting has room");
    memcpy(settings, all, sizeof all);
    return sizeof all / sizeof all[0];
}

static bool is_asked_for(const struct call *call, const char *name) {
    for (uint32_t i = 2; i < call->count; i++) {
        if (glob_matches(call->words[i], bytes_of_text(name), true))
            return true;
    }
    return false;
}

static void put_settings(struct session *session, const struct call *call, struct buffer *out) {
    struct setting settings[SETTINGS_MAX];
    uint32_t count = collect_settings(session, settings);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (is_asked_for(call, settings[i].name))
            settings[kept++] = settings[i];
    }
    resp_put_map(out, session->protocol, kept);
    for (uint32_t i = 0; i < kept; i++) {
        resp_put_text(out, settings[i].name);
        if (settings[i].text != NULL)
            resp_put_text(out, settings[i].text);
        else
            resp_put_number_text(out, settings[i].number);
    }
}

void command_config(struct session *session, const struct call *call, struct buffer *out) {
    if (command_word_is(call->words[1], "GET") && call->count >= 3)
        put_settings(session, call, out);
    else if (command_word_is(call->words[1], "SET") || command_word_is(call->words[1], "REWRITE"))
        command_put_lack(session, call->command,
                         "CONFIG SET is not offered: settings stand in the configuration file "
                         "of the node",
                         out);
    else
        command_put_unknown_subcommand(out, call);
}

void command_time(struct session *session, const struct call *call, struct buffer *out) {
    (void)call;
    uint64_t milliseconds = node_wall(session->node).milliseconds;
    resp_put_array(out, 2);
    resp_put_number_text(out, milliseconds / 1000);
    resp_put_number_text(out, milliseconds % 1000 * 1000);
}

/* Every write was acknowledged by so many replicas before its reply went out, so there is nothing
 * to wait for. The node knows no more than that. The count leaves out one replica, which takes the
 * place of the master. */
void command_wait(struct session *session, const struct call *call, struct buffer *out) {
    uint64_t replicas;
    uint64_t timeout;
    if (!text_parse_u64(call->words[1], &replicas) || !text_parse_u64(call->words[2], &timeout)) {
        resp_put_error(out, "ERR value is not an integer or out of range");
        return;
    }
    if (session->write_copies == 0)
        session->write_copies = command_copies_of_write(session, (struct bytes){0});
    session->was_waited_for = true;
    resp_put_integer(out, session->write_copies > 0 ? session->write_copies - 1 : 0);
}

void command_put_own_info(struct session *session, const struct call *call, struct buffer *out) {
    metrics_for_info(session->node, sentinel_role(session), call, &session->scratch);
    resp_put_verbatim(out, session->protocol, buffer_bytes(&session->scratch));
}

/* Any other INFO asks no other node, because operators need it most when those do not answer. */
bool command_info_walks(const struct session *session, const struct call *call) {
    return call->count == 2 && command_word_is(call->words[1], "KEYSPACE") &&
           (session->user->rights & RIGHT_READ) != 0;
}

void command_info(struct session *session, const struct call *call) {
    if (command_info_walks(session, call)) {
        key_walk_begin(
            session, call,
            &(struct walk_plan){.purpose = WALK_COUNT,
                                .pattern = bytes_of_text("*"),
                                .databases = DATABASES_ALL & ~session->user->denied_databases,
                                .count = KEY_WALK_PAGE_KEYS,
                                .only = master_share_of(session, SHARE_FOR_COUNT)});
        return;
    }
    command_put_own_info(session, call, session_open_reply(session, call->slot));
    session_close_reply(session, call->slot);
}

void command_put_key_counts(struct session *session, const struct call *call,
                            const struct operation_result *result, struct buffer *out) {
    (void)call, (void)result;
    struct buffer *text = &session->scratch;
    buffer_clear(text);
    text_append(text, "# Keyspace\r\n");
    for (uint32_t database = 0; database < DATABASES_MAX; database++) {
        uint64_t count = key_walk_found_count(session, (uint8_t)database);
        if (count == 0)
            continue;
        text_append(text, "db");
        text_append_u64(text, database);
        text_append(text, ":keys=");
        text_append_u64(text, count);
        text_append(text, ",expires=0,avg_ttl=0\r\n");
    }
    resp_put_verbatim(out, session->protocol, buffer_bytes(text));
}
