/* sample_message: a message of any kind in which every field is set.
 *
 *     struct peer_message message = sample_message(PEER_WRITE);
 */
#ifndef DUNLIN_TESTS_SAMPLE_MESSAGE_H
#define DUNLIN_TESTS_SAMPLE_MESSAGE_H

#include "engine/cluster/peer_kind.h"

/* Every field has a value, whatever the kind. */
struct peer_message sample_message(uint32_t kind);

#endif
