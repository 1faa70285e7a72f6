#include "engine/node/listing/listing.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/census_merge.h"
#include "engine/node/listing/listing_merge.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/shape/shape.h"

enum listing_phase {
    LISTING_YIELDING,   /* nobody is asked yet: other events come first */
    LISTING_COLLECTING, /* waits for all that were asked */
    LISTING_LATE,       /* ends as soon as enough have answered */
};

struct listing_slot {
    enum slot_state state;
    uint8_t refusals; /* because the member had another map */
};

/* What a listing has that asks for counts. */
struct counting {
    struct wall_time wall;
    struct census_merge merge;
    struct key_census own;
    bool is_paused; /* `own` goes on at the request's timer */
};

struct listing {
    enum listing_phase phase;
    uint64_t map;
    uint32_t to, wanted;
    struct buffer prefix;
    struct listing_merge merge;
    struct listing_slot *slots; /* by member */
    uint32_t slot_count, awaited;
    /* This node's own list. For a peer there is nothing else. */
    struct key_range_walk own;
    uint64_t damage_before;
    struct counting *counting; /* null: it asks for keys */
};

static void destroy(struct listing *listing) {
    listing_merge_deinit(&listing->merge);
    key_range_deinit(&listing->own);
    buffer_deinit(&listing->prefix);
    if (listing->counting != NULL) {
        census_merge_forget(&listing->counting->merge);
        key_census_deinit(&listing->counting->own);
    }
    memory_release(listing->counting);
    memory_release(listing->slots);
    memory_release(listing);
}

void listing_release(struct node *node, struct request *request) {
    destroy(request->listing);
    request_release(node, request);
}

void listing_deinit(struct node *node) {
    key_flush_deinit(node);
    for (uint32_t i = 0; i < request_capacity(node); i++) {
        struct request *request = request_at(node, i);
        if (request != NULL && request->kind == REQUEST_LISTING)
            destroy(request->listing);
    }
}

/* Null when too many requests are under way. */
static struct request *acquire(struct node *node, struct link_id link, uint64_t tag) {
    struct request *request = request_acquire(node, REQUEST_LISTING, link, tag);
    if (request == NULL)
        return NULL;
    request->listing = memory_allocate_zeroed(1, sizeof *request->listing);
    request->listing->map = node->map;
    request_move(node, request, REQUEST_READING);
    request_start_timer(node, request, node->config.request_timeout);
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    return request;
}

/* --- the end of a page ------------------------------------------------------------------------ */

/* The request is released first, so that it does not count against those that the page causes. */
static void end_with(struct node *node, struct request *request,
                     const struct operation_result *result) {
    struct listing *listing = request->listing;
    struct link_id link = request->link;
    uint64_t tag = request->tag;
    request_release(node, request);
    node->complete(node, link, tag, result);
    destroy(listing);
}

static void complete(struct node *node, struct request *request, const struct key_page *page) {
    end_with(node, request, &(struct operation_result){.page = page});
}

/* A count does not fail: what too few replicas have answered for is left to a listing. */
static void complete_count(struct node *node, struct request *request) {
    struct census_merge *merge = &request->listing->counting->merge;
    if (node->map != request->listing->map)
        census_merge_forget(merge);
    struct key_counts counts;
    census_merge_sum(node, merge, &counts);
    end_with(node, request, &(struct operation_result){.counts = &counts});
}

static void fail(struct node *node, struct request *request) {
    MARK(node, LISTING_UNAVAILABLE);
    struct buffer reason = {0};
    listing_merge_explain(node, &request->listing->merge, &reason);
    buffer_put_u8(&reason, 0);
    request_fail(node, request, OPERATION_UNAVAILABLE, (const char *)reason.data);
    buffer_deinit(&reason);
    listing_release(node, request);
}

/* True when the request has ended for that reason. */
static bool ends_by_new_map(struct node *node, struct request *request) {
    const struct listing *listing = request->listing;
    if (node->map == listing->map)
        return false;
    MARK(node, LISTING_MEETS_NEW_MAP);
    if (listing->counting != NULL) {
        complete_count(node, request);
        return true;
    }
    complete(node, request,
             &(struct key_page){.next_position = listing->merge.from.position,
                                .next_key = buffer_bytes(&listing->merge.from.key)});
    return true;
}

static void judge(struct node *node, struct request *request) {
    struct listing *listing = request->listing;
    struct key_page page;
    if (ends_by_new_map(node, request) || (listing->awaited > 0 && listing->phase != LISTING_LATE))
        return;
    if (listing->counting != NULL) {
        complete_count(node, request);
    } else if (listing_merge_page(node, &listing->merge, &page)) {
        MARK(node, PAGE_LISTED, .partition = listing->merge.from.position / MERKLE_LEAVES,
             .number = request->number, .other = page.next_position);
        MARK_IF(node, listing->awaited > 0, LISTING_WITHOUT_SLOW_REPLICA);
        MARK_IF(node, node->moving.phase != MOVING_NOT, LISTING_IN_MOVE);
        MARK_IF(node, page.next_key.size > 0, LISTING_ENDS_WITHIN_LEAF);
        complete(node, request, &page);
    } else if (listing->awaited == 0) {
        fail(node, request);
    }
}

/* --- asking, and answers ---------------------------------------------------------------------- */

static size_t bytes_of_partition_set(const struct node *node) {
    return (node->config.partition_count + 7) / 8;
}

static bool ask_for_census(struct node *node, const struct request *request, uint32_t member) {
    const struct counting *counting = request->listing->counting;
    struct buffer payload = {0};
    buffer_put_u64(&payload, counting->wall.milliseconds);
    buffer_append(&payload, bytes_of(counting->merge.wanted.bits, bytes_of_partition_set(node)));
    struct peer_message message = {
        .kind = PEER_CENSUS, .request = request->number, .payload = buffer_bytes(&payload)};
    bool is_sent = peer_is_usable(node, member) && peer_send(node, member, &message);
    buffer_deinit(&payload);
    return is_sent;
}

static bool send_question(struct node *node, const struct request *request, uint32_t member) {
    const struct listing *listing = request->listing;
    if (listing->counting != NULL)
        return ask_for_census(node, request, member);
    struct buffer payload = {0};
    buffer_put_u32(&payload, listing->merge.from.position);
    buffer_put_u32(&payload, listing->to);
    buffer_put_u32(&payload, listing->wanted);
    buffer_append(&payload, buffer_bytes(&listing->prefix));
    struct peer_message message = {.kind = PEER_LIST,
                                   .request = request->number,
                                   .key = buffer_bytes(&listing->merge.from.key),
                                   .key_lacks_leaf = true,
                                   .cutoff = listing->merge.cutoff.value,
                                   .payload = buffer_bytes(&payload)};
    bool is_sent = peer_is_usable(node, member) && peer_send(node, member, &message);
    buffer_deinit(&payload);
    return is_sent;
}

static bool merge_answer(struct node *node, struct listing *listing, uint32_t member,
                         const struct peer_message *answer) {
    if (listing->counting != NULL)
        return answer->kind == PEER_CENSUS_REPLY &&
               census_merge_take(node, &listing->counting->merge, answer->payload);
    struct key_place end = {(uint32_t)answer->digest, answer->key};
    return answer->kind == PEER_LIST_REPLY && answer->digest <= listing->to &&
           listing_merge_take(node, &listing->merge, member, end, answer->payload);
}

static void take_answer(struct node *node, struct request *request, uint32_t member,
                        const struct peer_message *answer) {
    struct listing *listing = request->listing;
    if (member >= listing->slot_count || listing->slots[member].state != SLOT_ASKED ||
        ends_by_new_map(node, request))
        return;
    struct listing_slot *slot = &listing->slots[member];
    if (answer->status == PEER_OTHER_MAP &&
        (!request_gives_map(node, member, &slot->refusals) || send_question(node, request, member)))
        return;
    bool counts = answer->status == PEER_OK && merge_answer(node, listing, member, answer);
    slot->state = counts ? SLOT_ANSWERED : SLOT_FAILED;
    listing->awaited--;
    judge(node, request);
}

void listing_on_reply(struct node *node, uint32_t member, const struct peer_message *message) {
    struct request *request = request_find(node, message->request);
    if (request != NULL && request->kind == REQUEST_LISTING)
        take_answer(node, request, member, message);
}

void listing_lost(struct node *node, struct request *request, uint32_t member) {
    take_answer(node, request, member, &(struct peer_message){.status = PEER_FAILED});
}

/* --- this node's own list --------------------------------------------------------------------- */

/* The store's scan passes over what a damage has destroyed, also before the node has marked the
 * partition as out of sync. */
static bool has_met_damage(const struct node *node, const struct listing *listing) {
    struct store_damage damage;
    return node->repair->healing.last_taken != listing->damage_before ||
           store_next_damage(node->store, listing->damage_before, &damage);
}

static struct instant soon(const struct node *node) {
    return instant_after(node->now, duration_of_microseconds(1));
}

/* STORE_NEED_BLOCK: listing_wake() is called again. */
static enum store_status continue_census(struct node *node, struct request *request) {
    struct counting *counting = request->listing->counting;
    enum store_status status = key_census_continue(node, &counting->own, request->number);
    counting->is_paused = status == STORE_BUSY;
    if (!counting->is_paused)
        return status;
    deadlines_set(&node->deadlines, &request->timer, soon(node));
    return STORE_NEED_BLOCK;
}

void listing_wake(struct node *node, struct request *request) {
    struct listing *listing = request->listing;
    const struct counting *counting = listing->counting;
    if (!request->from_peer && listing->slots[node->self].state != SLOT_ASKED)
        return;
    enum store_status status = counting != NULL
                                   ? continue_census(node, request)
                                   : key_range_continue(node, &listing->own, request->number);
    if (status == STORE_NEED_BLOCK)
        return;
    struct peer_message answer = {.kind = counting != NULL ? PEER_CENSUS_REPLY : PEER_LIST_REPLY,
                                  .request = request->tag};
    if (node->map != listing->map) {
        answer.status = PEER_OTHER_MAP;
    } else if (status != STORE_OK || has_met_damage(node, listing)) {
        answer.status = status == STORE_BUSY ? PEER_BUSY : PEER_FAILED;
    } else if (counting != NULL) {
        answer.payload = buffer_bytes(&counting->own.answer);
    } else {
        answer.digest = listing->own.at.position;
        answer.key = buffer_bytes(&listing->own.at.key);
        answer.key_lacks_leaf = true;
        answer.payload = buffer_bytes(&listing->own.list);
    }
    if (!request->from_peer) {
        take_answer(node, request, node->self, &answer);
        return;
    }
    peer_reply(node, request->link, &answer);
    listing_release(node, request);
}

static void list_own(struct node *node, struct request *request, const struct key_range *range) {
    request->listing->damage_before = node->repair->healing.last_taken;
    key_range_begin(node, &request->listing->own, range);
    MARK(node, REPLICA_LISTS, .partition = range->from.position / MERKLE_LEAVES,
         .number = request->number, .value = buffer_bytes(&request->listing->own.list));
    listing_wake(node, request);
}

static void begin_counting(struct listing *listing, const struct partition_set *wanted,
                           struct wall_time wall, uint32_t keyspaces) {
    listing->counting = memory_allocate_zeroed(1, sizeof *listing->counting);
    listing->counting->wall = wall;
    census_merge_init(&listing->counting->merge, wanted, keyspaces);
}

static void count_own(struct node *node, struct request *request) {
    struct counting *counting = request->listing->counting;
    request->listing->damage_before = node->repair->healing.last_taken;
    key_census_begin(node, &counting->own, &counting->merge.wanted, counting->wall);
    listing_wake(node, request);
}

/* Null when the peer has been refused. */
static struct request *accept_question(struct node *node, uint32_t member, struct link_id link,
                                       const struct peer_message *message) {
    if (message->map < node->map)
        shape_tell(node, member);
    bool has_same_map = message->map == node->map;
    struct request *request = has_same_map ? acquire(node, link, message->request) : NULL;
    if (request == NULL) {
        peer_reply(node, link,
                   &(struct peer_message){.kind = message->kind == PEER_LIST ? PEER_LIST_REPLY
                                                                             : PEER_CENSUS_REPLY,
                                          .request = message->request,
                                          .status = has_same_map ? PEER_BUSY : PEER_OTHER_MAP});
        return NULL;
    }
    request->from_peer = true;
    return request;
}

static bool count_for_peer(struct node *node, uint32_t member, struct link_id link,
                           const struct peer_message *message) {
    struct reader payload = reader_of(message->payload);
    struct wall_time wall = {reader_u64(&payload)};
    struct bytes bits = reader_take(&payload, bytes_of_partition_set(node));
    if (!reader_finished(&payload))
        return false;
    struct request *request = accept_question(node, member, link, message);
    if (request == NULL)
        return true;
    struct partition_set wanted = {0};
    memcpy(wanted.bits, bits.data, bits.size);
    begin_counting(request->listing, &wanted, wall, 0);
    count_own(node, request);
    return true;
}

bool listing_for_peer(struct node *node, uint32_t member, struct link_id link,
                      const struct peer_message *message) {
    if (message->kind == PEER_CENSUS)
        return count_for_peer(node, member, link, message);
    struct reader payload = reader_of(message->payload);
    struct key_range range = {.from = {reader_u32(&payload), message->key},
                              .wants_timestamps = message->cutoff != 0};
    range.to = reader_u32(&payload);
    range.wanted = reader_u32(&payload);
    range.prefix = reader_take(&payload, payload.left);
    if (!reader_finished(&payload) || !key_range_is_valid(node, &range))
        return false;
    struct request *request = accept_question(node, member, link, message);
    if (request != NULL)
        list_own(node, request, &range);
    return true;
}

/* --- the beginning of a page ------------------------------------------------------------------ */

static void ask_readers(struct node *node, struct request *request, const struct placement *place) {
    struct listing *listing = request->listing;
    for (uint32_t i = 0; i < place->replicas; i++) {
        uint16_t member = place->list[i];
        if (listing->slots[member].state != SLOT_UNASKED)
            continue;
        bool is_asked = is_self(node, member) || send_question(node, request, member);
        listing->slots[member].state = is_asked ? SLOT_ASKED : SLOT_FAILED;
        listing->awaited += is_asked;
    }
}

static void ask_about(struct node *node, struct request *request, uint32_t keyspaces,
                      uint32_t partition) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if ((keyspaces >> i & 1) == 0)
            continue;
        struct placement place = placement_in(node, &node->keyspaces[i], (uint16_t)partition);
        ask_readers(node, request, &place);
    }
}

static bool awaits_all(const struct node *node, const struct listing *listing) {
    return listing->awaited == node->member_places;
}

/* This node is asked last, because its answer may end the request. */
static void ask_all(struct node *node, struct request *request) {
    struct listing *listing = request->listing;
    const struct counting *counting = listing->counting;
    struct key_range range = {key_mark_place(&listing->merge.from), listing->to, listing->wanted,
                              listing->merge.cutoff.value != 0, buffer_bytes(&listing->prefix)};
    listing->phase = LISTING_COLLECTING;
    deadlines_set(&node->deadlines, &request->timer, request_halfway(request));
    for (uint32_t i = 0; i < listing->merge.partitions && !awaits_all(node, listing); i++)
        ask_about(node, request, listing->merge.keyspaces, range.from.position / MERKLE_LEAVES + i);
    for (uint32_t i = 0; counting != NULL && i < node->config.partition_count; i++) {
        if (awaits_all(node, listing))
            break;
        if (partition_set_has(&counting->merge.wanted, i))
            ask_about(node, request, counting->merge.keyspaces, i);
    }
    if (listing->slots[node->self].state != SLOT_ASKED)
        judge(node, request);
    else if (counting != NULL)
        count_own(node, request);
    else
        list_own(node, request, &range);
}

/* So many leaves as probably have the keys that are wanted, judging by this node's share. In a
 * longer range, more members would list keys that do not fit into the page. */
static uint32_t end_of_range(const struct node *node, uint32_t from, uint32_t wanted) {
    uint64_t all = (uint64_t)node->config.partition_count * MERKLE_LEAVES;
    int64_t here = store_count_total(node->store);
    uint64_t keys = here <= 0 ? 0 : (uint64_t)here * members_count(node);
    keys /= node->classes[KEYS_ANY].before > 0 ? node->classes[KEYS_ANY].before : 1;
    uint64_t to = from + 1 + all * wanted / (keys + 1);
    uint64_t most = ((uint64_t)from / MERKLE_LEAVES + KEY_RANGE_PARTITIONS_MAX) * MERKLE_LEAVES;
    most = most < all ? most : all;
    return (uint32_t)(to < most ? to : most);
}

void listing_begin(struct node *node, const struct operation *operation) {
    if (operation->cursor >= (uint64_t)node->config.partition_count * MERKLE_LEAVES) {
        operation_fail(node, operation, OPERATION_REFUSED, "the cursor is not one of a scan");
        return;
    }
    struct request *request = acquire(node, operation->link, operation->tag);
    if (request == NULL) {
        operation_fail(node, operation, OPERATION_BUSY, "too many requests are under way");
        return;
    }
    admission_ask(node, request, node->self, LANE_WALK, request->number);
    struct listing *listing = request->listing;
    listing->slot_count = node->member_places;
    listing->slots = memory_allocate_zeroed(listing->slot_count, sizeof *listing->slots);
    if (operation->kind == OPERATION_COUNT) {
        begin_counting(listing, operation->partitions, node->wall, operation->keyspaces);
    } else {
        struct key_place from = {(uint32_t)operation->cursor, operation->key};
        listing->wanted = operation->count;
        if (cluster_allows(node, PROTOCOL_DEFAULTS))
            buffer_append(&listing->prefix, operation->value);
        listing->to = end_of_range(node, from.position, listing->wanted);
        listing_merge_init(&listing->merge, &(struct key_range){.from = from, .to = listing->to},
                           operation);
    }
    if (operation->yields)
        deadlines_set(&node->deadlines, &request->timer, soon(node));
    else
        ask_all(node, request);
}

/* --- time ------------------------------------------------------------------------------------- */

void listing_on_timer(struct node *node, struct request *request) {
    const struct counting *counting = request->listing->counting;
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    if (counting != NULL && counting->is_paused) {
        if (!request->from_peer)
            deadlines_set(&node->deadlines, &request->timer, request_halfway(request));
        listing_wake(node, request);
    } else if (request->listing->phase != LISTING_YIELDING) {
        request->listing->phase = LISTING_LATE;
        judge(node, request);
    } else if (!ends_by_new_map(node, request)) {
        ask_all(node, request);
    }
}

void listing_expire(struct node *node, struct request *request) {
    if (request->from_peer)
        listing_release(node, request); /* the peer has given up, too */
    else if (request->listing->counting != NULL)
        complete_count(node, request);
    else
        fail(node, request);
}
