/* SELECT, and how a request gets into its database: before anything else looks at the request, each
 * word that names a key is replaced by the full key (engine/data/object/full_key.h). */
#include "engine/node/client/commands/command_internal.h"

uint8_t command_database(const struct session *session) {
    const struct transaction *transaction = session->transaction;
    return transaction != NULL && transaction->selects ? transaction->database : session->database;
}

/* --- keys ------------------------------------------------------------------------------------- */

/* The room is made first, so that no key moves. */
__attribute__((noinline)) static void replace_names(struct bytes *names, uint32_t count,
                                                    size_t step, uint8_t database,
                                                    struct buffer *keys) {
    size_t size = 0;
    for (uint32_t i = 0; i < count; i++)
        size += names[i * step].size + FULL_KEY_EXTRA_MAX;
    buffer_clear(keys);
    (void)buffer_reserve(keys, size);
    for (uint32_t i = 0; i < count; i++) {
        size_t from = keys->size;
        full_key_append((struct key_name){names[i * step], database}, keys);
        names[i * step] = bytes_of(keys->data + from, keys->size - from);
    }
}

bool command_take_keys(struct session *session, struct call *call, struct buffer *keys) {
    struct bytes *names = session->parser.arguments + call->command->first_key;
    size_t step = call->command->key_step;
    uint32_t count = command_key_count(call);
    uint8_t database = command_database(session);
    uint64_t most = command_key_bytes_max(call->command, session->config->key_bytes_max);
    for (uint32_t i = 0; i < count; i++) {
        if (names[i * step].size > most)
            return false;
        call->has_marked_keys |= database != 0 || full_key_is_marked(names[i * step]);
    }
    if (call->has_marked_keys)
        replace_names(names, count, step, database, keys);
    return true;
}

/* --- SELECT ----------------------------------------------------------------------------------- */

uint64_t command_selected(const struct call *call) {
    uint64_t database;
    return call->count == 2 && text_parse_u64(call->words[1], &database) ? database : UINT64_MAX;
}

/* A new node cannot know its cluster's version yet. It refuses the commands until it does, and not
 * the SELECT, which a pool would never send again. */
bool command_may_select(const struct session *session, const struct call *call,
                        struct buffer *problem) {
    uint64_t database = command_selected(call);
    int64_t number;
    if (database == 0)
        return true;
    if (database == UINT64_MAX && !counter_parse(call->words[1], &number))
        return command_reject(problem, COMMAND_NOT_INTEGER);
    if (database >= session->config->databases) {
        command_put_lack(session, call->command,
                         database < DATABASES_MAX
                             ? "DB index is out of range: raise `databases` in the file of every "
                               "node, and reload them"
                             : "DB index is out of range",
                         problem);
        return false;
    }
    return user_has_database(session->user, database) ||
           command_reject(problem, COMMAND_NO_DATABASE);
}

void command_enter_database(struct session *session, uint8_t database) {
    session->database = database;
    session->refused.database = false;
}

/* One that was queued has had its effect with EXEC. */
void command_select(struct session *session, const struct call *call, struct buffer *out) {
    if (call->slot->transaction == NULL)
        command_enter_database(session, (uint8_t)command_selected(call));
    resp_put_status(out, "OK");
}
