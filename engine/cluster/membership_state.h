/* membership_state: what a membership consists of. Only these five files use it:
 *
 *     membership.c   the interface: time, and what callers ask
 *     gossip.c       records that come in and go out
 *     pulse.c        heartbeats without their records, in large clusters
 *     liveness.c     signs of life, suspicion, reachability
 *     probe.c        probes by this member, and for others
 */
#ifndef DUNLIN_CLUSTER_MEMBERSHIP_STATE_H
#define DUNLIN_CLUSTER_MEMBERSHIP_STATE_H

#include "engine/base/id_order.h"
#include "engine/base/prng.h"
#include "engine/cluster/arrival_window.h"
#include "engine/cluster/member_record.h"
#include "engine/cluster/outbox.h"

/* How far this member is in finding out whether a silent one is alive. */
enum probe_phase {
    PROBE_IDLE,
    PROBE_DIRECT,   /* has asked it */
    PROBE_INDIRECT, /* has asked others to ask it */
    PROBE_FAILED,   /* neither was answered: it may be suspected */
};

struct member {
    /* the latest one that has come here, with this member's own opinion */
    struct member_record record;
    uint64_t pulse;              /* its latest heartbeat, which may be ahead of the record's */
    struct instant last_sign;    /* of life */
    struct instant last_advance; /* of its heartbeat; INSTANT_NEVER: none to measure from */
    struct instant suspected_at;
    struct arrival_window arrivals; /* of advances */

    enum probe_phase phase;
    struct instant phase_since;
    bool accused; /* a member that knows no later record than this one suspects it */

    bool answers; /* it answers this member, as far as that one knows */
    /* when it was first sent something after its last answer; INSTANT_NEVER: not since */
    struct instant unanswered_since;
    struct instant probed_at; /* the last direct probe; INSTANT_NEVER: none */

    bool changed; /* since the node last asked for changes */
    uint64_t told; /* the last of the `gossips` whose sender knew as much as this member */
};

/* A member (`asker`) has asked this one to probe `target` for it. */
struct probe_relay {
    uint32_t asker, target;
    uint64_t request;
    struct instant expires;
};

enum {
    PROBE_HELPERS_MAX = 3,
    PROBE_RELAYS_MAX = 64,
    PROBE_RELAY_INTERVALS = 4,
};

struct membership {
    struct member *members; /* by index; one that has gone is unknown for ever */
    uint32_t count, self;   /* places, with the vacant ones */
    struct id_order by_id;  /* the members that there are */
    struct duration interval, suspect_after_min, dead_after;
    struct prng prng;
    bool started;
    struct instant next_beat;

    /* the order of gossip with the others; shuffled anew when each has had its turn */
    uint32_t *order;
    uint32_t order_count, order_next;
    /* the record that the next gossip begins with, when not all fit into one */
    uint32_t window_first;
    uint64_t gossips; /* that were received */
    bool refuted; /* this member has refuted its own death in this beat already */
    uint64_t rival_incarnation;
    struct member_horizon own_horizon; /* goes out with the next heartbeat */

    struct outbox outbox;
    struct buffer payload; /* of the gossip that is being made */
    struct buffer pulses;
    struct member_record records[MEMBER_RECORDS_MAX];
    uint32_t changed_count;

    struct probe_relay relays[PROBE_RELAYS_MAX];
    uint32_t relay_count;
};

static inline struct duration intervals(const struct membership *membership, uint64_t count) {
    return (struct duration){membership->interval.nanoseconds * count};
}
static inline bool has_passed(struct duration duration, struct instant since, struct instant now) {
    return duration_between(since, now).nanoseconds >= duration.nanoseconds;
}
/* INSTANT_NEVER is longer ago than anything. */
static inline bool is_long_ago(struct instant then, struct duration duration, struct instant now) {
    return then.nanoseconds == INSTANT_NEVER.nanoseconds || has_passed(duration, then, now);
}

/* The member with this id; `count` when there is none. */
uint32_t membership_index_of(const struct membership *membership, uint64_t id);

/* --- liveness.c */

void liveness_begin(struct membership *membership, uint32_t member, struct instant now);
/* There was a sign of life, heard here or by others. */
void liveness_sign(struct membership *membership, uint32_t member, struct instant now);
/* Its heartbeat or incarnation rose, and the member that says so believes it alive. */
void liveness_advanced(struct membership *membership, uint32_t member, bool new_life,
                       struct instant now);
void liveness_accused(struct membership *membership, uint32_t member, struct instant now);
void liveness_answered(struct membership *membership, uint32_t member, struct instant now);
/* A message that wants an answer was sent. */
void liveness_sent(struct membership *membership, uint32_t member, struct instant now);
void liveness_lost(struct membership *membership, uint32_t member);
void liveness_beat(struct membership *membership, uint32_t member, struct instant now);
/* This member stood still for so long: it does not count the pause as silence of the others. */
void liveness_forgive(struct membership *membership, struct duration pause, struct instant now);

/* --- probe.c */

/* Asks the member itself, and asks others on the following beats. */
void probe_start(struct membership *membership, uint32_t member, struct instant now);
/* Sends one direct probe in any phase, unless one was sent within the last interval. */
void probe_once(struct membership *membership, uint32_t member, struct instant now);
void probe_beat(struct membership *membership, uint32_t member, struct instant now);
void probe_expire_relays(struct membership *membership, struct instant now);
void probe_receive(struct membership *membership, uint32_t from, const struct peer_message *message,
                   struct instant now);
void probe_receive_reply(struct membership *membership, uint32_t from,
                         const struct peer_message *message, struct instant now);
/* Nobody is asked about a member that has gone, nor answered for it. */
void probe_forget(struct membership *membership, uint32_t member);

/* --- pulse.c */

void pulses_hear(struct membership *membership, struct bytes pulses, struct instant now);

/* --- gossip.c */

void gossip_begin(struct membership *membership);
/* It gets its turns from now on; or no more. */
void gossip_add(struct membership *membership, uint32_t member);
void gossip_remove(struct membership *membership, uint32_t member);
void gossip_beat(struct membership *membership, struct instant now);
MUST_USE bool gossip_receive(struct membership *membership, uint32_t from,
                             const struct peer_message *message, struct instant now);

#endif
