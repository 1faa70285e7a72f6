/* peer: one other member: the link that this node dialled to it, the one that it accepted from it,
 * and what is under way between the two.
 *
 *     AWAY --dial--> DIALLING --opened, HELLO--> GREETING --WELCOME--> READY
 *       ^                                                                |
 *       +------------------ closed, refused, silent ---------------------+
 *
 * A member is dialled again after reconnect_after. While it is dead, the pause doubles up to twice
 * suspect_after; a dial from it, news of it by gossip, or a reload ends that. In a cluster that has
 * changed, a few members dial it more often (newer_members.h).
 *
 * Requests go out on the dialled link, replies come back on it. When a link comes or goes, the
 * rooms above have something to do: they ask for it.
 *
 *     struct peer_change change;
 *     while (peers_next_change(node, &change)) ...
 */
#ifndef DUNLIN_NODE_PEER_H
#define DUNLIN_NODE_PEER_H

#include "engine/base/deadlines.h"
#include "engine/cluster/peer_message.h"
#include "engine/node/peers/clock_skew.h"
#include "engine/node/peers/lone_clock.h"
#include "engine/node/peers/introduction.h"
#include "engine/node/peers/member_health.h"
#include "engine/node/peers/node_link.h"
#include "engine/node/peers/settings_drift.h"

struct member_config;

/* A link opens and greets in two journeys there and two back. The network decides how long that
 * takes, not how soon an operator wants requests to be given up: nodes that never link repair
 * nothing. */
enum { PEER_GREETING_SECONDS = 5 }; /* at least; request_timeout where that is longer */

/* What may wait on a link before a large answer, so that small ones and life signs pass soon. */
enum { PEER_BEFORE_LARGE_MAX = 1 << 20 };

enum peer_phase { PEER_AWAY, PEER_DIALLING, PEER_GREETING, PEER_READY };

/* Refusals repeat with every dial, so each kind is logged only now and then. */
enum peer_warning {
    WARNING_OTHER_CLUSTER,
    WARNING_OTHER_MEMBER,
    WARNING_OTHER_SECRET,
    WARNING_COPY,
    WARNING_NOT_THERE,
    WARNING_NOT_FOUND_BY_IT,
    WARNING_OLD_VERSION,
    PEER_WARNINGS,
};
enum { PEER_WARNS_EVERY_SECONDS = 60 };

struct peer {
    uint32_t member;
    enum peer_phase phase;
    struct node_link *dialled;
    struct node_link *second_dial; /* beside `dialled`, while that gets no answer */
    struct node_link *accepted;
    struct instant busy_until; /* Writes have lately stood in a queue there. */
    struct instant wanted_at; /* peer_note_wanted(); 0: never */
    uint64_t actor;        /* the last one that the member was heard to use */
    uint64_t map;          /* the version that it went by when it let this node in */
    struct deadline timer; /* when to dial again, or to give up on a greeting or a silent link */
    bool stops;            /* it has said so: not usable until it is dialled anew */
    struct instant retired_at; /* later requests avoid the dialled link: coordinator/relink.h */
    bool has_told_floor;   /* write_floor.h; and what it said with it: */
    bool floor_is_valid;
    struct buffer floor_gaps;
    struct buffer told_incomplete; /* This node has told the member not to rely on these leaves. */
    uint64_t directory;        /* This is the id of the one that it runs on. */
    uint64_t floor_map;
    uint64_t incarnation, former_incarnation; /* the last two that it has greeted with */
    struct health_record health;
    struct clock_skew skew;
    struct heard_clock clock;
    struct member_settings settings;
    struct acquaintance acquaintance;
    struct instant expected_until; /* member_health_expect() */
    struct instant dialled_at, second_dial_at;
    struct instant dial_deadline;  /* `dialled` is given up unless it has greeted by then */
    struct duration quickest_dial; /* until its link was open: a round trip. 0: none has opened */
    struct duration greeting_took; /* from the dial: two round trips or more. 0: none has ended */
    struct duration backoff; /* from one dial to the next while it is dead; else 0 */
    uint64_t dials;          /* so far */
    uint64_t dials_back_for; /* the process whose HELLO has waited for the last one; 0: none */
    bool dials_back_again;   /* The last one has replaced a dial back for the same process. */
    struct instant warns_again[PEER_WARNINGS];
};

enum peer_change_kind {
    PEER_NOT_REACHED,  /* the dialled link has closed before the member was greeted */
    PEER_LOST,         /* the dialled link has closed: what was asked on it gets no answer */
    PEER_ASKS_NO_MORE, /* the accepted link has closed: the member waits for no answer on it */
};

struct peer_change {
    enum peer_change_kind kind;
    uint32_t member;
};

struct peer_frame {
    struct bytes bytes;
    bool has_position;
};

/* What has become of links since the last call that returned false. */
MUST_USE bool peers_next_change(struct node *node, struct peer_change *change);

/* Greetings and gossip bring the secrets that contexts are sealed with. */
void peer_hear_seal(struct node *node, const struct peer_message *message);
/* Notes the actor of a write that the member has minted; a counter of 0 stands for no dot. */
void peer_hear_dot(struct node *node, uint32_t member, struct dot dot);
/* How long the other side may take, whichever side dialled. */
struct duration peer_greeting_time(const struct node *node);
/* Dials all; when the node begins to serve. */
void peers_start(struct node *node);
/* What has kept members away may have changed: the dead are dialled again soon. */
void peers_end_backoff(struct node *node);
/* It has dialled this node: it need not wait until it would be dialled again. */
void peer_has_come(struct node *node, uint32_t member);
/* The same while the HELLO of a process that is new here waits on `accepted`. What may still lead
 * to the member's former process, or to nobody, is given up first. So is a handshake that the same
 * process has left unanswered, because its reset may have been lost. */
void peer_dial_back(struct node *node, const struct node_link *accepted);
/* The member has answered, and may need to dial back before it lets this node in. */
void peer_on_introduced(struct node *node, uint32_t member);
bool peer_may_warn(struct node *node, uint32_t member, enum peer_warning warning);
/* member_change(). With another address the member's links close, and it must be met there. */
void peer_change_member(struct node *node, uint32_t member, const struct member_config *config);
void peer_on_timer(struct node *node, uint32_t member);
void peer_on_opened(struct node *node, struct node_link *link);
void peer_on_closed(struct node *node, struct node_link *link);
/* What came on a peer's link makes no sense, or more waits there than should. */
void peer_give_up(struct node *node, struct node_link *link);
/* The failure detector gave it up: a link that hangs must not stand in the way of a new one. */
void peer_drop(struct node *node, uint32_t member);
/* Requests that begin after this instant do without the dialled link. */
void peer_retire_link(struct node *node, uint32_t member);
/* Gives the dialled link up for a new one, without a pause. */
void peer_dial_again(struct node *node, uint32_t member);
/* The member is not dead, and whether it answers has changed. A link on which it does not may be
 * dead without a word: the other side has forgotten it, or something between the two has. This node
 * does without the member until it gives such a link up for a new one, after suspect_after_min. */
void peer_watch(struct node *node, uint32_t member);

/* The member stops: nothing new is sent to it. */
void peer_stops(struct node *node, uint32_t member);

/* Worth sending a request to: alive, linked, and not behind on what it was sent. Not for self. */
bool peer_is_usable(struct node *node, uint32_t member);
/* The same for a request that is under way, which may still use a link that has retired since. */
bool peer_is_usable_since(struct node *node, uint32_t member, struct instant began);
/* Sends on the dialled link. False when there is none. */
bool peer_send(struct node *node, uint32_t member, struct peer_message *message);
/* The same to a usable peer. Returns the frame, which lives until more is sent to that peer. */
struct peer_frame peer_send_first(struct node *node, uint32_t member, struct peer_message *message);
/* Appends a frame that was encoded before. The peer must be usable. False when the frame lacks the
 * log position that is due on this link: the message must be encoded again. */
MUST_USE bool peer_send_frame(struct node *node, uint32_t member, const struct peer_frame *frame);
/* Answers on the link that the request came by, if it is still there. */
void peer_reply(struct node *node, struct link_id link, struct peer_message *message);
/* False while a large answer must wait for what the peer has not taken yet. */
bool peer_takes_large(const struct node *node, struct link_id link);

static inline void peer_note_busy(struct peer *peer, struct instant until) {
    peer->busy_until = until;
}

/* A command has to wait for this member alone. Other work for it gives way for a while. */
static inline void peer_note_wanted(struct peer *peer, struct instant now) {
    peer->wanted_at = now;
}

static inline bool peer_was_wanted(const struct peer *peer, struct duration within,
                                   struct instant now) {
    return peer->wanted_at.nanoseconds != 0 &&
           instant_before(now, instant_after(peer->wanted_at, within));
}

#endif
