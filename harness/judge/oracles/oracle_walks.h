/* oracle_walks: what SCAN, KEYS, DBSIZE and FLUSHDB must do with each key.
 *
 * A walk is a read of every key, and is judged by `regular_reads` and `phantom_values`.
 * Where docs/clients.md says so, it must show each key that certainly existed from its beginning to
 * its end, and none that was certainly deleted all that time. It never shows a key that nobody has
 * written, and KEYS shows none twice. DBSIZE counts those that must be shown, and none that was
 * certainly deleted or expired. A flush that answers OK has deleted each key that certainly
 * existed and was not written meanwhile: the history takes that as an acknowledged DEL, so the
 * other oracles judge it. That DEL comes before the values that are written well after it began.
 *
 *     walk_begin(history, &walk, now);
 *     walk_show(history, &walk, key, now);            // for each key of each page
 *     walk_end(history, &walk, now);                  // unless it has failed
 */
#ifndef DUNLIN_HARNESS_ORACLE_WALKS_H
#define DUNLIN_HARNESS_ORACLE_WALKS_H

#include "harness/judge/history.h"

struct walked_key {
    /* Acknowledged before the walk began: a write that nothing can have deleted by then, and the
     * last delete. 0: there is none. */
    uint32_t value, deletion;
    uint32_t latest; /* the last value that was acknowledged by then, also if it has expired */
    bool is_shown;
};

/* The zero value is ready for walk_begin(), which can be called again and again. */
struct walk_record {
    uint32_t deletes; /* the deletes that a flush stands for */
    const char *command;
    bool may_repeat; /* a key may be shown twice */
    uint8_t database;
    uint64_t begun;
    struct walked_key *keys; /* by key */
};

void walk_begin(struct history *history, struct walk_record *walk, struct instant now);
void walk_show(struct history *history, struct walk_record *walk, struct bytes key,
               struct instant now);
void walk_end(struct history *history, const struct walk_record *walk, struct instant now);
/* This node has answered DBSIZE, at any time after walk_begin(). */
void walk_count(struct history *history, const struct walk_record *walk, uint32_t node,
                int64_t count, struct instant now);
/* A SCAN or KEYS through this node has got an error. */
void walk_fail(struct history *history, const struct walk_record *walk, uint32_t node,
               struct bytes error, struct instant now);
/* Whether a flush that has answered OK must have performed the delete `id`. */
bool walk_has_flushed(const struct history *history, const struct walk_record *walk, uint32_t id);
/* From when on a flush through this node spares each value that is written; 0: never for sure. */
uint64_t walk_spares_from(const struct history *history, const struct walk_record *walk,
                          uint32_t node);
void walk_deinit(struct walk_record *walk);

#endif
