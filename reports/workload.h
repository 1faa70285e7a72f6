/* workload: what a group of clients sends, and what its commands ask of a key's replicas.
 *
 *     struct workload sent = workload_of(scenario, group);
 *     if (sent.weights[ACTION_SETNX] > 0 && sent.demands[ACTION_SETNX] == DEMAND_MAJORITY) ...
 */
#ifndef DUNLIN_REPORTS_WORKLOAD_H
#define DUNLIN_REPORTS_WORKLOAD_H

#include "harness/scenario/scenario.h"

enum demand {
    DEMAND_QUORUM,     /* GET, SET, DEL: the keyspace's R or W */
    DEMAND_OWN_QUORUM, /* DGET, DSET, DDEL: those of the group's `request`, if it has any */
    DEMAND_OWNER,      /* an update: the key's owner, and both R and W */
    DEMAND_MAJORITY,   /* a conditional write: the owner, and a majority of all replicas */
};

struct workload {
    const struct client_group *group;
    /* Of the group's mix, or how often the file lists each. All are 0 unless the group is load. */
    uint32_t weights[ACTION_COUNT];
    enum demand demands[ACTION_COUNT];
    bool reads_first[ACTION_COUNT]; /* the write is sent only after a read has succeeded */
};

struct workload workload_of(const struct scenario *scenario, const struct client_group *group);
uint64_t workload_weight_of(const struct workload *workload, enum request_type type);
const struct keyspace_config *workload_keyspace_of(const struct scenario *scenario,
                                                   const struct client_group *group);
/* Whether the action has a read, or a write, that takes the quorums of the group's `request`. */
bool workload_sends_dget(const struct workload *sent, enum client_action action);
bool workload_sends_dset(const struct workload *sent, enum client_action action);

/* For a sentence: "linearizable: true" refuses "DSET". Both are null if nothing is refused. */
struct workload_refusal {
    const char *by, *command;
};
struct workload_refusal workload_refusal_of(const struct workload *sent, enum client_action action,
                                            const struct keyspace_config *keyspace);

#endif
