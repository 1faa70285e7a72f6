/* resp_peek: guesses the keys of the next requests of a pipeline, so that they can be prefetched.
 *
 * It takes the second word of each, and checks only what keeps it within the input.
 *
 *     struct reader input = reader_of(bytes);
 *     for (struct bytes key; resp_peek_key(&input, &key);) ...
 */
#ifndef DUNLIN_NODE_RESP_PEEK_H
#define DUNLIN_NODE_RESP_PEEK_H

#include "engine/base/bytes.h"

/* False unless a whole request of a few words follows. The key is empty if it has only one. */
MUST_USE bool resp_peek_key(struct reader *input, struct bytes *key);

#endif
