/* tradeoff_topology: the faults under which every setting is measured, fitted to a cluster.
 *
 *     node_down         a node with replicas is killed: one of each such data centre, in turn
 *     rack_down         the same for the largest rack, if its data centre has another
 *     datacentre_down   the same for the data centre with the most replicas, if another has some
 *     partition         a data centre with replicas and clients is cut off. If only one has
 *                       replicas: a rack or a third of its nodes, with half of the clients
 *     faults            the scenario's own
 *
 * A data centre without replicas, such as a tie-breaker, is never the one that fails: every setting
 * would look alike.
 *
 *     topology_fit(scenario, faults);
 *     if (faults[DURING_PARTITION].exists)
 *         topology_stage(&faults[DURING_PARTITION], &copy_of_scenario);
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_TOPOLOGY_H
#define DUNLIN_REPORTS_TRADEOFF_TOPOLOGY_H

#include "harness/scenario/scenario.h"

enum { TURNS_MAX = 4 };

struct fitted_fault {
    enum during during;
    bool exists;
    bool has_two_sides;  /* of a partition: both have clients */
    struct buffer about; /* follows "while", and ends with a null byte */
    struct scenario_fault turns[TURNS_MAX];
    uint32_t turn_count;
    struct duration duration; /* of a run */
    /* Sets of names, each with a null byte: the nodes of each turn. A partition within a data
     * centre has the nodes of each side, and then each side with its clients. */
    struct buffer names[TURNS_MAX];
    const char *lost, *refuge; /* of datacentre_down: clients move from the one to the other */
};

void topology_fit(const struct scenario *scenario, struct fitted_fault faults[DURING_COUNT]);
void topology_deinit(struct fitted_fault faults[DURING_COUNT]);
/* For plots: the seconds from the earliest to the latest moment of one turn, or of one of the
 * scenario's own faults. False after the last. */
struct fault_band {
    double from, until;
};
bool topology_band(const struct scenario *scenario, const struct fitted_fault *fault,
                   uint32_t index, struct fault_band *band);
/* Gives a shallow copy of the scenario this fault, its duration, and clients that suit it. */
void topology_stage(struct fitted_fault *fault, struct scenario *copy);
/* Whether the groups of topology_stage() are not the scenario's, so their names mean nothing. */
bool topology_replaces_clients(const struct fitted_fault *fault);
/* The greatest `fresh_after` of the objectives for this fault. Its run is so much longer. */
uint64_t tradeoff_oldest_read(const struct scenario *scenario, enum during during);
/* Takes the clients out of data centres that have no replicas of their keys. */
void topology_place_clients(struct scenario *scenario);

#endif
