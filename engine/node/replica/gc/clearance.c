#include "engine/node/replica/gc/clearance.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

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
    clearance->begun = clearance->period;
    clearance->awaited.count = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        *LIST_ADD(&clearance->awaited) = (struct awaited_member){.member = member};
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

static void take_answer(struct node *node, uint32_t member, const struct peer_message *answer) {
    struct clearance *clearance = &node->replica->clearance;
    keepers_hear(node, member, answer);
    for (uint32_t place = 0; place < clearance->awaited.count; place++) {
        struct awaited_member *awaited = &clearance->awaited.items[place];
        if (awaited->member == member && answer->request > clearance->begun &&
            hint_census_has_delivered(&awaited->watch, answer, HINTS_FOR_ANYBODY))
            cease_to_await(node, place);
    }
}

/* Its payload is empty when there is no answer yet. */
static struct peer_message answer_to(struct node *node, const struct peer_message *question,
                                     struct buffer *payload) {
    hint_census_take(node, payload);
    return (struct peer_message){.kind = PEER_HINT_COUNT_REPLY,
                                 .request = question->request,
                                 .map = node->map,
                                 .incarnation = node->identity.incarnation,
                                 .payload = buffer_bytes(payload)};
}

static void ask(struct node *node, uint32_t member) {
    struct peer_message question = {.kind = PEER_HINT_COUNT,
                                    .request = node->replica->clearance.period};
    if (is_self(node, member)) {
        struct buffer payload = {0};
        struct peer_message answer = answer_to(node, &question, &payload);
        if (payload.size > 0)
            take_answer(node, member, &answer);
        buffer_deinit(&payload);
    } else if (peer_is_usable(node, member)) {
        (void)peer_send(node, member, &question);
    }
}

static void ask_all(struct node *node) {
    struct clearance *clearance = &node->replica->clearance;
    if (clearance->awaited.count == 0 && node->replica->keepers.partitions == NULL)
        return;
    bool *is_asked = memory_allocate_zeroed(node->member_places, sizeof *is_asked);
    for (uint32_t place = 0; place < clearance->awaited.count; place++)
        is_asked[clearance->awaited.items[place].member] = true;
    keepers_choose(node, is_asked);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_asked[member])
            ask(node, member);
    }
    memory_release(is_asked);
}

/* Such a member may have transferred its hints to any other (repair/hints/hint_transfer.h). */
static bool awaits_removed_member(const struct node *node) {
    const struct clearance *clearance = &node->replica->clearance;
    for (uint32_t place = 0; place < clearance->awaited.count; place++) {
        if (!is_member(node, clearance->awaited.items[place].member))
            return true;
    }
    return keepers_include_removed(node);
}

/* The first question comes one interval after the beginning. By then each request from before is
 * over, so an acknowledged write's hints are among those counted. */
void clearance_on_timer(struct node *node) {
    struct clearance *clearance = &node->replica->clearance;
    if (clearance->incarnation != node->identity.incarnation || awaits_removed_member(node)) {
        clearance->incarnation = node->identity.incarnation;
        clearance->map = clearance->next_map = 0;
        clearance->awaited.count = 0;
    }
    bool is_under_way = clearance->next_map != 0;
    clearance->period++;
    ask_all(node);
    if (is_under_way)
        return;
    uint64_t needed = map_needed(node);
    if (needed > clearance->map && all_have_map(node, needed))
        begin(node, needed);
}

/* Under a newer map there may be members that this node does not ask. */
bool clearance_hear(struct node *node, uint32_t member, const struct peer_message *answer) {
    if (!hint_census_is_valid(answer))
        return false;
    if (answer->map <= node->map)
        take_answer(node, member, answer);
    return true;
}

/* --- answering -------------------------------------------------------------------------------- */

void clearance_answer(struct node *node, struct link_id link, const struct peer_message *question) {
    struct buffer payload = {0};
    struct peer_message answer = answer_to(node, question, &payload);
    if (payload.size > 0)
        peer_reply(node, link, &answer);
    buffer_deinit(&payload);
}
