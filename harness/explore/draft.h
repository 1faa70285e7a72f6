/* draft: a scenario that the search is writing, with every operation and fault spelled out.
 *
 *     nothing --draft_dense()--> tree --draft_mutate()--> tree --draft_finish()--> text to run
 *
 * Drawing and mutating use the same steps: set a setting, add an operation, add a fault, add a
 * history. A step may make something that is no scenario; the loader then refuses it, which costs
 * much less than a run. A step must not ask for the impossible: draft_finish() sets what is
 * expected from what the draft contains.
 *
 *     struct draft draft = draft_begin(&prng, NULL);
 *     draft_dense(&draft);
 *     if (draft_finish(&draft, &text)) ... run it with seed 1 ...
 *     tree_free(draft.tree);
 */
#ifndef DUNLIN_HARNESS_DRAFT_H
#define DUNLIN_HARNESS_DRAFT_H

#include "engine/base/prng.h"
#include "harness/explore/features.h"
#include "harness/explore/themes.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

enum { DRAFT_OPERATIONS_MAX = 200, DRAFT_FAULTS_MAX = 40, DRAFT_NODES_MAX = 7 };

struct draft {
    struct prng *prng;
    struct tree *tree;
    uint64_t themes;                    /* bits, by their places in THEMES */
    unsigned traits;                    /* in addition to the traits of the draft's themes */
    uint64_t gap_max;                   /* nanoseconds between two steps; 0: no limit */
    uint32_t focus;                     /* the node that most new faults hit */
    uint32_t kind_weights[FAULT_KINDS]; /* swarm testing: each draft leaves many kinds out */
    const struct sighting *sightings;   /* marks that the run of the parent reached */
    uint32_t sighting_count;
    bool has_updates; /* its clients use expiry, counters and the like */
};

/* Takes ownership of the tree. Null stands for an empty tree. */
struct draft draft_begin(struct prng *prng, struct tree *tree);
/* Puts the entries in order, sets the expectations, and writes the scenario. The name is a hash of
 * the rest of the text. False when the draft has grown too large. */
bool draft_finish(struct draft *draft, struct buffer *text);
/* Like draft_finish(), for a draft of any size whose entries are already in order. */
void draft_write(struct draft *draft, struct buffer *text);

/* The draft's entries must be in order (expectations.c). */
void draft_set_expectations(const struct draft *draft);

/* --- draws ------------------------------------------------------------------------------------ */

uint32_t draft_below(const struct draft *draft, uint32_t bound);
bool draft_one_in(const struct draft *draft, uint32_t count);
/* Each order of magnitude is as likely as the others. */
uint64_t draft_span(const struct draft *draft, uint64_t least, uint64_t most);
/* One of "a|b|c". */
struct bytes draft_alternative(const struct draft *draft, struct bytes alternatives);
/* Sets a key to one of "~|true|10ms..2s|{low: 1ms..5ms}". `~` removes the key, and each range of
 * durations is drawn. */
void draft_set(const struct draft *draft, struct tree *tree, const char *path,
               const char *alternatives);
/* Takes ownership of `value`, which replaces what is at `path`. */
void draft_put(struct tree *tree, const char *path, struct tree *value);
/* The list under this key, which is made if it is missing. */
struct tree *draft_list(struct tree *tree, const char *path);
/* A child of the list under this key; null when there is none. */
struct tree *draft_pick(const struct draft *draft, const struct tree *tree, const char *path);
uint32_t draft_node(const struct draft *draft);
/* Adds one of the alternatives to the list under this key. Null when `~` was drawn. */
struct tree *draft_add_entry(const struct draft *draft, const char *path, const char *alternatives);
/* A group of clients whose operations are written out; null when there is none. */
const struct tree *draft_pick_group(const struct draft *draft);

/* A duration among the cluster's settings, or its default. */
uint64_t draft_timing(const struct draft *draft, const char *key);
/* Time between two steps: none, a round trip, a timeout, or enough for the cluster to settle. */
uint64_t draft_gap(const struct draft *draft);
/* Enough for a tombstone to be collected, or for a move to end. */
uint64_t draft_long_gap(const struct draft *draft);
/* A time at which something happens already, or the cluster's birth, or after all else. */
uint64_t draft_moment(const struct draft *draft);
uint64_t draft_moment_within(const struct draft *draft, uint64_t end);
uint64_t draft_last_moment(const struct draft *draft);

/* --- themes (draft_themes.c) ------------------------------------------------------------------ */

/* Also chooses the kinds of faults, and the pace. */
void draft_choose_themes(struct draft *draft);
/* Whether the draft or one of its themes has any of these traits. */
bool draft_wants(const struct draft *draft, unsigned traits);
/* The text in `member` of one of the draft's themes; `otherwise` when no theme has that text. */
#define DRAFT_THEME_TEXT(draft, member, otherwise)                                                 \
    draft_theme_text(draft, offsetof(struct theme, member), otherwise)
const char *draft_theme_text(const struct draft *draft, size_t member, const char *otherwise);
/* Draws a history from the draft's themes. Null when no theme has one. */
const char *draft_theme_history(const struct draft *draft);
/* The first applies the settings of all the draft's themes, the second of one random theme. */
void draft_apply_themes(struct draft *draft);
void draft_apply_theme(struct draft *draft);
void draft_apply_settings(const struct draft *draft,
                          const struct theme_setting settings[THEME_SETTINGS_MAX]);
enum fault_kind draft_kind(const struct draft *draft);
/* FAULT_KINDS when the word names none. */
enum fault_kind draft_kind_of_word(struct bytes word);

/* --- settings (draft_settings.c) -------------------------------------------------------------- */

/* Nodes, keyspaces, timing, network, disks and clients of a new scenario. */
void draft_cluster(struct draft *draft);
/* Usually adds clients that write to fresh keys, unless the draft has such clients. */
void draft_add_flow(struct draft *draft);
bool draft_has_flow(const struct tree *tree);
void draft_change_setting(struct draft *draft);
void draft_change_keyspace(struct draft *draft);
/* The `cluster` of a fault of kind `keyspaces` or `settings`. */
void draft_fault_cluster(const struct draft *draft, struct tree *fault, enum fault_kind kind);
bool draft_has_datacentres(const struct draft *draft);

/* --- operations and faults (draft_entries.c) -------------------------------------------------- */

/* Fields that are left out are drawn at random. */
struct operation_wish {
    const char *action;
    const struct tree *key_of; /* use the key of this other operation */
    bool wants_any_key;        /* else the key is mostly one that other operations use */
    const char *node;
};
/* Whether the last write wins, as with SET. */
bool draft_is_plain(const struct tree *operation);
struct tree *draft_add_operation(struct draft *draft, uint64_t at, struct operation_wish wish);
/* A few operations on one key, most within milliseconds of each other. */
void draft_add_burst(struct draft *draft, uint64_t at);
/* Writes to many keys, so that stores flush and compact, and trees grow. Returns their end time. */
uint64_t draft_add_load(struct draft *draft, uint64_t at);

/* Also adds what the fault needs beforehand, such as a snapshot for a rollback. */
struct tree *draft_add_fault(struct draft *draft, uint64_t at, enum fault_kind kind, uint32_t node);
/* Like draft_add_fault(), with alternatives for the fault's key `nodes` unless `nodes` is null. */
struct tree *draft_add_fault_on(struct draft *draft, uint64_t at, enum fault_kind kind,
                                uint32_t node, const char *nodes);
/* Returns the kind of fault that makes the copy which `kind` restores, or FAULT_KINDS. */
enum fault_kind draft_copy_for(enum fault_kind kind);
/* A node that is no founder, which is added if there is none. */
uint32_t draft_spare_node(struct draft *draft);

/* --- expiry and counters (draft_updates.c) ---------------------------------------------------- */

bool draft_has_updates(const struct tree *tree);
/* An action that takes the place of set, remove or get on the key with this number. */
const char *draft_update_for(const struct draft *draft, const char *action, uint64_t key);
/* Draws `ttl` and `by`, if the operation takes them. */
void draft_add_terms(const struct draft *draft, struct tree *operation);
/* Draws `spelling`: whether clients express their operations as scripts, hashes or sets. */
void draft_spelling(const struct draft *draft);

/* --- waiting for marks (draft_waits.c) -------------------------------------------------------- */

/* Mostly on the node that reached the mark: before what its step sends and writes is out, or just
 * after that. */
void draft_add_fault_at_mark(struct draft *draft, const struct sighting *seen);
/* Adds a few operations on one key, half of them through the node that reached the mark. */
void draft_add_operations_at_mark(struct draft *draft, const struct sighting *seen);
/* Adds a fault, operations or both, at a mark that the draft's themes are likely to reach. */
void draft_add_waits_of_theme(struct draft *draft);

/* --- whole scenarios -------------------------------------------------------------------------- */

/* Several steps whose faults overlap (draft_histories.c). Returns the time of the last one. */
uint64_t draft_add_history(struct draft *draft, uint64_t at);
/* Adds audits after everything else, usually with a tolerable loss between them. */
void draft_add_ending(struct draft *draft);
/* A tiny scenario in which much happens at once. */
void draft_dense(struct draft *draft);
/* A few random changes (mutation.c). Some take a part of `donor`, another scenario. */
void draft_mutate(struct draft *draft, const struct tree *donor);
/* The scenario, cut down to a size that is cheap to run, and without what held only for its own
 * workload (cut_down.c). */
struct draft draft_of_scenario(struct prng *prng, const struct scenario *scenario, uint64_t seed);

#endif
