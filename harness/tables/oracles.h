/* oracles: what a run is judged by, a row each.
 *
 * A new oracle is a row here, and the code that asks its question and calls history_fail(); a
 * scenario can then switch it under `expect` by its name. docs/simulation/oracles.md says what each
 * means. It also needs its samples in run_samples.c, and a row in every_demand_test.py.
 */
#ifndef DUNLIN_HARNESS_ORACLES_H
#define DUNLIN_HARNESS_ORACLES_H

/* X(enumerator, name, what is done with it where a scenario says nothing) */
#define ORACLES(X)                                                                                 \
    X(CONVERGENCE, convergence, CHECKED)                                                           \
    X(LOST_WRITES, lost_writes, CHECKED)                                                           \
    X(DURABILITY, durability, MEASURED)  /* no write is lost, whatever the excuse */               \
    X(REPAIR, repair, CHECKED)           /* missing copies are restored in time */                 \
    X(COLLECTION, collection, CHECKED)   /* dead keys go while a member without them is down */    \
    X(BACKUP_RISK, backup_risk, CHECKED) /* a backup marks nothing without cause */                \
    X(PHANTOM_VALUES, phantom_values, CHECKED)                                                     \
    X(FALSE_CONCURRENCY, false_concurrency, CHECKED)                                               \
    X(LOST_CONCURRENCY, lost_concurrency, CHECKED)                                                 \
    X(RESURRECTED_DELETES, resurrected_deletes, CHECKED)                                           \
    X(REPLICA_MONOTONE, replica_monotone, CHECKED)                                                 \
    X(FALSE_ABSENCE, false_absence, CHECKED)                                                       \
    X(REGULAR_READS, regular_reads, CHECKED) /* where quorums overlap */                           \
    X(READ_YOUR_WRITES, read_your_writes, MEASURED)                                                \
    X(MONOTONIC_READS, monotonic_reads, MEASURED)                                                  \
    X(MONOTONIC_WRITES, monotonic_writes, MEASURED)                                                \
    X(WRITES_FOLLOW_READS, writes_follow_reads, MEASURED)                                          \
    X(STALE_READS, stale_reads, MEASURED)                                                          \
    X(WRITE_ORDER, write_order, CHECKED)         /* of two plain writes the later one stands */    \
    X(LINEARIZABILITY, linearizability, CHECKED) /* one order explains a key, where promised */    \
    X(PLACEMENT, placement, CHECKED)             /* copies lie on distinct hosts, racks, ... */    \
    X(REMOVED_MEMBERS, removed_members, CHECKED) /* removed members never come back */             \
    X(ISOLATION, isolation, CHECKED)             /* no copy, no other cluster is linked */         \
    X(FOUNDING, founding, CHECKED)               /* empty disks found no cluster unasked */        \
    X(VERSIONS, versions, CHECKED)               /* any node can go back until the raise */        \
    X(AVAILABILITY, availability, CHECKED)     /* while nothing is wrong, requests are answered */ \
    X(MARGINS, margins, CHECKED)               /* what `health` says may fail, may fail */         \
    X(GRACEFUL_STOP, graceful_stop, CHECKED)   /* a node that is asked to stop does so in time */  \
    X(ACTIVITY, activity, CHECKED)             /* something was asked, and something answered */   \
    X(STEP_TIME, step_time, CHECKED)           /* no step works for longer than `longest_step` */  \
    X(BACKLOGS, backlogs, OFF)                 /* backlogs level off under a steady load */        \
    X(REPEATED_WORK, repeated_work, CHECKED)   /* repairs do little more than is needed */         \
    X(AGREEMENT, agreement, CHECKED)           /* owners that differ at the end have an excuse */  \
    X(REDIS_MODEL, redis_model, CHECKED)       /* replies equal those of one Redis server */       \
    X(SERIAL_UPDATES, serial_updates, CHECKED) /* distinct increments, one winner of NX */         \
    X(UPDATES, updates, CHECKED)               /* each update takes effect once, and whole */      \
    X(DEADLINES, deadlines, CHECKED)           /* stored as they were asked for */                 \
    X(EXPIRY, expiry, CHECKED)                 /* not shown late, not removed early */             \
    X(REPLIES, replies, CHECKED)               /* as the scenario's operations say */              \
    X(AUTO_COMMIT, auto_commit, CHECKED)       /* the cluster commits only joins, when due */      \
    X(PROGRAMS, programs, CHECKED)             /* the user's programs exit with 0, in time */      \
    CLAIM_ORACLES(X)

/* These check what a node says of its data (claims.h), and so speak before any harm is done. */
#define CLAIM_ORACLES(X)                                                                           \
    X(IN_SYNC, in_sync, CHECKED)                                                                   \
    X(COMPARED, compared, CHECKED)                                                                 \
    X(WATERMARK, watermark, CHECKED)                                                               \
    X(ACKNOWLEDGEMENTS, acknowledgements, CHECKED)                                                 \
    X(HANDOVER, handover, CHECKED)                                                                 \
    X(QUORUMS, quorums, CHECKED)                                                                   \
    X(BALLOTS, ballots, CHECKED)                                                                   \
    X(WRITE_FLOOR, write_floor, CHECKED)                                                           \
    X(MAP_CHANGES, map_changes, CHECKED)                                                           \
    X(DURABLE_MAP, durable_map, CHECKED)

enum oracle {
#define ORACLE_ENUMERATOR(enumerator, name, mode) ORACLE_##enumerator,
    ORACLES(ORACLE_ENUMERATOR)
#undef ORACLE_ENUMERATOR
    /* No scenario can switch these. */
    ORACLE_PROGRESS,   /* virtual time goes on, and what happens in it is within bounds */
    ORACLE_FIGURES,    /* figures lie within their limits */
    ORACLE_OBJECTIVES, /* enough requests are answered in time */
    ORACLE_COUNT,
};

enum oracle_mode { ORACLE_CHECKED, ORACLE_MEASURED, ORACLE_OFF };

/* Of several findings, a run names the first of the worst class. */
enum oracle_class {
    CLASS_BOUND, /* limits on the run as a whole, which any other finding may have upset */
    CLASS_COST,  /* A search only warns of these. */
    CLASS_LIVENESS,
    CLASS_SAFETY, /* each oracle that has no row below */
};

#define LESSER_ORACLES(X)                                                                          \
    X(CONVERGENCE, LIVENESS)                                                                       \
    X(REPAIR, LIVENESS)                                                                            \
    X(COLLECTION, LIVENESS)                                                                        \
    X(AVAILABILITY, LIVENESS)                                                                      \
    X(GRACEFUL_STOP, LIVENESS)                                                                     \
    X(REPEATED_WORK, COST)                                                                         \
    X(STEP_TIME, COST)                                                                             \
    X(BACKLOGS, COST) X(ACTIVITY, BOUND) X(PROGRESS, BOUND) X(FIGURES, BOUND) X(OBJECTIVES, BOUND)

static inline enum oracle_class oracle_class(enum oracle oracle) {
#define AS_CHOICE(enumerator, class) oracle == ORACLE_##enumerator ? CLASS_##class:
    return LESSER_ORACLES(AS_CHOICE) CLASS_SAFETY;
#undef AS_CHOICE
}

const char *oracle_name(enum oracle oracle);

/* Whether the oracle goes only by what clients saw, and not by what nodes store and send. */
static inline bool oracle_stays_outside(enum oracle oracle) {
    return (oracle >= ORACLE_READ_YOUR_WRITES && oracle <= ORACLE_STALE_READS) ||
           oracle == ORACLE_ACTIVITY || oracle == ORACLE_STEP_TIME || oracle == ORACLE_REPLIES ||
           oracle == ORACLE_PROGRAMS || oracle >= ORACLE_PROGRESS;
}

#endif
