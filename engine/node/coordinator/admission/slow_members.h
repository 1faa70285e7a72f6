/* slow_members: which members are passed over as first owners of updates, because they stay slow.
 *
 * Updates of a key are serial only while all nodes choose the same owner. So no node goes by what
 * it measures. It complains to the slow member, which alone decides, and tells all:
 *
 *     n1 --"you are late"--> n3 --"pass me over for 10 s more"--> n1, n2, and n3 itself
 *
 *     owner of n3's keys    n3 ----| pause |---- the next replica ----| pause |---- n3
 *                                since                                      until
 *
 * In the pauses new updates of these keys wait, so that those at the former owner end first. Each
 * complaint renews the time. It doubles whenever the member is slow again soon after its return,
 * because being passed over may be what had made it quick.
 *
 * A node complains only while most other members answer it in time. Otherwise it is the slow one
 * itself, or all are overloaded. Both messages are replies with the number 0.
 *
 *     if (slow_members_standing(node, member) == STANDING_SLOW) ...   // try the next owner first
 */
#ifndef DUNLIN_NODE_SLOW_MEMBERS_H
#define DUNLIN_NODE_SLOW_MEMBERS_H

#include "engine/cluster/peer_message.h"
#include "engine/node/coordinator/admission/credit.h"
#include "engine/node/core/health.h"

struct node;
struct quorum;

/* What this node knows about the speed of one member, which may be this node. */
struct slowness {
    struct instant judged_at;      /* the last answer that was timed */
    uint64_t least, usual;         /* nanoseconds of timely answers: `usual` is a falling maximum */
    uint64_t debt;                 /* nanoseconds of late answers, which timely ones pay off */
    struct instant complains_from; /* no complaint goes to it before */
    bool is_slow;                  /* until the first heartbeat after `until` */
    struct instant since, until;
    struct duration term; /* of this node itself: for how long a complaint holds */
    enum health ailment;  /* likewise: at its last heartbeat */
};

enum standing { STANDING_USUAL, STANDING_CHANGES, STANDING_SLOW };

/* Before the ticket is returned. Times one answer of each member in each round trip. */
void slow_members_time(struct node *node, const struct ticket *ticket, bool is_answered);
/* How many nanoseconds its timely answers take. */
uint64_t slow_members_round_trip(const struct node *node, uint32_t member);
/* A complaint of the member, or its notice. */
void slow_members_hear(struct node *node, uint32_t member, const struct peer_message *notice);
/* The member's link has closed. If the member is still slow, it says so on the next link. */
void slow_members_lost(struct node *node, uint32_t member);
/* If this node is slow, tells the member. For a member that has just dialled. */
void slow_members_tell(struct node *node, uint32_t member);
/* What keeps this node from storing writes in time, or HEALTH_NONE. With an ailment it steps back,
 * and waits for no complaint. */
void slow_members_note_ailment(struct node *node, enum health ailment);
/* Once for each heartbeat of gossip. */
void slow_members_beat(struct node *node);

bool slow_members_has(const struct node *node, uint32_t member);
enum standing slow_members_standing(const struct node *node, uint32_t member);
/* The replicas with STANDING_SLOW: a bit for each place. */
uint32_t slow_members_places(const struct node *node, const struct quorum *quorum);

#endif
