/* rollback: tells, keeps and checks the positions of logs (log_positions.h).
 *
 *     the node's own position    travels with the next message on each link, once it has changed
 *     those of its peers         are in the record "positions", and in the floor of each new link
 *     a position that it lacks   opens incomplete ranges, as if the disk were lost (incomplete.h)
 *
 * A restored node forgets all positions. So it hears one of its former directory exactly if some
 * member has outlived the backup. If none has, and none is empty, all have been restored.
 *
 *     rollback_refresh(node);                                // the log may have advanced
 *     if (!rollback_hear(node, member, message->position)) ...
 */
#ifndef DUNLIN_NODE_ROLLBACK_H
#define DUNLIN_NODE_ROLLBACK_H

#include "engine/base/units.h"
#include "engine/node/replica/loss/log_positions.h"

struct node;

enum life_record { LIFE_IS_UNSAVED, LIFE_IS_STAGED, LIFE_IS_DURABLE };

struct rollback {
    struct own_lives lives;
    enum life_record record;
    struct log_position own; /* as it was told last */
    uint64_t last_write;     /* The sequence number of this life's last write of data. */
    uint64_t last_awaited;   /* The same of the last one whose answer waits for a sync. */
    struct instant saves_at; /* Positions change with every write, and are saved no sooner. */
    uint64_t last_lost;      /* The incarnation of the last life known to be missing here, or 0. */
    bool is_unsaved;
    bool is_possible; /* The process began on a disk of which peers may know more. */
};

/* At the start, before anything is written. `saved` is the record's body, or empty. */
void rollback_load(struct node *node, struct bytes saved);
/* Stages the record if it has changed, and the cluster's version has it. */
void rollback_save(struct node *node);
/* The record may be lost. */
void rollback_save_again(struct node *node);
/* Raises the present life's service. The record reaches the log before the next write of data. */
void rollback_note_service(struct node *node, enum service service);
void rollback_on_heartbeat(struct node *node);
/* Before writes are acknowledged or sent on. */
void rollback_refresh(struct node *node);

/* The member's own position. False when it is malformed. */
MUST_USE bool rollback_hear(struct node *node, uint32_t member, struct bytes position);
/* The member runs on this directory, which may have no position to tell yet. */
void rollback_note_directory(struct node *node, uint32_t member, uint64_t directory);
/* Appends the member's positions for a floor. A new link also gets those of other replicas. */
void rollback_tell_all(const struct node *node, uint32_t member, bool is_new_link,
                       struct buffer *to);
/* Takes those. False when they are malformed. */
MUST_USE bool rollback_hear_all(struct node *node, struct bytes positions);
/* Whether the node has just started, and has yet to hear a replica that may be up. */
bool rollback_awaits_replica(const struct node *node, uint16_t partition);
/* Votes also wait later, for a member whose handshake is under way. */
bool rollback_awaits_voter(const struct node *node, uint32_t member);

#endif
