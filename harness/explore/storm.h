/* storm: a scenario with a steady load through every node, and many short faults at random times.
 *
 *     load     ||||||||||||||||||||||||||||||||||||||||||||||||||||   audit  loss  audit
 *     faults        - -- -  --- -                 -- - ---- -  -
 *              lull |-- squall --|----- lull -----|-- squall --| lull
 *
 * A dense draft (draft.h) has so few requests that a fault seldom meets one in flight. In a storm
 * most faults do, so the branches that handle lost and late messages run in nearly every one. The
 * lulls let tombstone GC and moves advance, and availability be judged.
 *
 * A storm's modes (storm_modes.c), kinds of faults and commands (harness/tables/) are drawn
 * independently of each other and of earlier storms. A storm stays out of the corpus.
 *
 *     struct storm_choices choices = storm_draw(&prng, &text);
 *     ... run it with seed 1 ...
 */
#ifndef DUNLIN_HARNESS_STORM_H
#define DUNLIN_HARNESS_STORM_H

#include "engine/base/bytes.h"
#include "engine/base/prng.h"
#include "harness/tables/actions.h"
#include "harness/tables/faults.h"

/* Modes, kinds of faults and commands are numbered together, in this order. */
enum {
    STORM_MODE_COUNT = 23,
    STORM_FIRST_FAULT = STORM_MODE_COUNT,
    STORM_FIRST_COMMAND = STORM_FIRST_FAULT + (int)FAULT_KINDS,
    STORM_CHOICES = STORM_FIRST_COMMAND + (int)ACTION_COUNT,
};

struct storm_choices {
    bool has[STORM_CHOICES];
};

/* Appends the scenario. The loader refuses a few, whose settings contradict each other. */
struct storm_choices storm_draw(struct prng *prng, struct buffer *text);
/* Returns null for a kind of fault that storms never draw. */
const char *storm_choice_name(uint32_t choice);

#endif
