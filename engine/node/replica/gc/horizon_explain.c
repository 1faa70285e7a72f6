#include "engine/base/text.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* --- for operators ---------------------------------------------------------------------------- */

/* The member that says the least, by what `known` chooses. */
static uint32_t find_last(const struct node *node, bool known) {
    uint32_t last = 0;
    struct timestamp least = {UINT64_MAX};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct member_horizon *told = membership_horizon(node->membership, member);
        struct timestamp said = known ? told->known : told->promised;
        if (said.value < least.value)
            last = member;
        least = timestamp_earlier(least, said);
    }
    return last;
}

static void explain_hints(const struct node *node, struct buffer *to) {
    text_append(to, " keeps hints for");
    const char *between = " ";
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!hints_are_kept(node, member))
            continue;
        text_append(to, between);
        buffer_append(to, is_self(node, member) ? bytes_of_text("removed members")
                                                : node->members[member].name);
        between = ", ";
    }
}

static void explain_promise(const struct node *node, uint32_t member, struct buffer *to) {
    enum member_status status = membership_status(node->membership, member);
    bool is_away = !is_self(node, member) && status != MEMBER_ALIVE;
    if (is_away)
        text_append(to, status == MEMBER_UNKNOWN ? " was never met" : " is away");
    else if (is_self(node, member) && leftovers_may_be_last_copies(node))
        text_append(to, " has yet to hand over keys that have moved without it");
    else if (is_self(node, member) && node->replica->hints.count > 0)
        explain_hints(node, to);
    else
        text_append(to, " keeps hints for others, or has yet to report its low-water mark");
}

/* Of another member, only that member knows more. */
static void explain_sessions(struct node *node, uint32_t member, struct buffer *to) {
    text_append(to, " has yet to compare its data with other replicas");
    if (!is_self(node, member))
        return;
    uint32_t count;
    const struct trust *trust = &node->replica->trust;
    struct trust_obstacle obstacle = trust_first_obstacle(trust, TRUST_WATERMARK, &count);
    if (obstacle.reason == TRUST_OK)
        (void)trust_synced_promise(trust, &obstacle.member);
    if (obstacle.member == MEMBER_NONE)
        return;
    text_append(to, ": with ");
    buffer_append(to, node->members[obstacle.member].name);
    text_append(to, obstacle.reason == TRUST_OK ? "" : " ");
    text_append(to, trust_reason_text(obstacle.reason));
}

bool horizon_explain_partitions(struct node *node, struct buffer *to) {
    const struct trust *trust = &node->replica->trust;
    uint32_t dead = 0, owned = trust->own.count, held_up = 0, obstacle = MEMBER_NONE;
    while (members_next(node, &dead) && !trust->peers[dead].is_dead)
        dead++;
    if (!is_member(node, dead) || trust->own.count == 0 ||
        !write_floor_may_be_local(node, trust->own.items[0]) ||
        (clearance_map(node) != 0 && !horizon_leaves_out_dead(node)))
        return false;
    for (uint32_t i = 0; i < owned; i++) {
        uint32_t member = partition_horizon_obstacle(node, trust->own.items[i]);
        if (member == MEMBER_NONE)
            member = partition_horizon_dead_keeper(node, trust->own.items[i]);
        held_up += member != MEMBER_NONE;
        if (member != MEMBER_NONE && (obstacle == MEMBER_NONE || !trust->peers[member].is_dead))
            obstacle = member;
    }
    if (obstacle == MEMBER_NONE)
        return true;
    buffer_append(to, node->members[trust->peers[obstacle].is_dead ? obstacle : dead].name);
    text_append(to, " is away");
    if (!trust->peers[obstacle].is_dead) {
        text_append(to, ", and may keep hints from before the last start, damage or move of ");
        buffer_append(to, node->members[obstacle].name);
    }
    if (held_up < owned) {
        text_append(to, " (");
        text_append_u64(to, held_up);
        text_append(to, " of ");
        text_append_u64(to, owned);
        text_append(to, " partitions wait)");
    }
    return true;
}

void horizon_explain(struct node *node, struct buffer *to) {
    struct timestamp wanted = horizon_most_wanted(node);
    if (node->config.anti_entropy_interval.nanoseconds == 0) {
        text_append(to, "anti_entropy_interval is 0");
        return;
    }
    if (!timestamp_is_later(wanted, horizon_of(node)) || horizon_explain_partitions(node, to))
        return;
    bool promised = !timestamp_is_later(wanted, horizon_least_promise(node));
    uint32_t last = find_last(node, promised);
    buffer_append(to, node->members[last].name);
    if (promised)
        explain_sessions(node, last, to);
    else
        explain_promise(node, last, to);
}
