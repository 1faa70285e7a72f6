#include "engine/node/coordinator/delete_page.h"

#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"

enum {
    TIMEOUT_DIVISOR = 4, /* of request_timeout; twice as long for the node that forwards a page */
    /* A page reads one block at a time. Single deletes read theirs side by side. */
    WAITS_MAX = 128,
};

/* --- routes ----------------------------------------------------------------------------------- */

static void add_owner(struct page_route *route, uint16_t member) {
    uint32_t i = route->count++;
    for (; i > 0 && route->owners[i - 1] > member; i--)
        route->owners[i] = route->owners[i - 1];
    route->owners[i] = member;
}

static struct operation delete_of(struct bytes key) {
    return (struct operation){.kind = OPERATION_DELETE,
                              .key = key,
                              .r = QUORUM_DEFAULT,
                              .w = QUORUM_DEFAULT,
                              .dw = QUORUM_DEFAULT,
                              .pr = QUORUM_DEFAULT,
                              .pw = QUORUM_DEFAULT};
}

static bool is_well(struct node *node, const struct quorum *quorum, uint32_t member) {
    if (is_self(node, member))
        return quorum->self_is_reader && route_may_mint(node, quorum) &&
               !node->members[member].only_coordinates;
    return member_is_near(node, member) && !slow_members_has(node, member) &&
           !forward_watch_is_silent(node, member);
}

/* Null when the key has no route. */
static const struct quorum *find_route(struct node *node, struct bytes key,
                                       struct page_route *route) {
    struct operation operation = delete_of(key);
    const struct quorum *quorum = NULL;
    if (!cluster_allows(node, PROTOCOL_DEFAULTS) || node->moving.phase != MOVING_NOT ||
        coordinator_plan(node, &operation, &quorum).status != OPERATION_OK ||
        keyspace_is_ever_linearizable(quorum->keyspace) || quorum_queries_first(quorum) ||
        quorum->left_out != 0 || quorum->n > NODE_REPLICAS_MAX ||
        route_owners(node, quorum, node->now) != quorum_owners(quorum) ||
        !quorum_can_write(quorum, quorum_owners(quorum), 0, NULL))
        return NULL;
    *route = (struct page_route){.minter =
                                     quorum->self_is_owner ? (uint16_t)node->self : quorum->list[0],
                                 .keyspace = (uint16_t)(quorum->keyspace - node->keyspaces),
                                 .is_durable = quorum->dw > 0};
    for (uint32_t i = 0; i < quorum->n; i++) {
        if (!is_well(node, quorum, quorum->list[i]))
            return NULL;
        add_owner(route, quorum->list[i]);
    }
    return quorum;
}

/* Without credit, single deletes can spare a replica that is behind. */
bool delete_page_route(struct node *node, struct bytes key, struct page_route *route) {
    return find_route(node, key, route) != NULL &&
           admission_gate(node, key, ADMISSION_WRITE, ADMISSION_IS_NEW) == NULL;
}

/* --- the end ---------------------------------------------------------------------------------- */

static void succeed(struct node *node, struct request *request) {
    struct link_id link = request->link;
    uint64_t tag = request->tag;
    bool from_peer = request->from_peer;
    if (from_peer)
        request_reply(node, request, &(struct peer_message){.status = PEER_OK});
    request_release(node, request);
    if (!from_peer)
        node->complete(node, link, tag, &(struct operation_result){.status = OPERATION_OK});
}

/* Only the deletes that follow can fail for a client, so this counts as no failed write. */
static void fail(struct node *node, struct request *request) {
    struct link_id link = request->link;
    uint64_t tag = request->tag;
    bool from_peer = request->from_peer;
    bool may_have_written = request->object.size > 0 || request->page.stage == PAGE_FORWARDED;
    if (from_peer)
        request_reply(
            node, request,
            &(struct peer_message){.status = may_have_written ? PEER_IN_DOUBT : PEER_BUSY});
    request_release(node, request);
    if (!from_peer)
        node->complete(node, link, tag,
                       &(struct operation_result){
                           .status = may_have_written ? OPERATION_IN_DOUBT : OPERATION_BUSY,
                           .reason = "a replica did not take a page of deletes"});
}

static void acknowledge(struct node *node, const struct request *request) {
    static const uint8_t WISHED[] = {QUORUM_DEFAULT, QUORUM_DEFAULT, QUORUM_DEFAULT};
    struct page_reader minted = page_reader_of(buffer_bytes(&request->object), true);
    for (struct page_entry entry; page_reader_next(NULL, &minted, &entry);) {
        MARK(node, WRITE_ACKNOWLEDGED, .key = entry.key, .number = entry.dot.actor,
             .other = entry.dot.counter, .value = bytes_of(WISHED, sizeof WISHED));
        node->figures.writes++;
    }
    page_reader_deinit(&minted);
    MARK(node, PAGE_DELETED);
}

/* --- replicating ------------------------------------------------------------------------------ */

static uint32_t bit_of(const struct page_route *route, uint32_t member) {
    for (uint32_t i = 0; i < route->count; i++) {
        if (route->owners[i] == member)
            return 1U << i;
    }
    return 0;
}

static void take_acknowledgement(struct node *node, struct request *request, uint32_t member) {
    request->page.awaited &= ~bit_of(&request->page.route, member);
    if (node->map != request->page.map) {
        fail(node, request);
    } else if (request->page.awaited == 0) {
        acknowledge(node, request);
        succeed(node, request);
    }
}

static void send_to_owners(struct node *node, struct request *request) {
    const struct page_route *route = &request->page.route;
    struct peer_message message = {.kind = PEER_WRITE_PAGE,
                                   .request = request->number,
                                   .flags = route->is_durable ? (uint32_t)PEER_FLAG_DURABLE : 0,
                                   .payload = buffer_bytes(&request->object)};
    bool is_sent = node->map == request->page.map;
    request->page.stage = PAGE_SENT;
    for (uint32_t i = 0; i < route->count && is_sent; i++) {
        uint32_t member = route->owners[i];
        if (is_self(node, member))
            continue;
        is_sent =
            peer_is_usable_since(node, member, request->began) && peer_send(node, member, &message);
        admission_ask(node, request, member, LANE_WRITE, request->number);
    }
    if (!is_sent)
        fail(node, request);
}

/* As with any write, no other node learns of a tombstone before this node's log has it. */
static void replicate(struct node *node, struct request *request) {
    const struct page_route *route = &request->page.route;
    uint64_t sequence = replica_last_sequence(node);
    struct origin own = {
        .kind = ORIGIN_REQUEST, .number = request->number, .durable = route->is_durable};
    request->page.stage = PAGE_LOGGING;
    request->page.awaited = (1U << route->count) - 1;
    admission_ask(node, request, node->self, LANE_WRITE, request->number);
    if (replica_await_written(node, request->number, sequence))
        replica_acknowledge(node, &own, sequence);
    else
        fail(node, request);
}

/* --- minting ---------------------------------------------------------------------------------- */

/* The route was checked for this partition within this step. */
struct checked_route {
    const struct keyspace *keyspace;
    uint16_t partition;
};

static bool keeps_route(struct node *node, const struct request *request, struct bytes key,
                        const struct placement *place, struct checked_route *checked) {
    struct page_route route;
    if (checked->keyspace == place->keyspace && checked->partition == place->partition)
        return true;
    *checked = (struct checked_route){place->keyspace, place->partition};
    return node->map == request->page.map && find_route(node, key, &route) != NULL &&
           page_routes_equal(&route, &request->page.route);
}

/* The timestamp is that of a single delete (coordinator_put()). */
static enum mint_outcome mint_entry(struct node *node, struct request *request,
                                    struct page_entry *entry, const struct placement *place) {
    struct replica_mint mint = {
        .key = entry->key,
        .place = place,
        .tombstone = true,
        .blind = true,
        .may_restamp = !request->from_peer && !standstill_concerns(node, request->began),
        .waiter = request->number,
        .at = {timestamp_later(entry->cutoff, request->page.floor).value + 1},
        .cutoff = entry->cutoff,
        .object = &request->context,
    };
    buffer_clear(&request->context);
    enum mint_outcome outcome = replica_mint(node, &mint);
    if (outcome != MINT_DONE)
        return outcome == MINT_SPARED ? MINT_DONE : outcome;
    entry->dot = mint.dot;
    entry->object = buffer_bytes(&request->context);
    page_entry_put(&request->object, entry);
    return MINT_DONE;
}

/* MINT_DONE also when the page pauses. */
static enum mint_outcome mint_entries(struct node *node, struct request *request) {
    struct bytes all = buffer_bytes(&request->value);
    size_t *done = &request->page.done;
    struct page_reader entries = page_reader_of(bytes_slice(all, *done, all.size - *done), false);
    struct checked_route checked = {0};
    enum mint_outcome outcome = MINT_DONE;
    for (struct page_entry entry; page_reader_next(node, &entries, &entry);) {
        struct placement place = placement_of(node, entry.key);
        outcome = keeps_route(node, request, entry.key, &place, &checked)
                      ? mint_entry(node, request, &entry, &place)
                      : MINT_FAILED;
        if (outcome != MINT_DONE)
            break;
        *done = all.size - entries.rest.left;
        if (*done < all.size && page_pauses(node, request))
            break;
    }
    page_reader_deinit(&entries);
    return entries.rest.failed ? MINT_FAILED : outcome;
}

static void mint(struct node *node, struct request *request) {
    enum mint_outcome outcome = mint_entries(node, request);
    if (outcome == MINT_BUSY) {
        replica_wait_for_room(node, request->number);
    } else if (outcome == MINT_BELOW_FLOOR && request->from_peer && request->object.size == 0) {
        request_reply(node, request,
                      &(struct peer_message){.status = PEER_BELOW_FLOOR, .at = node->clock.floor});
        request_release(node, request);
    } else if (outcome == MINT_NEEDS_BLOCK ? ++request->page.waits > WAITS_MAX
                                           : outcome != MINT_DONE) {
        fail(node, request);
    } else if (request->page.done == request->value.size && request->object.size == 0) {
        succeed(node, request); /* Every key was written since the cutoff. */
    } else if (request->page.done == request->value.size) {
        replicate(node, request);
    }
}

/* --- forwarding ------------------------------------------------------------------------------- */

static void forward(struct node *node, struct request *request) {
    uint32_t minter = request->page.route.minter;
    struct peer_message message = {.kind = PEER_DELETE_PAGE,
                                   .request = request->number,
                                   .at = request->page.floor,
                                   .payload = buffer_bytes(&request->value)};
    request->page.stage = PAGE_HELD;
    if (clock_lead_awaits_log(node, request->number))
        return;
    if (node->map != request->page.map || standstill_concerns(node, request->began) ||
        !peer_is_usable_since(node, minter, request->began) || !peer_send(node, minter, &message)) {
        fail(node, request);
        return;
    }
    MARK(node, PAGE_FORWARDED);
    request->page.stage = PAGE_FORWARDED;
    admission_ask(node, request, minter, LANE_FORWARD, request->number);
}

/* Only the flush's node may raise the timestamps: a page that was delayed on its way would pass
 * writes that have followed the flush. */
static void take_minters_reply(struct node *node, struct request *request,
                               const struct peer_message *reply) {
    if (reply->status == PEER_OK) {
        succeed(node, request);
    } else if (reply->status == PEER_BELOW_FLOOR && !request->page.has_new_floor) {
        request->page.has_new_floor = true;
        request->page.floor = timestamp_later(request->page.floor, reply->at);
        logical_clock_observe(&node->clock, request->page.floor, node->wall);
        forward(node, request);
    } else {
        if (reply->status == PEER_BUSY || reply->status == PEER_BELOW_FLOOR)
            request->page.stage = PAGE_HELD; /* Nothing was stored. */
        fail(node, request);
    }
}

/* --- beginning -------------------------------------------------------------------------------- */

static void begin(struct node *node, struct request *request, struct bytes entries,
                  const struct page_route *route, struct timestamp floor) {
    bool mints = is_self(node, route->minter);
    uint64_t timeout = node->config.request_timeout.nanoseconds / TIMEOUT_DIVISOR;
    request->page = (struct page_state){
        .stage = PAGE_MINTING, .map = node->map, .floor = floor, .route = *route};
    buffer_append(&request->value, entries);
    request_move(node, request, REQUEST_READING);
    request_start_timer(node, request, (struct duration){mints ? timeout : 2 * timeout});
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    if (mints)
        mint(node, request);
    else
        forward(node, request);
}

void delete_page_begin(struct node *node, const struct operation *operation,
                       const struct page_route *route) {
    struct request *request = coordinator_accept_write(node, REQUEST_PAGE, operation);
    if (request != NULL)
        begin(node, request, operation->value, route, node->clock.floor);
}

bool delete_page_for_peer(struct node *node, struct link_id link,
                          const struct peer_message *message) {
    struct page_reader entries = page_reader_of(message->payload, false);
    struct page_entry first;
    if (!page_reader_next(NULL, &entries, &first)) {
        page_reader_deinit(&entries);
        return false;
    }
    struct operation operation = delete_of(first.key);
    operation.link = link;
    operation.tag = message->request;
    struct page_route route;
    const struct quorum *quorum =
        message->map == node->map ? find_route(node, first.key, &route) : NULL;
    struct request *request =
        quorum != NULL && quorum->self_is_owner
            ? coordinator_accept_for_peer(node, REQUEST_PAGE, &operation, quorum, 0)
            : NULL;
    page_reader_deinit(&entries);
    if (request != NULL)
        begin(node, request, message->payload, &route, message->at);
    else
        peer_reply(node, link,
                   &(struct peer_message){
                       .kind = PEER_PUT_REPLY, .request = message->request, .status = PEER_BUSY});
    return true;
}

/* --- events ----------------------------------------------------------------------------------- */

void delete_page_take_reply(struct node *node, struct request *request, uint32_t member,
                            const struct peer_message *reply) {
    const struct page_state *page = &request->page;
    if (page->stage == PAGE_FORWARDED && reply->kind == PEER_PUT_REPLY &&
        member == page->route.minter) {
        take_minters_reply(node, request, reply);
    } else if (page->stage == PAGE_SENT && reply->kind == PEER_WRITE_REPLY) {
        bool is_safe = !page->route.is_durable || (reply->flags & PEER_FLAG_DURABLE) != 0;
        if (reply->status == PEER_OK && is_safe)
            take_acknowledgement(node, request, member);
        else
            fail(node, request);
    }
}

void delete_page_take_own(struct node *node, struct request *request,
                          const struct replica_answer *answer) {
    if (answer->origin.kind == ORIGIN_MINTED) {
        send_to_owners(node, request);
        return;
    }
    admission_hear_own_store(node, request, LANE_WRITE);
    take_acknowledgement(node, request, node->self);
}

void delete_page_lost(struct node *node, struct request *request, uint32_t member) {
    const struct page_state *page = &request->page;
    if (page->stage == PAGE_FORWARDED ? member == page->route.minter
                                      : (page->awaited & bit_of(&page->route, member)) != 0)
        fail(node, request);
}

void delete_page_wake(struct node *node, struct request *request) {
    if (request->page.stage == PAGE_MINTING)
        mint(node, request);
    else if (request->page.stage == PAGE_MERGING)
        write_page_go_on(node, request);
    else if (request->page.stage == PAGE_HELD)
        forward(node, request);
}

void delete_page_on_timer(struct node *node, struct request *request) {
    if (instant_reached(node->now, request->expires)) {
        delete_page_expire(node, request);
        return;
    }
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    delete_page_wake(node, request);
}

void delete_page_expire(struct node *node, struct request *request) {
    if (request->page.stage == PAGE_MERGING)
        write_page_refuse(node, request, PEER_BUSY);
    else
        fail(node, request);
}
