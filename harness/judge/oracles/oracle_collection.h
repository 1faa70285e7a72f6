/* oracle_collection: while members are down, dead keys go from the partitions that they do not
 * replicate (docs/tombstones.md, "While a member is away").
 *
 *     all members at rest, no hints | n3 is down, the others at rest ............ | check
 *                                       a tombstone is stored |<-- time allowed -->|
 *
 *     oracle_check_collection(&watch, history, ledger, now);   // before each fault, and at the end
 */
#ifndef DUNLIN_HARNESS_ORACLE_COLLECTION_H
#define DUNLIN_HARNESS_ORACLE_COLLECTION_H

#include "harness/judge/ledger/ledger.h"

struct collection_watch {
    uint64_t whole_at; /* when all members last had been at rest for long enough; 0: never */
};

void oracle_check_collection(struct collection_watch *watch, struct history *history,
                             const struct ledger *ledger, struct instant now);

#endif
