#include "engine/node/dispatch/dispatch.h"

#include "engine/node/coordinator/coordinator.h"
#include "engine/node/coordinator/delete_page.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/listing.h"

void dispatch_member_lost(struct node *node, uint32_t member) {
    coordinator_member_lost(node, member);
    /* Requests that begin while this walks do not wait for the member: it is not usable. */
    uint32_t capacity = request_capacity(node);
    for (uint32_t i = 0; i < capacity; i++) {
        struct request *request = request_at(node, i);
        if (request != NULL && request->kind == REQUEST_LISTING)
            listing_lost(node, request, member);
        else if (request != NULL)
            coordinator_request_lost(node, request, member);
    }
}

void dispatch_wake(struct node *node, uint64_t number) {
    struct request *request = request_find(node, number);
    if (request == NULL)
        return;
    if (request->kind == REQUEST_LISTING)
        listing_wake(node, request);
    else if (request->kind == REQUEST_SCAN)
        scan_wake(node, request);
    else
        coordinator_wake(node, request);
}

static void expire(struct node *node, struct request *request) {
    if (request->kind == REQUEST_LISTING)
        listing_expire(node, request);
    else if (request->kind == REQUEST_PAGE)
        delete_page_expire(node, request);
    else
        coordinator_expire(node, request);
}

void dispatch_on_timer(struct node *node, uint64_t number) {
    struct request *request = request_find(node, number);
    CHECK(request != NULL);
    if (request->kind == REQUEST_PAGE)
        delete_page_on_timer(node, request);
    else if (request->kind != REQUEST_LISTING)
        coordinator_on_timer(node, request);
    else if (instant_reached(node->now, request->expires))
        listing_expire(node, request);
    else
        listing_on_timer(node, request);
}

/* The hints that answered puts still owe must not be lost with them. */
void dispatch_end_all(struct node *node) {
    uint32_t capacity = request_capacity(node);
    for (uint32_t i = 0; i < capacity; i++) {
        struct request *request = request_at(node, i);
        if (request != NULL)
            expire(node, request);
    }
}

void dispatch_fail_all(struct node *node) {
    uint32_t capacity = request_capacity(node);
    for (uint32_t i = 0; i < capacity; i++) {
        struct request *request = request_at(node, i);
        if (request == NULL)
            continue;
        if (request->phase == REQUEST_PROPOSING) {
            proposal_end(node, request);
            continue;
        }
        if (request->kind == REQUEST_PAGE) {
            delete_page_expire(node, request);
            continue;
        }
        if (request->phase != REQUEST_ANSWERED)
            request_fail(node, request, OPERATION_FAILED, "this node's store has failed");
        if (request->kind == REQUEST_LISTING)
            listing_release(node, request);
        else
            request_release(node, request);
    }
}
