/* truth_reports: which losses the cluster must admit, and what the operator has said about them.
 *
 * No store survives the loss of all copies of a write. But where each node can tell that it has
 * lost data, the cluster must not go on as if nothing had happened:
 *
 *     disks are lost --> a replica reports it --> the data returns, or the loss is accepted
 *                    |------ status is not HEALTHY, and linearizable keys give an error ------|
 *
 *     if (truth_must_report(history, replicas, lost_at) && !truth_was_reported(history, lost_at))
 *         history_fail(...);
 */
#ifndef DUNLIN_HARNESS_TRUTH_REPORTS_H
#define DUNLIN_HARNESS_TRUTH_REPORTS_H

#include "harness/judge/history.h"

struct truth_reports *truth_reports_create(uint32_t node_count);

/* After a step of a serving node: whether it knows its cluster's version, and reports a loss. */
void truth_note_report(struct history *history, uint32_t node, bool knows_version, bool reports,
                       uint64_t now);
void truth_note_emptied(struct history *history, uint32_t node);
/* The node's disk vouches for no write, until the node has met its peers. */
void truth_note_blank(struct history *history, uint32_t node);
/* The node meets its peers, so its disk may be blank no longer. */
void truth_note_refilling(struct history *history, uint32_t node);
/* The node's disk is replaced by an older one. True when it is the original that returns, in a
 * cluster that could note its absence. */
bool truth_note_older_disk(struct history *history, uint32_t node, bool is_volume, uint64_t now);
/* A loss of power may take what the node has learnt of the others in its first moments. */
void truth_note_unsettled(struct history *history, uint32_t node, uint64_t now);
/* The node has met all members, and has compared its data with theirs. */
void truth_note_compared(struct history *history, uint32_t node, uint64_t now);
/* The nodes that have not compared their data with all members since their disks were replaced. */
struct node_set truth_unrepaired(const struct history *history);
/* The nodes that have not served since their disks were emptied, restored or rolled back. */
struct node_set truth_blank(const struct history *history);
/* The operator has accepted the node's losses, or has started it from older data that no
 * member can tell from the present. */
void truth_note_acceptance(struct history *history, uint32_t node, uint64_t now);

/* Whether these replicas must still report what they have lost together since that time. */
bool truth_must_report(const struct history *history, struct node_set replicas, uint64_t since);
/* Whether one of these nodes has served on an empty disk, with no member left to tell it of its
 * former disk. The others take that node for an intact replica, even if it is removed later. */
bool truth_passes_for_new(const struct history *history, struct node_set nodes, uint64_t since);
/* Whether any node has reported a loss since then. */
bool truth_was_reported(const struct history *history, uint64_t since);
/* Whether the node reported a loss in its last step. */
bool truth_is_reporting(const struct history *history, uint32_t node);
/* Those of the nodes that have ever lost their whole disk. */
struct node_set truth_emptied(const struct history *history, struct node_set nodes);

#endif
