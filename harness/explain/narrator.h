/* narrator: tells every event and effect of a run while it goes on, one a line.
 *
 *     [    6.250113] n3 > receives on link 7, 67 bytes
 *     [    6.250113] n3 > sends on link 8, 31 bytes
 *
 * story.h tells what it was about.
 *
 *     struct narrator narrator = {.stream = stdout};
 *     recorder_narrate(recorder, &narrator);
 */
#ifndef DUNLIN_HARNESS_NARRATOR_H
#define DUNLIN_HARNESS_NARRATOR_H

#include "harness/run/run.h"

#include <stdio.h>

struct narrator {
    struct run *run;
    FILE *stream;
    struct instant from;  /* nothing before this */
    const char *only_who; /* of this host alone; null: of all */
};

/* For the recorder, which passes on what it sees. The narrator must outlive the run. */
struct world_observer narrator_observer(struct narrator *narrator, struct run *run);
void narrator_on_action(void *context, struct instant at, const struct action *action);
/* The state of each node, a line each. */
void run_append_nodes(const struct run *run, struct buffer *to);

const char *event_kind_name(enum event_kind kind);
const char *effect_kind_name(enum effect_kind kind);

#endif
