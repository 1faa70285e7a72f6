/* run_claims: turns the marks that nodes pass into the claims that the oracles check
 * (harness/judge/claims/claims.h). The watcher only looks, so the run's hash stays the same. */
#ifndef DUNLIN_HARNESS_RUN_CLAIMS_H
#define DUNLIN_HARNESS_RUN_CLAIMS_H

#include "harness/judge/claims/claims.h"
#include "harness/run/run.h"

/* Before a node's process starts. */
void run_note_start(struct run *run, uint32_t host);
const struct claims *run_claims(const struct run *run);
/* Null once a node has lied: stores are not followed from then on. */
struct claims *run_following_claims(const struct run *run);
/* The node has answered a SAVE that was sent after `asked`. `context` is the run. */
void run_check_checkpoint(void *context, uint32_t host, struct instant asked);

#endif
