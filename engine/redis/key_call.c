#include "engine/redis/key_call.h"

static_assert(COLLECTION_FIELDS_MAX == 4096, "the error names the number");
static const char TOO_MANY_FIELDS[] =
    "REFUSED nothing was done: a hash, a set or a sorted set has at most 4096 fields";

void key_draft_commit(struct key_draft *draft, struct update_run *run, struct buffer *made) {
    *run = draft->run;
    if (draft->made.data == NULL)
        return;
    buffer_deinit(made);
    *made = draft->made;
    draft->made = (struct buffer){0};
}

static void mark_replaced(struct key_draft *draft, enum value_type type) {
    draft->run.replaces = true;
    draft->run.state.exists = true;
    draft->run.state.type = (uint8_t)type;
}

/* A value that is too large already, because the limit was lowered, may still shrink. */
const char *key_call_store(struct key_call *call, enum value_type type, struct buffer *value) {
    struct key_draft *draft = call->draft;
    if (value->size > call->runner->terms.value_bytes_max &&
        value->size > key_call_value(call).size) {
        buffer_deinit(value);
        return CALL_VALUE_TOO_LARGE;
    }
    buffer_deinit(&draft->made);
    draft->made = *value;
    *value = (struct buffer){0};
    draft->fields = FIELDS_CLOSED;
    mark_replaced(draft, type);
    key_state_set_value(&draft->run.state, buffer_bytes(&draft->made));
    return NULL;
}

/* --- collections ------------------------------------------------------------------------------ */

/* Another step may have deleted the key since, or made it a string. */
static enum fields_phase phase_of_fields(const struct key_draft *draft) {
    return draft->run.state.exists && draft->run.state.type != VALUE_STRING ? draft->fields
                                                                            : FIELDS_CLOSED;
}

struct field_list *key_call_open(struct key_call *call, enum value_type type) {
    struct key_draft *draft = call->draft;
    if (!key_call_finds(call, type))
        return NULL;
    if (phase_of_fields(draft) == FIELDS_CLOSED) {
        arena_clear(&call->runner->copies);
        field_list_open(&call->runner->fields, type, key_call_value(call));
        draft->fields = FIELDS_OPEN;
        draft->encoded_bytes_max = 1 + key_call_value(call).size;
    }
    return &call->runner->fields;
}

struct bytes key_call_keep(struct key_call *call, struct bytes bytes) {
    enum { LENGTH_BYTES_MAX = 5 };
    call->draft->encoded_bytes_max += LENGTH_BYTES_MAX + bytes.size;
    return arena_copy(&call->runner->copies, bytes);
}

/* A script's words are gone after its call. Copies that no change has used are dropped in time. */
struct collection *key_call_edit(struct key_call *call, enum value_type type) {
    struct key_runner *runner = call->runner;
    if (runner->copies.used > runner->terms.value_bytes_max)
        key_call_flush(call);
    if (key_call_open(call, type) == NULL)
        return NULL;
    struct bytes *words = arena_allocate(&runner->copies, call->words.count * sizeof *words);
    for (uint32_t i = 0; i < call->words.count; i++)
        words[i] = key_call_keep(call, call->words.items[i]);
    call->words.items = words;
    /* Each word may add or remove a field, and so move those behind it. */
    uint64_t changes = min_u32(call->words.count, COLLECTION_FIELDS_MAX);
    runner->steps +=
        changes * (field_list_count(&runner->fields) + changes / 2) / CALL_FIELDS_MOVED_PER_STEP;
    return field_list_all(&runner->fields);
}

/* The index is left out where the limit has no room for it. */
static const char *store_fields(struct key_call *call) {
    enum { GROWTH_BYTES = 512 }; /* Otherwise the last fields would move the buffer. */
    struct key_runner *runner = call->runner;
    const struct collection *fields = field_list_all(&runner->fields);
    struct buffer encoded = {0};
    (void)buffer_reserve(&encoded, key_call_value(call).size + GROWTH_BYTES);
    if (runner->terms.may_index && fields->count >= COLLECTION_INDEXED_FIELDS_MIN)
        collection_encode_indexed(fields, &encoded);
    if (encoded.size == 0 || encoded.size > runner->terms.value_bytes_max) {
        buffer_clear(&encoded);
        collection_encode(fields, &encoded);
    }
    runner->steps +=
        (uint64_t)CALL_STEPS_OF_FIELD * fields->count + encoded.size / CALL_COPIED_BYTES_PER_STEP;
    return key_call_store(call, fields->type, &encoded);
}

/* Only a value that may be beyond the limit is encoded at once. */
const char *key_call_close(struct key_call *call) {
    struct key_draft *draft = call->draft;
    const struct collection *fields = field_list_all(&call->runner->fields);
    if (fields->count > COLLECTION_FIELDS_MAX)
        return TOO_MANY_FIELDS;
    if (fields->count == 0) {
        (void)update_run_step(&draft->run, &(struct update_step){.verb = STEP_DELETE}, call->now);
        return NULL;
    }
    if (draft->encoded_bytes_max > call->runner->terms.value_bytes_max)
        return store_fields(call);
    draft->fields = FIELDS_CHANGED;
    mark_replaced(draft, fields->type);
    return NULL;
}

void key_call_flush(struct key_call *call) {
    if (phase_of_fields(call->draft) == FIELDS_CHANGED) {
        const char *error = store_fields(call);
        CHECK(error == NULL);
    }
    call->draft->fields = FIELDS_CLOSED;
}
