/* faults: what can go wrong in a run, and what is done to the world for it, a row each.
 *
 *     faults:                                 FAULTS                    NODE_ACTIONS
 *       - {at: 5s, for: 3s, kind: pause,  ->  PAUSE: DO(PAUSE)          PAUSE:  pause_node()
 *          nodes: n1}                                                   RESUME: pause_node()
 *
 * A new fault is a row in FAULTS. If no action does it yet, it also needs a row in NODE_ACTIONS and
 * a function in injector_actions.c. tests/harness/faults/faults_happen_test.c asks for a line, too.
 */
#ifndef DUNLIN_HARNESS_FAULTS_H
#define DUNLIN_HARNESS_FAULTS_H

/* Keys of a fault in a scenario. One that the kind does not have is an error, so that it is not
 * silently ignored. */
enum fault_key {
    KEY_FOR = 1 << 0,
    KEY_NODES = 1 << 1,
    KEY_FROM_TO = 1 << 2,
    KEY_GROUPS = 1 << 3,
    KEY_ONE_WAY = 1 << 4,
    KEY_SHAPE = 1 << 5,
    KEY_HOW = 1 << 6,
    KEY_BY = 1 << 7,
    KEY_DRIFT = 1 << 8,
    KEY_STEP_COST = 1 << 9,
    KEY_DISK = 1 << 10,
    KEY_LINK = 1 << 11,
    KEY_DATACENTRE = 1 << 12,
    KEY_PERIOD = 1 << 13,
    KEY_RANDOM = 1 << 14, /* kinds, every, lasting, survivable */
    KEY_FILES = 1 << 15,
    KEY_BITS = 1 << 16,
    KEY_CLUSTER = 1 << 17,
    KEY_OPERATION = 1 << 18,
};

enum fault_trait {
    IS_DRAWN = 1 << 0,    /* `kind: random` may draw it. Only the first 64 kinds can have this. */
    CAN_BE_REAL = 1 << 1, /* on real processes */
    IS_OUTAGE = 1 << 2,   /* its kill or loss of power is the fault, and not a preparation */
    ENDS_OTHERS = 1 << 3, /* it is meant to end what other faults began */
    LOSES_DATA = 1 << 4,  /* the fault loses data, whatever its keys say */
    /* What the scenario is given for the fault. */
    NEEDS_ARCHIVIST = 1 << 5,
    NEEDS_MOVER = 1 << 6,
    NEEDS_SECRET = 1 << 7,
    NEEDS_ADMINISTRATOR = 1 << 8,
    /* For the search. No promise covers a liar, and the search spells its faults out. */
    MAY_HIT_ALL = 1 << 9,
    HITS_ONE = 1 << 10,
    NEVER_SEARCHED = 1 << 11,
    NEEDS_READERS = 1 << 16, /* the scenario gets a host for stalled readers */
    NEEDS_JOINERS = 1 << 17, /* the scenario gets a host for joiners */
};

/* X(enumerator, name, keys it needs, keys it may have, the actions that it becomes, traits)
 *
 *     DO(act)               act on its nodes, and undo that at its end
 *     DO_WHILE_DOWN(act)    act on nodes that are down for it, and start again at its end
 *     PLAN(name)            what plan_NAME() in schedule_faults.c makes of it
 *     DRAWS                 others, at random (schedule_random.c) */
#define FAULTS(X)                                                                                  \
    X(PARTITION, partition, 0, KEY_FOR | KEY_GROUPS | KEY_ONE_WAY | KEY_SHAPE, PLAN(partition),    \
      IS_DRAWN | CAN_BE_REAL)                                                                      \
    X(HEAL, heal, 0, 0, PLAN(heal), CAN_BE_REAL)                                                   \
    X(CUT, cut, KEY_FROM_TO, 0, PLAN(cut), IS_DRAWN | CAN_BE_REAL)                                 \
    X(CRASH, crash, KEY_NODES, KEY_FOR | KEY_HOW, PLAN(crash),                                     \
      IS_DRAWN | CAN_BE_REAL | IS_OUTAGE | MAY_HIT_ALL)                                            \
    X(RESTART, restart, KEY_NODES, 0, DO(START), CAN_BE_REAL | ENDS_OTHERS)                        \
    X(STOP, stop, KEY_NODES, KEY_FOR, DO(STOP), IS_DRAWN | CAN_BE_REAL | MAY_HIT_ALL)              \
    X(PAUSE, pause, KEY_NODES, KEY_FOR, DO(PAUSE), IS_DRAWN | CAN_BE_REAL | MAY_HIT_ALL)           \
    X(SUSPEND, suspend, KEY_NODES, KEY_FOR, DO(SUSPEND), 0)                                        \
    X(RESUME, resume, KEY_NODES, 0, DO(RESUME), CAN_BE_REAL | ENDS_OTHERS)                         \
    X(SLOW, slow, KEY_NODES | KEY_STEP_COST, KEY_FOR, DO(STEP_COST), IS_DRAWN)                     \
    X(DISK_WIPE, disk_wipe, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(WIPE),                               \
      IS_DRAWN | CAN_BE_REAL | LOSES_DATA)                                                         \
    X(DISK, disk, KEY_NODES | KEY_DISK, KEY_FOR, DO(DISK), IS_DRAWN | MAY_HIT_ALL)                 \
    X(DISK_SNAPSHOT, disk_snapshot, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(SNAPSHOT), CAN_BE_REAL)      \
    X(DISK_ROLLBACK, disk_rollback, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(ROLLBACK), CAN_BE_REAL)      \
    X(DISK_SWAP, disk_swap, KEY_NODES, KEY_FOR, PLAN(swap), CAN_BE_REAL)                           \
    X(MOVE, move, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(MOVE), NEEDS_MOVER)                            \
    X(READDRESS, readdress, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(READDRESS), NEEDS_MOVER)             \
    X(COPY, copy, KEY_NODES, KEY_FOR, DO(COPY), NEEDS_MOVER | HITS_ONE)                            \
    X(OTHER_CLUSTER, other_cluster, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(OTHER_CLUSTER),              \
      NEEDS_MOVER | HITS_ONE)                                                                      \
    X(BIT_ROT, bit_rot, KEY_NODES, KEY_FILES | KEY_BITS, DO(ROT),                                  \
      IS_DRAWN | CAN_BE_REAL | LOSES_DATA)                                                         \
    X(BAD_SECTOR, bad_sector, KEY_NODES, KEY_FILES, DO(WEAR), 0)                                   \
    X(CLOCK_STEP, clock_step, KEY_NODES | KEY_BY, 0, PLAN(clock_step), IS_DRAWN | MAY_HIT_ALL)     \
    X(CLOCK_DRIFT, clock_drift, KEY_NODES | KEY_DRIFT, KEY_FOR, DO(CLOCK_DRIFT), 0)                \
    X(CLOCK_FREEZE, clock_freeze, KEY_NODES, KEY_FOR, DO(FREEZE), IS_DRAWN)                        \
    X(DATACENTRE_OUTAGE, datacentre_outage, KEY_DATACENTRE, KEY_FOR | KEY_HOW, PLAN(outage),       \
      CAN_BE_REAL | IS_OUTAGE)                                                                     \
    X(FLAP, flap, KEY_FROM_TO | KEY_PERIOD, KEY_FOR | KEY_ONE_WAY, PLAN(flap),                     \
      IS_DRAWN | CAN_BE_REAL)                                                                      \
    X(LINK, link, KEY_FROM_TO | KEY_LINK, KEY_FOR | KEY_ONE_WAY, PLAN(link),                       \
      IS_DRAWN | CAN_BE_REAL)                                                                      \
    X(SETTINGS, settings, KEY_NODES | KEY_CLUSTER, KEY_FOR | KEY_HOW, PLAN(settings),              \
      CAN_BE_REAL | IS_OUTAGE | MAY_HIT_ALL)                                                       \
    X(LIE, lie, KEY_NODES, KEY_FOR, DO(LIE), NEVER_SEARCHED)                                       \
    X(REWEIGH, reweigh, KEY_NODES, 0, DO(REWEIGH), IS_DRAWN | CAN_BE_REAL | NEEDS_ADMINISTRATOR)   \
    X(JOIN, join, KEY_NODES, 0, DO(JOIN), IS_DRAWN | CAN_BE_REAL | NEEDS_ADMINISTRATOR | HITS_ONE) \
    X(LEAVE, leave, KEY_NODES, 0, DO(LEAVE), IS_DRAWN | CAN_BE_REAL | NEEDS_ADMINISTRATOR)         \
    X(LOSE, lose, KEY_NODES, 0, DO(LOSE), IS_DRAWN | CAN_BE_REAL | NEEDS_ADMINISTRATOR)            \
    X(KEYSPACES, keyspaces, KEY_CLUSTER, 0, PLAN(keyspaces), CAN_BE_REAL | NEEDS_ADMINISTRATOR)    \
    X(CHECKPOINT, checkpoint, KEY_NODES, 0, DO(CHECKPOINT),                                        \
      CAN_BE_REAL | NEEDS_ARCHIVIST | MAY_HIT_ALL)                                                 \
    X(RESTORE, restore, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(RESTORE),                                \
      CAN_BE_REAL | NEEDS_ARCHIVIST | MAY_HIT_ALL)                                                 \
    X(BACKUP, backup, KEY_NODES, 0, DO(BACKUP), CAN_BE_REAL | NEEDS_ARCHIVIST | HITS_ONE)          \
    X(WRONG_SECRET, wrong_secret, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(WRONG_SECRET),                 \
      NEEDS_MOVER | NEEDS_SECRET | HITS_ONE)                                                       \
    X(CHANGE_SECRET, change_secret, KEY_NODES, 0, DO(CHANGE_SECRET),                               \
      CAN_BE_REAL | NEEDS_SECRET | MAY_HIT_ALL)                                                    \
    X(UPGRADE, upgrade, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(UPGRADE),                                \
      IS_DRAWN | CAN_BE_REAL | MAY_HIT_ALL)                                                        \
    X(DOWNGRADE, downgrade, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(DOWNGRADE), IS_DRAWN | CAN_BE_REAL)  \
    X(RAISE_VERSION, raise_version, 0, 0, PLAN(raise_version), CAN_BE_REAL | NEEDS_ADMINISTRATOR)  \
    X(RELINK, relink, KEY_NODES, 0, DO(RELINK), MAY_HIT_ALL)                                       \
    X(SHORT_MEMORY, short_memory, KEY_NODES, KEY_FOR, DO(SHORT_MEMORY), 0)                         \
    X(AUDIT, audit, 0, KEY_OPERATION, PLAN(audit), 0)                                              \
    X(TOLERABLE_LOSS, tolerable_loss, 0, KEY_FOR, PLAN(tolerable_loss), CAN_BE_REAL)               \
    X(ROLLING_RESTART, rolling_restart, KEY_NODES | KEY_PERIOD, KEY_FOR | KEY_HOW,                 \
      PLAN(rolling_restart), CAN_BE_REAL | NEVER_SEARCHED)                                         \
    X(REPLACE, replace, KEY_FROM_TO, 0, PLAN(replace), CAN_BE_REAL | NEEDS_ADMINISTRATOR)          \
    X(STALLED_READERS, stalled_readers, KEY_NODES, KEY_FOR, DO(STALL_READERS),                     \
      NEEDS_READERS | HITS_ONE)                                                                    \
    X(ARRIVE, arrive, KEY_NODES, 0, DO(ARRIVE), NEEDS_ADMINISTRATOR | NEEDS_JOINERS | HITS_ONE)    \
    X(PLAN_LEAVE, plan_leave, KEY_NODES, KEY_FOR, DO(PLAN_LEAVE), NEEDS_ADMINISTRATOR | HITS_ONE)  \
    X(LOSE_REPLY, lose_reply, 0, KEY_FOR, PLAN(lose_reply), CAN_BE_REAL | NEVER_SEARCHED)          \
    X(WRONG_TREE, wrong_tree, KEY_NODES, KEY_FOR, DO(HIDE_KEYS), HITS_ONE)                         \
    X(DISK_ABSENT, disk_absent, KEY_NODES | KEY_FOR, KEY_PERIOD, PLAN(absent),                     \
      CAN_BE_REAL | MAY_HIT_ALL)                                                                   \
    X(LOG_MISSING, log_missing, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(SPOIL_LOG), LOSES_DATA)          \
    X(LOG_SHORTENED, log_shortened, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(SPOIL_LOG), LOSES_DATA)      \
    X(LOG_GARBLED, log_garbled, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(SPOIL_LOG), LOSES_DATA)          \
    X(PLACE, place, KEY_FROM_TO, 0, PLAN(place),                                                   \
      CAN_BE_REAL | NEEDS_ADMINISTRATOR | NEVER_SEARCHED)                                          \
    X(AWAIT_HEALTH, await_health, 0, KEY_FOR, PLAN(await_health), CAN_BE_REAL | NEVER_SEARCHED)    \
    X(PROCEDURES, procedures, 0, KEY_FOR | KEY_HOW, PLAN(procedures),                              \
      CAN_BE_REAL | NEEDS_ADMINISTRATOR | NEEDS_ARCHIVIST | NEVER_SEARCHED)                        \
    X(LIVE_SNAPSHOT, live_snapshot, KEY_NODES, 0, DO(LIVE_SNAPSHOT), CAN_BE_REAL | NEVER_SEARCHED) \
    X(DISK_MIXUP, disk_mixup, KEY_NODES | KEY_FOR, KEY_PERIOD, PLAN(mixup),                        \
      CAN_BE_REAL | NEVER_SEARCHED)                                                                \
    X(FORCE_OUT, force_out, KEY_NODES, 0, DO(LOSE), CAN_BE_REAL | NEEDS_ADMINISTRATOR)             \
    X(RANDOM, random, KEY_FOR | KEY_RANDOM, KEY_DISK | KEY_FILES | KEY_BITS, DRAWS,                \
      CAN_BE_REAL | NEVER_SEARCHED)                                                                \
    X(KILL_TOOL, kill_tool, 0, 0, PLAN(kill_tool), 0)

enum fault_kind {
#define FAULT_ENUMERATOR(enumerator, ...) FAULT_##enumerator,
    FAULTS(FAULT_ENUMERATOR)
#undef FAULT_ENUMERATOR
        FAULT_KINDS,
};

enum action_trait {
    AT_ONCE = 1 << 0,         /* over as soon as it is done, and never undone */
    LAST_ONE_HOLDS = 1 << 1,  /* a setting: a second one replaces the first while it lasts */
    IS_PLANNED = 1 << 2,      /* clients are to notice nothing of it */
    ON_LINKS = 1 << 3,        /* it disturbs no node */
    ON_CLUSTER = 1 << 4,      /* it names no node */
    ERASES = 1 << 5,          /* may erase the identity of a disk */
    REPLACES_DISK = 1 << 6,   /* by an empty or an old one */
    BRINGS_OLD_DISK = 1 << 7, /* the replacement is an old disk */
    NEEDS_RUNNING_NODE = 1 << 8,
    /* How DO_WHILE_DOWN ends the process. With neither, the node loses its power. */
    AFTER_KILL = 1 << 9,
    AFTER_STOP = 1 << 10,
    COPIES_DISK = 1 << 11, /* for a later rollback */
};

/* X(enumerator, function, the action that undoes it, traits, what people are told)
 *
 * A block is undone by its fault's number. run_audit.c does the audit, run_health.c waits for
 * health, and program_faults.c loses replies. */
#define PAIR_ACTIONS(X)                                                                            \
    X(BLOCK, injector_block, NONE, ON_LINKS, "partitions the network: {from} cannot reach {to}")   \
    X(UNBLOCK, injector_unblock, NONE, ON_LINKS, "ends a partition of the network")                \
    X(HEAL, injector_heal, NONE, AT_ONCE | ON_LINKS, "heals the network")                          \
    X(CUT, injector_cut, NONE, AT_ONCE | ON_LINKS, "cuts the connections of {from} with {to}")     \
    X(LINK, injector_set_links, LINK_BACK, ON_LINKS | LAST_ONE_HOLDS,                              \
      "changes the links of {from} with {to}")                                                     \
    X(LINK_BACK, injector_set_links, NONE, ON_LINKS, "sets the links of {from} with {to} right")   \
    X(SWAP, swap_disks, NONE, 0, "swaps the disks of {from}")                                      \
    X(RESTORE, injector_restore, NONE, ERASES | REPLACES_DISK | BRINGS_OLD_DISK,                   \
      "puts the last checkpoint into {from}")                                                      \
    X(RAISE_VERSION, injector_raise_version, NONE, AT_ONCE | IS_PLANNED | ON_CLUSTER,              \
      "asks to raise the cluster's version")                                                       \
    X(KILL_TOOL, injector_kill_tool, NONE, AT_ONCE | IS_PLANNED | ON_CLUSTER,                      \
      "arranges to kill one of the operator's next commands")                                      \
    X(AUDIT, NULL, NONE, AT_ONCE | IS_PLANNED | ON_CLUSTER, "begins an audit of every key")        \
    X(LOSE_REPLY, NULL, NONE, AT_ONCE | IS_PLANNED | ON_CLUSTER, "loses a reply to {from}")        \
    X(REPLACE, change_pair, NONE, AT_ONCE | IS_PLANNED, "asks to replace {from} by {to}")          \
    X(PLACE, change_pair, NONE, AT_ONCE | IS_PLANNED, "asks to put {from} in the rack of {to}")    \
    X(AWAIT_HEALTH, NULL, NONE, AT_ONCE | IS_PLANNED | ON_CLUSTER, "ends a wait for health")       \
    X(KEYSPACES, change_keyspaces, NONE, AT_ONCE | IS_PLANNED | ON_CLUSTER,                        \
      "asks for other promises of keyspaces")

/* Rows as in PAIR_ACTIONS, for actions that are done to each node of `from` separately. */
#define NODE_ACTIONS(X)                                                                            \
    X(KILL, end_node, START, 0, "kills {from}")                                                    \
    X(POWER, end_node, START, 0, "takes the power from {from}")                                    \
    X(STOP, stop_node, START, 0, "stops {from} gracefully")                                        \
    X(START, start_node, NONE, AT_ONCE, "starts {from}")                                           \
    X(SETTINGS, change_settings, NONE, 0, "gives other settings to {from}")                        \
    X(PAUSE, pause_node, RESUME, NEEDS_RUNNING_NODE, "pauses {from}")                              \
    X(SUSPEND, suspend_node, RESUME, NEEDS_RUNNING_NODE, "suspends the machine of {from}")         \
    X(RESUME, pause_node, NONE, AT_ONCE, "resumes {from}")                                         \
    X(STEP_COST, set_step_cost, STEP_COST_BACK, LAST_ONE_HOLDS, "slows the processor of {from}")   \
    X(STEP_COST_BACK, set_step_cost, NONE, 0, "gives its processor back to {from}")                \
    X(SHORT_MEMORY, shorten_memory, MEMORY_BACK, 0, "leaves {from} short of memory")               \
    X(MEMORY_BACK, shorten_memory, NONE, 0, "gives its memory back to {from}")                     \
    X(WIPE, wipe_disk, NONE, ERASES | REPLACES_DISK, "wipes the disk of {from}")                   \
    X(SNAPSHOT, copy_disk, NONE, COPIES_DISK | AFTER_KILL, "copies the disk of {from}")            \
    X(LIVE_SNAPSHOT, copy_disk, NONE, COPIES_DISK | AT_ONCE | IS_PLANNED,                          \
      "copies the running disk of {from}")                                                         \
    X(ROLLBACK, roll_back_disk, NONE, ERASES | REPLACES_DISK | BRINGS_OLD_DISK,                    \
      "puts the old copy of its disk into {from}")                                                 \
    X(CHECKPOINT, injector_checkpoint, NONE, AT_ONCE | IS_PLANNED | NEEDS_RUNNING_NODE,            \
      "asks {from} for a checkpoint")                                                              \
    X(MOVE, injector_move, NONE, AFTER_KILL,                                                       \
      "gives another address to {from}, and corrects the files")                                   \
    X(READDRESS, injector_move, NONE, AFTER_KILL, "gives another address to {from}")               \
    X(COPY, injector_copy, COPY_END, IS_PLANNED, "starts a copy of {from} beside it")              \
    X(COPY_END, injector_copy, NONE, IS_PLANNED, "ends the copy of {from}")                        \
    X(OTHER_CLUSTER, injector_other_cluster, NONE, AFTER_KILL,                                     \
      "starts another cluster's node in place of {from}")                                          \
    X(WRONG_SECRET, injector_wrong_secret, NONE, AFTER_KILL,                                       \
      "starts a copy with a wrong secret in place of {from}")                                      \
    X(CHANGE_SECRET, injector_change_secret, NONE, AT_ONCE | IS_PLANNED,                           \
      "changes the peer secrets of {from}")                                                        \
    X(RELINK, injector_relink, NONE, AT_ONCE, "asks {from} to replace a link")                     \
    X(UPGRADE, injector_install, NONE, AFTER_STOP, "installs the new program on {from}")           \
    X(DOWNGRADE, injector_install, NONE, AFTER_STOP, "installs the old program on {from}")         \
    X(BACKUP, injector_backup, NONE, AT_ONCE | IS_PLANNED | NEEDS_RUNNING_NODE,                    \
      "backs the cluster up through {from}")                                                       \
    X(DISK, change_disk, DISK_BACK, LAST_ONE_HOLDS, "changes the disk of {from}")                  \
    X(DISK_BACK, change_disk, NONE, 0, "gives its disk back to {from}")                            \
    X(ROT, damage_disk, NONE, AT_ONCE | ERASES, "flips bits on the disk of {from}")                \
    X(WEAR, damage_disk, NONE, AT_ONCE | ERASES, "makes a sector bad on the disk of {from}")       \
    X(SPOIL_LOG, spoil_log, NONE, ERASES | AFTER_KILL, "spoils the end of the log of {from}")      \
    X(CLOCK_STEP, step_clock, NONE, AT_ONCE, "steps the clock of {from}")                          \
    X(CLOCK_DRIFT, let_clock_drift, CLOCK_DRIFT_BACK, LAST_ONE_HOLDS,                              \
      "lets the clock of {from} drift")                                                            \
    X(CLOCK_DRIFT_BACK, let_clock_drift, NONE, 0, "sets the speed of the clock of {from} right")   \
    X(FREEZE, freeze_clock, UNFREEZE, 0, "freezes the clock of {from}")                            \
    X(UNFREEZE, freeze_clock, NONE, 0, "unfreezes the clock of {from}")                            \
    X(LIE, let_lie, LIE_BACK, 0, "lets {from} lie")                                                \
    X(LIE_BACK, let_lie, NONE, 0, "lets {from} tell the truth again")                              \
    X(REWEIGH, change_map, NONE, AT_ONCE | IS_PLANNED, "asks for another weight of {from}")        \
    X(JOIN, change_map, NONE, AT_ONCE | IS_PLANNED, "asks to add {from}")                          \
    X(LEAVE, change_map, NONE, AT_ONCE | IS_PLANNED, "asks to remove {from}")                      \
    X(ARRIVE, injector_arrive, NONE, AT_ONCE | IS_PLANNED, "starts {from}, which asks to join")    \
    X(PLAN_LEAVE, plan_leave, LEAVE, IS_PLANNED, "plans to remove {from}, without a commit")       \
    X(STALL_READERS, injector_stall_readers, READERS_BACK, IS_PLANNED | NEEDS_RUNNING_NODE,        \
      "lets clients of {from} stop reading")                                                       \
    X(READERS_BACK, injector_stall_readers, NONE, IS_PLANNED, "lets clients of {from} read on")    \
    X(HIDE_KEYS, spoil_trees, SCRUB, NEEDS_RUNNING_NODE,                                           \
      "takes keys from {from}, and leaves its Merkle trees as they are")                           \
    X(SCRUB, spoil_trees, NONE, IS_PLANNED, "asks {from} for a scrub")                             \
    X(LOSE, lose_machine, NONE, AT_ONCE | ERASES | REPLACES_DISK,                                  \
      "destroys {from}, and asks to give it up")

enum action_kind {
#define ACTION_ENUMERATOR(enumerator, ...) ACT_##enumerator,
    PAIR_ACTIONS(ACTION_ENUMERATOR) NODE_ACTIONS(ACTION_ENUMERATOR)
#undef ACTION_ENUMERATOR
        ACT_NONE,
};

/* Whether the fault or the action has any of these traits. */
bool fault_has(enum fault_kind kind, unsigned fault_traits);
bool action_has(enum action_kind kind, unsigned action_traits);
/* ACT_NONE if nothing undoes the action. */
enum action_kind action_undo(enum action_kind kind);

#endif
