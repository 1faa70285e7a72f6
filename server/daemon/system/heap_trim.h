/* heap_trim: gives the free pages within the heap back before a node outgrows its memory.
 *
 * When the cache changes from small values to large ones, the holes that the small ones leave fit
 * nothing, and the C library keeps them resident. A trim takes time for each hole. So the trim
 * waits until the process nears what docs/deploy.md allows for its settings.
 *
 *     uint64_t milliseconds = heap_trim_follow(&trim, config, resident_bytes);
 */
#ifndef DUNLIN_SERVER_HEAP_TRIM_H
#define DUNLIN_SERVER_HEAP_TRIM_H

#include "engine/node/node.h"

/* The zero value has never trimmed. */
struct heap_trim {
    uint64_t least_bytes; /* lowest resident size since the last trim */
};

/* Trims if that is due. Returns in how many milliseconds the next trim can be due at the
 * earliest. */
uint64_t heap_trim_follow(struct heap_trim *trim, const struct node_config *config,
                          uint64_t resident_bytes);

#endif
