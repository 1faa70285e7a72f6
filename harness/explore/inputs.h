/* inputs: the files that a search begins from.
 *
 *     FILE                a scenario
 *     DIR/NAME.yaml       the same
 *     DIR/corpus/, DIR/shard-I-of-N/corpus/       entries that an earlier search kept
 *
 * Other directories below DIR are not read. Scenarios are read at once, so that a mistake in one is
 * named before the search begins. Entries are read when their turn comes.
 */
#ifndef DUNLIN_HARNESS_INPUTS_H
#define DUNLIN_HARNESS_INPUTS_H

#include "engine/base/list.h"
#include "harness/scenario/scenario_source.h"

struct inputs {
    LIST_OF(struct scenario_source *) scenarios;
    LIST_OF(char *) entries; /* paths */
};

/* False when it cannot be read, is wrong, or holds nothing; says so. */
bool inputs_add(struct inputs *inputs, const char *path);
/* Only what earlier searches have kept in this directory, which need not exist. */
void inputs_add_kept(struct inputs *inputs, const char *out);
void inputs_deinit(struct inputs *inputs);

#endif
