#include "engine/node/peers/clock_skew.h"

#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/heard_clocks.h"
#include "engine/node/peers/peers.h"

enum { MILLISECONDS = 1000 };

void clock_skew_append_span(struct buffer *to, uint64_t milliseconds) {
    static const struct {
        uint32_t seconds;
        const char *name;
    } UNITS[] = {{86400, " days"}, {3600, " hours"}, {60, " minutes"}, {1, " seconds"}};
    uint64_t seconds = milliseconds / MILLISECONDS + 1;
    size_t unit = 0;
    while (UNITS[unit].seconds > 1 && seconds / UNITS[unit].seconds < 2)
        unit++;
    text_append_u64(to, (seconds + UNITS[unit].seconds / 2) / UNITS[unit].seconds);
    text_append(to, UNITS[unit].name);
}

static void warn(struct node *node, uint32_t member, const struct clock_skew *skew) {
    struct buffer words = {0};
    text_append(&words, "has a clock that is ");
    clock_skew_append_span(&words, skew->milliseconds);
    text_append(&words, skew->is_ahead ? " ahead of" : " behind");
    text_append(&words, " this node's: check the time service of both machines");
    buffer_put_u8(&words, 0);
    narrate_member(node, NOTE_WARNING, member, (const char *)words.data);
    buffer_deinit(&words);
}

/* Half the limit ends a warning, so that a difference near the limit does not fill the log. */
static enum clock_skew_finding judge(const struct node *node, const struct clock_skew *skew) {
    uint64_t limit = (uint64_t)CLOCK_SKEW_LARGE_SECONDS * MILLISECONDS;
    if (skew->milliseconds < (skew->finding == SKEW_LARGE ? limit / 2 : limit))
        return SKEW_SMALL;
    struct instant due =
        instant_after(skew->suspected_at, duration_of_seconds(CLOCK_SKEW_LASTED_SECONDS));
    bool has_lasted = skew->finding == SKEW_LARGE ||
                      (skew->finding == SKEW_SUSPECTED && instant_reached(node->now, due));
    return skew->is_ahead || has_lasted ? SKEW_LARGE : SKEW_SUSPECTED;
}

void clock_skew_hear(struct node *node, uint32_t member, struct wall_time told) {
    struct clock_skew *skew = &node->peers->members[member]->skew;
    enum clock_skew_finding before = skew->finding;
    uint64_t own = node->wall.milliseconds;
    skew->told = told;
    skew->is_ahead = told.milliseconds > own;
    skew->milliseconds = skew->is_ahead ? told.milliseconds - own : own - told.milliseconds;
    skew->finding = judge(node, skew);
    if (skew->finding == before)
        return;
    if (skew->finding == SKEW_SUSPECTED)
        skew->suspected_at = node->now;
    else if (skew->finding == SKEW_LARGE)
        warn(node, member, skew);
    else if (before == SKEW_LARGE)
        narrate_member(node, NOTE_INFO, member, "has a clock that agrees with this node's again");
}

enum { MEMBERS_FOR_EACH_PROBE = 16 };

bool clock_skew_is_slow_to_spread(const struct node *node) {
    return members_count(node) >= MEMBERS_FOR_EACH_PROBE;
}

void clock_skew_probe(struct node *node, uint32_t member) {
    struct peer_message probe = {.kind = PEER_PROBE, .member = node->member_ids[member]};
    if (!is_self(node, member) && peer_is_usable(node, member))
        (void)peer_send(node, member, &probe);
}

void clock_skew_ask(struct node *node) {
    if (!clock_skew_is_slow_to_spread(node))
        return;
    uint32_t count = members_count(node), probes = count / MEMBERS_FOR_EACH_PROBE;
    uint64_t first = node->self + membership_heartbeat(node->membership, node->self) * probes;
    for (uint32_t i = 0; i < probes; i++)
        clock_skew_probe(node, members_at(node, (uint32_t)((first + i) % count)));
}

bool clock_skew_offset(struct node *node, uint32_t member, int64_t *milliseconds) {
    if (is_self(node, member) || !peer_is_usable(node, member))
        return false;
    const struct clock_skew *skew = &node->peers->members[member]->skew;
    int64_t size = skew->milliseconds > INT64_MAX ? INT64_MAX : (int64_t)skew->milliseconds;
    *milliseconds = skew->is_ahead ? size : -size;
    return skew->finding != SKEW_UNKNOWN;
}

void clock_skew_explain(struct node *node, struct buffer *to) {
    uint32_t heard = 0, differing = 0, first = 0;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (heard_clocks_share_host(node, node->self, member) || !peer_is_usable(node, member))
            continue;
        enum clock_skew_finding finding = node->peers->members[member]->skew.finding;
        heard += finding != SKEW_UNKNOWN;
        if (finding == SKEW_LARGE && differing++ == 0)
            first = member;
    }
    if (2 * differing <= heard)
        return;
    const struct clock_skew *skew = &node->peers->members[first]->skew;
    text_append(to, "its clock is ");
    clock_skew_append_span(to, skew->milliseconds);
    text_append(to, skew->is_ahead ? " behind that of " : " ahead of that of ");
    buffer_append(to, node->members[first].name);
}
