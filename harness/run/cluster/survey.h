/* survey: what a node's disk brings back: every entry that its store would have, were it started
 * now.
 *
 *     disk of n2 ---lent---> a world of its own: a store recovers there, and is read to the end
 *
 * The run itself is not changed by that. A disk is recovered again only when it has changed.
 *
 *     survey_disk(run, host, context, note);      // calls note() for each entry
 */
#ifndef DUNLIN_HARNESS_SURVEY_H
#define DUNLIN_HARNESS_SURVEY_H

#include "harness/run/run.h"

/* `name` is an entry's (entry_key.h), `at` the time in the run. */
typedef void survey_note(void *context, struct instant at, uint32_t host, struct bytes name,
                         struct bytes value);

void survey_disk(struct run *run, uint32_t host, void *context, survey_note *note);
/* The same for the ranges of entries that cannot be read, with their first and last name. An empty
 * last one is the end of all. */
void survey_damage(struct run *run, uint32_t host, void *context, survey_note *note);
/* Appends the entries of the checkpoint that was last copied off the disk: names and values, with a
 * length before each. */
void survey_checkpoint(struct run *run, uint32_t host, struct buffer *entries);
/* At the end of the run. */
void survey_forget(struct run *run);

#endif
