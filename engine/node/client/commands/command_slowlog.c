/* SLOWLOG, which shows slowlog.h. */
#include "engine/node/client/commands/command_internal.h"

enum { ENTRIES_SHOWN = 10 };

/* SLOWLOG GET [count]: the newest first. Arguments are keys and values, which the right `admin`
 * alone does not give away. */
static void put_entries(const struct session *session, const struct call *call,
                        struct buffer *out) {
    const struct slowlog *log = &session->stats->slowlog;
    bool reads_all = (session->user->rights & RIGHT_READ) != 0 && user_has_every_key(session->user);
    int64_t wanted = ENTRIES_SHOWN;
    if (call->count == 3 && (!text_parse_i64(call->words[2], &wanted) || wanted < -1)) {
        resp_put_error(out, "ERR count should be greater than or equal to -1");
        return;
    }
    uint32_t all = log->ring.count;
    uint32_t count = wanted == -1 || wanted > all ? all : (uint32_t)wanted;
    resp_put_array(out, count);
    for (uint32_t i = 1; i <= count; i++) {
        const struct slowlog_entry *entry = &log->ring.items[(log->oldest + all - i) % all];
        resp_put_array(out, 6);
        resp_put_integer(out, (int64_t)entry->id);
        resp_put_integer(out, (int64_t)entry->wall_seconds);
        resp_put_integer(out, (int64_t)entry->microseconds);
        slowlog_put_excerpt(out, buffer_bytes(&entry->excerpt), reads_all);
        resp_put_bulk(out, buffer_bytes(&entry->client_address));
        resp_put_bulk(out, buffer_bytes(&entry->client_name));
    }
}

static void put_help(struct buffer *out) {
    static const char *const LINES[] = {
        "SLOWLOG shows commands that took at least timing.slowlog_after. Subcommands:",
        "GET [<count>]",
        "    The newest entries: 10 by default, all for -1. Each has its id, the time of day,",
        "    its duration in microseconds, the command, and the client's address and name.",
        "LEN",
        "    The number of entries.",
        "RESET",
        "    Removes all entries.",
        "HELP",
        "    This text.",
    };
    resp_put_array(out, sizeof LINES / sizeof LINES[0]);
    for (size_t i = 0; i < sizeof LINES / sizeof LINES[0]; i++)
        resp_put_status(out, LINES[i]);
}

void command_slowlog(struct session *session, const struct call *call, struct buffer *out) {
    struct slowlog *log = &session->stats->slowlog;
    struct bytes what = call->words[1];
    command_stats_settle(session->stats, node_now(session->node));
    if (command_word_is(what, "GET") && call->count <= 3) {
        put_entries(session, call, out);
    } else if (command_word_is(what, "LEN") && call->count == 2) {
        resp_put_integer(out, log->ring.count);
    } else if (command_word_is(what, "RESET") && call->count == 2) {
        slowlog_reset(log);
        resp_put_status(out, "OK");
    } else if (command_word_is(what, "HELP") && call->count == 2) {
        put_help(out);
    } else {
        command_put_unknown_subcommand(out, call);
    }
}
