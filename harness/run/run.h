/* run: one scenario with one seed, from the first event to the verdict.
 *
 *     0 ............ duration ............................. duration + converge_within
 *     | workload and faults | all faults end, clients rest | owners agree? -> final oracles
 *
 *     struct run_result result;
 *     struct run *run = run_create(scenario, seed);
 *     run_execute(run, INSTANT_NEVER, &result);
 *     run_destroy(run);
 */
#ifndef DUNLIN_HARNESS_RUN_H
#define DUNLIN_HARNESS_RUN_H

#include "harness/judge/history.h"
#include "harness/run/service_report.h"
#include "harness/tables/excuses.h"
#include "harness/tables/figures.h"
#include "sim/world.h"

enum run_status {
    RUN_PASSED,
    RUN_FAILED,        /* a safety property was violated, or a figure lies beyond its limit */
    RUN_NOT_CONVERGED, /* the owners of a key still differ after converge_within */
    RUN_CUT_SHORT,     /* the caller asked to stop earlier */
    RUN_OUT_OF_DATE,   /* nothing failed, but the run did not reach what gives that a meaning */
    RUN_NOT_JUDGED,    /* nothing failed, but an oracle that the file asks for could not judge */
    RUN_REFUSED,       /* something in it cannot be real, or a program cannot be served */
};

/* What came of running a failed seed with programs again. */
enum repetition { REPEAT_UNTRIED, REPEATED_RUN, REPEATED_FAILURE, REPEATED_NOT, REPETITIONS };

struct run_result {
    enum run_status status;
    bool is_real; /* then no hash or replay can repeat it */
    bool is_recorded; /* it had programs, and its directory has what replays it */
    uint64_t hash, events;
    struct instant ended;
    struct violation violation; /* of a run that failed */
    struct signature signature; /* run_report_signature() completes it */
    char sentence[1024];
    char fault_without_effect[128]; /* the first one, and why; empty: none */
    char without_effect[512];       /* keys of the file that had none, and why */
    char not_judged[768];           /* the oracles that could not judge, and why; empty: none */
    char program_notes[512];        /* how programs were served; empty: as usual */
    enum repetition repeated;
    uint64_t figures[FIGURE_COUNT];
    uint64_t excuses[EXCUSE_COUNT];
    struct service_report service;
};

struct run;

struct run *run_create(const struct scenario *scenario, uint64_t seed);
struct action;
/* Processes that take the place of the simulated nodes (harness/real). */
struct real_nodes {
    void *context;
    struct program (*program)(void *context, struct run *run, uint32_t node);
    /* In place of world_run_until(). */
    void (*pass_time)(void *context, struct instant until);
    /* After each action. */
    void (*note_action)(void *context, const struct action *action);
    /* Whether all members serve and nothing is left to do; else run_note_obstacle() says why. */
    bool (*rest)(void *context);
    /* After the other final oracles. */
    void (*judge)(void *context);
    /* Whether nothing moves, and a `dunlin cluster health --wait` from `since` on has succeeded. */
    bool (*find_health)(void *context, uint64_t since);
};
struct program_options;
struct run_setup {
    const struct program_options *programs; /* needed if the scenario has any */
    const struct real_nodes *real; /* null: the nodes are simulated */
    bool tells_entries; /* nodes tell what they give to their stores, as a recorder needs it */
    bool keeps_log;     /* the history has every operation and request */
    /* Gets the virtual time now and then, in nanoseconds. May be null. */
    volatile uint64_t *reached;
};
struct run *run_create_with(const struct scenario *scenario, uint64_t seed,
                            const struct run_setup *setup);
void run_destroy(struct run *run);
/* Goes on until the verdict, or until virtual time `until`. */
void run_execute(struct run *run, struct instant until, struct run_result *result);

/* Goes on to this time, as long as nothing is violated, and can go on from there. False when it did
 * not come that far, or the workload is over. */
bool run_go_to(struct run *run, struct instant until);
/* When their load is over: goes on until each request has ended. */
void run_await_clients(struct run *run, struct instant until);
/* From now on clients, faults and the world draw from another seed. What nodes drew for themselves
 * at their start stays. */
void run_draw_anew(struct run *run, uint64_t seed);

/* Notes what clients do from now on. The log must outlive the run. */
struct written_operations;
void run_log_operations(struct run *run, struct written_operations *log);
/* The faults as they were drawn. */
struct schedule;
const struct schedule *run_schedule(const struct run *run);

/* Whether the run has measured anything that the figure is about. `clients` null: of all groups. */
bool run_has_samples(const struct run *run, enum figure figure, const char *clients);
/* Null: it has no programs. */
const struct program_log *run_program_log(const struct run *run);
const struct client_setup *run_client(const struct run *run, uint32_t client);
struct world *run_world(const struct run *run);
const struct history *run_history(const struct run *run);
const struct scenario *run_scenario(const struct run *run);
/* Called before each fault is performed, for narration. */
void run_watch_actions(struct run *run, void *context,
                       void (*watch)(void *context, struct instant at,
                                     const struct action *action));

/* What the run has reached so far (coverage.h). */
struct coverage;
const struct coverage *run_coverage(const struct run *run);
/* Called for each mark that a node has passed, after its step and before the step's effects. */
struct mark_hit;
typedef void run_mark_watch(void *context, struct instant at, uint32_t host,
                            const struct mark_hit *hit);
void run_watch_marks(struct run *run, void *context, run_mark_watch *watch);

#endif
