/* faults: what can go wrong in a run, and what is done to the world for it, a row each.
 *
 *     faults:                                 FAULTS                    NODE_ACTIONS
 *       - {at: 5s, for: 3s, kind: pause,  ->  PAUSE: DO(PAUSE, RESUME)  PAUSE:  pause_node()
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
    IS_DRAWN = 1 << 19, /* no key: `kind: random` may draw this one */
};

/* X(enumerator, name, keys it needs, keys it may have, the actions that it becomes)
 *
 *     DO(act, undo)         act on its nodes, undo at its end; the same twice: nothing undoes it
 *     DO_WHILE_DOWN(act)    act on nodes that are down for it, and start again at its end
 *     PLAN(name)            what plan_NAME() in schedule_faults.c makes of it
 *     DRAWS                 others, at random (schedule_random.c) */
#define FAULTS(X)                                                                                  \
    X(PARTITION, partition, 0, KEY_FOR | KEY_GROUPS | KEY_ONE_WAY | KEY_SHAPE | IS_DRAWN,          \
      PLAN(partition))                                                                             \
    X(HEAL, heal, 0, 0, PLAN(heal))                                                                \
    X(CUT, cut, KEY_FROM_TO, IS_DRAWN, PLAN(cut))                                                  \
    X(CRASH, crash, KEY_NODES, KEY_FOR | KEY_HOW | IS_DRAWN, PLAN(crash))                          \
    X(RESTART, restart, KEY_NODES, 0, DO(START, START))                                            \
    X(STOP, stop, KEY_NODES, KEY_FOR | IS_DRAWN, DO(STOP, START))                                  \
    X(PAUSE, pause, KEY_NODES, KEY_FOR | IS_DRAWN, DO(PAUSE, RESUME))                              \
    X(SUSPEND, suspend, KEY_NODES, KEY_FOR, DO(SUSPEND, RESUME))                                   \
    X(RESUME, resume, KEY_NODES, 0, DO(RESUME, RESUME))                                            \
    X(SLOW, slow, KEY_NODES | KEY_STEP_COST, KEY_FOR | IS_DRAWN, DO(STEP_COST, STEP_COST_BACK))    \
    X(DISK_WIPE, disk_wipe, KEY_NODES, KEY_FOR | IS_DRAWN, DO_WHILE_DOWN(WIPE))                    \
    X(DISK, disk, KEY_NODES | KEY_DISK, KEY_FOR | IS_DRAWN, DO(DISK, DISK_BACK))                   \
    X(DISK_SNAPSHOT, disk_snapshot, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(SNAPSHOT))                   \
    X(DISK_ROLLBACK, disk_rollback, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(ROLLBACK))                   \
    X(DISK_SWAP, disk_swap, KEY_NODES, KEY_FOR, PLAN(swap))                                        \
    X(MOVE, move, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(MOVE))                                         \
    X(READDRESS, readdress, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(READDRESS))                          \
    X(COPY, copy, KEY_NODES, KEY_FOR, DO(COPY, COPY_END))                                          \
    X(OTHER_CLUSTER, other_cluster, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(OTHER_CLUSTER))              \
    X(BIT_ROT, bit_rot, KEY_NODES, KEY_FILES | KEY_BITS | IS_DRAWN, DO(ROT, ROT))                  \
    X(BAD_SECTOR, bad_sector, KEY_NODES, KEY_FILES, DO(WEAR, WEAR))                                \
    X(CLOCK_STEP, clock_step, KEY_NODES | KEY_BY, IS_DRAWN, PLAN(clock_step))                      \
    X(CLOCK_DRIFT, clock_drift, KEY_NODES | KEY_DRIFT, KEY_FOR, DO(CLOCK_DRIFT, CLOCK_DRIFT_BACK)) \
    X(CLOCK_FREEZE, clock_freeze, KEY_NODES, KEY_FOR | IS_DRAWN, DO(FREEZE, UNFREEZE))             \
    X(DATACENTRE_OUTAGE, datacentre_outage, KEY_DATACENTRE, KEY_FOR | KEY_HOW, PLAN(outage))       \
    X(FLAP, flap, KEY_FROM_TO | KEY_PERIOD, KEY_FOR | KEY_ONE_WAY | IS_DRAWN, PLAN(flap))          \
    X(LINK, link, KEY_FROM_TO | KEY_LINK, KEY_FOR | KEY_ONE_WAY | IS_DRAWN, PLAN(link))            \
    X(SETTINGS, settings, KEY_NODES | KEY_CLUSTER, KEY_FOR | KEY_HOW, PLAN(settings))              \
    X(LIE, lie, KEY_NODES, KEY_FOR, DO(LIE, LIE_BACK))                                             \
    X(REWEIGH, reweigh, KEY_NODES, IS_DRAWN, DO(REWEIGH, REWEIGH))                                 \
    X(JOIN, join, KEY_NODES, IS_DRAWN, DO(JOIN, JOIN))                                             \
    X(LEAVE, leave, KEY_NODES, IS_DRAWN, DO(LEAVE, LEAVE))                                         \
    X(LOSE, lose, KEY_NODES, IS_DRAWN, DO(LOSE, LOSE))                                             \
    X(KEYSPACES, keyspaces, KEY_CLUSTER, 0, PLAN(keyspaces))                                       \
    X(CHECKPOINT, checkpoint, KEY_NODES, 0, DO(CHECKPOINT, CHECKPOINT))                            \
    X(RESTORE, restore, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(RESTORE))                                \
    X(BACKUP, backup, KEY_NODES, 0, DO(BACKUP, BACKUP))                                            \
    X(WRONG_SECRET, wrong_secret, KEY_NODES, KEY_FOR, DO_WHILE_DOWN(WRONG_SECRET))                 \
    X(CHANGE_SECRET, change_secret, KEY_NODES, 0, DO(CHANGE_SECRET, CHANGE_SECRET))                \
    X(UPGRADE, upgrade, KEY_NODES, KEY_FOR | IS_DRAWN, DO_WHILE_DOWN(UPGRADE))                     \
    X(DOWNGRADE, downgrade, KEY_NODES, KEY_FOR | IS_DRAWN, DO_WHILE_DOWN(DOWNGRADE))               \
    X(RAISE_VERSION, raise_version, 0, 0, PLAN(raise_version))                                     \
    X(RELINK, relink, KEY_NODES, 0, DO(RELINK, RELINK))                                            \
    X(SHORT_MEMORY, short_memory, KEY_NODES, KEY_FOR, DO(SHORT_MEMORY, MEMORY_BACK))               \
    X(AUDIT, audit, 0, KEY_OPERATION, PLAN(audit))                                                 \
    X(TOLERABLE_LOSS, tolerable_loss, 0, KEY_FOR, PLAN(tolerable_loss))                            \
    X(ROLLING_RESTART, rolling_restart, KEY_NODES | KEY_PERIOD, KEY_FOR | KEY_HOW,                 \
      PLAN(rolling_restart))                                                                       \
    X(REPLACE, replace, KEY_FROM_TO, 0, PLAN(replace))                                             \
    X(RANDOM, random, KEY_FOR | KEY_RANDOM, KEY_DISK | KEY_FILES | KEY_BITS, DRAWS)

enum fault_kind {
#define FAULT_ENUMERATOR(enumerator, name, needs, may, actions) FAULT_##enumerator,
    FAULTS(FAULT_ENUMERATOR)
#undef FAULT_ENUMERATOR
        FAULT_KINDS,
};

enum action_trait {
    AT_ONCE = 1 << 0, /* over as soon as it is done, and never undone */
    ERASES = 1 << 1,  /* may take from a disk what says whose it is */
};

/* X(enumerator, function, traits, what people are told) */
#define PAIR_ACTIONS(X)                                                                            \
    X(BLOCK, injector_block, 0, "holds back what {from} sends to {to}")                            \
    X(UNBLOCK, injector_unblock, 0, "lets the network of one fault through again")                 \
    X(HEAL, injector_heal, AT_ONCE, "heals the network")                                           \
    X(CUT, injector_cut, AT_ONCE, "cuts the connections of {from} with {to}")                      \
    X(LINK, injector_set_links, 0, "changes the links of {from} with {to}")                        \
    X(LINK_BACK, injector_set_links, 0, "sets the links of {from} with {to} right")                \
    X(SWAP, swap_disks, 0, "swaps the disks of {from}")                                            \
    X(RESTORE, injector_restore, 0, "puts the last checkpoint into {from}")                        \
    X(RAISE_VERSION, injector_raise_version, AT_ONCE, "asks to raise the cluster's version")       \
    X(AUDIT, NULL, AT_ONCE, "begins an audit of every key") /* run_audit.c */                      \
    X(REPLACE, replace_node, AT_ONCE, "asks to replace {from} by {to}")                            \
    X(KEYSPACES, change_keyspaces, AT_ONCE, "asks for other promises of keyspaces")

/* The same for what is done to each node of `from`, by itself. */
#define NODE_ACTIONS(X)                                                                            \
    X(KILL, end_node, 0, "kills {from}")                                                           \
    X(POWER, end_node, 0, "takes the power from {from}")                                           \
    X(STOP, stop_node, 0, "stops {from} gracefully")                                               \
    X(START, start_node, AT_ONCE, "starts {from}")                                                 \
    X(SETTINGS, change_settings, 0, "gives other settings to {from}")                              \
    X(PAUSE, pause_node, 0, "pauses {from}")                                                       \
    X(SUSPEND, suspend_node, 0, "suspends the machine of {from}")                                  \
    X(RESUME, pause_node, AT_ONCE, "resumes {from}")                                               \
    X(STEP_COST, set_step_cost, 0, "slows the processor of {from}")                                \
    X(STEP_COST_BACK, set_step_cost, 0, "gives its processor back to {from}")                      \
    X(SHORT_MEMORY, shorten_memory, 0, "leaves {from} short of memory")                            \
    X(MEMORY_BACK, shorten_memory, 0, "gives its memory back to {from}")                           \
    X(WIPE, wipe_disk, ERASES, "wipes the disk of {from}")                                         \
    X(SNAPSHOT, copy_disk, 0, "copies the disk of {from}")                                         \
    X(ROLLBACK, roll_back_disk, ERASES, "puts the old copy of its disk into {from}")               \
    X(CHECKPOINT, injector_checkpoint, AT_ONCE, "asks {from} for a checkpoint")                    \
    X(MOVE, injector_move, 0, "gives another address to {from}, and corrects the files")           \
    X(READDRESS, injector_move, 0, "gives another address to {from}")                              \
    X(COPY, injector_copy, 0, "starts a copy of {from} beside it")                                 \
    X(COPY_END, injector_copy, 0, "ends the copy of {from}")                                       \
    X(OTHER_CLUSTER, injector_other_cluster, 0,                                                    \
      "starts another cluster's node in place of {from}")                                          \
    X(WRONG_SECRET, injector_wrong_secret, 0,                                                      \
      "starts a copy with a wrong secret in place of {from}")                                      \
    X(CHANGE_SECRET, injector_change_secret, AT_ONCE, "changes the peer secrets of {from}")        \
    X(RELINK, injector_relink, AT_ONCE, "asks {from} to replace a link")                           \
    X(UPGRADE, injector_install, 0, "installs the new program on {from}")                          \
    X(DOWNGRADE, injector_install, 0, "installs the old program on {from}")                        \
    X(BACKUP, injector_backup, AT_ONCE, "backs the cluster up through {from}")                     \
    X(DISK, change_disk, 0, "changes the disk of {from}")                                          \
    X(DISK_BACK, change_disk, 0, "gives its disk back to {from}")                                  \
    X(ROT, damage_disk, AT_ONCE | ERASES, "flips bits on the disk of {from}")                      \
    X(WEAR, damage_disk, AT_ONCE | ERASES, "makes a sector bad on the disk of {from}")             \
    X(CLOCK_STEP, step_clock, AT_ONCE, "steps the clock of {from}")                                \
    X(CLOCK_DRIFT, let_clock_drift, 0, "lets the clock of {from} drift")                           \
    X(CLOCK_DRIFT_BACK, let_clock_drift, 0, "sets the speed of the clock of {from} right")         \
    X(FREEZE, freeze_clock, 0, "freezes the clock of {from}")                                      \
    X(UNFREEZE, freeze_clock, 0, "unfreezes the clock of {from}")                                  \
    X(LIE, let_lie, 0, "lets {from} lie")                                                          \
    X(LIE_BACK, let_lie, 0, "lets {from} tell the truth again")                                    \
    X(REWEIGH, change_map, AT_ONCE, "asks for another weight of {from}")                           \
    X(JOIN, change_map, AT_ONCE, "asks to add {from}")                                             \
    X(LEAVE, change_map, AT_ONCE, "asks to remove {from}")                                         \
    X(LOSE, lose_machine, AT_ONCE | ERASES, "destroys {from}, and asks to give it up")

enum action_kind {
#define ACTION_ENUMERATOR(enumerator, function, traits, sentence) ACT_##enumerator,
    PAIR_ACTIONS(ACTION_ENUMERATOR) NODE_ACTIONS(ACTION_ENUMERATOR)
#undef ACTION_ENUMERATOR
};

#endif
