/* injector: performs the actions of a schedule on the world, and knows how to undo them all.
 *
 * Blocks of several faults may overlap: a direction is open again when no fault holds it any more.
 * What destroys data is told to the history and to the replica samples, so that the oracles know
 * what was promised.
 *
 *     injector_perform(injector, &action);
 *     injector_end_all(injector);            // network, nodes, disks and clocks as configured
 */
#ifndef DUNLIN_HARNESS_INJECTOR_H
#define DUNLIN_HARNESS_INJECTOR_H

#include "harness/faults/operator_tools.h"
#include "harness/faults/schedule.h"
#include "harness/judge/oracles/oracle.h"

struct injector;
struct administrator;
struct roll;

struct injector *injector_create(const struct scenario *scenario, struct world *world,
                                 struct history *history, struct replica_samples *samples);
void injector_destroy(struct injector *injector);
/* Calls `change` when a node gets other settings, because the run starts nodes with them. */
void injector_watch_settings(struct injector *injector, void *context,
                             void (*change)(void *context, uint32_t node,
                                            const struct scenario_cluster *cluster));
/* For every simulated command: the injector judges what it accepts, and may kill it. */
struct tool_watch injector_tool_watch(struct injector *injector);
struct operator_tools *injector_tools(const struct injector *injector);
/* Who changes the cluster's map for faults that do so. */
/* All ADMINISTRATORS of them, and what they share. */
void injector_meet_administrators(struct injector *injector,
                                  struct administrator *const *administrators, struct roll *roll);
/* The program of the host that takes checkpoints (archivist.h). `keeps_no_hints` is false also for
 * a node that cannot tell. `check_checkpoint` is called when one has been copied off its disk. */
struct program injector_archivist(struct injector *injector, void *context,
                                  bool (*keeps_no_hints)(void *context, uint32_t node),
                                  void (*check_checkpoint)(void *context, uint32_t node,
                                                           struct instant asked));
/* Where the run keeps a node's settings, and the node while it runs. */
void injector_meet_node(struct injector *injector, uint32_t node, const struct node_config *config,
                        struct node *const *running);
/* The programs of the hosts that change addresses (mover.h) and pose as members (impostor.h). */
void injector_identity_hosts(struct injector *injector, uint32_t impostor_host,
                             struct program *mover, struct program *impostor);
/* The peers' secrets that the node's file has now. They are borrowed until the next call. */
void injector_give_secrets(struct injector *injector, uint32_t node, struct node_config *config);
/* Before each start of a node: sets its secrets and addresses. `members` is room for them. */
void injector_prepare_start(struct injector *injector, uint32_t node, struct node_config *config,
                            struct member_config *members);
void injector_perform(struct injector *injector, const struct action *action);
/* What injector_perform() would do now: the end of one fault leaves out the nodes that another one
 * still holds. */
struct action injector_without_held(const struct injector *injector, const struct action *action);
/* Before it is performed: whether the action will do what its fault is about. */
bool injector_has_effect(const struct injector *injector, const struct action *action);
/* When the workload is over: counts the scenario's faults that have done nothing. */
void injector_count_ineffective(struct injector *injector);
/* The first of those and why, or an empty text. */
void injector_name_ineffective(const struct injector *injector, char *text, size_t size);
/* A node that gave up by itself is started again once its time has come. */
void injector_watch(struct injector *injector);
void injector_end_all(struct injector *injector);
/* When nothing is left of the faults that have ended, such as bytes that a slow link holds back. */
struct instant injector_aftermath_end(const struct injector *injector);
/* Starts a newcomer for the first time, unless a fault that goes on wants it to be down. */
void injector_let_in(struct injector *injector, uint32_t node);
/* After each step of a node: whether it serves now. */
void injector_note_phase(struct injector *injector, uint32_t node, bool serves);
/* The same of a real node, with the version of its map. */
void injector_note_report(struct injector *injector, uint32_t node, bool serves, uint64_t map);
/* Whether the node waits for the founding mark, and whether it has used its own up. */
void injector_note_founding(struct injector *injector, uint32_t node, bool awaits_mark,
                            bool is_founded);
bool injector_node_has_mark(const struct injector *injector, uint32_t node);
/* The node has halted because its program is too old. The operator installs the new one. */
void injector_note_outdated(struct injector *injector, uint32_t node);
/* Gracefully, as an operator does once lost keys are given up. */
void injector_restart(struct injector *injector, uint32_t index);
/* Whether the operator is giving up the keys that the node's disk has lost. */
bool injector_node_gives_up(const struct injector *injector, uint32_t node);
/* At a mark of an acceptance: fails the run if the operator has not seen that loss. */
struct mark_hit;
void injector_check_acceptance(struct injector *injector, uint32_t node,
                               const struct mark_hit *hit);
/* False while it has the disk of another node. */
bool injector_has_own_disk(const struct injector *injector, uint32_t node);
/* Tells the ground truth what condition the nodes are in now (uptime.h). */
void injector_grade_nodes(struct injector *injector);
/* Whether what the node says to others is to be changed on the way (liar.h). */
bool injector_node_lies(const struct injector *injector, uint32_t node);

enum { WRONG_TREES_KEYS_MAX = 16 }; /* of one node, in the whole run */

/* The fault `wrong_tree`, which the run carries out before a node's next step. */
struct wrong_trees {
    bool loses_keys;      /* it has yet to */
    bool has_end;         /* The fault has `for`, though that may outlast the run. */
    bool is_scrubbed;     /* after each start from now on */
    bool was_scrub_asked; /* of the present process */
    uint32_t keys[WRONG_TREES_KEYS_MAX], key_count;
};

struct wrong_trees *injector_wrong_trees(struct injector *injector, uint32_t node);
/* Whether the disk of some node is absent, and will return. */
bool injector_awaits_volume(const struct injector *injector);
bool injector_node_awaits_volume(const struct injector *injector, uint32_t node);

#endif
