/* oracle_collection: while members are down, dead keys are removed from the partitions that those
 * members neither replicate nor were sent hints of (docs/internals/tombstones.md, "While a member
 * is away"). Where dead keys must stay, expired values are shed (docs/internals/expiry.md,
 * "Shedding").
 *
 *     all members at rest, no hints | n3 is down, the others at rest ............ | check
 *                                       a tombstone is stored |<-- time allowed -->|
 *
 *     oracle_check_collection(&watch, history, ledger, now);   // before each fault, and at the end
 */
#ifndef DUNLIN_HARNESS_ORACLE_COLLECTION_H
#define DUNLIN_HARNESS_ORACLE_COLLECTION_H

#include "harness/judge/ledger.h"

struct collection_watch {
    uint64_t whole_at;    /* when all members last had been at rest for long enough; 0: never */
    uint64_t **hinted_at; /* [keeper][partition]: when a hint was last sent. Null: never */
    uint32_t node_count;
};

void collection_watch_deinit(struct collection_watch *watch);
void collection_note_hint(struct collection_watch *watch, const struct history *history,
                          uint32_t partition, uint32_t keeper, struct instant now);
void oracle_check_collection(struct collection_watch *watch, struct history *history,
                             const struct ledger *ledger, struct instant now);

#endif
