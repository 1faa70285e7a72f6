/* inputs: the files that a search begins from.
 *
 *     FILE                a scenario
 *     DIR/NAME.yaml       the same
 *     DIR/corpus/, DIR/shard-I-of-N/corpus/       entries that an earlier search kept
 *
 * A DIR with none of these stands for the directories directly in it. Others are not read.
 * Scenarios are read at once, so that a mistake in one is named before the search begins. Entries
 * are read when their turn comes.
 */
#ifndef DUNLIN_HARNESS_INPUTS_H
#define DUNLIN_HARNESS_INPUTS_H

#include "engine/base/list.h"
#include "harness/scenario/scenario_source.h"

struct inputs {
    LIST_OF(struct scenario_source *) scenarios;
    LIST_OF(char *) entries; /* paths */
};

/* Returns false after a message when `path` cannot be read, is invalid, or holds nothing. */
bool inputs_add(struct inputs *inputs, const char *path);
/* Adds only what earlier searches have kept in this directory, which need not exist. */
void inputs_add_kept(struct inputs *inputs, const char *out);
void inputs_deinit(struct inputs *inputs);

#endif
