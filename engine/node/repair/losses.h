/* losses: what the node does when its incomplete ranges (replica/loss/incomplete.h) or its
 * unreadable blocks change.
 *
 *     a bad block        is given up once replicas within reach can give its keys back
 *     ranges and blocks  are told to the other replicas, which must not rely on this one there
 *     a lasting range    is logged, and counted for `dunlin cluster status`
 *
 *     if (replica_loss(node)->has_news) losses_look(node);
 *     answer = losses_accept(node, description, keyspaces);     // dunlin cluster accept-loss
 */
#ifndef DUNLIN_NODE_LOSSES_H
#define DUNLIN_NODE_LOSSES_H

#include "engine/base/bytes.h"

struct node;

struct losses {
    uint64_t unreadable_changes; /* The store had counted so many at the last look. */
    uint64_t told_changes;       /* Changes of ranges and damage when the members were last told. */
    /* Number of bad blocks that wait for other replicas, or for the operator. */
    uint32_t bad_blocks;
    bool is_logged;
    /* The next look gives up what this describes, in these keyspaces (acceptance.h). */
    struct buffer accepted;
    uint32_t accepted_keyspaces;
};

/* After each disk operation, of which an unreadable block causes many. */
void losses_on_disk(struct node *node);
void losses_look(struct node *node);

enum accept_answer { ACCEPT_COVERS_ALL, ACCEPT_MEETS_NEW_LOSS, ACCEPT_IS_MALFORMED };

/* A new loss stays reported, and does not keep the node from giving up the others. */
enum accept_answer losses_accept(struct node *node, struct bytes description, uint32_t keyspaces);
/* Whether an incomplete range or a bad block waits for that. */
bool losses_are_reported(const struct node *node);

#endif
