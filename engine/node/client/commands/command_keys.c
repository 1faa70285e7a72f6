/* KEYS pattern, DBSIZE [HELD], and FLUSHDB and FLUSHALL [ASYNC | SYNC]: all keys of the cluster
 * that the user may access, but see master_share.h. With HELD, DBSIZE counts only this node's. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/commands/key_walk.h"
#include "engine/redis/glob.h"

void command_keys(struct session *session, const struct call *call) {
    if (call->words[1].size > GLOB_BYTES_MAX) {
        session_reply_error(session, call->slot, "ERR the pattern is too long");
        return;
    }
    key_walk_begin(session, call,
                   &(struct walk_plan){.purpose = WALK_KEYS,
                                       .pattern = call->words[1],
                                       .databases = 1U << session->database,
                                       .count = KEY_WALK_PAGE_KEYS});
}

void command_put_found(struct session *session, const struct call *call,
                       const struct operation_result *result, struct buffer *out) {
    (void)call, (void)result;
    key_walk_put_found(session, out);
}

bool command_dbsize_walks(const struct call *call) {
    return call->count == 1;
}

void command_put_own_size(struct session *session, const struct call *call, struct buffer *out) {
    int64_t held = store_count_total(node_store(session->node));
    if (call->count == 2 && command_word_is(call->words[1], "HELD"))
        resp_put_integer(out, held < 0 ? 0 : held);
    else
        resp_put_error(out, "ERR syntax error");
}

void command_dbsize(struct session *session, const struct call *call) {
    if (command_dbsize_walks(call)) {
        call->slot->detail = session->database;
        key_walk_begin(session, call,
                       &(struct walk_plan){.purpose = WALK_COUNT,
                                           .databases = 1U << session->database,
                                           .pattern = bytes_of_text("*"),
                                           .count = KEY_WALK_PAGE_KEYS,
                                           .only = master_share_of(session, SHARE_FOR_COUNT)});
        return;
    }
    command_put_own_size(session, call, session_open_reply(session, call->slot));
    session_close_reply(session, call->slot);
}

void command_put_key_count(struct session *session, const struct call *call,
                           const struct operation_result *result, struct buffer *out) {
    (void)result;
    resp_put_integer(out, (int64_t)key_walk_found_count(session, (uint8_t)call->slot->detail));
}

/* A flush is not atomic. Null when every keyspace that it would reach accepts that. */
static const struct keyspace_config *find_refusing(const struct session *session,
                                                   const struct walk_plan *plan) {
    uint32_t reached = key_walk_keyspaces(session, plan);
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
    text_append(
        out, " refuses that. Flush as a user whose `keys` leave it out, or give it "
             "`survives_flush: true` to keep its keys, or `atomicity: best_effort` to flush them");
    resp_close_error(out);
    session_close_reply(session, call->slot);
}

/* The fewest replicas that one of its deletes waits for. */
static uint8_t copies_of_flush(const struct session *session, uint32_t keyspaces) {
    uint32_t copies = node_ring(session->node)->owners;
    for (uint32_t i = 0; i < session->config->keyspace_count; i++) {
        if ((keyspaces >> i & 1) != 0 && session->config->keyspaces[i].w < copies)
            copies = session->config->keyspaces[i].w;
    }
    return (uint8_t)copies;
}

static void submit_flush(struct session *session, const struct call *call,
                         const struct walk_plan *plan) {
    struct buffer patterns = {0};
    for (uint32_t i = 0; i < session->user->pattern_count; i++)
        buffer_put_bytes(&patterns, session->user->patterns[i]);
    struct operation flush = session_operation(OPERATION_FLUSH, (struct bytes){0});
    flush.value = buffer_bytes(&patterns);
    flush.databases = plan->databases & ~session->user->denied_databases;
    flush.keyspaces = key_walk_keyspaces(session, plan);
    call->slot->detail = copies_of_flush(session, flush.keyspaces);
    session_submit(session, call->sequence, 0, &flush);
    buffer_deinit(&patterns);
}

void command_put_partial_flush(struct buffer *out, const struct operation_result *result) {
    enum { REASON_SHOWN_BYTES = 256 };
    resp_open_error(out, "INDOUBT the flush stopped after ");
    text_append_u64(out, result->cursor);
    text_append(out, " keys and others may remain, so repeat it: ");
    resp_append_clean(out, bytes_of_text(result->reason), REASON_SHOWN_BYTES);
    resp_close_error(out);
}

/* ASYNC answers at the end too: in Redis, no read finds a key once the reply has come. */
void command_flush(struct session *session, const struct call *call) {
    struct walk_plan plan = {.purpose = WALK_FLUSH, .pattern = bytes_of_text("*")};
    plan.databases = call->command->place == PLACE_OF_FLUSHALL
                         ? DATABASES_ALL & ~session->user->denied_databases
                         : 1U << session->database;
    bool has_mode = call->count == 2 && (command_word_is(call->words[1], "ASYNC") ||
                                         command_word_is(call->words[1], "SYNC"));
    if (call->count > 1 && !has_mode) {
        session_reply_error(session, call->slot, "ERR syntax error");
        return;
    }
    const struct keyspace_config *refusing = find_refusing(session, &plan);
    if (refusing != NULL) {
        refuse(session, call, refusing);
        return;
    }
    buffer_clear(&session->scratch);
    text_append(&session->scratch, call->command->name);
    if (call->command->place == PLACE_OF_FLUSHDB && session->database != 0) {
        text_append(&session->scratch, " in database ");
        text_append_u64(&session->scratch, session->database);
    }
    node_log_administration(session->node,
                            &(struct administration){.user = session->user->name,
                                                     .remote = buffer_bytes(&session->remote),
                                                     .text = buffer_bytes(&session->scratch)});
    submit_flush(session, call, &plan);
}
