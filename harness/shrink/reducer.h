/* reducer: takes away from a list what a property does not need.
 *
 * First halves, then quarters, and so on down to single items, again and again until none can go:
 * what is left is minimal in that no single item can be taken away. Source: A. Zeller,
 * R. Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002 (ddmin); only the
 * complements are tried, for a part of a run that fails by itself is rare.
 *
 *     bool gone[COUNT] = {0};
 *     reduce(COUNT, gone, context, holds);     // holds(context, gone): does it fail without these?
 */
#ifndef DUNLIN_HARNESS_REDUCER_H
#define DUNLIN_HARNESS_REDUCER_H

#include <stdint.h>

typedef bool reducer_holds(void *context, const bool *gone);

/* Marks items as gone while the property holds without them. It must hold when nothing is gone but
 * what is marked already. Returns how many are left. */
uint32_t reduce(uint32_t count, bool *gone, void *context, reducer_holds *holds);

#endif
