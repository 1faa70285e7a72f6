/* shrink: makes a failing run smaller while it fails for the same reason.
 *
 *     scenario, seed --written_run--> a tree in which nothing is drawn
 *         --take away operations, faults, nodes, clients, settings; make times round--> a case
 *
 * Each step is a changed tree that is run (trial.h). It is kept when it fails for the same reason,
 * when small changes (another seed, slower steps) make it pass no more often than before, and when
 * another build, if one is named, passes it.
 *
 *     struct shrinking shrinking = {.seed = 7, .passes_with = NULL};
 *     if (shrink_begin(&shrinking, scenario))            // false: the run passes
 *         shrink(&shrinking);                            // shrinking.tree is the case
 *     shrink_end(&shrinking);
 */
#ifndef DUNLIN_HARNESS_SHRINK_H
#define DUNLIN_HARNESS_SHRINK_H

#include "harness/shrink/trial.h"
#include "harness/shrink/yaml_tree.h"

/* Slightly different worlds in which a case should fail as well. */
enum { SHRINK_WORLDS = 2 };

/* Other seeds that are tried when a host has gone. */
enum { SHRINK_SEEDS = 8 };

/* With no more than a few operations, no costly way to take some away is tried, and with a handful
 * nothing is guessed. Many go in large shares before they are tried one by one. */
enum { SHRINK_OPERATIONS_HANDFUL = 4, SHRINK_OPERATIONS_FEW = 10, SHRINK_OPERATIONS_MANY = 40 };

/* What a run consists of. */
struct run_size {
    uint64_t operations, faults, nodes, clients, deliveries;
};

struct shrinking {
    uint64_t seed;
    const char *passes_with; /* a build of dunlin-sim that must pass; null: none is asked */
    uint64_t cpu_seconds_max;
    bool tells; /* progress, on stderr */

    struct tree *tree;
    struct outcome outcome; /* of the tree as it is */
    uint32_t held;          /* how many small changes leave it failing */
    struct run_size before;
    struct excess first; /* of the first run */
    struct laboratory *laboratory;
    bool asks_others; /* the other build, at each step */
    uint64_t runs, cpu_nanoseconds;
    char path[64]; /* of the file that the other build reads */
};

bool shrink_begin(struct shrinking *shrinking, const struct scenario *scenario);
void shrink(struct shrinking *shrinking);
void shrink_end(struct shrinking *shrinking);
struct run_size shrink_size(const struct shrinking *shrinking);

/* --- what the passes share -------------------------------------------------------------------- */

/* Takes the changed tree, and keeps it in the place of the old one when it will do. */
bool shrink_try(struct shrinking *shrinking, struct tree *changed);
/* With another host, or without what drew before, the world draws other things. So what hangs on
 * chance may need another seed: tries 1 to `seeds` as well. */
bool shrink_try_seeds(struct shrinking *shrinking, struct tree *changed, uint64_t seeds);
/* Runs the tree, and keeps nothing. */
bool shrink_fails_alike(struct shrinking *shrinking, const struct tree *tree,
                        struct outcome *outcome);
bool shrink_is_over(const struct shrinking *shrinking);

/* A copy of the search, to undo an attempt. The caller goes back to it, or frees its tree. */
struct shrink_stand {
    struct tree *tree;
    struct outcome outcome;
    uint64_t seed;
    uint32_t held;
};
struct shrink_stand shrink_stand(const struct shrinking *shrinking);
void shrink_go_back(struct shrinking *shrinking, const struct shrink_stand *stand);

void shrink_parts(struct shrinking *shrinking);    /* operations and faults (shrink_parts.c) */
void shrink_settings(struct shrinking *shrinking); /* whatever else the file says */
void shrink_clients(struct shrinking *shrinking);  /* (shrink_clients.c) */
void shrink_nodes(struct shrinking *shrinking);    /* (shrink_nodes.c) */
void shrink_times(struct shrinking *shrinking);    /* shorter and rounder (shrink_times.c) */
void shrink_waiting(struct shrinking *shrinking);  /* an entry less, at another time */
/* The world draws no latencies any more (shrink_chance.c). */
void shrink_chance(struct shrinking *shrinking);
/* Where many operations are left (shrink_detours.c). */
void shrink_by_levers(struct shrinking *shrinking);
void shrink_by_longer_latencies(struct shrinking *shrinking);
/* Large shares of the operations (shrink_coarsely.c); the second asks many other seeds. */
void shrink_coarsely(struct shrinking *shrinking);
void shrink_by_other_seeds(struct shrinking *shrinking);
/* Parts of the passes above that are cheap enough for long runs. */
void shrink_to_named_keys(struct shrinking *shrinking, uint64_t seeds);
void shrink_faults(struct shrinking *shrinking);
void shrink_long_gaps(struct shrinking *shrinking);

/* A few operations, drawn from many (shrink_guesses.c). */
void shrink_by_guesses(struct shrinking *shrinking);
/* Until one guess holds, for so long at most. */
bool shrink_guess_anew(struct shrinking *shrinking, uint64_t nanoseconds);
/* `written` is the last trial, written out. So many nanoseconds go to guesses that leave the world
 * as it is, and then to bold ones, which pull levers. */
bool shrink_guess(struct shrinking *shrinking, const struct tree *written, uint64_t mild,
                  uint64_t bold);
/* Runs the tree, and returns a copy whose operations have the times at which they began. */
struct tree *shrink_write_anew(struct shrinking *shrinking);

/* --- changes of a tree that is not tried yet -------------------------------------------------- */

/* What lets each operation weigh more (shrink_levers.c). */
enum lever {
    LEVER_VALUES,        /* larger ones */
    LEVER_STORE,         /* smaller memtables, caches and blocks */
    LEVER_REQUESTS,      /* fewer may be under way */
    LEVER_PARTITIONS,    /* fewer */
    LEVER_READS,         /* slower ones, of the disks */
    LEVER_WRITES,        /* the same */
    LEVER_SYNCS,         /* the same */
    LEVER_LINKS,         /* slower ones */
    LEVER_SYNC_INTERVAL, /* a longer one */
    LEVER_TIMEOUT,       /* a shorter one, of requests */
    LEVER_SAMPLES,       /* the harness looks at replicas more often */
    LEVER_COUNT
};
/* The factor is a power of two. False: this lever changes nothing here. */
bool shrink_pull(const struct shrinking *shrinking, struct tree *tree, enum lever lever,
                 uint32_t factor);

/* One latency is always a part of the longest that it draws. False: it draws none. */
enum { SHRINK_LATENCIES = 4 };
bool shrink_prolong_latency(struct tree *tree, uint32_t which, uint64_t part);

/* --- a limit of a figure (shrink_limit.c) ----------------------------------------------------- */

bool shrink_is_about_a_limit(const struct shrinking *shrinking);
/* Of the limits of figures only the bound that is broken stays. */
void shrink_drop_other_limits(const struct shrinking *shrinking, struct tree *tree);
/* Whether each tree that is tried gets a limit of its own. */
bool shrink_limit_moves(const struct shrinking *shrinking);
/* Runs the tree, and gives it a limit that it breaks. False: there is none. */
bool shrink_fit_limit(struct shrinking *shrinking, struct tree *tree, struct outcome *outcome);

/* --- words ------------------------------------------------------------------------------------ */

/* Whether the text has this word. */
bool shrink_says(const char *text, const char *word);
/* The part of an operation that says what it does, and to which key. */
const struct tree *shrink_key_of(const struct tree *operation);

#endif
