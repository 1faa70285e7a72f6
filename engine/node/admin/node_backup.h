/* node_backup: this node's part of a backup, which a client reads over its connection.
 *
 *     begin    pins the store (store_pin.h); answers with the map, the node's knowledge
 *              (backup_merge.h) and a line "NAME SIZE" for each file. For a backup that lacks
 *              members it adds a statement (backup_statement.h), and does not wait for moves to
 *              end, which may need those members
 *     read     one chunk of a file, which a slow disk reads in pieces (backup_piece.h)
 *     scrub    verifies a table that the client found damaged, so that healing begins
 *     renew    does nothing but keep the lease
 *
 * A pin belongs to one connection. It is released when that closes, or has asked nothing for the
 * length of the lease: a client's machine may vanish without closing anything.
 *
 *     node_backup_submit(node, &operation);
 *     node_backup_settle(node);                    // when woken: answers the clients that wait
 */
#ifndef DUNLIN_NODE_NODE_BACKUP_H
#define DUNLIN_NODE_NODE_BACKUP_H

#include "engine/node/admin/backup_piece.h"
#include "engine/node/coordinator/operation.h"
#include "engine/node/core/scheduler.h"

enum { NODE_BACKUPS_MAX = 8 };

enum backup_phase { BACKUP_FLUSHING, BACKUP_IDLE, BACKUP_READING };

struct node_backup {
    enum backup_phase phase;
    struct store_pin *pin;
    struct link_id link;
    uint64_t tag; /* of the operation that waits */
    struct instant expires;
    uint64_t map;            /* The map's version when the pin was opened. */
    struct buffer knowledge; /* What the node knew when the pin was opened. */
    bool vouches;
    struct buffer statement; /* The node's statement at that time, if `vouches` is set. */
    struct backup_piece piece;
    uint64_t paced_bytes; /* of the present chunk, which the bulk rate has counted */
};

struct node_backups {
    struct node_backup items[NODE_BACKUPS_MAX];
    uint32_t count;
    struct task task; /* wakes the reads that yield to requests */
};

/* Takes an operation of one of the backup kinds. */
void node_backup_submit(struct node *node, const struct operation *operation);
bool node_backup_is_on(struct node *node, struct link_id link);
void node_backup_settle(struct node *node);
void node_backup_deinit(struct node *node);

#endif
