/* node_link: the links of a node, what has arrived on them and what waits to go out.
 *
 *     bytes in  --> input (only what is left of a half-received frame)
 *     bytes out <-- output: everything appended during a step leaves as one EFFECT_SEND at its end
 *
 * A link that was closed in a step lives until the next one, because the effects borrow its output.
 * The rooms above learn of it by links_next_gone(), and let go of what they keep for it.
 */
#ifndef DUNLIN_NODE_NODE_LINK_H
#define DUNLIN_NODE_NODE_LINK_H

#include "engine/base/close_reason.h"
#include "engine/base/deadlines.h"
#include "engine/base/event.h"
#include "engine/base/id_map.h"
#include "engine/node/peers/dial_back.h"
#include "engine/node/peers/peer_proof.h"
#include "engine/node/peers/protocol_range.h"

struct node;
struct session;

enum {
    /* in which a peer's frame must come, at its present pace, for the peer to hear that it does */
    LINK_FRAME_SECONDS_MAX = 60,
    /* what is wanted of a client while the node still recovers */
    LINK_EARLY_CLIENT_BYTES = 4 << 10,
    LINK_EARLY_BYTES_MAX = 1 << 20,     /* what a link may send then, whether it is wanted or not */
    LINK_INPUT_SMALL = 1 << 20,         /* of a peer's unfinished frame: so little is not counted */
    LINK_PROGRESS_BYTES = 1024,         /* by which a frame must grow to count as coming along */
    LINK_OUTPUT_KEPT_MAX = 1 << 20,     /* an output buffer that grew larger is given back; */
    LINK_OUTPUT_KEPT_CLIENT = 16 << 10, /* of the links that there are thousands of, much sooner */
    LINK_SPARES_MAX = 32,
};

/* Of an accepted link whose dialler is no member here, and was asked for its map. */
struct map_offer {
    bool is_awaited;
    bool has_same_identity;
    uint64_t sender; /* its id */
};

struct node_link {
    struct link_id id;
    enum link_role role;
    bool dialled; /* by this node */
    bool greeted; /* of a peer link: HELLO or WELCOME was accepted */
    bool closing, dirty;
    bool drops;                        /* closing without what has not left yet */
    bool input_has_ended, may_be_gone; /* of a client: see clients.h */
    uint32_t member;                   /* of a peer link, once known */
    struct session *session;           /* of a client's link: the room of the clients keeps it */
    struct instant heard;              /* of a client that came early: when its first bytes did */
    struct instant opened_at;          /* of a peer link: when it was accepted, or had connected */
    struct buffer input, output, remote;
    size_t input_noted; /* of a peer's unfinished frame, when it last counted as coming along */
    struct instant frame_began; /* of a peer's unfinished frame: when its first bytes came */
    /* of a link that a peer dialled: when it was last told that its frame comes along */
    struct instant told;
    uint64_t queued;  /* bytes given to the host since it last said that all had left */
    uint64_t counted; /* of a peer link: what the budget has for it */
    uint64_t large_reply;   /* of a peer link: the largest that has crossed the limit on replies */
    uint64_t told_position; /* of a peer link: `position_changes` when it last carried that */
    struct dial_back dial_back;
    struct map_offer map_offer;
    struct peer_proof proof;
    struct link_protocol protocol;
    struct buffer certified;     /* the names in the TLS certificate of a peer */
    struct deadline delay_timer; /* of a client whose login or Sentinel question waits */
    struct deadline wait_timer;  /* of a client: session_waits.c */
    bool is_in_reserve;          /* of a client: reserve.h */

    /* strangers.c: a client without the password, and its neighbours in the list */
    bool is_stranger;
    struct instant stranger_since;
    struct node_link *stranger_before, *stranger_behind;
};

struct link_list {
    struct node_link **items;
    uint32_t count, capacity;
};

/* The zero value is an empty table. */
struct link_table {
    struct id_map by_id;
    struct link_list ordered; /* all links, by number */
    struct link_list dirty;   /* to be flushed at the end of this step */
    struct link_list sent;    /* whose output the last step's effects borrow */
    struct link_list gone;    /* to be freed when the next step begins */
    uint32_t gone_told;       /* how many of these links_next_gone() has named */
    /* Most links to peers are idle most of the time, so they share their output buffers. */
    struct buffer spares[LINK_SPARES_MAX];
    uint32_t spare_count;
    uint64_t next_dialled;
    uint32_t client_count;
    uint64_t closed[CLOSE_REASON_COUNT];
};

struct node_link *link_add(struct node *node, struct link_id id, enum link_role role);
/* Asks the host for a link to a peer. */
struct node_link *link_dial(struct node *node, uint32_t member, struct bytes address);
/* Null when it is closed or closing. */
struct node_link *link_find(const struct node *node, struct link_id id);
/* Where to append; the link will be flushed at the end of the step. */
struct buffer *link_output(struct node *node, struct node_link *link);
/* Counts what the node holds for a peer link. */
void link_count(struct node *node, struct node_link *link);
/* Closes at the end of the step, after what was appended so far. */
void link_close(struct node *node, struct node_link *link, enum close_reason reason);
/* The host said that it is closed: forgets it at once. */
void link_forget(struct node *node, struct node_link *link);

/* At the beginning and at the end of a step. */
void links_reclaim(struct node *node);
void links_flush(struct node *node);
/* Names each link once that was flushed as closed, or forgotten; null when there is no other. */
struct node_link *links_next_gone(struct node *node);
/* For walks over all in order of their numbers; null past the end. */
struct node_link *link_at(const struct node *node, size_t position);
/* The first link whose number is greater; the count when there is none. */
size_t link_position_after(const struct node *node, struct link_id id);
void links_deinit(struct node *node);

#endif
