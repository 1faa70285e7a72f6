/* write_chain: lets the pipelined updates of one key share a round between the nodes.
 *
 *     [INCR a] <-- [INCR a] <-- [SET a]        [INCR b] <-- [INCR b]
 *     under way    held back                   under way    held back
 *
 * A write must not overtake an earlier one of its key, and separate operations could: each may be
 * passed to another owner. So its operation is held back, while the session reads on. When the
 * earlier write has ended, those behind it become one update, whose steps run in their order.
 *
 * They are no transaction. If the update meets a limit, it has done nothing, and each of its writes
 * goes alone. So only those fail that would have failed without the others.
 *
 *     write_chain_hold(session, sequence, &operation);    // in place of node_submit()
 *     write_chain_submit_ready(session);                  // after commands have ended
 *     write_chain_complete(session, sequence, &result, command_complete);
 */
#ifndef DUNLIN_NODE_WRITE_CHAIN_H
#define DUNLIN_NODE_WRITE_CHAIN_H

#include "engine/node/coordinator/operation.h"

struct session;
struct held_write;

/* A command's place in its chain. The zero value is in none. */
struct chain_link {
    uint64_t behind; /* 1 + the sequence number of the write before it */
    uint64_t next;   /* the sequence number of the write behind it */
    /* Kept until the write is sent alone, or the update that it shares has ended. */
    struct held_write *held;
    uint32_t sharers; /* how many writes, from this one on, the update under way has */
};

typedef void chain_completion(struct session *session, uint64_t sequence, uint32_t index,
                              const struct operation_result *result);

/* Copies the only operation of a command whose link has `behind`. */
void write_chain_hold(struct session *session, uint64_t sequence,
                      const struct operation *operation);
/* Submits the writes that have none before them any more. */
void write_chain_submit_ready(struct session *session);
/* For a command whose link has `sharers`: gives each of them a result of its own. */
void write_chain_complete(struct session *session, uint64_t sequence,
                          const struct operation_result *result, chain_completion *complete);
/* Null is fine. */
void held_write_destroy(struct held_write *held);

#endif
