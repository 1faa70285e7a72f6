/* listing_merge: the lists of several replicas as one, and how far they can be trusted.
 *
 *     n1   a     c  d  |                 a list ends early when it is long
 *     n2   a  b  c'    e  |
 *     n3   (not in sync: ignored)
 *     all  a  b  c  d  |                 a is settled; b, c and d are not
 *
 * A partition is covered when, for each keyspace that is asked for, enough of its replicas have
 * answered in sync: r of them, and so many that one has each acknowledged write (n - w + 1).
 *
 * That is enough for a read. A flush must also meet what can come back later, from a lost disk or a
 * hint. Otherwise its page has a *gap*.
 *
 *     listing_merge_init(&merge, &range, operation);
 *     if (!listing_merge_take(node, &merge, member, end, list)) ...       // it is malformed
 *     if (listing_merge_page(node, &merge, &page)) ...
 */
#ifndef DUNLIN_NODE_LISTING_MERGE_H
#define DUNLIN_NODE_LISTING_MERGE_H

#include "engine/base/list.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/core/key_class.h"
#include "engine/node/listing/key_page.h"
#include "engine/node/replica/replica.h"

struct listing_merge {
    struct key_mark from, end; /* every list that was taken is complete between these */
    uint32_t partitions;
    uint32_t keyspaces;              /* a bit for each of the node's that is asked for */
    uint8_t (*answers)[KEY_CLASSES]; /* by partition of the range: replicas in sync */
    /* Of a flush, by partition and keyspace: how many of those are incomplete. Else null. */
    uint8_t (*incomplete)[NODE_KEYSPACES_MAX];
    struct timestamp cutoff;
    bool may_miss_hints;
    /* Mostly all replicas send the same list, so it is merged only when another one comes. */
    struct buffer latest;
    uint8_t latest_copies;
    struct buffer entries;             /* each followed by how many replicas have just this */
    LIST_OF(struct paged_key) of_page; /* borrowed by the page */
};

void listing_merge_init(struct listing_merge *merge, const struct key_range *range,
                        const struct operation *operation);
void listing_merge_deinit(struct listing_merge *merge);

/* Takes each replica's list at most once. False, without a change, when it is malformed. */
MUST_USE bool listing_merge_take(const struct node *node, struct listing_merge *merge,
                                 uint32_t member, struct key_place end, struct bytes list);
/* The page ends before the first partition that is not covered. False when that is the first. */
MUST_USE bool listing_merge_page(struct node *node, struct listing_merge *merge,
                                 struct key_page *page);
/* The first of these keyspaces for which the partition is not covered; else null. */
const struct keyspace *listing_find_uncovered(const struct node *node, uint32_t keyspaces,
                                              uint16_t partition,
                                              const uint8_t answers[KEY_CLASSES]);
/* Appends why there is no page. */
void listing_merge_explain(const struct node *node, const struct listing_merge *merge,
                           struct buffer *to);

#endif
