/* run_decisions: tells the oracles of decisions (decisions.h) what nodes hear and decide. */
#ifndef DUNLIN_HARNESS_RUN_DECISIONS_H
#define DUNLIN_HARNESS_RUN_DECISIONS_H

#include "engine/base/mark.h"
#include "harness/run/run.h"

/* After run_begin_claims(). */
void run_begin_decisions(struct run *run);
void run_forget_decisions(struct run *run);
/* Before a node's process is created; before each of its steps; after its claims were checked. */
void run_decisions_note_start(struct run *run, uint32_t host);
void run_decisions_hear(struct run *run, uint32_t host, const struct event *event);
void run_check_decisions(struct run *run, uint32_t host, const struct mark_log *log,
                         const struct effects *effects);

#endif
