/* hint_doubts: until when a write that a fallback has acknowledged may lie where nobody looks.
 *
 *     a write with w = 2 is on    n1, a replica    and    n4, as a hint for n2
 *
 * If n4 loses the hint, no session tells it so, and n1 has the only copy. If n1 loses its copy, its
 * sessions with n2 and n3 do not bring that back. And after a move, the hints may lie on former
 * fallbacks. All that is over once a replica's `known` (horizon.h) has passed the event, so a node
 * notes a timestamp for it and asks for the watermark. Backups without some members go by these
 * timestamps (engine/cluster/backup_risk.h).
 *
 * The timestamp must be later than the writes in question. So it is taken a whole period of the
 * watermark's timer after the event, and again after each member that is met for the first time
 * since: by then gossip has brought that member's clock.
 *
 *     hint_doubts_note_loss(node);
 *     hint_doubts_on_timer(node);
 *     struct timestamp until = hint_doubts_of_loss(node);
 */
#ifndef DUNLIN_NODE_HINT_DOUBTS_H
#define DUNLIN_NODE_HINT_DOUBTS_H

#include "engine/data/object/causal.h"

struct node;

struct hint_doubt {
    struct timestamp until; /* 0: there was no such event; UINT64_MAX: it has no timestamp yet */
    uint8_t timers_left;    /* until it gets one */
};

struct hint_doubts {
    struct hint_doubt loss, move;
    /* When the timer fired last: */
    uint32_t unseen; /* members that were not met since the loss */
    uint64_t map;
};

/* For `loss`: data may be lost, also with an earlier life (intact.h). */
static inline void hint_doubt_begin(struct hint_doubt *doubt) {
    *doubt = (struct hint_doubt){.until = {UINT64_MAX}, .timers_left = 2};
}

void hint_doubts_note_loss(struct node *node);
void hint_doubts_on_timer(struct node *node);
/* At a start that has lost nothing: `until` is what hint_doubts_of_loss() said before it. */
void hint_doubts_resume(struct node *node, struct timestamp until);
/* As `until` above. */
struct timestamp hint_doubts_of_loss(const struct node *node);
struct timestamp hint_doubts_of_move(const struct node *node);

#endif
