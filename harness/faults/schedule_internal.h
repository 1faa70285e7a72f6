/* schedule_internal: what expands one fault into actions (schedule_faults.c) and draws random ones
 * (schedule_random.c). */
#ifndef DUNLIN_HARNESS_SCHEDULE_INTERNAL_H
#define DUNLIN_HARNESS_SCHEDULE_INTERNAL_H

#include "harness/faults/schedule.h"

struct planner {
    struct schedule *schedule;
    const struct scenario *scenario;
    struct prng *prng;
};

/* One instance of a fault whose ranges and sets have been drawn. */
struct fault_instance {
    const struct scenario_fault *fault;
    enum fault_kind kind; /* of a random fault, what was drawn */
    uint64_t at, until;   /* until 0: nothing undoes it before the end of the run */
    uint32_t number;
};

uint64_t planner_draw(struct planner *planner, struct value_range range);
struct host_set planner_hosts(struct planner *planner, const char *text);
struct action *planner_add(struct planner *planner, const struct fault_instance *instance,
                           uint64_t at, enum action_kind kind);
struct fault_instance planner_begin(struct planner *planner, const struct scenario_fault *fault,
                                    uint64_t at, uint64_t lasting);
/* Adds what the instance does; its node sets are drawn on the way. */
void planner_expand(struct planner *planner, const struct fault_instance *instance);
void planner_expand_random(struct planner *planner, const struct scenario_fault *fault, uint64_t at,
                           uint64_t until);
/* Becomes a disk_wipe and a crash (schedule_loss.c). */
void plan_tolerable_loss(struct planner *planner, const struct fault_instance *instance);
/* Becomes an operator's history (schedule_procedures.c). */
void plan_procedures(struct planner *planner, const struct fault_instance *instance);
void plan_await_health(struct planner *planner, const struct fault_instance *instance);
/* The actions of a `disk_absent`. */
void planner_unmount(struct planner *planner, const struct fault_instance *instance,
                     struct host_set nodes, struct value_range period);
/* The actions of a `disk_mixup`. */
void planner_mix_up(struct planner *planner, const struct fault_instance *instance,
                    struct host_set nodes, struct value_range period);
/* The fewest copies that any acknowledgement of this scenario stands for. */
uint32_t schedule_fewest_copies(const struct scenario *scenario);

/* Moves the actions of faults that wait for a mark to `waiting`. */
void schedule_set_aside(struct schedule *schedule);

/* Blocks both directions between two sets, or what `from` sends only. */
void planner_block(struct planner *planner, const struct fault_instance *instance, uint64_t at,
                   const struct host_set *from, const struct host_set *to, bool one_way);
/* `kind` for the hosts, and what undoes it at the end of the instance. */
void planner_do(struct planner *planner, const struct fault_instance *instance,
                const struct host_set *hosts, enum action_kind kind);
/* What the row of this kind says, on these hosts. */
void planner_do_kind(struct planner *planner, const struct fault_instance *instance,
                     enum fault_kind kind, const struct host_set *hosts);
/* With these hosts in the place of `marked` and `sender`. */
void schedule_insert(struct schedule *schedule, struct action action, uint32_t node,
                     uint32_t sender);

#endif
