/* status_centres: in which data centres requests have stopped.
 *
 * With `local` quorums a keyspace can fail for the clients of one data centre, and serve those of
 * another. So can a keyspace whose replicas are all on one side of a network partition. The margins
 * count the worst one, so they alone would call it stopped everywhere.
 *
 *     struct centre_stops stops = status_centres_find(view, keyspace, LOSES_READS);
 *     if (stops.differ) ... stops.list.items[0].name ...
 *     LIST_DEINIT(&stops.list);
 */
#ifndef DUNLIN_SERVER_STATUS_CENTRES_H
#define DUNLIN_SERVER_STATUS_CENTRES_H

#include "server/procedures/view/cluster_view.h"

struct centre_stop {
    const char *name;    /* borrowed from the view */
    uint32_t partitions; /* that have stopped there */
};

struct centre_stops {
    LIST_OF(struct centre_stop) list; /* the data centres in which a node serves, or is cut off */
    bool differ;
};

/* The list is empty while nothing has stopped. */
struct centre_stops status_centres_find(const struct cluster_view *view,
                                        const struct keyspace_verdict *keyspace, enum loss loss);
bool status_centres_differ(const struct cluster_view *view, const struct keyspace_verdict *keyspace,
                           enum loss loss);

#endif
