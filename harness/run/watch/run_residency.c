/* Shows the oracle of placement every value that a node stores: as a replica, as a hint, or set
 * aside. Hints and misplaced copies are gone by the end of a run, so a last look misses them. */
#include "harness/run/watch/watchers.h"

#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "harness/judge/oracles/oracle.h"

static void check(struct run *run, uint32_t host, struct bytes key, const char *what) {
    const struct keyspace *keyspace = keyspace_of(run->nodes[host].node, key);
    if (keyspace->before.centres.count > 0 && keyspace->after.centres.count > 0)
        oracle_check_residency(
            run->history,
            &(struct stored_value){host, key, what, &keyspace->before, &keyspace->after},
            world_now(run->world));
}

void run_check_residency(struct run *run, const struct watched_step *step) {
    const struct mark_log *log = &run->mark_log;
    for (const struct mark_hit *hit = log->items; hit < log->items + log->count; hit++) {
        struct entry_key entry;
        if (hit->mark == MARK_VALUE_SET_ASIDE)
            check(run, step->host, hit->key, "a value that it sets aside");
        else if (hit->mark == MARK_ENTRY_STORED && hit->value.size > 0 &&
                 entry_key_decode(hit->key, &entry) &&
                 (entry.space == ENTRY_DATA || entry.space == ENTRY_HINT))
            check(run, step->host, entry.key, entry.space == ENTRY_HINT ? "a hint" : "a copy");
    }
}
