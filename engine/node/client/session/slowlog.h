/* slowlog: the latest commands that took at least timing.slowlog_after, for SLOWLOG GET.
 *
 * A command's words are borrowed while it is parsed, and its duration is known only later. So every
 * command keeps an excerpt, with the bounds that Redis has: 32 words of 128 bytes.
 *
 *     excerpt:  count of all words u32 | for each kept word: its size u32, its first bytes
 *
 * Words that may hold a password are never copied, and are shown as "(redacted)".
 */
#ifndef DUNLIN_NODE_SLOWLOG_H
#define DUNLIN_NODE_SLOWLOG_H

#include "engine/base/list.h"
#include "engine/node/client/protocol/command.h"

struct slowlog_entry {
    uint64_t id, wall_seconds, microseconds;
    struct buffer excerpt, client_address, client_name;
};

/* The zero value is empty. */
struct slowlog {
    LIST_OF(struct slowlog_entry) ring;
    uint32_t oldest;
    uint64_t next_id; /* a reset keeps it */
};

/* Replaces what `excerpt` holds. */
void slowlog_excerpt(const struct call *call, struct buffer *excerpt);
/* Displaces the oldest entry when the log is full. */
void slowlog_add(struct slowlog *log, const struct session *session, struct bytes excerpt,
                 uint64_t microseconds);
/* As the array of words in a reply to SLOWLOG GET. */
void slowlog_put_excerpt(struct buffer *out, struct bytes excerpt, bool shows_arguments);
/* Frees all entries. */
void slowlog_reset(struct slowlog *log);

#endif
