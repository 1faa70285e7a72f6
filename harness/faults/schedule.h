/* schedule: a scenario's faults for one seed, as a plain list of actions in the order of their
 * times.
 *
 *     faults:                                     5.0 s  block n1 n2 | n3 n4 n5      (fault 0)
 *       - {at: 5s, for: 10s, kind: partition}     7.3 s  kill n4                   (fault 1, drawn)
 *       - {at: 2s, for: 20s, kind: random}        9.1 s  start n4                    (fault 1)
 *                                                15.0 s  unblock                     (fault 0)
 *
 * Every range, every random set of nodes and every random fault is drawn here, from one stream of
 * the seed, before the run begins: what the run does cannot change its faults, and a thousand seeds
 * are a thousand schedules. Only a fault that waits for a mark gets its time, and the node
 * `marked`, from the run (schedule_marks.c).
 */
#ifndef DUNLIN_HARNESS_SCHEDULE_H
#define DUNLIN_HARNESS_SCHEDULE_H

#include "engine/base/list.h"
#include "harness/scenario/mark_wait.h"

/* Of a whole run, of one `flap`, and of one `random`. */
enum { SCHEDULE_ACTIONS_MAX = 20000, SCHEDULE_FLAPS_MAX = 5000, SCHEDULE_DRAWS_MAX = 2000 };

struct action {
    uint64_t at, order; /* nanoseconds; ties go by order */
    enum action_kind kind;
    uint32_t fault;             /* which instance of a fault this belongs to */
    enum fault_kind fault_kind; /* what that is; of a random fault, what was drawn */
    /* the first, the last action of its instance; what nothing undoes has no end, unless it is over
     * at once */
    bool begins, ends;
    struct host_set from, to;
    int64_t milliseconds; /* of a clock step, of a wait, or of the silence after a lost reply */
    uint32_t marked;      /* of a fault that has waited: the node that reached its mark */
    const struct scenario_fault *settings;
};

struct schedule {
    struct action *items; /* a list (engine/base/list.h) */
    uint32_t count, capacity;
    uint32_t fault_count;                   /* instances */
    const struct scenario_fault *cut_short; /* one that met a limit above, or null */
    uint32_t order[SCENARIO_NODES_MAX];
    /* Of the faults that have `when`: one wait for each, and their actions as they were drawn. */
    LIST_OF(struct mark_wait) waits;
    LIST_OF(struct action) waiting;
};

/* `prng` is the seed's stream for faults. */
void schedule_make(struct schedule *schedule, const struct scenario *scenario, struct prng *prng);
/* Draws again what has not begun by `now`. A fault whose new time is over already does not come. */
void schedule_draw_anew(struct schedule *schedule, const struct scenario *scenario,
                        struct prng *prng, uint64_t now);
/* Adds the actions of the faults that have waited for this hit; false when there are none. */
bool schedule_hear_mark(struct schedule *schedule, uint32_t mark, uint32_t node, uint64_t now);
/* Draws a fault that a program has brought about, and adds its actions. `node` and the host
 * `sender` take the place of `marked` and `sender`. Returns how long it lasts; 0: it has no `for`.
 * A full schedule gets nothing, and has `cut_short`. */
uint64_t schedule_add(struct schedule *schedule, const struct scenario *scenario,
                      const struct scenario_fault *fault, struct prng *prng, uint64_t at,
                      uint32_t node, uint32_t sender);
/* The node takes the place of `master` in all actions of this instance of a fault. */
void schedule_name_master(struct schedule *schedule, uint32_t fault, uint32_t node);
void schedule_deinit(struct schedule *schedule);
/* One sentence for people. */
void action_describe(const struct action *action, const struct scenario *scenario,
                     struct buffer *to);

#endif
