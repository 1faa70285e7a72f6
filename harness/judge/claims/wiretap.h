/* wiretap: the answers that the network has delivered to one process of a node.
 *
 *     n2 --READ_REPLY 7, ok--> n1 <--READ_REPLY 7, not held-- n3      request 7 has n2's answer
 *
 * The wiretap reads the bytes that the simulator gives to the node, and knows from the simulator
 * who is at the other end of each link. So it shows what a node can have known, whatever the node
 * made of it.
 *
 *     wiretap_open(&tap, link, peer, is_dialled, now);
 *     wiretap_hear(&tap, link, bytes, now);
 *     for (const struct answer *a = wiretap_answers(&tap, request); a != NULL; a = a->next) ...
 */
#ifndef DUNLIN_HARNESS_WIRETAP_H
#define DUNLIN_HARNESS_WIRETAP_H

#include "engine/base/arena.h"
#include "engine/base/event.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "engine/cluster/peer_message.h"
#include "harness/judge/claims/repeated_work.h"
#include "harness/judge/record/node_set.h"

/* Refusals are not kept. */
struct answer {
    const struct answer *next; /* to the same request */
    uint32_t from;
    enum peer_message_kind kind;
    bool is_empty; /* of a read: the sender has nothing of the key */
    uint64_t
        digest; /* of a read: the object's hash or digest; 0 unless it is in the sender's log */
    struct bytes payload; /* of a vote; of a list, its beginning */
};

struct tapped_link {
    struct link_id id;
    uint32_t peer;
    bool is_dialled;
    uint32_t version; /* the peer's newest version; 0: the peer has not accepted this node */
    uint64_t opened_at;
    struct buffer input;
};

/* A welcome, or a write floor with the version of its sender's map. */
struct tapped_greeting {
    uint32_t from;
    bool is_welcome;
    uint64_t opened_at, map;
};

/* Answers are forgotten in two steps, so that each lasts as long as its request can. */
struct answer_shelf {
    struct id_map by_request;
    struct arena memory;
    uint64_t begun;
};

enum floor_told { FLOOR_UNTOLD, FLOOR_TOLD, FLOOR_TOLD_VALID };

/* The zero value, with a `patience`, has heard nothing. */
struct wiretap {
    uint64_t patience;   /* nanoseconds after which no request waits any more */
    struct id_map links; /* link id -> tapped_link */
    LIST_OF(struct tapped_greeting) greetings; /* whoever reads them empties the list */
    struct answer_shelf recent, older;
    struct repeated_work *work;         /* is told of links and of repairs; may be null */
    struct node_set counted;            /* peers that have told which hints they keep */
    uint8_t floors[SCENARIO_NODES_MAX]; /* enum floor_told; it outlasts the process */
};

/* The process has ended, or is about to begin. */
void wiretap_clear(struct wiretap *tap);
void wiretap_open(struct wiretap *tap, struct link_id link, uint32_t peer, bool is_dialled,
                  struct instant now);
/* These two ignore links that were not opened. */
void wiretap_close(struct wiretap *tap, struct link_id link);
/* True when the bytes have completed a message. */
bool wiretap_hear(struct wiretap *tap, struct link_id link, struct bytes bytes, struct instant now);
/* An answer that the node's own replica gives does not pass the network. */
void wiretap_add(struct wiretap *tap, uint64_t request, const struct answer *answer,
                 struct instant now);

/* Null when the link is not open. */
const struct tapped_link *wiretap_link(const struct wiretap *tap, struct link_id link);
/* Null when there is none. Valid until the next answer comes. */
const struct answer *wiretap_answers(const struct wiretap *tap, uint64_t request);
/* The number under which votes are filed, in place of a request number. */
uint64_t wiretap_ballot(uint64_t version, uint64_t round);
/* The newest version that the peer has offered on a link that this node has dialled and that is
 * still open; 0: there is no such link. */
uint32_t wiretap_version_of(const struct wiretap *tap, uint32_t peer);

#endif
