/* ring_tokens: where a member's virtual nodes lie. A ring (ring.h) keeps only the lists that follow
 * from them, so whoever draws it asks here. */
#ifndef DUNLIN_DATA_RING_TOKENS_H
#define DUNLIN_DATA_RING_TOKENS_H

#include "engine/data/ring.h"

/* Fills vnodes x weight positions, ascending. */
void ring_tokens_of(const struct ring_member *member, uint32_t vnodes, uint64_t *positions);

#endif
