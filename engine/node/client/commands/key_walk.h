/* key_walk: a command that walks over the keys of the whole cluster, page by page.
 *
 *     ask for a page --> for each key that matches and that the user may access --> next page
 *                          SCAN, KEYS   show it; read it first if its replicas differ,
 *                                       or to learn its type
 *                          DBSIZE       count what these would show
 *
 * DBSIZE first takes the replicas' own counts, and walks only the partitions that those leave open.
 *
 * A walk holds one page at a time, and what it will reply. These commands wait for all earlier
 * ones of their connection, so a session has at most one.
 *
 *     key_walk_begin(session, call, &(struct walk_plan){.purpose = WALK_KEYS, .pattern = pattern});
 *
 * At the end, the command's `put` function gets a result whose `cursor` is the position at which a
 * SCAN goes on, or 0, and can call key_walk_put_found().
 */
#ifndef DUNLIN_NODE_KEY_WALK_H
#define DUNLIN_NODE_KEY_WALK_H

#include "engine/node/client/failover/master_share.h"
#include "engine/node/client/session/session.h"

enum {
    KEY_WALK_PAGE_KEYS = 1000,
    KEY_WALK_READS_MAX = 16,
    /* Of the node's budget: for the answers of reads, and as much for the page. */
    KEY_WALK_ROOM = 2 * KEY_WALK_READS_MAX * OPERATION_ROOM_SMALL,
};

enum walk_purpose {
    WALK_SCAN, /* ends at the first place that a cursor can name */
    WALK_KEYS,
    WALK_COUNT,
    WALK_FLUSH, /* only for key_walk_keyspaces(): listing/key_flush.h carries it out */
};

struct walk_plan {
    enum walk_purpose purpose;
    struct bytes pattern;
    uint32_t databases;               /* a bit for each */
    uint32_t position;                /* Where the walk begins: partition << 8 | leaf. */
    uint32_t count;                   /* about how many keys a page has */
    uint8_t hidden_types;             /* a bit for each enum value_type that is not shown */
    const struct partition_set *only; /* null: all partitions */
};

void key_walk_begin(struct session *session, const struct call *call, const struct walk_plan *plan);
/* Whether this command of the session is a walk. */
bool key_walk_is_for(const struct session *session, uint64_t sequence);
/* One of the walk's operations has ended. */
void key_walk_take(struct session *session, const struct call *call,
                   const struct operation_result *result);
/* Whether the walk leaves partitions out. */
bool key_walk_is_partial(const struct session *session);
/* The array of keys. */
void key_walk_put_found(const struct session *session, struct buffer *out);
uint64_t key_walk_found_count(const struct session *session, uint8_t database);
/* What a walk, if there is one, has added to the session's `gathered`. */
uint64_t key_walk_found_bytes(const struct session *session);
/* Null is fine. */
void key_walk_destroy(struct key_walk *walk);

/* A bit for each of the node's keyspaces in which the pattern may match a key of the user. */
uint32_t key_walk_keyspaces(const struct session *session, const struct walk_plan *plan);

#endif
