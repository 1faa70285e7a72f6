#include "harness/judge/record/operation_log.h"

#include <stdlib.h>

/* Makes room for `more` items beside `count` of them. */
static void *grow(void *items, size_t size, uint32_t count, uint32_t more, uint32_t *capacity) {
    if (count + more <= *capacity)
        return items;
    *capacity = *capacity * 2 + more + 256;
    items = realloc(items, *capacity * size);
    CHECK(items != NULL);
    return items;
}

static uint32_t add_moment(struct operation_log *log, uint32_t operation) {
    log->moments =
        grow(log->moments, sizeof *log->moments, log->moment_count, 1, &log->moment_capacity);
    log->moments[log->moment_count] = operation;
    return log->moment_count++;
}

void operation_log_begin(struct operation_log *log, const struct logged_operation *operation) {
    if (log == NULL)
        return;
    CHECK(operation->connection < SCENARIO_CONNECTIONS_MAX);
    log->operations = grow(log->operations, sizeof *log->operations, log->count, 1, &log->capacity);
    struct logged_operation *logged = &log->operations[log->count];
    *logged = *operation;
    logged->is_second = log->count > 0 && logged[-1].connection == operation->connection &&
                        logged[-1].end == OPERATION_UNDER_WAY;
    logged->end = OPERATION_UNDER_WAY;
    logged->ended = UINT64_MAX;
    logged->from = add_moment(log, log->count);
    logged->until = UINT32_MAX;
    logged->since_write = UINT64_MAX;
    log->latest[operation->connection] = log->count++;
}

void operation_log_end(struct operation_log *log, uint32_t client, enum operation_end end,
                       const struct id_set *ids, struct instant now) {
    if (log == NULL)
        return;
    uint32_t latest = log->latest[client], count = ids == NULL ? 0 : ids->count;
    CHECK(latest < log->count && log->operations[latest].connection == client);
    if (log->operations[latest].is_second && log->operations[latest].end != OPERATION_UNDER_WAY)
        latest = --log->latest[client];
    struct logged_operation *logged = &log->operations[latest];
    CHECK(logged->end == OPERATION_UNDER_WAY && end != OPERATION_UNDER_WAY);
    log->ids = grow(log->ids, sizeof *log->ids, log->id_count, count, &log->id_capacity);
    logged->end = (uint8_t)end;
    logged->ended = now.nanoseconds;
    logged->until = add_moment(log, latest);
    logged->ids_from = log->id_count;
    logged->id_count = count;
    for (uint32_t i = 0; i < count; i++)
        log->ids[log->id_count++] = ids->ids[i];
}

void operation_log_judge(struct operation_log *log, uint32_t client, uint64_t since_write,
                         bool is_stale) {
    if (log == NULL)
        return;
    log->operations[log->latest[client]].since_write = since_write;
    log->operations[log->latest[client]].is_stale = is_stale;
}

void operation_log_end_attempt(struct operation_log *log, uint32_t client, enum request_type type) {
    /* A walk leaves no operation of its own. */
    if (log == NULL || type == REQUEST_WALK)
        return;
    log->operations[log->latest[client]].ends_attempt = true;
    log->operations[log->latest[client]].request = (uint8_t)type;
}

void operation_log_note_retry(struct operation_log *log, uint32_t client) {
    if (log != NULL)
        log->operations[log->latest[client]].is_retried = true;
}

static const char *keep_text(struct operation_log *log, struct bytes bytes) {
    char *text = arena_allocate(&log->texts, bytes.size + 1);
    memcpy(text, bytes.data, bytes.size);
    text[bytes.size] = 0;
    return text;
}

void operation_log_explain(struct operation_log *log, uint32_t client, struct bytes why) {
    if (log != NULL)
        log->operations[log->latest[client]].why = keep_text(log, why);
}

void operation_log_note_reply(struct operation_log *log, uint32_t client, const char *reply) {
    if (log != NULL)
        log->operations[log->latest[client]].reply = keep_text(log, bytes_of_text(reply));
}

void operation_log_deinit(struct operation_log *log) {
    free(log->operations);
    free(log->moments);
    free(log->ids);
    arena_deinit(&log->texts);
    *log = (struct operation_log){0};
}

struct operations_by_key operation_log_sort(const struct operation_log *log, uint32_t key_count) {
    struct operations_by_key by_key = {.operations = calloc(log->count + 1, sizeof(uint32_t)),
                                       .ends = calloc(key_count + 1, sizeof(uint32_t))};
    CHECK(by_key.operations != NULL && by_key.ends != NULL);
    for (uint32_t i = 0; i < log->count; i++)
        by_key.ends[log->operations[i].key + 1]++;
    for (uint32_t key = 0; key < key_count; key++)
        by_key.ends[key + 1] += by_key.ends[key];
    for (uint32_t i = 0; i < log->count; i++)
        by_key.operations[by_key.ends[log->operations[i].key]++] = i;
    return by_key;
}

void operations_by_key_deinit(struct operations_by_key *by_key) {
    free(by_key->operations);
    free(by_key->ends);
}
