#include "engine/node/client/failover/sentinel.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/memory.h"
#include "engine/cluster/map/member_address.h"
#include "engine/node/client/failover/sentinel_events.h"
#include "engine/node/client/metrics/metrics.h"
#include "engine/node/client/session/crowd.h"
#include "engine/node/client/session/session.h"
#include "engine/node/coordinator/coordinator.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

/* The values of a message's field `readiness`. */
enum readiness { READINESS_ASKED = 1, READINESS_ASKED_OF_MASTER, READINESS_YES, READINESS_NO };
enum nearness { IS_REMOTE, IS_SHUNNED, IS_NEAR };
enum { NEARNESS_SHIFT = 62 }; /* in a preference, above the hash */

/* Times are counted in beats, so that a pause of this node is not held against others. */
struct watched {
    bool is_unready; /* until it says otherwise */
    bool was_up;     /* as subscribers know it */
    bool was_named;  /* to a client, by this node */
    uint64_t silent_beats;
};

struct sentinel {
    LIST_OF(struct watched) members; /* by index */
    struct master_names asked;
    bool was_named; /* by any node, so clients may have come here */
    bool is_ready;
    uint64_t unready_beats;
    struct instant next_beat;
    struct deadline timer;
};

static struct duration beat_of(const struct node *node) {
    return (struct duration){node->config.gossip_interval.nanoseconds / 2};
}

static uint64_t beats_until_down(const struct node *node) {
    uint64_t beat = beat_of(node).nanoseconds;
    return (sentinel_down_after(&node->config).nanoseconds + beat - 1) / beat;
}

static void look_soon(struct node *node, struct sentinel *sentinel) {
    deadlines_set(&node->deadlines, &sentinel->timer, node->now);
}

/* --- who is up -------------------------------------------------------------------------------- */

static struct bytes address_of(const struct node *node, uint32_t member) {
    return is_member(node, member) ? member_client_address(node_member(node, member))
                                   : (struct bytes){0};
}

static bool is_reached(const struct node *node, uint32_t member) {
    return member_health(node, member) != HEALTH_DOWN;
}

static enum health health_of(const struct node *node, uint32_t member) {
    const struct sentinel *sentinel = node->clients->sentinel;
    if (is_self(node, member))
        return sentinel->is_ready ? member_health(node, member) : HEALTH_NO_QUORUM;
    bool is_down = address_of(node, member).size == 0 || sentinel->members.items[member].is_unready;
    return is_down ? HEALTH_DOWN : member_health(node, member);
}

bool sentinel_is_up(const struct node *node, uint32_t member) {
    return health_of(node, member) > HEALTH_UNKNOWN;
}

/* One question may be under way. */
static bool answers(const struct node *node, const struct sentinel *sentinel, uint32_t member) {
    return is_reached(node, member) && (sentinel == NULL || member >= sentinel->members.count ||
                                        sentinel->members.items[member].silent_beats <= 1);
}

/* Readiness goes by gossip, which takes seconds longer than the questions here. Until it has caught
 * up, a node that has lost one member and hears no majority cannot trust its own readiness. */
static bool is_cut_off(struct node *node, const struct sentinel *sentinel) {
    uint32_t answering = 0;
    bool has_lost = false, is_undecided = false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        bool is_silent = !answers(node, sentinel, member);
        answering += !is_silent;
        has_lost |= is_silent && !sentinel_is_up(node, member);
        is_undecided |= is_silent && is_reached(node, member);
    }
    return 2 * answering < members_count(node) && has_lost &&
           (is_undecided || node_is_cut_off(node));
}

static void examine_self(struct node *node, struct sentinel *sentinel) {
    static const struct host_report NO_REPORT = {0};
    const struct host_report *report = node_host_report(node);
    struct buffer why_not = {0};
    sentinel->is_ready = metrics_node_is_ready(node, report ? report : &NO_REPORT, &why_not);
    buffer_deinit(&why_not);
}

/* Creates it at its first use, and makes room for members that have joined. */
static struct sentinel *sentinel_of(struct node *node) {
    struct sentinel *sentinel = node->clients->sentinel;
    if (sentinel == NULL) {
        sentinel = node->clients->sentinel = memory_allocate_zeroed(1, sizeof *sentinel);
        sentinel->timer.kind = TIMER_SENTINEL;
        examine_self(node, sentinel);
        look_soon(node, sentinel);
    }
    for (uint32_t member = sentinel->members.count; members_next(node, &member); member++) {
        while (sentinel->members.count <= member)
            *LIST_ADD(&sentinel->members) = (struct watched){0};
        sentinel->members.items[member].was_up = sentinel_is_up(node, member);
    }
    return sentinel;
}

void sentinel_deinit(struct node *node) {
    struct sentinel *sentinel = node->clients->sentinel;
    if (sentinel == NULL)
        return;
    LIST_DEINIT(&sentinel->members);
    master_names_deinit(&sentinel->asked);
    memory_release(sentinel);
}

/* --- the choice ------------------------------------------------------------------------------- */

static bool share_centre(const struct node *node, uint32_t one, uint32_t other) {
    return bytes_equal(node_member(node, one)->datacentre, node_member(node, other)->datacentre);
}

/* node-redis listens to one Sentinel only, and would wait for ever if that froze together with its
 * master. */
static enum nearness nearness_of(const struct session *session, uint32_t member) {
    const struct node *node = session->node;
    if (!is_self(node, member) && !share_centre(node, member, node->self))
        return IS_REMOTE;
    bool needs_witness =
        bytes_start_with(buffer_bytes(&session->library_name), bytes_of_text("node-redis"));
    return needs_witness && is_self(node, member) ? IS_SHUNNED : IS_NEAR;
}

static struct candidate candidate_of(const struct session *session, uint32_t member, bool cut_off) {
    const struct node *node = session->node;
    struct bytes host = member_address_split(buffer_bytes(&session->remote)).host;
    struct candidate candidate = {member, HEALTH_DOWN,
                                  (uint64_t)nearness_of(session, member) << NEARNESS_SHIFT |
                                      hash_mix(hash64(host), node->member_ids[member]) >>
                                          (64 - NEARNESS_SHIFT)};
    if (!cut_off)
        candidate.health = health_of(node, member);
    else if (is_self(node, member) || address_of(node, member).size > 0)
        candidate.health = member_health_when_cut_off(
            node, member, answers(node, node->clients->sentinel, member));
    return candidate;
}

static struct candidate choose(const struct session *session, bool cut_off) {
    struct candidate best = {0};
    for (uint32_t member = 0; members_next(session->node, &member); member++)
        health_consider(&best, candidate_of(session, member, cut_off));
    CHECK(best.health > HEALTH_DOWN);
    return best;
}

/* `client` is the link that waits for the answer, or 0. False if nothing was sent. */
static bool ask(struct node *node, const struct sentinel *sentinel, uint32_t member,
                uint64_t client) {
    if (is_self(node, member))
        return false;
    bool was_named = sentinel->members.items[member].was_named;
    struct peer_message probe = {.kind = PEER_PROBE,
                                 .request = client,
                                 .member = node->member_ids[member],
                                 .readiness =
                                     was_named ? READINESS_ASKED_OF_MASTER : READINESS_ASKED};
    return peer_send(node, member, &probe);
}

static void note_named(struct session *session, struct sentinel *sentinel, uint32_t member) {
    session->sentinel.master = member + 1;
    sentinel->members.items[member].was_named = true;
    sentinel->was_named |= is_self(session->node, member);
}

/* A subscriber's master changes only by an event, or it would miss that. */
uint32_t sentinel_master(struct session *session, struct bytes name) {
    struct sentinel *sentinel = sentinel_of(session->node);
    master_names_remember(&sentinel->asked, name);
    uint32_t master = choose(session, is_cut_off(session->node, sentinel)).member;
    if (session->subscriptions.count == 0 || session->sentinel.master == 0)
        note_named(session, sentinel, master);
    return master;
}

/* A library that takes this node for a replica sends it no writes, so no reply would close its
 * connection. The operator's tools give no name, and do not reconnect. */
static bool is_idle_library(const struct session *session) {
    return session->name.size + session->library_name.size > 0 && session->phase == SESSION_OPEN &&
           !session->is_running && reply_queue_count(&session->queue) == 0 &&
           session->transaction == NULL && !session->watch.is_set &&
           session->subscriptions.count == 0;
}

void sentinel_examine_role(struct node *node) {
    bool is_replica = node->config.redis_mode != REDIS_MODE_CLUSTER && node_is_cut_off(node);
    if (is_replica == node->clients->is_replica)
        return;
    node->clients->is_replica = is_replica;
    struct link_id link = {0};
    for (struct session *session; (session = node_next_session(node, &link)) != NULL;) {
        bool has_other_master = is_replica && !is_self(node, choose(session, true).member);
        session->sentinel.has_outdated_role =
            has_other_master != session->sentinel.was_told_replica;
        if (!is_replica && session->sentinel.was_told_replica && is_idle_library(session)) {
            session_close_soon(session, CLOSE_NOT_READY);
            session_flush(session);
        }
    }
}

/* It does not start the Sentinel's questions, because every monitor asks for INFO. */
uint32_t sentinel_role(struct session *session) {
    struct node *node = session->node;
    uint32_t master = node_is_cut_off(node) ? choose(session, true).member : node->self;
    session->sentinel.was_told_replica = !is_self(node, master);
    sentinel_examine_role(node);
    session->sentinel.has_outdated_role = false;
    return master;
}

bool sentinel_delays_answer(struct session *session) {
    struct node *node = session->node;
    struct node_link *link = link_find(node, session->link);
    uint32_t master = sentinel_master(session, (struct bytes){0});
    if (link == NULL || !ask(node, sentinel_of(node), master, session->link.value))
        return false;
    link->delay_timer.kind = TIMER_DELAY;
    link->delay_timer.owner = session->link.value;
    deadlines_set(&node->deadlines, &link->delay_timer,
                  instant_after(node->now, node->config.hedge_after));
    return true;
}

static void end_delay(struct node *node, struct link_id client) {
    struct node_link *link = client.value == 0 ? NULL : link_find(node, client);
    if (link != NULL && link->session != NULL && link->session->wait == SESSION_WAITS_FOR_MASTER)
        deadlines_set(&node->deadlines, &link->delay_timer, node->now);
}

/* --- telling others --------------------------------------------------------------------------- */

static void tell_readiness(struct node *node, const struct sentinel *sentinel, uint32_t member,
                           uint64_t request) {
    const struct node_link *link = node->peers->members[member]->accepted;
    struct peer_message reply = {.kind = PEER_PROBE_REPLY,
                                 .request = request,
                                 .member = node->member_ids[node->self],
                                 .readiness = sentinel->is_ready ? READINESS_YES : READINESS_NO};
    if (link != NULL)
        peer_reply(node, link->id, &reply);
}

void sentinel_hear(struct node *node, uint32_t member, const struct peer_message *message) {
    struct sentinel *sentinel = sentinel_of(node);
    if (message->kind == PEER_PROBE) {
        sentinel->was_named |= message->readiness == READINESS_ASKED_OF_MASTER;
        tell_readiness(node, sentinel, member, message->request);
        return;
    }
    struct watched *watched = &sentinel->members.items[member];
    watched->silent_beats = 0;
    end_delay(node, (struct link_id){message->request});
    watched->is_unready = message->readiness != READINESS_YES;
    if (watched->was_up != sentinel_is_up(node, member))
        look_soon(node, sentinel);
}

static bool is_another_up(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && sentinel_is_up(node, member))
            return true;
    }
    return false;
}

bool sentinel_can_hand_over(struct node *node) {
    return node->clients->sentinel != NULL && sentinel_of(node)->was_named && is_another_up(node);
}

void sentinel_withdraw(struct node *node) {
    struct sentinel *sentinel = sentinel_of(node);
    sentinel->is_ready = false;
    for (uint32_t member = 0; members_next(node, &member); member++)
        tell_readiness(node, sentinel, member, 0);
    look_soon(node, sentinel);
}

void sentinel_dismiss_clients(struct node *node, enum close_reason reason) {
    struct link_id link = {0};
    for (struct session *session; (session = node_next_session(node, &link)) != NULL;)
        session->sentinel.dismissal = reason;
}

/* Jedis listens to all its Sentinels, and moves only when one tells it to. The one that sent it to
 * this member may be gone too. So all nodes of the member's data centre speak up, or else all. */
static bool speaks_for(const struct node *node, uint32_t lost) {
    if (share_centre(node, lost, node->self))
        return true;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (share_centre(node, member, lost) && sentinel_is_up(node, member))
            return false;
    }
    return true;
}

/* Clients only ask again or go to the master, so one member of each kind stands for all. */
struct changes {
    uint32_t lost, back;
    bool is_cut_off;
};

static struct changes take_changes(struct node *node, struct sentinel *sentinel) {
    struct changes changes = {MEMBER_NONE, MEMBER_NONE, is_cut_off(node, sentinel)};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct watched *watched = &sentinel->members.items[member];
        bool is_up = sentinel_is_up(node, member);
        if (is_up && !watched->was_up)
            changes.back = member;
        else if (!is_up && watched->was_up && speaks_for(node, member))
            changes.lost = member;
        if (!is_up && watched->was_up && watched->was_named) {
            node->figures.sentinel_switches++;
            narrate_member(node, NOTE_INFO, member, "gets no more Sentinel clients");
        }
        watched->was_up = is_up;
    }
    return changes;
}

/* A switch makes pools close their connections, so the hash alone causes none. */
static bool is_worth_a_switch(struct candidate best, struct candidate present) {
    best.preference >>= NEARNESS_SHIFT;
    present.preference >>= NEARNESS_SHIFT;
    return health_is_better(best, present);
}

/* Some libraries obey the last message of any Sentinel. So a node that is cut off, and can only
 * guess, speaks just to get its subscriber away from its own side. */
static void tell_subscriber(struct session *session, struct sentinel *sentinel,
                            const struct changes *changes) {
    struct node *node = session->node;
    struct candidate best = choose(session, changes->is_cut_off);
    uint32_t present = session->sentinel.master - 1;
    uint32_t lost = changes->is_cut_off ? MEMBER_NONE : changes->lost, left = lost;
    if (!is_member(node, present)) {
        left = best.member;
    } else if (is_worth_a_switch(best, candidate_of(session, present, changes->is_cut_off))) {
        left = present;
        lost = sentinel_is_up(node, present) ? lost : present;
    }
    if (best.health <= HEALTH_NO_QUORUM)
        left = lost = MEMBER_NONE;
    if (left != MEMBER_NONE)
        note_named(session, sentinel, best.member);
    struct bytes master = address_of(node, best.member);
    const struct sentinel_event events[] = {{SENTINEL_DOWN, address_of(node, lost), master},
                                            {SENTINEL_SWITCH, address_of(node, left), master},
                                            {SENTINEL_UP, address_of(node, changes->back), master}};
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++)
        sentinel_events_publish(session, &sentinel->asked, events[i]);
}

static void publish_changes(struct node *node, struct sentinel *sentinel) {
    struct changes changes = take_changes(node, sentinel);
    struct link_id link = {0};
    for (struct session *session; (session = node_next_session(node, &link)) != NULL;) {
        if (session->subscriptions.count > 0)
            tell_subscriber(session, sentinel, &changes);
    }
}

/* --- beats ------------------------------------------------------------------------------------ */

static void watch_members(struct node *node, struct sentinel *sentinel) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct watched *watched = &sentinel->members.items[member];
        if (is_self(node, member))
            continue;
        if (!is_reached(node, member)) {
            watched->is_unready = true;
        } else {
            watched->is_unready |= watched->silent_beats++ >= beats_until_down(node);
            (void)ask(node, sentinel, member, 0);
        }
    }
}

static void beat(struct node *node, struct sentinel *sentinel) {
    sentinel->next_beat = instant_after(node->now, beat_of(node));
    examine_self(node, sentinel);
    watch_members(node, sentinel);
    bool should_leave = sentinel->was_named && !sentinel->is_ready && !node->is_handing_over &&
                        (is_another_up(node) || is_cut_off(node, sentinel));
    if (sentinel->is_ready && sentinel->unready_beats > 0)
        sentinel_dismiss_clients(node, CLOSE_NO_REASON);
    sentinel->unready_beats = should_leave ? sentinel->unready_beats + 1 : 0;
    /* By then, no other node names this one any more. */
    if (sentinel->unready_beats == beats_until_down(node) + 1)
        sentinel_dismiss_clients(node, CLOSE_NOT_READY);
}

void sentinel_on_timer(struct node *node) {
    if (node->phase != NODE_SERVING)
        return;
    struct sentinel *sentinel = sentinel_of(node);
    if (instant_reached(node->now, sentinel->next_beat))
        beat(node, sentinel);
    publish_changes(node, sentinel);
    deadlines_set(&node->deadlines, &sentinel->timer, sentinel->next_beat);
}

void sentinel_check(const struct node *node) {
    const struct sentinel *sentinel = node->clients->sentinel;
    if (sentinel == NULL)
        return;
    const struct watched *own = &sentinel->members.items[node->self];
    CHECK(node->self < sentinel->members.count && sentinel->members.count <= node->member_places);
    CHECK(own->silent_beats == 0 && !own->is_unready && (!own->was_named || sentinel->was_named));
    CHECK(sentinel->timer.position != 0 || node->phase != NODE_SERVING);
    CHECK(sentinel->unready_beats == 0 || sentinel->was_named);
    struct link_id link = {0};
    for (const struct session *session; (session = node_next_session(node, &link)) != NULL;)
        CHECK(session->sentinel.master <= sentinel->members.count);
}
