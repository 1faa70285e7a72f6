/* A replica merges the tombstones of a page, and answers once for all of them. */
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/coordinator/delete_page.h"

bool page_pauses(struct node *node, struct request *request) {
    if (!scheduler_step_is_long(&node->scheduler))
        return false;
    struct instant soon = instant_after(node->now, duration_of_microseconds(1));
    deadlines_set(&node->deadlines, &request->timer, instant_earlier(soon, request->expires));
    return true;
}

static void refuse(struct node *node, struct link_id link, uint64_t number,
                   enum peer_status status) {
    peer_reply(
        node, link,
        &(struct peer_message){.kind = PEER_WRITE_REPLY, .request = number, .status = status});
}

void write_page_refuse(struct node *node, struct request *request, enum peer_status status) {
    refuse(node, request->link, request->tag, status);
    request_release(node, request);
}

/* The status is in the answer. */
static enum attempt merge_entry(struct node *node, const struct request *request,
                                const struct page_entry *entry, struct replica_answer *answer) {
    struct placement place = placement_of(node, entry->key);
    if (!place.self_is_owner ||
        (!node->identity.is_valid && gate_refusal(node, place.keyspace, place.partition) != NULL)) {
        answer->status = PEER_REFUSED;
        return ATTEMPT_ANSWERED;
    }
    struct replica_write write = {
        .key = entry->key, .place = &place, .object = entry->object, .dot = entry->dot};
    return replica_try_write(node, &write, request->number, answer);
}

/* PEER_OK also when the page waits. */
static enum peer_status merge_entries(struct node *node, struct request *request) {
    struct bytes all = buffer_bytes(&request->value);
    size_t *done = &request->page.done;
    struct page_reader entries = page_reader_of(bytes_slice(all, *done, all.size - *done), true);
    struct replica_answer answer = {0};
    for (struct page_entry entry; page_reader_next(node, &entries, &entry);) {
        enum attempt attempt = merge_entry(node, request, &entry, &answer);
        if (attempt == ATTEMPT_NEEDS_ROOM)
            replica_wait_for_room(node, request->number);
        if (attempt != ATTEMPT_ANSWERED || answer.status != PEER_OK)
            break;
        *done = all.size - entries.rest.left;
        if (*done < all.size && page_pauses(node, request))
            break;
    }
    page_reader_deinit(&entries);
    return entries.rest.failed ? PEER_REFUSED : answer.status;
}

void write_page_go_on(struct node *node, struct request *request) {
    enum peer_status status = node->map != request->page.map ? PEER_OTHER_MAP
                              : node->memory_is_short        ? PEER_BUSY
                                                             : merge_entries(node, request);
    if (status != PEER_OK) {
        write_page_refuse(node, request, status);
    } else if (request->page.done == request->value.size) {
        struct origin origin = {.kind = ORIGIN_PEER,
                                .link = request->link,
                                .number = request->tag,
                                .durable = request->page.is_durable};
        replica_acknowledge(node, &origin, replica_last_sequence(node));
        request_release(node, request);
    }
}

bool write_page_for_peer(struct node *node, struct link_id link,
                         const struct peer_message *message) {
    struct page_reader entries = page_reader_of(message->payload, true);
    struct page_entry first;
    bool is_sound = page_reader_next(NULL, &entries, &first);
    page_reader_deinit(&entries);
    if (!is_sound)
        return false;
    peer_hear_dot(node, link_find(node, link)->member, first.dot);
    struct request *request = request_acquire(node, REQUEST_PAGE, link, message->request);
    if (request == NULL) {
        refuse(node, link, message->request, PEER_BUSY);
        return true;
    }
    request->from_peer = true;
    request->page = (struct page_state){.stage = PAGE_MERGING,
                                        .map = message->map,
                                        .is_durable = (message->flags & PEER_FLAG_DURABLE) != 0};
    buffer_append(&request->value, message->payload);
    request_move(node, request, REQUEST_READING);
    request_start_timer(node, request, node->config.request_timeout);
    deadlines_set(&node->deadlines, &request->timer, request->expires);
    write_page_go_on(node, request);
    return true;
}
