/* write_chain: lets the pipelined commands on one key share a round between the nodes.
 *
 *     [INCR a] <-- [INCR a] <-- [GET a]        [SET b] <-- [SET b] <-- [GET b]
 *     under way    held back                   under way   held back
 *
 * A command must not overtake an earlier write of its key, and separate operations could: each may
 * be passed to another owner. So its operation is held back, while the session reads on. When the
 * earlier command has ended, those behind it become one operation, as a transaction would:
 *
 *     reads                                          one read
 *     updates, and reads behind them                 one update, whose steps run in their order
 *     plain SETs of an ordinary key, and reads       the last SET
 *
 * They are no transaction. If the operation meets a limit, it has done nothing, and each command
 * goes alone. If it fails otherwise, its reads go on without it, unless they could then see a later
 * write that is in doubt.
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
    uint64_t behind; /* 1 + the sequence number of the command before it */
    uint64_t next;   /* the sequence number of the command behind it */
    /* Kept until the command is sent alone, or the operation that it shares has ended. */
    struct held_write *held;
    uint32_t sharers; /* how many commands, from this one on, the operation under way has */
};

typedef void chain_completion(struct session *session, uint64_t sequence, uint32_t index,
                              const struct operation_result *result);

/* Copies the only operation of a command whose link has `behind`. */
void write_chain_hold(struct session *session, uint64_t sequence,
                      const struct operation *operation);
/* Submits the commands that have none before them any more. */
void write_chain_submit_ready(struct session *session);
/* For a command whose link has `sharers`: gives each of them a result of its own. */
void write_chain_complete(struct session *session, uint64_t sequence,
                          const struct operation_result *result, chain_completion *complete);
/* Null is fine. */
void held_write_destroy(struct held_write *held);

#endif
