/* Numbers in a hash: HINCRBY and HINCRBYFLOAT. The errors are those of Redis 7.0. */
#include "engine/redis/key_call.h"

#include "engine/redis/script_host.h"
#include <stdckdint.h>

static struct bytes number_in(const struct collection *fields, struct bytes name) {
    const struct collection_field *field = collection_find(fields, name);
    return field != NULL ? field->value : bytes_of_text("0");
}

/* Frees the sum. */
static const char *store(struct key_call *call, struct collection *fields, struct buffer *sum) {
    struct bytes value = key_call_keep(call, buffer_bytes(sum));
    buffer_deinit(sum);
    (void)collection_put(fields, (struct collection_field){call->words.items[2], value});
    return key_call_close(call);
}

const char *command_hincrby(struct key_call *call) {
    int64_t amount, number;
    if (!counter_parse(call->words.items[3], &amount))
        return COMMAND_NOT_INTEGER;
    struct collection *fields = key_call_edit(call, VALUE_HASH);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    if (!counter_parse(number_in(fields, call->words.items[2]), &number))
        return "ERR hash value is not an integer";
    if (ckd_add(&number, number, amount))
        return COMMAND_OVERFLOW;
    struct buffer sum = {0};
    text_append_i64(&sum, number);
    resp_put_integer(call->out, number);
    return store(call, fields, &sum);
}

const char *command_hincrbyfloat(struct key_call *call) {
    struct bytes amount = call->words.items[3];
    enum fraction_kind kind = host_fraction_kind(amount);
    if (kind != FRACTION_FINITE)
        return kind == FRACTION_INVALID ? CALL_NOT_FRACTION : "ERR value is NaN or Infinity";
    struct collection *fields = key_call_edit(call, VALUE_HASH);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    struct bytes number = number_in(fields, call->words.items[2]);
    if (host_fraction_kind(number) == FRACTION_INVALID)
        return "ERR hash value is not a float";
    struct buffer sum = {0};
    if (!host_fraction_add(number, amount, &sum))
        return CALL_NOT_FINITE;
    call->runner->steps += CALL_STEPS_OF_DIGIT * (number.size + amount.size + sum.size);
    resp_put_bulk(call->out, buffer_bytes(&sum));
    return store(call, fields, &sum);
}
