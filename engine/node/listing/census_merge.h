/* census_merge: the counts of several replicas (replica/key_census.h) as one.
 *
 *                 partition 0    partition 1    partition 2
 *     n1          a7f3: 12       09c1: 7        not counted
 *     n2          a7f3: 12       5d20: 8        e411: 9
 *     together    12             left           left
 *
 * A partition is counted when as many replicas have answered in sync as a listing needs
 * (listing_merge.h), and all that did have the same digest and counts. A listing would then find
 * every key settled, and show just so many.
 *
 *     census_merge_init(&merge, &wanted, keyspaces);
 *     if (!census_merge_take(node, &merge, answer)) ...        // it is malformed
 *     census_merge_sum(node, &merge, &counts);
 */
#ifndef DUNLIN_NODE_CENSUS_MERGE_H
#define DUNLIN_NODE_CENSUS_MERGE_H

#include "engine/base/list.h"
#include "engine/node/listing/key_page.h"

struct node;

/* Mostly all replicas give the same one. */
struct census_answer {
    struct buffer census;
    uint32_t copies;
};

struct census_merge {
    struct partition_set wanted;
    uint32_t keyspaces; /* a bit for each of the node's that is asked for */
    LIST_OF(struct census_answer) answers;
};

void census_merge_init(struct census_merge *merge, const struct partition_set *wanted,
                       uint32_t keyspaces);
/* Drops the answers. This also frees all that the merge holds. */
void census_merge_forget(struct census_merge *merge);
/* Takes each replica's census at most once. False, without a change, when it is malformed. */
MUST_USE bool census_merge_take(const struct node *node, struct census_merge *merge,
                                struct bytes answer);
void census_merge_sum(struct node *node, const struct census_merge *merge, struct key_counts *sum);

#endif
