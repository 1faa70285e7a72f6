/* dial_back: a node trusts an incoming link only after it has dialled that member at the address on
 * record, and has met the same process there.
 *
 *     n1 (or a copy of it)                          n2
 *     HELLO, token t      ------------------>       is t the token met at n1's address?
 *                         <-- INTRODUCTION          not known yet: the HELLO waits, n2 dials
 *     INTRODUCTION, t'    ------------------>       on n2's own link
 *                         <-- WELCOME               PEER_OK when t' = t, else PEER_NOT_AT_ADDRESS
 *
 * A copy of a directory has everything that the original has, its cluster's identity too, except
 * its address. Both ends make this check, so two nodes link only when each has the other's address.
 * A process that was met once is not dialled back again.
 *
 *     verdict = dial_back_check(node, link, member, &introduction);
 *     dial_back_wake(node, member);                                  // its dial has got further
 *     while ((link = dial_back_next_decided(node)) != NULL) ...      // read its HELLO again
 */
#ifndef DUNLIN_NODE_DIAL_BACK_H
#define DUNLIN_NODE_DIAL_BACK_H

#include "engine/base/units.h"

struct introduction;
struct node;
struct node_link;

/* The state of an accepted link whose HELLO waits for the check. */
struct dial_back {
    bool is_waiting;
    uint32_t member; /* The member that the other end claims to be. */
    uint64_t process;
    uint64_t answers, dials; /* the member's counts when the HELLO came */
    struct instant since;
};

enum dial_back_verdict { DIAL_BACK_WAITS, DIAL_BACK_MET, DIAL_BACK_FAILED };

/* Begins the check, or ends it. Logs a failure. */
enum dial_back_verdict dial_back_check(struct node *node, struct node_link *link, uint32_t member,
                                       const struct introduction *introduction);
/* The member has answered or was lost. MEMBER_NONE: any may have, or time has passed. */
void dial_back_wake(struct node *node, uint32_t member);
/* A link that was woken, and whose check has ended; null when there is none. */
struct node_link *dial_back_next_decided(struct node *node);
/* Between two steps: no check has ended unnoticed. */
void dial_back_check_wake_ups(const struct node *node);

#endif
