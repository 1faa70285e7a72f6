/* mark_names: the engine's marks (engine/base/marks.h) as scenarios and reports write them.
 *
 *     mark_name(MARK_MAP_LEARNT)             // "map_learnt"
 */
#ifndef DUNLIN_HARNESS_MARK_NAMES_H
#define DUNLIN_HARNESS_MARK_NAMES_H

#include "engine/base/mark.h"

const char *mark_name(enum mark mark);
const char *mark_meaning(enum mark mark);
MUST_USE bool mark_find(const char *name, enum mark *mark);

#endif
