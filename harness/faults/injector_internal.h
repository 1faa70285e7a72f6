/* injector_internal: what the parts of the injector share. */
#ifndef DUNLIN_HARNESS_INJECTOR_INTERNAL_H
#define DUNLIN_HARNESS_INJECTOR_INTERNAL_H

#include "engine/base/list.h"
#include "harness/clients/administrator.h"
#include "harness/faults/archivist.h"
#include "harness/faults/impostor.h"
#include "harness/faults/injector.h"
#include "harness/faults/joiners.h"
#include "harness/faults/mover.h"
#include "harness/faults/seen_losses.h"
#include "harness/faults/stalled_readers.h"
#include "harness/judge/truth/truth_notes.h"

enum { SECRET_TEXT_SIZE = 24 };

/* One direction that one fault holds. */
struct block {
    uint32_t fault;
    uint16_t from, to;
};

struct fault_effect {
    bool happened;
    const char *why_not; /* null: none of its actions was ever due */
    /* When it first happened and last ended (0: it has not), and the world's mishaps by then. */
    uint64_t from, until, mishaps_before, mishaps_after;
};

struct known_identity {
    uint64_t value;
    bool is_on_old_disk; /* one had it while the cluster had another */
};

/* The administrators' forced maps, and `accept-loss`. */
enum { TOOLS_THAT_ACCEPT = TOOL_OF_LOSSES + 1 };

/* What a node had lost when one tool asked. The node keeps an acceptance, and may use it later. */
struct known_losses {
    struct seen_losses described, accepted;
    bool is_described; /* since the tool's last acceptance */
};

struct injector {
    const struct scenario *scenario;
    struct world *world;
    struct history *history;
    struct replica_samples *samples;
    uint32_t host_count;
    struct administrator *const *administrators; /* null: no fault needs them */
    struct roll *roll;
    uint32_t orders; /* that they were given, in turn */
    void *settings_context;
    void (*change_settings)(void *context, uint32_t node, const struct scenario_cluster *cluster);
    struct archivist *archivist;
    void *nodes_context;
    bool (*keeps_no_hints)(void *context, uint32_t node);
    void (*check_checkpoint)(void *context, uint32_t node, struct instant asked);
    struct mover *mover; /* null: no fault needs these two */
    struct impostor *impostor;
    struct stalled_readers *readers; /* null: no fault needs them */
    struct joiners *joiners;         /* the same */
    struct operator_tools *tools;
    uint32_t tool_kills_due;
    struct prng tool_kills;
    struct instant accepts_again_at; /* The operator waits a moment after each `accept-loss`. */
    bool was_moving; /* at the last look the mover was busy */
    struct {
        const struct node_config *config;
        struct node *const *running;
        bool had_old_disk; /* by a rollback or a restore */
        bool has_snapshot;
        bool has_former_volume; /* Its snapshot is of another directory than its disk. */
        const struct scenario_cluster *settings; /* that a fault has given it; null: none */
        bool is_slowed, lacks_memory, has_moved;
        bool was_told_to_stop; /* its present process; a pause ends only the wait for that */
        struct instant paused_at;
        bool is_suspended;
        /* As the node last served: */
        uint64_t durable_map;         /* its version, when the node last served */
        struct node_set removed_at_snapshot; /* by that map */
        uint64_t last_map;            /* the newest version that its disk may have; 0: none */
        uint64_t map_at_snapshot;     /* the same of the copy of its disk */
        uint64_t lost_map;            /* the version that a fault took from its disk; 0: none */
        uint64_t first_refusal;       /* of its disk, plus one; 0: none yet */
        struct wrong_trees trees;
        uint32_t secret_step;         /* injector_secrets.c */
        bool has_old_program;         /* injector_programs.c */
        bool was_outdated;            /* that program has refused to run, and was replaced */
        bool awaits_volume;           /* Its disk is absent, and will return. */
        bool has_mark, snapshot_has_mark, awaits_mark; /* injector_founding.c */
        bool is_confirmed; /* Its last process has served in a founded cluster. */
        bool gives_up;                /* injector_lost_keys.c; and since when it has waited: */
        struct instant waits_since;
        struct known_losses known[TOOLS_THAT_ACCEPT];
    } * nodes;
    struct instant secret_added_at; /* by any node, last */
    char secret_texts[SECRETS_MAX][SECRET_TEXT_SIZE];
    LIST_OF(struct known_identity) identities; /* that the cluster has had, the newest last */
    bool was_founded_again;                    /* so it refuses older disks */
    struct instant refusals_since;             /* when there was last no disk to empty */
    struct instant unfounded_since;            /* when not all members last awaited a mark */
    LIST_OF(struct block) blocks;
    LIST_OF(struct action) holds; /* that have yet to be undone, the oldest first */
    uint64_t workload_end;
    struct fault_effect *effects; /* one for each fault of the scenario */
    uint64_t aftermath_until;     /* of faults that have ended */
    bool meant_down[SCENARIO_NODES_MAX], paused[SCENARIO_NODES_MAX];
    bool killed[SCENARIO_NODES_MAX]; /* until it serves again, nothing syncs what it had written */
    struct instant stop_asked[SCENARIO_NODES_MAX]; /* INSTANT_NEVER: not, or it has ended */
    uint64_t halted_at[SCENARIO_NODES_MAX];        /* 0: it has not given up */
    bool lies[SCENARIO_NODES_MAX];
    struct clock_settings clocks[SCENARIO_NODES_MAX];
    uint32_t disk_of[SCENARIO_NODES_MAX]; /* whose disk a node has */
    /* What says whose disk it is may be missing: no node has started on it since it was emptied, or
     * it is damaged. */
    bool blank[SCENARIO_NODES_MAX], damaged[SCENARIO_NODES_MAX];
    struct instant started_at[SCENARIO_NODES_MAX];
};

/* Performs it, whatever it is. */
void injector_apply(struct injector *injector, const struct action *action);

/* injector_overlaps.c: the same, but an end leaves other faults in force. */
void injector_apply_among_others(struct injector *injector, const struct action *action);

/* injector_effects.c: before each action. False when it must be left out. */
bool injector_note_effect(struct injector *injector, const struct action *action);

/* injector_founding.c */
void injector_give_mark(struct injector *injector, uint32_t node, struct node_config *config);
void injector_found_anew(struct injector *injector);

/* injector_lost_keys.c */
void injector_give_up_lost_keys(struct injector *injector);
void injector_hear_of_losses(struct injector *injector, const struct tool_exchange *exchange);

/* injector_tools.c */
void injector_kill_tool(struct injector *injector, const struct action *action);

/* injector_aftermath.c: what outlasts a fault. */
/* After each action. */
void injector_note_aftermath(struct injector *injector, const struct action *action);

/* injector_uptime.c */
/* After each action, whose effects last until then. */
void injector_note_disturbance(struct injector *injector, const struct action *action,
                               uint64_t until);
void injector_note_end_of_faults(struct injector *injector);
void injector_grade_links(struct injector *injector);
/* Whether a fault or a setting slows the node itself, or makes its disk fail. */
bool injector_is_impaired(const struct injector *injector, uint32_t node);

/* injector.c: a node that has given up has synced no more than one that was killed. */
void injector_note_halt(struct injector *injector, uint32_t node);

/* injector_actions.c: what one node lives through. */
void injector_start(struct injector *injector, uint32_t node);
void injector_pause(struct injector *injector, uint32_t node, bool paused);
void injector_note_killed(struct injector *injector, uint32_t node, bool killed);
void injector_set_disk(struct injector *injector, uint32_t node, const struct disk_settings *disk);
void injector_give_disks_back(struct injector *injector);

/* injector_restore.c */
void injector_checkpoint(struct injector *injector, const struct action *action, uint32_t node);
void injector_backup(struct injector *injector, const struct action *action, uint32_t node);
bool injector_restore_keeps_map(const struct injector *injector, const struct action *action);
void injector_restore(struct injector *injector, const struct action *action);

/* injector_identity.c */
void injector_move(struct injector *injector, const struct action *action, uint32_t node);
void injector_copy(struct injector *injector, const struct action *action, uint32_t node);
void injector_other_cluster(struct injector *injector, const struct action *action, uint32_t node);
/* Before each action. */
void injector_note_old_disks(struct injector *injector, const struct action *action);
/* After each step. */
void injector_note_identity(struct injector *injector, uint32_t node);
void injector_empty_refused_disks(struct injector *injector);

/* injector_programs.c */
void injector_install(struct injector *injector, const struct action *action, uint32_t node);
void injector_raise_version(struct injector *injector, const struct action *action);
/* What the node's program says of itself in INFO, as far as the operator's commands read it. */
struct bytes injector_release_lines(const struct injector *injector, uint32_t node);
/* For a node that has halted. True when it is started again, because it has a newer program. */
bool injector_restart_outdated(struct injector *injector, uint32_t node);

/* joiners.c */
void injector_arrive(struct injector *injector, const struct action *action, uint32_t node);

/* stalled_readers.c */
void injector_stall_readers(struct injector *injector, const struct action *action, uint32_t node);

/* injector_secrets.c */
void injector_relink(struct injector *injector, const struct action *action, uint32_t node);
void injector_change_secret(struct injector *injector, const struct action *action, uint32_t node);
void injector_wrong_secret(struct injector *injector, const struct action *action, uint32_t node);

/* injector_network.c: the rows of PAIR_ACTIONS, and single links. */
void injector_block(struct injector *injector, const struct action *action);
void injector_unblock(struct injector *injector, const struct action *action);
/* `action` is not looked at. */
void injector_heal(struct injector *injector, const struct action *action);
void injector_set_links(struct injector *injector, const struct action *action);
void injector_cut(struct injector *injector, const struct action *action);
const struct link_settings *injector_configured_link(const struct scenario *scenario, uint32_t from,
                                                     uint32_t to);
void injector_set_link(struct injector *injector, uint32_t from, uint32_t to,
                       const struct link_settings *settings);

#endif
