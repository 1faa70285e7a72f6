/* backup_job: takes a backup of the serving cluster in the steps of `dunlin backup create`, and has
 * it judged. It runs on the archivist's host.
 *
 *     DMAP --> INFO of each member --> DBACKUP BEGIN on those with hints, then on all --> READ
 *
 * A member that gives no INFO is left out, as with --allow-risk. Later, an error, a closed link or
 * a long silence ends the job without a backup.
 *
 *     backup_job_ask(job, node);
 *     backup_job_step(job, event, effects);       // for every event of the host
 */
#ifndef DUNLIN_HARNESS_BACKUP_JOB_H
#define DUNLIN_HARNESS_BACKUP_JOB_H

#include "harness/judge/history.h"

struct backup_job;

struct backup_job *backup_job_create(const struct world *world, struct history *history);
void backup_job_destroy(struct backup_job *job);
/* The node gives the map. Ignored while a backup is under way. */
void backup_job_ask(struct backup_job *job, uint32_t node);
void backup_job_step(struct backup_job *job, const struct event *event, struct effects *effects);

#endif
