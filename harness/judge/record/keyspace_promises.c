#include "harness/judge/record/keyspace_promises.h"

bool keyspace_quorums_meet(const struct keyspace_config *keyspace, bool share_centre) {
    return keyspace->r + keyspace->w > keyspace->n ||
           (keyspace->r_place == QUORUM_LOCAL &&
            (keyspace->w_place == QUORUM_EACH ||
             (keyspace->w_place == QUORUM_LOCAL && share_centre)));
}

/* A local read writes back only within its data centre. With w: local, the write is demanded of no
 * read elsewhere. */
bool keyspace_keeps_reads(const struct keyspace_config *keyspace) {
    return keyspace->strict && !keyspace->sloppy &&
           (keyspace->r_place != QUORUM_LOCAL || keyspace->w_place == QUORUM_LOCAL);
}

bool keyspace_orders_writes(const struct keyspace_config *keyspace) {
    return keyspace->strict && !keyspace->sloppy && 2 * keyspace->w > keyspace->n;
}

/* What a local read has shown, another data centre may not have. */
bool keyspace_promises_order(const struct keyspace_config *keyspace) {
    return keyspace_orders_writes(keyspace) && keyspace->r_place != QUORUM_LOCAL &&
           keyspace->r + keyspace->w > keyspace->n;
}
