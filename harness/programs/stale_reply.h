/* stale_reply: what a read returns from a replica that has missed the last write of a key.
 * Only the reads of strings are made stale.
 *
 *     if (stale_reply_is_possible(call)) stale_reply_append(&read, fresh_reply, &reply);
 */
#ifndef DUNLIN_HARNESS_STALE_REPLY_H
#define DUNLIN_HARNESS_STALE_REPLY_H

#include "engine/node/client/protocol/command.h"

struct stale_read {
    const struct command *command;
    uint32_t key_index;
    bool speaks_resp3, existed, exists;
    struct bytes value;
    int64_t milliseconds_left; /* -1: the key had no lifetime */
};

bool stale_reply_is_possible(const struct command *command);
void stale_reply_append(const struct stale_read *read, struct bytes fresh, struct buffer *to);

#endif
