/* oracle_backup_risk: a backup without some members marks a partition as at risk only if enough of
 * the members that may have acknowledged a write are absent, or have cause for doubt
 * (docs/backup.md, "With members down"). The other oracles pass over such a partition, so this one
 * keeps a backup from excusing itself. It does not look at what the members have stated.
 *
 *     oracle_check_backup_risk(history, map, absent, risk.partitions, (struct span){began, now});
 */
#ifndef DUNLIN_HARNESS_ORACLE_BACKUP_RISK_H
#define DUNLIN_HARNESS_ORACLE_BACKUP_RISK_H

#include "engine/cluster/map/cluster_map.h"
#include "harness/judge/history.h"

/* `is_marked` has an entry for each partition. */
void oracle_check_backup_risk(struct history *history, const struct map_contents *map,
                              struct node_set absent, const bool *is_marked, struct span backup);

#endif
