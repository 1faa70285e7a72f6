#include "engine/node/repair/hints/hint_relay.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/handoff.h"
#include "engine/node/repair/heirs.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

/* In the place of a request's number, beside that of the slot. */
enum { PLACE_IS_RELAYED = 0x8000 };
static_assert((int)HINT_WINDOW_MAX <= (int)PLACE_IS_RELAYED,
              "a slot's place must leave that bit free");

bool hint_relay_may_serve(const struct node *node, uint32_t member, uint32_t other) {
    struct bytes there = node->members[member].datacentre;
    return other != member && !bytes_equal(there, node->members[node->self].datacentre) &&
           bytes_equal(there, node->members[other].datacentre);
}

/* A member that has fallen silent holds up no other. */
bool hint_relay_must_wait(const struct node *node, uint32_t member) {
    if (is_inherited(node, member) ||
        bytes_equal(node->members[member].datacentre, node->members[node->self].datacentre))
        return false;
    for (uint32_t other = 0; members_next(node, &other); other++) {
        if (!hint_relay_may_serve(node, member, other))
            continue;
        const struct handoff *handoff = handoff_at(node, other);
        struct instant stalls_at = instant_after(handoff->heard_at, node->config.request_timeout);
        if (hint_pass_is_running(&handoff->pass) && handoff->pass.route == HINTS_TO_REPLICA &&
            instant_before(node->now, stalls_at))
            return true;
    }
    return false;
}

/* --- backlogs --------------------------------------------------------------------------------- */

/* Whether this node keeps more hints for a distant member than one round trip delivers. */
static bool has_backlog(const struct node *node, uint32_t member) {
    return cluster_allows(node, PROTOCOL_DEFAULTS) && !member_is_near(node, member) &&
           hints_kept_for(node, member) > HINT_WINDOW;
}

void hint_relay_note_backlog(struct node *node) {
    node->repair->backlog_until =
        instant_after(node->now, (struct duration){2 * node->config.request_timeout.nanoseconds});
}

bool hint_relay_backlog_arrives(const struct node *node) {
    return instant_before(node->now, node->repair->backlog_until);
}

/* --- sending ---------------------------------------------------------------------------------- */

/* A companion's answer may come after its slot has taken another hint, or after a restart of this
 * node. So the request names the hint by its content, and any answer to it states a true fact. */
static uint64_t request_of(const struct node *node, uint32_t member, const struct hint_slot *slot) {
    uint32_t digest = (uint32_t)hash64_seeded(buffer_bytes(&slot->entry), slot->hash);
    uint32_t place = hint_pass_place(&handoff_at(node, member)->pass, slot);
    return number_of_member(NUMBER_HANDOFF, digest, member, PLACE_IS_RELAYED | place);
}

/* A hint that heirs may need is left to its own member's pass. */
static bool is_companion(struct node *node, uint32_t member, uint32_t other,
                         const struct placement *place) {
    return hint_relay_may_serve(node, member, other) && hints_are_kept(node, other) &&
           !heirs_are_needed(node, other, place, 0) && peer_is_usable(node, other);
}

void hint_relay_plan(struct node *node, uint32_t member, struct hint_slot *slot,
                     const struct placement *place, struct peer_message *message) {
    struct hint_companions *companions = &slot->companions;
    if (has_backlog(node, member))
        message->flags |= PEER_FLAG_BACKLOG;
    for (uint32_t i = 0; !slot->heirs_are_needed && i < place->n; i++) {
        if (!is_companion(node, member, place->list[i], place))
            continue;
        companions->all |= 1U << i;
        companions->awaited |= (uint32_t)!handoff_at(node, place->list[i])->is_late << i;
    }
    if (companions->all == 0)
        return;
    companions->placement_changes = node->placement_changes;
    message->flags |= PEER_FLAG_PASS_ON;
    message->request = request_of(node, member, slot);
}

/* --- answers ---------------------------------------------------------------------------------- */

bool hint_relay_is_answer(const struct peer_message *reply) {
    return (number_place(reply->request) & PLACE_IS_RELAYED) != 0;
}

/* Null when no slot awaits this answer. */
static struct hint_slot *find_slot(const struct node *node, uint64_t request) {
    uint32_t member = number_member(request);
    uint32_t place = number_place(request) & ~(uint32_t)PLACE_IS_RELAYED;
    if (!is_member(node, member) || is_self(node, member) ||
        place >= handoff_at(node, member)->pass.slot_count ||
        !hint_pass_is_running(&handoff_at(node, member)->pass))
        return NULL;
    struct hint_slot *slot = &handoff_at(node, member)->pass.slots[place];
    bool awaits = slot->state == HINT_SLOT_SENT && slot->companions.all != 0 &&
                  request_of(node, member, slot) == request;
    return awaits ? slot : NULL;
}

uint32_t hint_relay_first_companion(const struct node *node, const struct hint_slot *slot,
                                    uint32_t places) {
    if (places == 0 || slot->companions.placement_changes != node->placement_changes)
        return MEMBER_NONE;
    return placement_of(node, handoff_key_of(slot).key).list[__builtin_ctz(places)];
}

static void hear_companion(struct node *node, uint32_t from, struct hint_slot *slot, bool has_it) {
    struct hint_companions *companions = &slot->companions;
    for (uint32_t left = companions->all; left != 0; left &= left - 1) {
        uint32_t bit = left & -left, companion = hint_relay_first_companion(node, slot, left);
        if (companion == from || companion == MEMBER_NONE)
            companions->awaited &= ~bit;
        if (companion == from && has_it)
            companions->have_it |= bit;
    }
}

static const struct hint_answer STORED = {.status = PEER_OK, .has_it = true};

static void end_wait(struct node *node, uint32_t member, struct hint_slot *slot,
                     struct hint_answer answer) {
    const struct hint_pass *pass = &handoff_at(node, member)->pass;
    handoff_take_answer(node, member, pass->number, hint_pass_place(pass, slot), answer);
}

void hint_relay_on_reply(struct node *node, uint32_t from, uint64_t request,
                         struct hint_answer answer) {
    uint32_t member = number_member(request);
    struct hint_slot *slot = find_slot(node, request);
    if (from != member)
        handoff_at(node, from)->is_late = false;
    if (slot == NULL)
        return;
    struct hint_companions *companions = &slot->companions;
    struct handoff *handoff = handoff_at(node, member);
    slot->heirs_are_needed |= answer.is_for_all;
    if (from != member) {
        hear_companion(node, from, slot, answer.has_it);
    } else if (!answer.has_it) {
        end_wait(node, member, slot, answer);
        return;
    } else {
        slot->member_has_it = true;
        handoff->heard_at = node->now;
        companions->late_at = instant_after(
            node->now, (struct duration){node->config.request_timeout.nanoseconds / 2});
    }
    if (slot->member_has_it && companions->awaited == 0)
        end_wait(node, member, slot, STORED);
    else if (slot->member_has_it && handoff->timer.position == 0)
        deadlines_set(&node->deadlines, &handoff->timer, companions->late_at);
}

/* The member may be cut off from a companion that this node reaches, and does not say so. Later
 * hints do not wait for that one until it has answered again. */
void hint_relay_on_timer(struct node *node, uint32_t member) {
    struct handoff *handoff = handoff_at(node, member);
    struct instant next = INSTANT_NEVER;
    for (uint32_t i = 0; i < handoff->pass.slot_count; i++) {
        struct hint_slot *slot = &handoff->pass.slots[i];
        if (slot->state != HINT_SLOT_SENT || !slot->member_has_it)
            continue;
        if (instant_before(node->now, slot->companions.late_at)) {
            next = instant_earlier(next, slot->companions.late_at);
            continue;
        }
        for (uint32_t left = slot->companions.awaited; left != 0; left &= left - 1) {
            uint32_t companion = hint_relay_first_companion(node, slot, left);
            if (companion != MEMBER_NONE)
                handoff_at(node, companion)->is_late = true;
        }
        end_wait(node, member, slot, STORED);
    }
    if (instant_before(next, INSTANT_NEVER))
        deadlines_set(&node->deadlines, &handoff->timer, next);
}
