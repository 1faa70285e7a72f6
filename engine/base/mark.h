/* mark: a named place in the engine, and the list of those that a step has passed.
 *
 *     MARK(node, WRITE_REPEATED);                                  // a row in marks.h
 *     MARK(node, PARTITION_DROPPED, .partition = partition);       // with facts, for oracles
 *     MARK_IF(store, trouble->full, DISK_FOUND_FULL);
 *
 * Hits come up as values, like effects: a host that wants them lends a log to the node, and reads
 * it after each step. The engine never reads the log, so marks cannot change a run. Only the
 * simulator lends one. Elsewhere a mark is the test of a null pointer, and neither its condition
 * nor its facts are evaluated, so these must have no side effects.
 */
#ifndef DUNLIN_BASE_MARK_H
#define DUNLIN_BASE_MARK_H

#include "engine/base/arena.h"
#include "engine/base/marks.h"

enum mark {
#define MARK_ENUMERATOR(name, meaning) MARK_##name,
    MARKS(MARK_ENUMERATOR)
#undef MARK_ENUMERATOR
        MARK_COUNT,
};

/* The place of the mark says which facts it gives; the others are zero. */
struct mark_hit {
    enum mark mark;
    uint32_t partition;
    uint32_t member; /* by the node's own index */
    uint64_t number, other;
    struct bytes key, value; /* copies, which live until the log is cleared */
};

/* The zero value is an empty log. */
struct mark_log {
    struct mark_hit *items; /* a list (list.h) */
    uint32_t count, capacity;
    struct arena arena;
};

__attribute__((cold)) void mark_log_add(struct mark_log *log, const struct mark_hit *hit);
void mark_log_clear(struct mark_log *log);
void mark_log_deinit(struct mark_log *log);

/* `owner` points to anything with a `struct mark_log *marks`: a node, a store, an agreement. */
#define MARK(owner, ...)                                                                           \
    ((owner)->marks != NULL                                                                        \
         ? mark_log_add((owner)->marks, &(struct mark_hit){.mark = MARK_##__VA_ARGS__})            \
         : (void)0)
#define MARK_IF(owner, condition, ...)                                                             \
    (__builtin_expect((owner)->marks != NULL, 0) && (condition)                                    \
         ? mark_log_add((owner)->marks, &(struct mark_hit){.mark = MARK_##__VA_ARGS__})            \
         : (void)0)

#endif
