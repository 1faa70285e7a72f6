#include "engine/node/peers/lone_clock.h"

#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"

enum {
    STEP_MILLISECONDS = 100,   /* A smaller step of this node's clock waits for the heartbeat. */
    DELAY_MILLISECONDS = 1000, /* A message is seldom held up for longer. */
};

/* Whether `least` far members, on two hosts or more, agree with one of them. */
static bool find_agreeing_hosts(const struct node *node, uint32_t least, uint32_t found[2]) {
    for (uint32_t one = 0; members_next(node, &one); one++) {
        uint32_t count = 0, second = MEMBER_NONE;
        for (uint32_t other = 0; heard_clocks_is_far(node, one) && members_next(node, &other);
             other++) {
            if (!heard_clocks_is_far(node, other) ||
                !heard_clocks_agrees(node, other, heard_clock_of(node, one)->origin))
                continue;
            count++;
            if (second == MEMBER_NONE && !heard_clocks_share_host(node, one, other))
                second = other;
            if (count >= least && second != MEMBER_NONE) {
                found[0] = one;
                found[1] = second;
                return true;
            }
        }
    }
    return false;
}

/* Whether a far member names a second one, which this node has not heard since its start. */
static bool find_named_host(const struct node *node, uint32_t found[2]) {
    for (uint32_t one = 0; members_next(node, &one); one++) {
        uint64_t id = heard_clocks_is_far(node, one) ? heard_clock_of(node, one)->witness : 0;
        uint32_t other = id == 0 ? MEMBER_NONE : member_of_id(node, id);
        if (other != MEMBER_NONE && is_member(node, other) &&
            !heard_clock_of(node, other)->is_known) {
            found[0] = one;
            found[1] = other;
            return true;
        }
    }
    return false;
}

/* Two hosts outvote a clock that no other host shares. Otherwise it takes most of the members. */
static void judge(const struct node *node, struct lone_clock *own) {
    uint32_t heard = 0, far = 0;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        heard += heard_clocks_is_witness(node, member);
        far += heard_clocks_is_far(node, member);
    }
    own->is_disputed = far > 0 && far == heard;
    uint32_t least = own->is_disputed ? 2 : members_count(node) / 2 + 1;
    own->is_alone = (far >= least && find_agreeing_hosts(node, least, own->witnesses)) ||
                    (own->is_disputed && find_named_host(node, own->witnesses));
}

static void log_change(struct node *node) {
    if (!node->peers->clock.is_alone) {
        MARK(node, CLOCK_REJOINS);
        narrate(node, NOTE_INFO, "its clock no longer stands alone: it serves keys again");
        return;
    }
    MARK(node, CLOCK_STANDS_ALONE);
    struct buffer words = {0};
    lone_clock_explain(node, &words);
    buffer_put_u8(&words, 0);
    narrate(node, NOTE_WARNING, (const char *)words.data);
    buffer_deinit(&words);
}

static void review(struct node *node) {
    struct lone_clock *own = &node->peers->clock;
    bool was_alone = own->is_alone;
    uint32_t former[2] = {own->witnesses[0], own->witnesses[1]};
    own->origin = heard_clocks_origin(node, node->wall);
    judge(node, own);
    own->must_ask |= own->witnesses[0] != former[0] || own->witnesses[1] != former[1];
    if (own->is_alone == was_alone)
        return;
    own->since = node->now;
    own->must_ask = own->is_alone;
    log_change(node);
}

void lone_clock_ask(struct node *node) {
    struct lone_clock *own = &node->peers->clock;
    for (uint32_t i = 0; own->must_ask && !node->close_began && i < 2; i++) {
        if (is_member(node, own->witnesses[i]))
            clock_skew_probe(node, own->witnesses[i]);
    }
    own->must_ask = false;
}

void lone_clock_look(struct node *node) {
    if (heard_clocks_distance(heard_clocks_origin(node, node->wall), node->peers->clock.origin) >=
        STEP_MILLISECONDS)
        review(node);
}

/* A message that was held up looks like one from a clock that was set back. So such news counts
 * against this node only when it has lasted. */
static bool may_be_held_up(struct node *node, struct heard_clock *clock, int64_t told) {
    if (!clock->is_known || told > clock->origin - DELAY_MILLISECONDS ||
        heard_clocks_distance(told, heard_clocks_origin(node, node->wall)) <
            CLOCKS_AGREE_MILLISECONDS)
        return false;
    if (!clock->seems_set_back)
        clock->set_back_at = node->now;
    return instant_before(node->now, instant_after(clock->set_back_at,
                                                   duration_of_seconds(CLOCK_SKEW_LASTED_SECONDS)));
}

void lone_clock_hear(struct node *node, uint32_t member, struct wall_time told) {
    struct heard_clock *clock = heard_clock_of(node, member);
    int64_t origin = heard_clocks_origin(node, told);
    clock->seems_set_back = may_be_held_up(node, clock, origin);
    if (clock->seems_set_back)
        return;
    clock->is_known = true;
    clock->origin = origin;
    review(node);
}

void lone_clock_note_witness(struct node *node, uint32_t member, uint64_t id) {
    heard_clock_of(node, member)->witness = id;
}

static bool hears_of_other_time(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (heard_clocks_is_witness(node, member) &&
            (heard_clock_of(node, member)->seems_set_back ||
             !heard_clocks_agrees(node, member, node->peers->clock.origin)))
            return true;
    }
    return false;
}

bool lone_clock_beat(struct node *node) {
    struct lone_clock *own = &node->peers->clock;
    review(node);
    /* Among many members, those that agreed long ago may have changed as well. */
    if (clock_skew_is_slow_to_spread(node) && hears_of_other_time(node))
        clock_skew_ask(node);
    if (!own->is_alone)
        return false;
    own->must_ask = true;
    return instant_reached(node->now, instant_after(own->since, node->config.gossip_interval));
}

const char *lone_clock_refusal(const struct node *node) {
    return node->peers->clock.is_alone ? "this node's clock is far from those of the other members"
                                       : NULL;
}

bool lone_clock_is_doubted(const struct node *node) {
    const struct lone_clock *own = &node->peers->clock;
    return own->is_alone || (own->is_disputed && !node->takes_clients);
}

void lone_clock_explain(struct node *node, struct buffer *to) {
    const struct lone_clock *own = &node->peers->clock;
    if (!own->is_alone)
        return;
    int64_t other = heard_clock_of(node, own->witnesses[0])->origin;
    text_append(to, "serves no keys, because its clock is ");
    clock_skew_append_span(to, heard_clocks_distance(own->origin, other));
    text_append(to, own->origin > other ? " ahead of those of " : " behind those of ");
    buffer_append(to, node->members[own->witnesses[0]].name);
    text_append(to, " and ");
    buffer_append(to, node->members[own->witnesses[1]].name);
}
