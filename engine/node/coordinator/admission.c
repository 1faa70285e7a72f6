#include "engine/node/coordinator/admission.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/coordinator/coordinator_internal.h"

enum { OWN_LIMIT_MIN = 4, MEMBER_LIMIT_MIN = 16 };

const char ADMISSION_JAMMED[] = "a replica that is needed is overloaded";

static struct duration part_of_timeout(const struct node *node, uint64_t parts) {
    return (struct duration){node->config.request_timeout.nanoseconds / parts};
}

/* Its target is above the node's own, so that the clients wait first when all are overloaded. */
static void init_member(struct node *node, uint32_t member) {
    window_init(&node->coordinator->admission.members[member],
                &(struct window_rules){.target = part_of_timeout(node, 4),
                                       .threshold_max = part_of_timeout(node, 2),
                                       .limit_min = MEMBER_LIMIT_MIN});
}

/* The target bounds the quickest requests, and others take several times as many round trips. */
void admission_init(struct node *node) {
    struct admission *admission = &node->coordinator->admission;
    for (uint32_t i = 0; i < ADMISSION_CLASSES; i++)
        window_init(&admission->own[i],
                    &(struct window_rules){.target = part_of_timeout(node, 16),
                                           .threshold_max = part_of_timeout(node, 2),
                                           .limit_min = OWN_LIMIT_MIN});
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
        tickets += held->count + (held->own.load != 0);
    }
    for (uint32_t i = 0; i < ADMISSION_CLASSES; i++)
        counted += coordinator->admission.own[i].count;
    for (uint32_t member = 0; member < node->member_places; member++)
        counted += coordinator->admission.members[member].count;
    CHECK(tickets == counted);
}

/* --- the life of a request -------------------------------------------------------------------- */

static struct window *window_of(struct node *node, uint32_t member) {
    return &node->coordinator->admission.members[member];
}

void admission_begin(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    bool reads = request->kind == REQUEST_GET || request->kind == REQUEST_LOCAL;
    tickets->class = reads ? ADMISSION_READS : ADMISSION_WRITES;
    /* What a peer has forwarded was admitted there. */
    if (request->link.value != UINT64_MAX)
        tickets->own = window_enter(&node->coordinator->admission.own[tickets->class], node->now);
}

void admission_answered(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    if (tickets->own.load != 0)
        window_leave(&node->coordinator->admission.own[tickets->class], tickets->own, node->now);
    tickets->own.load = 0;
}

void admission_release(struct node *node, struct request *request) {
    struct admission_tickets *tickets = &request->tickets;
    admission_answered(node, request);
    for (uint32_t i = 0; i < tickets->count; i++)
        window_abandon(window_of(node, tickets->members[i]), tickets->asked[i]);
    tickets->count = 0;
}

/* A request that waits for more answers than a key has replicas is rare, and counts as less. */
void admission_ask(struct node *node, struct request *request, uint32_t member) {
    struct admission_tickets *tickets = &request->tickets;
    if (tickets->count == NODE_REPLICAS_MAX)
        return;
    tickets->members[tickets->count] = (uint16_t)member;
    tickets->asked[tickets->count++] = window_enter(window_of(node, member), node->now);
}

void admission_hear(struct node *node, struct request *request, uint32_t member) {
    struct admission_tickets *tickets = &request->tickets;
    uint32_t at = 0;
    while (at < tickets->count && tickets->members[at] != member)
        at++;
    if (at == tickets->count)
        return;
    window_leave(window_of(node, member), tickets->asked[at], node->now);
    /* A member answers in the order of the questions, so that order is kept. */
    for (tickets->count--; at < tickets->count; at++) {
        tickets->members[at] = tickets->members[at + 1];
        tickets->asked[at] = tickets->asked[at + 1];
    }
}

/* --- members that are slow -------------------------------------------------------------------- */

bool admission_is_behind(struct node *node, uint32_t member) {
    return window_is_behind(window_of(node, member), node->now);
}

bool admission_is_jammed(struct node *node, uint32_t member) {
    return window_is_jammed(window_of(node, member), node->now);
}

bool admission_awaits_queues(struct node *node, const struct request *request) {
    const struct admission_tickets *tickets = &request->tickets;
    for (uint32_t i = 0; i < tickets->count; i++) {
        struct instant heard = node->coordinator->forwards[tickets->members[i]].heard_at;
        if (tickets->asked[i].load <= OWN_LIMIT_MIN ||
            instant_reached(node->now, instant_after(heard, node->config.hedge_after)))
            return false;
    }
    return tickets->count > 0;
}

static uint32_t owners_that(struct node *node, const struct request *plan,
                            bool (*are)(struct node *node, uint32_t member)) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < plan->n; i++)
        places |= (uint32_t)(!is_self(node, plan->list[i]) && are(node, plan->list[i])) << i;
    return places;
}

/* Only owners can say that a key is absent, so fallbacks count for writes alone. */
static bool are_enough(struct node *node, const struct request *plan, uint32_t owners,
                       uint32_t fallbacks, unsigned needed) {
    uint32_t readers = 0;
    owners &= ~(uint32_t)plan->left_out;
    for (uint32_t i = 0; i < plan->n; i++)
        readers |= (uint32_t)coordinator_can_read(node, plan, i) << i;
    readers &= owners & plan->readers;
    bool can_read = quorum_count(readers) >= plan->r && quorum_count(readers) >= plan->pr &&
                    quorum_of_read_is_near(node, plan, readers, NULL);
    return ((needed & QUORUM_OF_READ) == 0 || can_read) &&
           ((needed & QUORUM_OF_WRITE) == 0 ||
            coordinator_put_has_enough(node, plan, owners, fallbacks, NULL));
}

uint32_t admission_spare(struct node *node, const struct request *request, uint32_t usable,
                         unsigned needed) {
    uint32_t spared = usable & owners_that(node, request, admission_is_behind);
    if (spared == 0)
        return 0;
    /* A hint makes more work than it saves. So while this node is overloaded as well, or if it
     * takes a fallback, only one that is jammed is spared. */
    bool is_overloaded =
        node->figures.clients_waiting > 0 ||
        node->coordinator->admission.own[request->tickets.class].congested_rounds > 0;
    if (is_overloaded || !are_enough(node, request, usable & ~spared, 0, needed)) {
        spared &= owners_that(node, request, admission_is_jammed);
        uint32_t fallbacks = coordinator_usable_fallbacks(node, request);
        spared = are_enough(node, request, usable & ~spared, fallbacks, needed) ? spared : 0;
    }
    MARK_IF(node, spared != 0, SLOW_REPLICA_SPARED);
    return spared;
}

bool admission_needs_jammed(struct node *node, const struct request *plan, unsigned needed) {
    uint32_t jammed = owners_that(node, plan, admission_is_jammed);
    if (jammed == 0)
        return false;
    uint32_t usable = coordinator_usable_owners(node, plan);
    uint32_t fallbacks = coordinator_usable_fallbacks(node, plan);
    return are_enough(node, plan, usable, fallbacks, needed) &&
           !are_enough(node, plan, usable & ~jammed, fallbacks, needed);
}
