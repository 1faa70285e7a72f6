/* Causal commands: DGET DSET DDEL DLOCAL.
 *
 *     DGET key [R n] [PR n]               -> [context, value...]
 *     DGET key [R n] [PR n] EXPIRY        -> [what PEXPIRETIME says, [context, value...]]
 *     DSET key context value [options]    -> the new context
 *     DDEL key context [options]          -> the new context
 *     DLOCAL key                          -> [[actor, counter, timestamp, kind, value]...],
 *                                            each with deadline and sum if it may have either
 *     DLOCAL key OBJECT                   -> a map: the encoded object, and where the key lives
 *
 *     options: W n, DW n, PW n, and SIBLINGS, with which the answer is [the new context, 1 when
 *     other values stand beside it]. DSET also takes one of EX, PX, EXAT and PXAT, as SET does.
 *
 * In place of a value, a hash is ["hash", field, value...], and a set ["set", member...].
 *
 * The context is opaque to clients. An empty one says "I have seen nothing".
 */
#include "engine/data/object/body.h"
#include "engine/data/object/collection.h"
#include "engine/data/object/context.h"
#include "engine/data/object/generation.h"
#include "engine/data/object/object_shed.h"
#include "engine/data/stored_formats.h"
#include "engine/node/client/commands/command_internal.h"

/* Reads one option and its number into `quorum`. `least` is the smallest number that makes
 * sense. */
static bool take_quorum(struct bytes name, struct bytes number, const char *option, uint8_t least,
                        uint8_t n, uint8_t *quorum, bool *is_good) {
    if (!command_word_is(name, option))
        return false;
    uint64_t value;
    *is_good =
        *quorum == QUORUM_DEFAULT && text_parse_u64(number, &value) && value >= least && value <= n;
    if (*is_good)
        *quorum = (uint8_t)value;
    return true;
}

static void put_option_error(struct buffer *out, struct bytes name, uint8_t n) {
    resp_open_error(out, "ERR the option '");
    resp_append_clean(out, name, SESSION_NAME_MAX);
    text_append(out, "' is unknown here, given twice, or its number is not within the ");
    text_append_u64(out, n);
    text_append(out, " replicas of this keyspace");
    resp_close_error(out);
}

/* False after an error has been put. */
static bool take_deadline(struct session *session, const struct call *call, enum time_form form,
                          struct bytes number, uint64_t *deadline) {
    enum time_problem problem =
        command_read_deadline(number, form, node_wall(session->node), deadline);
    if (problem == TIME_GOOD)
        return true;
    command_put_time_error(session_open_reply(session, call->slot), call->words[0], problem);
    session_close_reply(session, call->slot);
    return false;
}

/* The options from word `from` on. False after an error has been put. */
static bool take_options(struct session *session, const struct call *call, uint32_t from,
                         struct operation *operation) {
    uint8_t n = node_keyspace_of(session->node, operation->key)->n;
    bool reads = operation->kind == OPERATION_GET;
    for (uint32_t i = from; i < call->count; i += 2) {
        struct bytes name = call->words[i];
        struct bytes number = i + 1 < call->count ? call->words[i + 1] : (struct bytes){0};
        enum time_form form = command_time_form(name);
        if (form != TIME_NONE && operation->kind == OPERATION_PUT && operation->deadline == 0) {
            if (!take_deadline(session, call, form, number, &operation->deadline))
                return false;
            continue;
        }
        bool is_good = false;
        bool known = reads ? take_quorum(name, number, "R", 1, n, &operation->r, &is_good) ||
                                 take_quorum(name, number, "PR", 0, n, &operation->pr, &is_good)
                           : take_quorum(name, number, "W", 1, n, &operation->w, &is_good) ||
                                 take_quorum(name, number, "DW", 0, n, &operation->dw, &is_good) ||
                                 take_quorum(name, number, "PW", 0, n, &operation->pw, &is_good);
        if (!known || !is_good) {
            put_option_error(session_open_reply(session, call->slot), name, n);
            session_close_reply(session, call->slot);
            return false;
        }
    }
    return true;
}

/* in a slot's detail, beside the copies */
enum { WANTS_SIBLINGS = 1 << 8, WANTS_EXPIRY = 1 << 9, WANTS_OBJECT = 1 << 10 };

void command_causal_write(struct session *session, const struct call *original) {
    struct call without_last = *original;
    const struct call *call = &without_last;
    bool puts = call->command->first_value != 0;
    bool wants_siblings =
        call->count > (puts ? 4 : 3) && command_word_is(call->words[call->count - 1], "SIBLINGS");
    without_last.count -= wants_siblings;
    struct bytes key = call->words[1];
    struct operation write = session_operation(puts ? OPERATION_PUT : OPERATION_DELETE, key);
    if (puts)
        write.value = call->words[3];
    if (!take_options(session, call, puts ? 4 : 3, &write))
        return;
    struct version_vector context;
    vector_clear(&context);
    const struct seals *seals = node_seals(session->node);
    if (call->words[2].size > 0 &&
        !context_decode(call->words[2], key, seals->known, seals->count, &context)) {
        session_reply_error(session, call->slot,
                            node_knows_seals(session->node)
                                ? "BADCONTEXT the context was changed, cut, or belongs to another "
                                  "key: nothing was written"
                                : "UNAVAILABLE this node is new or was restored, and cannot check "
                                  "the context before it has met the others: nothing was written");
        return;
    }
    write.context = &context;
    call->slot->detail =
        (write.w == QUORUM_DEFAULT ? command_copies_of_write(session, key) : write.w) |
        (wants_siblings ? (uint64_t)WANTS_SIBLINGS : 0);
    buffer_append(&call->slot->key, key);
    session_submit(session, call->sequence, 0, &write);
}

void command_causal_read(struct session *session, const struct call *call) {
    struct operation get = session_operation(OPERATION_GET, call->words[1]);
    bool wants_expiry = call->count > 2 && command_word_is(call->words[call->count - 1], "EXPIRY");
    struct call without_last = *call;
    without_last.count -= wants_expiry;
    if (!take_options(session, &without_last, 2, &get))
        return;
    call->slot->detail = wants_expiry ? WANTS_EXPIRY : 0;
    buffer_append(&call->slot->key, call->words[1]);
    session_submit(session, call->sequence, 0, &get);
}

void command_local(struct session *session, const struct call *call) {
    bool wants_object = call->count == 3 && command_word_is(call->words[2], "OBJECT");
    if (call->count > 2 && !wants_object) {
        command_put_arity_error(session_open_reply(session, call->slot), call);
        session_close_reply(session, call->slot);
        return;
    }
    call->slot->detail = wants_object ? WANTS_OBJECT : 0;
    if (wants_object)
        buffer_append(&call->slot->key, call->words[1]);
    struct operation local = session_operation(OPERATION_LOCAL, call->words[1]);
    session_submit(session, call->sequence, 0, &local);
}

/* --- replies ---------------------------------------------------------------------------------- */

/* Nothing seen is the empty context, as a client would give it. */
static void put_context(struct session *session, struct buffer *out,
                        const struct version_vector *vector, struct bytes key) {
    struct buffer *text = &session->scratch;
    buffer_clear(text);
    if (vector->count > 0)
        context_encode(vector, key, node_seals(session->node)->known[0], text);
    resp_put_bulk(out, buffer_bytes(text));
}

static void put_value(struct buffer *out, enum value_type type, struct bytes value) {
    if (type == VALUE_STRING) {
        resp_put_bulk(out, value);
        return;
    }
    struct collection fields = {0};
    collection_decode(&fields, type, value);
    resp_put_array(out, 1 + fields.count * (collection_has_values(&fields) ? 2U : 1U));
    resp_put_text(out, value_type_name(type));
    for (uint32_t i = 0; i < fields.count; i++) {
        resp_put_bulk(out, fields.items[i].name);
        if (collection_has_values(&fields))
            resp_put_bulk(out, fields.items[i].value);
    }
    LIST_DEINIT(&fields);
}

void command_put_siblings(struct session *session, const struct call *call,
                          const struct operation_result *result, struct buffer *out) {
    const struct object *object = result->object;
    if ((call->slot->detail & WANTS_EXPIRY) != 0) {
        /* What has expired is left out. */
        struct key_state state =
            object == NULL ? *result->before : key_state_of(object, (struct wall_time){0}, false);
        resp_put_array(out, 2);
        resp_put_integer(out, !state.exists                     ? -2
                              : state.deadline == DEADLINE_NONE ? -1
                                                                : (int64_t)state.deadline);
    }
    /* A linearizable key takes no context. */
    if (object == NULL) {
        resp_put_array(out, 1u + result->before->exists);
        resp_put_text(out, "");
        if (result->before->exists)
            put_value(out, result->before->type, key_state_value(result->before));
        return;
    }
    resp_put_array(out, 1 + object_live_count(object));
    put_context(session, out, &object->vector, buffer_bytes(&call->slot->key));
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        if ((object->siblings[i].flags & SIBLING_TOMBSTONE) == 0)
            put_value(out, sibling_type(&object->siblings[i]), object->siblings[i].value);
    }
}

void command_put_held(struct session *session, const struct call *call,
                      const struct operation_result *result, struct buffer *out) {
    if ((call->slot->detail & WANTS_OBJECT) != 0) {
        command_put_copy(session, buffer_bytes(&call->slot->key), result->object, out);
        return;
    }
    struct buffer *actor = &session->scratch;
    resp_put_array(out, result->object->sibling_count);
    for (uint32_t i = 0; i < result->object->sibling_count; i++) {
        const struct sibling *sibling = &result->object->siblings[i];
        bool is_tombstone = (sibling->flags & SIBLING_TOMBSTONE) != 0;
        resp_put_array(out, sibling_is_plain(sibling) ? 5 : 7);
        buffer_clear(actor);
        text_append_hex64(actor, sibling->dot.actor);
        resp_put_bulk(out, buffer_bytes(actor));
        resp_put_integer(out, (int64_t)sibling->dot.counter);
        resp_put_integer(out, (int64_t)sibling->at.value);
        bool is_shed = sibling_is_shed(sibling);
        resp_put_text(out, is_tombstone ? "tombstone" : is_shed ? "expired" : "value");
        if (is_tombstone || is_shed)
            resp_put_text(out, "");
        else
            put_value(out, sibling_type(sibling), sibling->value);
        if (sibling_is_plain(sibling))
            continue;
        struct body body = body_of(sibling->body);
        resp_put_integer(out, (int64_t)sibling_deadline(sibling));
        resp_put_integer(out, (int64_t)body_sum(&body));
    }
}

void command_put_context(struct session *session, const struct call *call,
                         const struct operation_result *result, struct buffer *out) {
    bool wants_siblings = (call->slot->detail & WANTS_SIBLINGS) != 0;
    if (wants_siblings)
        resp_put_array(out, 2);
    put_context(session, out, result->context, buffer_bytes(&call->slot->key));
    if (wants_siblings)
        resp_put_integer(out, result->has_company);
}
