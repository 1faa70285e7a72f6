#include "engine/node/listing/listing.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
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

struct listing {
    enum listing_phase phase;
    uint64_t map;
    uint32_t to, wanted;
    struct listing_merge merge;
    struct listing_slot *slots; /* by member */
    uint32_t slot_count, awaited;
    /* This node's own list. For a peer there is nothing else. */
    struct key_range_walk own;
    uint64_t damage_before;
};

static void destroy(struct listing *listing) {
    listing_merge_deinit(&listing->merge);
    key_range_deinit(&listing->own);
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
static void complete(struct node *node, struct request *request, const struct key_page *page) {
    struct listing *listing = request->listing;
    struct link_id link = request->link;
    uint64_t tag = request->tag;
    request_release(node, request);
    node->complete(node, link, tag, &(struct operation_result){.page = page});
    destroy(listing);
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
    if (listing_merge_page(node, &listing->merge, &page)) {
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

static bool send_question(struct node *node, const struct request *request, uint32_t member) {
    const struct listing *listing = request->listing;
    struct buffer payload = {0};
    buffer_put_u32(&payload, listing->merge.from.position);
    buffer_put_u32(&payload, listing->to);
    buffer_put_u32(&payload, listing->wanted);
    struct peer_message message = {.kind = PEER_LIST,
                                   .request = request->number,
                                   .key = buffer_bytes(&listing->merge.from.key),
                                   .key_lacks_leaf = true,
                                   .payload = buffer_bytes(&payload)};
    bool is_sent = peer_is_usable(node, member) && peer_send(node, member, &message);
    buffer_deinit(&payload);
    return is_sent;
}

/* `answer` is a PEER_LIST_REPLY. */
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
    struct key_place end = {(uint32_t)answer->digest, answer->key};
    bool counts = answer->status == PEER_OK && answer->digest <= listing->to &&
                  listing_merge_take(node, &listing->merge, end, answer->payload);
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

void listing_wake(struct node *node, struct request *request) {
    struct listing *listing = request->listing;
    if (!request->from_peer && listing->slots[node->self].state != SLOT_ASKED)
        return;
    enum store_status status = key_range_continue(node, &listing->own, request->number);
    if (status == STORE_NEED_BLOCK)
        return;
    struct peer_message answer = {.kind = PEER_LIST_REPLY, .request = request->tag};
    if (node->map != listing->map) {
        answer.status = PEER_OTHER_MAP;
    } else if (status != STORE_OK || has_met_damage(node, listing)) {
        answer.status = status == STORE_BUSY ? PEER_BUSY : PEER_FAILED;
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

bool listing_for_peer(struct node *node, uint32_t member, struct link_id link,
                      const struct peer_message *message) {
    struct reader payload = reader_of(message->payload);
    struct key_range range = {.from = {reader_u32(&payload), message->key}};
    range.to = reader_u32(&payload);
    range.wanted = reader_u32(&payload);
    if (!reader_finished(&payload) || !key_range_is_valid(node, &range))
        return false;
    if (message->map < node->map)
        shape_tell(node, member);
    bool has_same_map = message->map == node->map;
    struct request *request = has_same_map ? acquire(node, link, message->request) : NULL;
    if (request == NULL) {
        peer_reply(node, link,
                   &(struct peer_message){.kind = PEER_LIST_REPLY,
                                          .request = message->request,
                                          .status = has_same_map ? PEER_BUSY : PEER_OTHER_MAP});
        return true;
    }
    request->from_peer = true;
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

/* This node is asked last, because its answer may end the request. */
static void ask_all(struct node *node, struct request *request) {
    struct listing *listing = request->listing;
    struct key_range range = {key_mark_place(&listing->merge.from), listing->to, listing->wanted};
    struct duration half = {node->config.request_timeout.nanoseconds / 2};
    listing->phase = LISTING_COLLECTING;
    deadlines_set(&node->deadlines, &request->timer, instant_after(request->began, half));
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        bool is_wanted = (listing->merge.keyspaces >> i & 1) != 0;
        for (uint32_t j = 0; is_wanted && j < listing->merge.partitions; j++) {
            uint16_t partition = (uint16_t)(range.from.position / MERKLE_LEAVES + j);
            struct placement place = placement_in(node, &node->keyspaces[i], partition);
            ask_readers(node, request, &place);
        }
    }
    if (listing->slots[node->self].state == SLOT_ASKED)
        list_own(node, request, &range);
    else
        judge(node, request);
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
    struct listing *listing = request->listing;
    struct key_place from = {(uint32_t)operation->cursor, operation->key};
    listing->wanted = operation->count;
    listing->to = end_of_range(node, from.position, listing->wanted);
    listing->slot_count = node->member_places;
    listing->slots = memory_allocate_zeroed(listing->slot_count, sizeof *listing->slots);
    listing_merge_init(&listing->merge, &(struct key_range){from, listing->to, listing->wanted},
                       operation->keyspaces);
    if (operation->yields)
        deadlines_set(&node->deadlines, &request->timer,
                      instant_after(node->now, duration_of_microseconds(1)));
    else
        ask_all(node, request);
}

/* --- time ------------------------------------------------------------------------------------- */

void listing_on_timer(struct node *node, struct request *request) {
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    if (request->listing->phase != LISTING_YIELDING) {
        request->listing->phase = LISTING_LATE;
        judge(node, request);
    } else if (!ends_by_new_map(node, request)) {
        ask_all(node, request);
    }
}

void listing_expire(struct node *node, struct request *request) {
    if (request->from_peer)
        listing_release(node, request); /* the peer has given up, too */
    else
        fail(node, request);
}
