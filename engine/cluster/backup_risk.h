/* backup_risk: in which partitions a backup without some members may lack an acknowledged write.
 *
 *     a write with w = 2 is on    n1 and n2, replicas     or    n1, and n4 as a hint for n2
 *
 * The backup lacks it only if all who acknowledged it are missing. So a partition is at risk where
 * an absent member may have copies, and the missing members are a write quorum of some keyspace: by
 * its w, pw and data centres, with the fallbacks if it is sloppy. A replica mints each write, so
 * fallbacks alone are no quorum. A hint that was delivered is on its target, which the quorum did
 * not count beside the fallback.
 *
 * A member is missing if it is absent, or does not vouch for what it has acknowledged
 * (engine/data/backup_statement.h). After a move, any members may keep the hints, until a replica
 * knows that time. In the joint phase the absent members may have ended the move, so the next
 * replicas are judged too.
 *
 *     struct backup_risk risk = backup_risk_judge(map, witnesses);
 *     if (risk.count > 0) ... risk.partitions[7] ...
 *     backup_risk_deinit(&risk);
 */
#ifndef DUNLIN_CLUSTER_BACKUP_RISK_H
#define DUNLIN_CLUSTER_BACKUP_RISK_H

#include "engine/cluster/map/cluster_map.h"

/* The text completes "n1 counts as missing: it ...". */
#define BACKUP_MISSING_REASONS(X)                                                                  \
    X(NOT, "")                                                                                     \
    X(ABSENT, "does not answer")                                                                   \
    X(SILENT, "has damaged data, or its release cannot tell what it may have lost")                \
    X(OUT_OF_SYNC, "is not in sync, as after the loss of its disk")                                \
    X(RESTARTED, "may have lost unsynced writes in a restart, and has not compared with an "       \
                 "absent replica since")                                                           \
    X(UNMET, "has not heard from an absent member that takes part in a move of its data")          \
    X(HINTS, "has restarted or lost data, and hints and anti-entropy had not made up for that "    \
             "when the others went down")                                                          \
    X(EMPTY, "has started empty, and has not heard from all who may keep a write of a former "     \
             "disk")

#define AS_MISSING(name, text) MISSING_##name,
enum backup_missing { BACKUP_MISSING_REASONS(AS_MISSING) };
#undef AS_MISSING

/* What a member has answered to DBACKUP BEGIN VOUCH. Leave `statement` empty if there was none, or
 * if the checkpoint is damaged. */
struct backup_witness {
    bool is_absent;
    struct bytes map, knowledge, statement;
};

struct backup_risk {
    bool *partitions; /* whether each is at risk */
    uint32_t count;   /* Number of partitions at risk. */
    /* Why the partitions are at risk: */
    enum backup_missing *members; /* by place in the map */
    uint32_t keyspaces;           /* a bit for each of the map's */
    uint8_t least_w;              /* that clients have asked for instead of theirs; 0: none */
};

/* There is a witness for each member of the map, in its order. */
struct backup_risk backup_risk_judge(const struct cluster_map *map,
                                     const struct backup_witness *witnesses);
void backup_risk_deinit(struct backup_risk *risk);
const char *backup_missing_text(enum backup_missing reason);

#endif
