/* admission: no more work is begun than can be finished in time. One rule, a window (window.h),
 * holds in two places:
 *
 *     clients --> the node's reads  \                / a window for each member:
 *             --> the node's writes / --> requests --  what it was asked and has not answered
 *
 * Without room in the node's windows, commands wait (admission_queue.h). Whatever slows
 * requests down narrows them: processors, replicas, or a store that throttles its writers.
 *
 * A member that is behind is left out of requests whose quorum can do without it, as if it were
 * down. So it has time for those that need it. When even these are too many, its window overflows,
 * and they wait before anything is written.
 *
 *     usable &= ~admission_spare(node, request, usable, QUORUM_OF_WRITE);
 *     admission_ask(node, request, member);
 *     ... admission_hear(node, request, member);
 */
#ifndef DUNLIN_NODE_ADMISSION_H
#define DUNLIN_NODE_ADMISSION_H

#include "engine/node/coordinator/admission/window.h"
#include "engine/node/coordinator/operation.h"

struct request;

enum admission_class { ADMISSION_READS, ADMISSION_WRITES, ADMISSION_CLASSES };

struct admission_member {
    struct window window;
    uint32_t coming; /* writes that will ask it once this node's store has them */
};

struct admission {
    struct window own[ADMISSION_CLASSES];
    struct admission_member *members;
    struct instant write_admitted_at; /* The lines of writers last moved then. */
};

struct member_ticket {
    struct window_ticket asked;
    uint16_t member;
    bool is_forwarded; /* The member asks others before it answers. */
};

/* What one request holds in the windows. */
struct admission_tickets {
    struct window_ticket own;
    struct instant heard_at; /* when the latest of the request's round trips ended; 0: none has */
    enum admission_class class;
    uint32_t count, coming; /* of `members`: those asked; before that, those that will be */
    uint32_t capacity;
    struct member_ticket *members; /* grows as needed, and stays with the request's place */
};

enum needed_quorums { QUORUM_OF_READ = 1, QUORUM_OF_WRITE = 2 };

void admission_init(struct node *node);
void admission_deinit(struct admission *admission);
void admission_add_member(struct node *node, uint32_t member);
/* Between two steps. */
void admission_check(const struct node *node);

/* A read or a write begins; it is answered; it is released. */
void admission_begin(struct node *node, struct request *request);
void admission_answered(struct node *node, struct request *request);
void admission_release(struct node *node, struct request *request);
/* The request asks another member; that member answers. */
void admission_ask(struct node *node, struct request *request, uint32_t member);
void admission_hear(struct node *node, struct request *request, uint32_t member);
/* This node's store has answered a write. */
void admission_hear_own_store(struct node *node, struct request *request);

/* Which of the `usable` owners are not to be asked: a bit for each place of the request's list. */
uint32_t admission_spare(struct node *node, const struct request *request, uint32_t usable,
                         unsigned needed);
/* A member that overflows, if the key's quorum cannot do without such; else MEMBER_NONE. */
uint32_t admission_bottleneck(struct node *node, struct bytes key, enum admission_class class);
bool admission_is_behind(struct node *node, uint32_t member);
bool admission_overflows(struct node *node, uint32_t member);
/* How long a command waits for admission before it is refused. */
struct duration admission_patience(const struct node *node);
/* Whether a write that has got no further `since` then waits on for this node's store, because no
 * other node could do better. */
bool admission_outwaits_store_since(const struct node *node, struct instant since);
/* Like the function above, for the writes that wait in a line. */
bool admission_outwaits_store(const struct node *node);
/* Whether all that the request waits for are working off a queue. A hedge would only add to it. */
bool admission_awaits_queues(struct node *node, const struct request *request);

#endif
