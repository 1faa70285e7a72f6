#include "engine/base/mark.h"

#include "engine/base/list.h"

static struct bytes keep(struct mark_log *log, struct bytes bytes) {
    return bytes.size == 0 ? (struct bytes){0} : arena_copy(&log->arena, bytes);
}

void mark_log_add(struct mark_log *log, const struct mark_hit *hit) {
    struct mark_hit *kept = LIST_ADD(log);
    *kept = *hit;
    kept->key = keep(log, hit->key);
    kept->value = keep(log, hit->value);
}

void mark_log_clear(struct mark_log *log) {
    log->count = 0;
    arena_clear(&log->arena);
}

void mark_log_deinit(struct mark_log *log) {
    LIST_DEINIT(log);
    arena_deinit(&log->arena);
}
