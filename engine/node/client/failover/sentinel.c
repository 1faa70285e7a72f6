#include "engine/node/client/failover/sentinel.h"

#include "engine/base/list.h"
#include "engine/base/memory.h"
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
enum rank { RANK_DOWN, RANK_REMOTE, RANK_SELF, RANK_SAME_HOST, RANK_OTHER_HOST };

/* Times are counted in beats, so that a pause of this node is not held against others. */
struct watched {
    bool is_unready; /* until it says otherwise */
    bool was_up;     /* as subscribers know it */
    uint64_t silent_beats;
};

struct sentinel {
    LIST_OF(struct watched) members; /* by index */
    struct master_names asked;
    uint32_t master, published_master;
    bool is_asked;  /* by a client */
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
    return !node->peers->members[member]->stops && membership_is_usable(node->membership, member);
}

bool sentinel_is_up(const struct node *node, uint32_t member) {
    const struct sentinel *sentinel = node->clients->sentinel;
    if (is_self(node, member))
        return sentinel->is_ready;
    return address_of(node, member).size > 0 && is_reached(node, member) &&
           !sentinel->members.items[member].is_unready && !slow_members_has(node, member);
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
        sentinel->master = sentinel->published_master = MEMBER_NONE;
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

/* Until the cluster is upgraded, other members may lack ROLE, and tell no readiness. */
static enum rank rank_of(const struct node *node, uint32_t member) {
    if (!sentinel_is_up(node, member))
        return RANK_DOWN;
    if (is_self(node, member))
        return RANK_SELF;
    if (!share_centre(node, member, node->self) || !cluster_allows(node, PROTOCOL_LIFETIMES))
        return RANK_REMOTE;
    struct bytes host = node_member(node, member)->host;
    return host.size > 0 && bytes_equal(host, node_member(node, node->self)->host)
               ? RANK_SAME_HOST
               : RANK_OTHER_HOST;
}

static uint32_t best_member(const struct node *node, const struct sentinel *sentinel) {
    uint32_t best = sentinel->master, reached = 0;
    enum rank best_rank = rank_of(node, best);
    for (uint32_t i = 1; i <= sentinel->members.count; i++) {
        uint32_t member = (node->self + i) % sentinel->members.count;
        enum rank rank = rank_of(node, member);
        reached += is_self(node, member) || (is_member(node, member) && is_reached(node, member));
        if (rank > best_rank) {
            best = member;
            best_rank = rank;
        }
    }
    if (best_rank != RANK_DOWN)
        return best;
    return 2 * reached >= members_count(node) ? node->self : MEMBER_NONE;
}

/* `client` is the link that waits for the answer, or 0. False if nothing was sent. */
static bool ask(struct node *node, const struct sentinel *sentinel, uint32_t member,
                uint64_t client) {
    if (is_self(node, member) || !cluster_allows(node, PROTOCOL_LIFETIMES))
        return false;
    enum readiness asked = member == sentinel->master ? READINESS_ASKED_OF_MASTER : READINESS_ASKED;
    struct peer_message probe = {.kind = PEER_PROBE,
                                 .request = client,
                                 .member = node->member_ids[member],
                                 .readiness = asked};
    return peer_send(node, member, &probe);
}

static void choose(struct node *node, struct sentinel *sentinel) {
    uint32_t best = best_member(node, sentinel);
    if (best == sentinel->master)
        return;
    node->figures.sentinel_switches += sentinel->master != MEMBER_NONE;
    sentinel->master = best;
    sentinel->was_named |= is_self(node, best);
    look_soon(node, sentinel);
    if (best == MEMBER_NONE) {
        narrate(node, NOTE_WARNING, "knows no ready node to name to Sentinel clients");
        return;
    }
    narrate_member(node, NOTE_INFO, best, "is the node that Sentinel clients are sent to");
    (void)ask(node, sentinel, best, 0);
}

uint32_t sentinel_master(struct node *node, struct bytes name) {
    struct sentinel *sentinel = sentinel_of(node);
    master_names_remember(&sentinel->asked, name);
    choose(node, sentinel);
    if (!sentinel->is_asked)
        sentinel->published_master = sentinel->master;
    sentinel->is_asked = true;
    return sentinel->master;
}

bool sentinel_delays_answer(struct node *node, struct link_id client) {
    struct node_link *link = link_find(node, client);
    uint32_t master = sentinel_master(node, (struct bytes){0});
    if (link == NULL || master == MEMBER_NONE ||
        !ask(node, sentinel_of(node), master, client.value))
        return false;
    link->login_timer.kind = TIMER_LOGIN;
    link->login_timer.owner = client.value;
    deadlines_set(&node->deadlines, &link->login_timer,
                  instant_after(node->now, node->config.hedge_after));
    return true;
}

static void end_delay(struct node *node, struct link_id client) {
    struct node_link *link = client.value == 0 ? NULL : link_find(node, client);
    if (link != NULL && link->session != NULL && link->session->wait == SESSION_WAITS_FOR_MASTER)
        deadlines_set(&node->deadlines, &link->login_timer, node->now);
}

/* --- telling others --------------------------------------------------------------------------- */

static void tell_readiness(struct node *node, const struct sentinel *sentinel, uint32_t member,
                           uint64_t request) {
    const struct node_link *link = node->peers->members[member]->accepted;
    struct peer_message reply = {.kind = PEER_PROBE_REPLY,
                                 .request = request,
                                 .member = node->member_ids[node->self],
                                 .readiness = sentinel->is_ready ? READINESS_YES : READINESS_NO};
    if (link != NULL && cluster_allows(node, PROTOCOL_LIFETIMES))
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

bool sentinel_can_hand_over(struct node *node) {
    if (node->clients->sentinel == NULL || !sentinel_of(node)->was_named)
        return false;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && sentinel_is_up(node, member))
            return true;
    }
    return false;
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
        session->dismissal = reason;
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

/* Clients only ask again or go to the master, so one event of each kind stands for all. */
static void publish_changes(struct node *node, struct sentinel *sentinel) {
    struct bytes master = address_of(node, sentinel->master), lost = {0}, back = {0};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct watched *watched = &sentinel->members.items[member];
        bool is_up = sentinel_is_up(node, member);
        if (is_up && !watched->was_up)
            back = address_of(node, member);
        else if (!is_up && watched->was_up &&
                 (member == sentinel->published_master || speaks_for(node, member)))
            lost = address_of(node, member);
        watched->was_up = is_up;
    }
    struct bytes left = lost;
    if (sentinel->published_master != sentinel->master) {
        left = address_of(node, sentinel->published_master);
        left = left.size > 0 ? left : master;
    }
    sentinel->published_master = sentinel->master;
    const struct sentinel_event events[] = {{SENTINEL_DOWN, lost, master},
                                            {SENTINEL_SWITCH, left, master},
                                            {SENTINEL_UP, back, master}};
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++)
        sentinel_events_publish(node, &sentinel->asked, events[i]);
}

/* --- beats ------------------------------------------------------------------------------------ */

static void watch_members(struct node *node, struct sentinel *sentinel) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct watched *watched = &sentinel->members.items[member];
        if (is_self(node, member))
            continue;
        if (!is_reached(node, member)) {
            watched->is_unready = true;
        } else if (member == sentinel->master || watched->is_unready) {
            watched->is_unready |= watched->silent_beats++ >= beats_until_down(node);
            (void)ask(node, sentinel, member, 0);
        }
    }
}

static void beat(struct node *node, struct sentinel *sentinel) {
    sentinel->next_beat = instant_after(node->now, beat_of(node));
    examine_self(node, sentinel);
    if (cluster_allows(node, PROTOCOL_LIFETIMES))
        watch_members(node, sentinel);
    bool should_leave = sentinel->was_named && !sentinel->is_ready && !node->is_handing_over &&
                        !is_self(node, best_member(node, sentinel));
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
    if (sentinel->is_asked)
        choose(node, sentinel);
    publish_changes(node, sentinel);
    deadlines_set(&node->deadlines, &sentinel->timer, sentinel->next_beat);
}
