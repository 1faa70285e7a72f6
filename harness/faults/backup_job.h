/* backup_job: runs `dunlin backup create --allow-risk` with memory as its target, and has the
 * backup judged. It runs on the archivist's host.
 *
 *     backup_job_ask(job, node);
 *     backup_job_step(job, event, effects);       // for every event of the host
 */
#ifndef DUNLIN_HARNESS_BACKUP_JOB_H
#define DUNLIN_HARNESS_BACKUP_JOB_H

#include "harness/clients/simulated_tool.h"
#include "harness/judge/history.h"

struct backup_job;

struct backup_job *backup_job_create(struct world *world, struct history *history,
                                     struct tool_watch watch);
void backup_job_destroy(struct backup_job *job);
/* The node gives the map. Ignored while a backup is under way. */
void backup_job_ask(struct backup_job *job, uint32_t node);
void backup_job_step(struct backup_job *job, const struct event *event, struct effects *effects);
struct instant backup_job_deadline(const struct backup_job *job);

#endif
