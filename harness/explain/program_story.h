/* program_story: what the user's programs did, as facts of a recording, and as the story of a run
 * that one of them has failed.
 *
 *     [    0.114] app1 > INCR paid at n1: its reply is lost, which was 6
 *     [    0.135] app1 > INCR paid at n1: 7     <== sent again while in doubt, since 0.114 s
 */
#ifndef DUNLIN_HARNESS_PROGRAM_STORY_H
#define DUNLIN_HARNESS_PROGRAM_STORY_H

#include "harness/explain/recording.h"

struct object;

/* The key's number plus 1, as facts have it; 0 for an empty name or a run without programs. */
uint32_t program_story_key(struct recording *recording, struct bytes name);
/* Records that a node stores `object` under a program's key. `like` has the time, node and key. */
void program_story_add_copy(struct recording *recording, struct fact like,
                            const struct object *object, struct bytes clock);
/* Call this when the run is over. */
void program_story_add_events(struct recording *recording);
/* False if the failure is not about a program. */
bool program_story_append_failure(const struct recording *recording, struct buffer *to);
/* Appends all that the programs have printed, each line after its program's name. */
void program_story_append_output(const struct recording *recording, struct buffer *to);

#endif
