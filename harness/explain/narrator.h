/* narrator: tells every event and effect of a run while it goes on, one a line.
 *
 *     [    6.250113] n3 > receives on link 7, 67 bytes
 *     [    6.250113] n3 > sends on link 8, 31 bytes
 *
 * story.h tells what it was about.
 *
 *     struct narrator narrator = {.stream = stdout};
 *     narrator_attach(&narrator, run);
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

/* The narrator must outlive the run. */
void narrator_attach(struct narrator *narrator, struct run *run);
/* The state of each node, a line each. */
void run_append_nodes(const struct run *run, struct buffer *to);

const char *event_kind_name(enum event_kind kind);
const char *effect_kind_name(enum effect_kind kind);

#endif
