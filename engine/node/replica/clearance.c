#include "engine/node/replica/clearance.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

/* The first map follows from the settings, so every node has it. */
enum { FIRST_MAP = 1 };

void clearance_deinit(struct clearance *clearance) {
    LIST_DEINIT(&clearance->awaited);
}

static uint64_t placed_by(const struct node *node, uint16_t partition) {
    uint64_t since = node->history == NULL ? 0 : node->history[partition].since;
    return since > FIRST_MAP ? since : FIRST_MAP;
}

static bool can_be_cleared(const struct node *node, uint16_t partition) {
    return !trust_replicas(&node->replica->trust, partition)->moves &&
           write_floor_may_be_local(node, partition);
}

uint64_t clearance_map(const struct node *node) {
    const struct clearance *clearance = &node->replica->clearance;
    return clearance->incarnation == node->identity.incarnation ? clearance->map : 0;
}

bool clearance_covers(const struct node *node, uint64_t map, uint16_t partition) {
    return map >= placed_by(node, partition) && can_be_cleared(node, partition);
}

/* --- asking ----------------------------------------------------------------------------------- */

/* The map that clears all partitions of this node that can be; 0 when there is none. */
static uint64_t map_needed(const struct node *node) {
    uint64_t needed = 0;
    const struct trust *trust = &node->replica->trust;
    for (uint32_t i = 0; i < trust->own.count; i++) {
        uint16_t partition = trust->own.items[i];
        if (placed_by(node, partition) > needed && can_be_cleared(node, partition))
            needed = placed_by(node, partition);
    }
    return needed;
}

/* By an older map, a former replica could still mint writes and leave them as hints. */
static bool all_have_map(const struct node *node, uint64_t map) {
    for (uint32_t member = 0; map > FIRST_MAP && members_next(node, &member); member++) {
        if (membership_horizon(node->membership, member)->map < map)
            return false;
    }
    return true;
}

static void begin(struct node *node, uint64_t map) {
    struct clearance *clearance = &node->replica->clearance;
    clearance->next_map = map;
    clearance->attempt++;
    clearance->awaited.count = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        *LIST_ADD(&clearance->awaited) = (struct awaited_member){.member = member};
}

/* A member that has restarted counts its hints from the beginning. */
static bool has_delivered(struct awaited_member *awaited, uint64_t incarnation,
                          struct hint_count count) {
    if (awaited->incarnation != incarnation)
        *awaited = (struct awaited_member){awaited->member, incarnation, count.taken};
    return count.oldest > awaited->taken;
}

static void cease_to_await(struct node *node, uint32_t place) {
    struct clearance *clearance = &node->replica->clearance;
    clearance->awaited.items[place] = clearance->awaited.items[--clearance->awaited.count];
    if (clearance->awaited.count > 0)
        return;
    MARK(node, HINTS_CLEARED);
    clearance->map = clearance->next_map;
    clearance->next_map = 0;
}

static void ask(struct node *node) {
    struct clearance *clearance = &node->replica->clearance;
    for (uint32_t place = clearance->awaited.count; place-- > 0;) {
        struct awaited_member *awaited = &clearance->awaited.items[place];
        struct peer_message question = {.kind = PEER_HINT_COUNT, .request = clearance->attempt};
        if (!is_member(node, awaited->member) ||
            (is_self(node, awaited->member) &&
             has_delivered(awaited, node->identity.incarnation, hints_counted(node))))
            cease_to_await(node, place);
        else if (!is_self(node, awaited->member) && peer_is_usable(node, awaited->member))
            (void)peer_send(node, awaited->member, &question);
    }
}

/* The first question comes one interval after the beginning. By then each request from before is
 * over, so an acknowledged write's hints are among those counted. */
void clearance_on_timer(struct node *node) {
    struct clearance *clearance = &node->replica->clearance;
    if (!cluster_allows(node, PROTOCOL_ACTORS))
        return;
    if (clearance->incarnation != node->identity.incarnation) {
        clearance->incarnation = node->identity.incarnation;
        clearance->map = clearance->next_map = 0;
        clearance->awaited.count = 0;
    }
    if (clearance->next_map != 0) {
        ask(node);
        return;
    }
    uint64_t needed = map_needed(node);
    if (needed > clearance->map && all_have_map(node, needed))
        begin(node, needed);
}

bool clearance_hear(struct node *node, uint32_t member, const struct peer_message *answer) {
    struct clearance *clearance = &node->replica->clearance;
    struct reader reader = reader_of(answer->payload);
    struct hint_count count = {.taken = reader_varint(&reader)};
    count.oldest = reader_varint(&reader);
    if (!reader_finished(&reader) || answer->incarnation == 0)
        return false;
    if (answer->map > node->map)
        return true; /* it may have members that this node does not ask */
    for (uint32_t place = 0; place < clearance->awaited.count; place++) {
        struct awaited_member *awaited = &clearance->awaited.items[place];
        if (awaited->member == member && answer->request == clearance->attempt &&
            has_delivered(awaited, answer->incarnation, count))
            cease_to_await(node, place);
    }
    return true;
}

/* --- answering -------------------------------------------------------------------------------- */

void clearance_answer(struct node *node, struct link_id link, const struct peer_message *question) {
    struct hint_count count = hints_counted(node);
    struct buffer payload = {0};
    buffer_put_varint(&payload, count.taken);
    buffer_put_varint(&payload, count.oldest);
    struct peer_message answer = {.kind = PEER_HINT_COUNT_REPLY,
                                  .request = question->request,
                                  .map = node->map,
                                  .incarnation = node->identity.incarnation,
                                  .payload = buffer_bytes(&payload)};
    peer_reply(node, link, &answer);
    buffer_deinit(&payload);
}
