/* run_auto_commit: the oracle `auto_commit`, by the rules of docs/topology.md.
 *
 * A proposal that no administrator has sent is the cluster's own. If that changes who belongs to
 * the cluster or carries a plan out, it may only add the planned nodes, and only if
 *
 *     the proposer has gone by this map for `auto_commit_after`, and nothing moves by it
 *     every member has just been healthy, linked with all others, and has the setting on
 *     every new node has just told a member that it waits
 *
 * "Just" is by the proposer's clock, because nothing else is in a node's power. What was true of
 * the others comes from their own steps, and not from what they have answered.
 */
#ifndef DUNLIN_HARNESS_RUN_AUTO_COMMIT_H
#define DUNLIN_HARNESS_RUN_AUTO_COMMIT_H

#include "engine/base/event.h"
#include "engine/base/mark.h"

struct run;

/* After each step of a node. */
void run_check_auto_commit(struct run *run, uint32_t host, const struct event *event,
                           const struct mark_log *log);
void run_forget_auto_commit(struct run *run);
/* For a cluster that is otherwise at rest. False, with the reason in why_not, while a node waits to
 * join. If the cluster does not owe it a commit, an administrator takes over. */
bool run_joiners_rest(struct run *run);

#endif
