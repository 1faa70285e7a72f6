/* store_subtotals: the count of a page of tallies, split up by kinds of keys.
 *
 *     page 7    tallies    3  0  5  1 ...    count 120
 *               subtotals  100 of kind 0, 20 of kind 3
 *
 * A subtotal changes in the same batch as its tally, so both are atomic and durable together. An
 * empty page has subtotals. A page loses them by a change that names no kind: one that was made
 * before store_keep_subtotals(), or a correction without entries. Its owner then counts the keys.
 *
 *     store_keep_subtotals(store, kind_of);
 *     if (store_subtotals(store, page) == NULL)
 *         status = store_set_subtotals(store, page, counted, now);
 */
#ifndef DUNLIN_STORE_SUBTOTALS_H
#define DUNLIN_STORE_SUBTOTALS_H

#include "engine/store/store.h"

enum { STORE_SUBTOTALS = 16 };

/* What a batch does to a subtotal, as the log has it. */
struct subtotal_change {
    enum {
        SUBTOTAL_UNNAMED,
        SUBTOTAL_FOLLOWS, /* It changes by the batch's count, as the tally does. */
        SUBTOTAL_IS_SET,  /* It becomes the batch's count, and the tally stays. */
    } how;
    uint8_t kind;
};

/* The kind of a batch's first key, below STORE_SUBTOTALS. All keys that it counts have that
 * kind. */
typedef uint8_t store_kind_of_key(struct bytes key);

/* Release 0.9 cannot read subtotals. So they begin only when the manifest has the list of formats
 * that was given last, by which it refuses the directory. Null, as at first: none are kept. */
void store_keep_subtotals(struct store *store, store_kind_of_key *kind_of);
bool store_keeps_subtotals(struct store *store);

/* STORE_SUBTOTALS counts, or null if the page has lost them. Borrowed until the next write. */
const int64_t *store_subtotals(const struct store *store, uint32_t page);
/* Grows whenever a write leaves a page without subtotals. */
uint64_t store_subtotals_lost(const struct store *store);
/* For a page that has lost them. It has them again if the counts add up to its own. */
MUST_USE enum store_status store_set_subtotals(struct store *store, uint32_t page,
                                               const int64_t counts[STORE_SUBTOTALS],
                                               struct instant now);
/* The XOR of the page's digests. */
uint64_t store_page_digest(const struct store *store, uint32_t page);

#endif
