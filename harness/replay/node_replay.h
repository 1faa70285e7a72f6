/* node_replay: runs a real node again from its recording (`dunlin serve --record`), and compares
 * what each step does with what it did then.
 *
 *     struct node_story story = {0};
 *     int code = node_replay("n1.rec", &(struct replay_end){.at = {UINT64_MAX}}, &story);
 */
#ifndef DUNLIN_HARNESS_NODE_REPLAY_H
#define DUNLIN_HARNESS_NODE_REPLAY_H

#include "harness/replay/node_story.h"

struct replay_end {
    uint64_t step;      /* the last one, from 1; 0: none is chosen */
    struct duration at; /* since the node's start */
};

/* Prints the story and the result. Returns the exit code. */
int node_replay(const char *path, const struct replay_end *end, struct node_story *story);
/* Does nothing, right before the chosen step: a place for a debugger's breakpoint. */
void replay_chosen_step(void);

#endif
