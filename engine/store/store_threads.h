/* store_threads: the merges of flush and compaction as jobs for other threads (engine/base/job.h).
 *
 *     store_leave_jobs_to_owner(store);
 *     store_merge_in_jobs(store);
 *     store_job_run(store, STORE_JOB_FLUSH, bytes, now, effects);   // emits EFFECT_JOB
 *     store_on_disk(store, &done, now, effects);                    // its ticket, later
 */
#ifndef DUNLIN_STORE_STORE_THREADS_H
#define DUNLIN_STORE_STORE_THREADS_H

#include "engine/store/store.h"

/* From now on a slice is an EFFECT_JOB of a few times its size, and store_job_run() returns the
 * bytes of the slice before. A store that closes, or merges around damage, does the slice
 * itself. */
void store_merge_in_jobs(struct store *store);
/* The part of the figure `worked_bytes` that no job has done. */
uint64_t store_bytes_worked_in_steps(const struct store *store);

#endif
