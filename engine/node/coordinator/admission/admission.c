#include "engine/node/coordinator/admission/admission.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/node/coordinator/coordinator_internal.h"

/* Requests differ in their round trips, so a few of them can all be late without any queue. */
enum { LIMIT_MIN = 8 };
enum { QUEUED_ABOVE = 4, SPARED_FROM = 16, JAMMED_FROM = 24 };

static struct duration part_of_timeout(const struct node *node, uint64_t parts) {
    return (struct duration){node->config.request_timeout.nanoseconds / parts};
}

/* Nothing is known yet of what the cluster can do. A node that needs 16 ms for each request
 * finishes so many in time. */
static uint32_t first_limit(const struct node *node) {
    enum { LEAST = 24, MOST = 256 };
    uint64_t count =
        node->config.request_timeout.nanoseconds / duration_of_milliseconds(16).nanoseconds;
    return count < LEAST ? LEAST : count > MOST ? MOST : (uint32_t)count;
}

/* Its target is above the node's own, so that the clients wait first when all are overloaded. */
static void init_member(struct node *node, uint32_t member) {
    node->coordinator->admission.members[member] = (struct admission_member){0};
    window_init(&node->coordinator->admission.members[member].window,
                &(struct window_rules){.target = part_of_timeout(node, 8),
                                       .threshold_max = part_of_timeout(node, 2),
                                       .timeout = node->config.request_timeout,
                                       .limit_min = LIMIT_MIN,
                                       .limit_first = first_limit(node) * 2 / 3});
}

/* The target bounds the quickest requests, and others take several times as many round trips. */
void admission_init(struct node *node) {
    struct admission *admission = &node->coordinator->admission;
    for (uint32_t i = 0; i < ADMISSION_CLASSES; i++)
        window_init(&admission->own[i],
                    &(struct window_rules){.target = part_of_timeout(node, 16),
                                           .threshold_max = part_of_timeout(node, 2),
                                           .timeout = node->config.request_timeout,
                                           .limit_min = LIMIT_MIN,
                                           .limit_first = first_limit(node)});
    admission->members = memory_allocate_zeroed(node->member_places, sizeof *admission->members);
    for (uint32_t member = 0; member < node->member_places; member++)
        init_member(node, member);
}

void admission_deinit(struct admission *admission) {
    memory_release(admission->members);
}

void admission_add_member(struct node *node, uint32_t member) {
    struct admission *admission = &node->coordinator->admission;
    admission->members =
        memory_resize(admission->members, (member + 1) * sizeof *admission->members);
    init_member(node, member);
}

void admission_check(const struct node *node) {
    const struct coordinator *coordinator = node->coordinator;
    uint64_t tickets = 0, counted = 0;
    for (uint32_t i = 0; i < coordinator->requests.chunk_count * REQUEST_CHUNK; i++) {
        const struct admission_tickets *held =
            &coordinator->requests.chunks[i / REQUEST_CHUNK][i % REQUEST_CHUNK].tickets;
        tickets += held->count + held->coming + (held->own.load != 0);
    }
    for (uint32_t i = 0; i < ADMISSION_CLASSES; i++)
        counted += coordinator->admission.own[i].count;
    for (uint32_t member = 0; member < node->member_places; member++)
        counted += coordinator->admission.members[member].window.count +
                   coordinator->admission.members[member].coming;
    CHECK(tickets == counted);
}

/* --- the life of a request -------------------------------------------------------------------- */

static struct admission_member *member_of(struct node *node, uint32_t member) {
    return &node->coordinator->admission.members[member];
}

static struct window *window_of(struct node *node, uint32_t member) {
    return &member_of(node, member)->window;
}

/* Its time belongs to the commands that cannot do without it. */
static bool is_wanted(struct node *node, uint32_t member) {
    return peer_was_wanted(node->peers->members[member], part_of_timeout(node, 2), node->now);
}

static bool grow(const struct node *node, struct admission_tickets *tickets) {
    enum { STEP = 2 };
    uint32_t most = key_class_sized_for(node->classes[KEYS_ANY]);
    if (tickets->capacity >= most)
        return false;
    tickets->capacity += STEP;
    tickets->members =
        memory_resize(tickets->members, tickets->capacity * sizeof *tickets->members);
    return true;
}

/* A request that waits for more answers than a key has replicas is rare, and counts as less. */
static bool has_room(const struct node *node, struct admission_tickets *tickets, uint32_t used) {
    return used < tickets->capacity || grow(node, tickets);
}

/* Or all who wait for a member would begin at once, before the first of them has asked it. */
static void announce(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    const struct quorum *quorum = &request->round.quorum;
    for (uint32_t i = 0; i < quorum->n; i++) {
        if (is_self(node, quorum->list[i]) || !has_room(node, tickets, tickets->coming))
            continue;
        tickets->members[tickets->coming++].member = quorum->list[i];
        member_of(node, quorum->list[i])->coming++;
    }
}

static void end_announcement(struct node *node, struct admission_tickets *tickets) {
    while (tickets->coming > 0)
        member_of(node, tickets->members[--tickets->coming].member)->coming--;
}

void admission_begin(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    bool reads = request->kind == REQUEST_GET || request->kind == REQUEST_LOCAL;
    tickets->class = reads ? ADMISSION_READS : ADMISSION_WRITES;
    tickets->heard_at = (struct instant){0};
    if (!reads)
        node->coordinator->admission.write_admitted_at = node->now;
    if (request->kind == REQUEST_PUT)
        announce(node, request);
    /* What a peer has forwarded was admitted there. */
    if (!request->from_peer)
        tickets->own = window_enter(&node->coordinator->admission.own[tickets->class], node->now);
}

static uint64_t least_trip(struct node *node, uint32_t member) {
    return is_self(node, member) ? 0 : window_of(node, member)->least.nanoseconds;
}

/* The least time in which a majority of the replicas answers. */
static uint64_t trip_to_majority(struct node *node, const struct quorum *plan) {
    uint64_t shortest = UINT64_MAX;
    for (uint32_t i = 0; i < plan->n; i++) {
        uint32_t as_near = 0;
        for (uint32_t j = 0; j < plan->n; j++)
            as_near += least_trip(node, plan->list[j]) <= least_trip(node, plan->list[i]);
        if (2 * as_near > plan->n)
            shortest = min_u64(shortest, least_trip(node, plan->list[i]));
    }
    return plan->n == 0 ? 0 : shortest;
}

/* A proposal makes the round trips of an update with a ballot, here or at the key's owner, so
 * take_off_distance() does not see them. Only a late update is worth the calculation. */
static void take_off_consensus(struct node *node, struct request *request) {
    enum { CONSENSUS_TRIPS = 2 };
    struct window_ticket *own = &request->tickets.own;
    const struct window *window = &node->coordinator->admission.own[request->tickets.class];
    uint64_t took = duration_between(own->at, node->now).nanoseconds;
    uint64_t least = window->least.nanoseconds;
    if (took <= max_u64(window->threshold.nanoseconds, least) || least == 0 ||
        !(request->round.quorum.wished.takes_ballot ||
          keyspace_of(node, buffer_bytes(&request->key))->config.linearizable))
        return;
    uint64_t trips = CONSENSUS_TRIPS * trip_to_majority(node, &request->round.quorum);
    struct instant unqueued = instant_after(request->began, (struct duration){trips});
    if (instant_before(own->at, unqueued))
        own->at = instant_earlier(unqueued, (struct instant){node->now.nanoseconds - least});
}

void admission_answered(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    if (tickets->own.load != 0) {
        if (request->kind == REQUEST_UPDATE)
            take_off_consensus(node, request);
        window_leave(&node->coordinator->admission.own[tickets->class], tickets->own, node->now);
        bulk_rate_note_request(&node->scheduler.bulk, duration_between(tickets->own.at, node->now),
                               node->now);
    }
    tickets->own.load = 0;
    end_announcement(node, tickets);
}

void admission_release(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    admission_answered(node, request);
    for (uint32_t i = 0; i < tickets->count; i++)
        window_abandon(window_of(node, tickets->members[i].member), tickets->members[i].asked);
    tickets->count = 0;
}

/* A sync for `dw` serves any number of writes at once, so to wait for it is not to queue. */
static bool awaits_own_disk(const struct node *node, struct quorum_round *round) {
    return round->kind == ROUND_WRITE && quorum_round_asked_slot(round, node->self) != NULL;
}

/* A wanted member's window holds back its requests, and the node's would hold back others too. But
 * only the node's window protects the node's disk, so a write stays there until it is stored. */
static void leave_for_wanted(struct node *node, struct request *request, uint32_t member) {
    struct admission_tickets *tickets = &request->tickets;
    if (tickets->own.load == 0 || !is_wanted(node, member) ||
        awaits_own_disk(node, &request->round))
        return;
    window_abandon(&node->coordinator->admission.own[tickets->class], tickets->own);
    tickets->own.load = 0;
}

/* A write that is stored at once, and then waits for its sync, shows that the late requests wait
 * for syncs that other writes do not need. */
void admission_hear_own_store(struct node *node, struct request *request) {
    struct window *own = &node->coordinator->admission.own[request->tickets.class];
    uint64_t took = duration_between(request->began, node->now).nanoseconds;
    if (request->round.own_sync == OWN_SYNC_AWAITED && took <= own->rules.target.nanoseconds)
        window_note_free_path(own);
    for (uint32_t i = 0; i < request->tickets.count; i++)
        leave_for_wanted(node, request, request->tickets.members[i].member);
}

void admission_ask(struct node *node, struct request *request, uint32_t member) {
    struct admission_tickets *tickets = &request->tickets;
    end_announcement(node, tickets);
    leave_for_wanted(node, request, member);
    if (!has_room(node, tickets, tickets->count))
        return;
    struct member_ticket *ticket = &tickets->members[tickets->count++];
    ticket->member = (uint16_t)member;
    ticket->is_forwarded = request->phase == REQUEST_DELEGATED || request->phase == REQUEST_HANDED;
    ticket->asked = window_enter(window_of(node, member), node->now);
}

/* Requests differ in their number of round trips, and distance is no queue. So the tickets begin
 * later by each round trip but the first, at the least time that one to this member has taken. */
static void take_off_distance(struct node *node, struct admission_tickets *tickets,
                              struct member_ticket *ticket) {
    enum { FORWARDED_TRIPS_MAX = 3 }; /* to read, to write, and to repeat an overtaken write */
    uint64_t took = duration_between(ticket->asked.at, node->now).nanoseconds;
    uint64_t least = min_u64(window_of(node, ticket->member)->least.nanoseconds, took);
    uint64_t timed = slow_members_lateness(node, ticket->member)->least.nanoseconds;
    /* If all requests to the member were forwarded, each has made two round trips or more. */
    uint64_t trip = timed != 0 ? min_u64(timed, least) : least / 2;
    uint64_t further = ticket->is_forwarded ? min_u64(FORWARDED_TRIPS_MAX * trip, took - least) : 0;
    if (instant_reached(ticket->asked.at, tickets->heard_at)) {
        tickets->own.at.nanoseconds += further + (tickets->heard_at.nanoseconds != 0 ? trip : 0);
        tickets->heard_at = node->now;
    }
    ticket->asked.at.nanoseconds += further;
}

/* A member without a queue shows that the late requests wait for some of the replicas only. */
static void look_for_free_path(struct node *node, const struct request *request,
                               const struct member_ticket *ticket) {
    struct window *own = &node->coordinator->admission.own[request->tickets.class];
    uint64_t least = window_of(node, ticket->member)->least.nanoseconds;
    uint64_t took = duration_between(ticket->asked.at, node->now).nanoseconds;
    if (took <= least + own->rules.target.nanoseconds)
        window_note_free_path(own);
}

void admission_hear(struct node *node, struct request *request, uint32_t member) {
    struct admission_tickets *tickets = &request->tickets;
    uint32_t at = 0;
    while (at < tickets->count && tickets->members[at].member != member)
        at++;
    if (at == tickets->count)
        return;
    take_off_distance(node, tickets, &tickets->members[at]);
    window_leave(window_of(node, member), tickets->members[at].asked, node->now);
    look_for_free_path(node, request, &tickets->members[at]);
    /* A member answers in the order of the questions, so that order is kept. */
    for (tickets->count--; at < tickets->count; at++)
        tickets->members[at] = tickets->members[at + 1];
}

/* --- members that are slow -------------------------------------------------------------------- */

/* A short queue is not worth hints. */
bool admission_is_behind(struct node *node, uint32_t member) {
    struct window *window = window_of(node, member);
    return (window_is_behind(window, node->now) && window->count >= SPARED_FROM) ||
           is_wanted(node, member) || slow_members_is_backed_up(node, member);
}

static bool is_jammed(struct node *node, uint32_t member) {
    struct window *window = window_of(node, member);
    return (window_is_jammed(window, node->now) && window->count >= JAMMED_FROM) ||
           is_wanted(node, member) || slow_members_is_backed_up(node, member);
}

/* Nobody waits for one that is known to be down. */
bool admission_overflows(struct node *node, uint32_t member) {
    return window_overflows(window_of(node, member), member_of(node, member)->coming, node->now) &&
           is_member(node, member) && peer_is_usable(node, member);
}

bool admission_awaits_queues(struct node *node, const struct request *request) {
    const struct admission_tickets *tickets = &request->tickets;
    for (uint32_t i = 0; i < tickets->count; i++) {
        const struct member_ticket *ticket = &tickets->members[i];
        struct instant heard = node->coordinator->members[ticket->member].watch.heard_at;
        bool has_queue = ticket->asked.load > QUEUED_ABOVE || node->figures.clients_waiting > 0;
        if (!has_queue ||
            instant_reached(node->now, instant_after(heard, node->config.hedge_after)))
            return false;
    }
    return tickets->count > 0;
}

static uint32_t owners_that(struct node *node, const struct quorum *plan,
                            bool (*are)(struct node *node, uint32_t member)) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < plan->n; i++)
        places |= (uint32_t)(!is_self(node, plan->list[i]) && are(node, plan->list[i])) << i;
    return places;
}

/* Only owners can say that a key is absent, so fallbacks count for writes alone. */
static bool are_enough(struct node *node, const struct quorum *plan, struct instant began,
                       uint32_t owners, uint32_t fallbacks, unsigned needed) {
    uint32_t readers = owners & quorum_heard(plan) & route_readers(node, plan, began);
    return ((needed & QUORUM_OF_READ) == 0 || quorum_can_read(plan, readers, 0, NULL)) &&
           ((needed & QUORUM_OF_WRITE) == 0 || quorum_can_write(plan, owners, fallbacks, NULL));
}

uint32_t admission_spare(struct node *node, const struct request *request, uint32_t usable,
                         unsigned needed) {
    const struct quorum *plan = &request->round.quorum;
    struct instant began = request->began;
    uint32_t spared = usable & owners_that(node, plan, admission_is_behind);
    if (spared == 0)
        return 0;
    /* A hint makes more work than it saves. So while this node is overloaded as well, or if it
     * takes a fallback, only one that is jammed is spared. */
    bool is_overloaded =
        node->figures.clients_waiting > 0 ||
        node->coordinator->admission.own[request->tickets.class].congested_rounds > 0;
    if (is_overloaded || !are_enough(node, plan, began, usable & ~spared, 0, needed)) {
        spared &= owners_that(node, plan, is_jammed);
        uint32_t fallbacks = route_fallbacks(node, plan, began, (needed & QUORUM_OF_READ) != 0);
        spared = are_enough(node, plan, began, usable & ~spared, fallbacks, needed) ? spared : 0;
    }
    MARK_IF(node, spared != 0, SLOW_REPLICA_SPARED);
    return spared;
}

/* Spares most commands the placement of their keys, where looking at all members costs less. */
enum { SURVEYED_MAX = 32 };
static bool any_overflows(struct node *node) {
    for (uint32_t member = 0; member < node->member_places; member++) {
        if (window_of(node, member)->count + member_of(node, member)->coming >= LIMIT_MIN &&
            admission_overflows(node, member))
            return true;
    }
    return false;
}

/* Of several, one may be dead and the others only busy. */
static uint32_t last_heard(const struct node *node, const struct quorum *plan, uint32_t places) {
    const struct coordinator_member *members = node->coordinator->members;
    uint32_t last = MEMBER_NONE;
    for (uint32_t i = 0; i < plan->n; i++) {
        uint32_t member = plan->list[i];
        if ((places >> i & 1) != 0 &&
            (last == MEMBER_NONE ||
             instant_before(members[last].watch.heard_at, members[member].watch.heard_at)))
            last = member;
    }
    CHECK(last != MEMBER_NONE);
    return last;
}

uint32_t admission_bottleneck(struct node *node, struct bytes key, enum admission_class class) {
    if (node->member_places <= SURVEYED_MAX && !any_overflows(node))
        return MEMBER_NONE;
    struct instant began = {0};
    const struct quorum *plan =
        route_cache_plan(&node->coordinator->routes, node, keyspace_of(node, key),
                         partition_of_key(node, key), &QUORUMS_OF_KEYSPACE);
    uint32_t full = plan == NULL ? 0 : owners_that(node, plan, admission_overflows);
    if (full == 0)
        return MEMBER_NONE;
    unsigned needed = class == ADMISSION_READS ? QUORUM_OF_READ : QUORUM_OF_WRITE;
    uint32_t usable = route_owners(node, plan, began) & ~(uint32_t)plan->left_out;
    uint32_t fallbacks = route_fallbacks(node, plan, began, true);
    full &= usable;
    if (!are_enough(node, plan, began, usable, fallbacks, needed) ||
        are_enough(node, plan, began, usable & ~full, fallbacks, needed))
        return MEMBER_NONE;
    uint32_t member = last_heard(node, plan, full);
    if (quorum_count(full) == 1)
        peer_note_wanted(node->peers->members[member], node->now);
    return member;
}

/* --- waiting ---------------------------------------------------------------------------------- */

/* With what a timely request takes, the client has its answer within request_timeout. */
struct duration admission_patience(const struct node *node) {
    uint64_t timeout = node->config.request_timeout.nanoseconds;
    return (struct duration){timeout - timeout / 4};
}

bool admission_outwaits_store_since(const struct node *node, struct instant since) {
    enum { WAIT_SECONDS_MAX = 30 }; /* The store gives the sync of a large table as long. */
    return members_count(node) == 1 && node->phase == NODE_SERVING &&
           store_condition(node->store) == STORE_CONDITION_SOUND &&
           instant_before(node->now, instant_after(since, duration_of_seconds(WAIT_SECONDS_MAX)));
}

bool admission_outwaits_store(const struct node *node) {
    return admission_outwaits_store_since(node, node->coordinator->admission.write_admitted_at);
}
