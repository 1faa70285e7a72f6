/* version_text: vector clocks and siblings, for people.
 *
 *     [n1: 2, n2: 1]
 *     [n1: 7 without 3 5..6]      a clock with gaps (engine/data/object/causal.h)
 */
#ifndef DUNLIN_SERVER_VERSION_TEXT_H
#define DUNLIN_SERVER_VERSION_TEXT_H

#include "engine/data/object/object.h"

/* `names` has a name for each dot of the clock. Entries are sorted by name, n2 before n10. */
void append_clock(struct buffer *to, const struct version_vector *clock, const char *const *names);
/* Appends a quoted value of at most `bytes_max` bytes, a counter's sum, "a hash", "a delete" ... */
void append_sibling(struct buffer *to, const struct sibling *sibling, size_t bytes_max);

#endif
