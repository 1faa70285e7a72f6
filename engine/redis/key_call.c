#include "engine/redis/key_call.h"

_Static_assert(COLLECTION_FIELDS_MAX == 4096, "the error names the number");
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
    draft->run.replaces = true;
    draft->run.state.exists = true;
    draft->run.state.type = (uint8_t)type;
    key_state_set_value(&draft->run.state, buffer_bytes(&draft->made));
    return NULL;
}

struct collection *key_call_open(struct key_call *call, enum value_type type) {
    enum { STEPS_OF_FIELD = 3 };
    if (!key_call_finds(call, type))
        return NULL;
    collection_decode(&call->runner->fields, type, key_call_value(call));
    call->runner->steps += STEPS_OF_FIELD * (uint64_t)call->runner->fields.count;
    /* Each word may add or remove a field, and so move those behind it. */
    uint64_t changes =
        call->words.count < COLLECTION_FIELDS_MAX ? call->words.count : COLLECTION_FIELDS_MAX;
    if (!call->only_reads)
        call->runner->steps +=
            changes * (call->runner->fields.count + changes / 2) / CALL_FIELDS_MOVED_PER_STEP;
    return &call->runner->fields;
}

const char *key_call_close(struct key_call *call) {
    const struct collection *fields = &call->runner->fields;
    if (fields->count > COLLECTION_FIELDS_MAX)
        return TOO_MANY_FIELDS;
    if (fields->count == 0) {
        (void)update_run_step(&call->draft->run, &(struct update_step){.verb = STEP_DELETE},
                              call->now);
        return NULL;
    }
    struct buffer encoded = {0};
    (void)buffer_reserve(&encoded, key_call_value(call).size);
    collection_encode(fields, &encoded);
    return key_call_store(call, fields->type, &encoded);
}
