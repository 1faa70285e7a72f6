/* KEYS pattern, and FLUSHDB and FLUSHALL [ASYNC | SYNC]: all keys of the cluster that the user may
 * access. */
#include "engine/node/client/command_internal.h"
#include "engine/node/client/glob.h"
#include "engine/node/client/key_walk.h"

void command_keys(struct session *session, const struct call *call) {
    if (call->words[1].size > GLOB_BYTES_MAX) {
        session_reply_error(session, call->slot, "ERR the pattern is too long");
        return;
    }
    key_walk_begin(session, call,
                   &(struct walk_plan){.purpose = WALK_KEYS,
                                       .pattern = call->words[1],
                                       .count = KEY_WALK_PAGE_KEYS});
}

void command_put_found(struct session *session, const struct call *call,
                       const struct operation_result *result, struct buffer *out) {
    (void)call, (void)result;
    key_walk_put_found(session, out);
}

/* A flush is not atomic. Null when every keyspace that it would reach accepts that. */
static const struct keyspace_config *find_refusing(const struct session *session,
                                                   struct bytes pattern) {
    uint32_t reached = key_walk_keyspaces(session, pattern);
    for (uint32_t i = 0; i < session->config->keyspace_count; i++) {
        const struct keyspace_config *keyspace = &session->config->keyspaces[i];
        if ((reached >> i & 1) != 0 && !keyspace_allows_best_effort(keyspace))
            return keyspace;
    }
    return NULL;
}

static void refuse(struct session *session, const struct call *call,
                   const struct keyspace_config *keyspace) {
    struct buffer *out = session_open_reply(session, call->slot);
    resp_open_error(out, "REFUSED nothing was written: a flush is not atomic, and keyspace ");
    resp_append_clean(out, keyspace->name, NODE_NAME_MAX);
    text_append(out, " refuses that. Flush as a user whose `keys` leave it out, or give it "
                     "`atomicity: best_effort`");
    resp_close_error(out);
    session_close_reply(session, call->slot);
}

/* ASYNC answers at the end too: in Redis, no read finds a key once the reply has come. */
void command_flush(struct session *session, const struct call *call) {
    struct walk_plan plan = {
        .purpose = WALK_FLUSH, .pattern = bytes_of_text("*"), .count = KEY_WALK_PAGE_KEYS};
    bool has_mode = call->count == 2 && (command_word_is(call->words[1], "ASYNC") ||
                                         command_word_is(call->words[1], "SYNC"));
    if (call->count > 1 && !has_mode) {
        session_reply_error(session, call->slot, "ERR syntax error");
        return;
    }
    const struct keyspace_config *refusing = find_refusing(session, plan.pattern);
    if (refusing != NULL) {
        refuse(session, call, refusing);
        return;
    }
    node_log_administration(session->node,
                            &(struct administration){.user = session->user->name,
                                                     .remote = buffer_bytes(&session->remote),
                                                     .text = bytes_of_text(call->command->name)});
    key_walk_begin(session, call, &plan);
}
