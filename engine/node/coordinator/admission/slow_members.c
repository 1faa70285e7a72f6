#include "engine/node/coordinator/admission/slow_members.h"

#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/narration.h"

enum {
    DEBT_PATIENCES = 3, /* A patience is suspect_after. No pause adds more than one. */
    FIRST_TERM_PATIENCES = 5,
    LONGEST_TERM_PATIENCES = 32 * FIRST_TERM_PATIENCES,
    RELAPSE_TERMS = 8, /* slowness within so many terms after the last one doubles the term */
    TOLD_MILLISECONDS_MAX = 24 * 3600 * 1000,
};

static struct slowness *slowness_of(const struct node *node, uint32_t member) {
    return &node->coordinator->members[member].slowness;
}

bool slow_members_has(const struct node *node, uint32_t member) {
    const struct slowness *slowness = slowness_of(node, member);
    return slowness->is_slow && instant_before(node->now, slowness->until);
}

/* On the link that the member has dialled, where no writes queue. */
static void send_notice(struct node *node, uint32_t member, enum peer_status status,
                        uint64_t milliseconds) {
    const struct node_link *accepted = node->peers->members[member]->accepted;
    struct peer_message notice = {
        .kind = PEER_UPDATE_REPLY, .status = status, .digest = milliseconds};
    enum health own = member_health(node, node->self);
    if (status == PEER_BUSY)
        notice.readiness = own;
    if (accepted != NULL)
        peer_reply(node, accepted->id, &notice);
}

/* --- the node that complains ------------------------------------------------------------------ */

static bool most_others_are_timely(const struct node *node, uint32_t late_member) {
    uint64_t patience = node->config.suspect_after_min.nanoseconds;
    int32_t balance = 0;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        const struct slowness *its = slowness_of(node, member);
        if (member != late_member && its->judged_at.nanoseconds != 0 &&
            duration_between(its->judged_at, node->now).nanoseconds <= DEBT_PATIENCES * patience)
            balance += its->debt < patience ? 1 : -1;
    }
    return balance > 0;
}

/* It takes less to keep a member passed over than to begin that. */
static void take_late(struct node *node, uint32_t member, uint64_t took) {
    struct slowness *its = slowness_of(node, member);
    uint64_t patience = node->config.suspect_after_min.nanoseconds;
    its->debt = min_u64(its->debt + min_u64(took, patience), DEBT_PATIENCES * patience);
    if (its->debt < (slow_members_has(node, member) ? 1 : DEBT_PATIENCES) * patience ||
        instant_before(node->now, its->complains_from))
        return;
    its->complains_from = instant_after(node->now, node->config.gossip_interval);
    if (most_others_are_timely(node, member))
        send_notice(node, member, PEER_REFUSED, 0);
}

/* Distance is no lateness, but a member may be slow from its first answer on. A write to another
 * data centre may be passed on, so its time is not that member's alone. */
void slow_members_time(struct node *node, const struct ticket *ticket, bool is_answered) {
    const struct lane *lane = ticket->lane;
    struct slowness *its = slowness_of(node, lane->member);
    uint64_t took = duration_between(ticket->asked_at, node->now).nanoseconds + 1;
    if (instant_before(ticket->asked_at, its->judged_at) || ticket->number == 0 ||
        is_self(node, lane->member) || (!is_answered && took <= lane->timeout / 2) ||
        lane->kind > (member_is_near(node, lane->member) ? LANE_WRITE : LANE_READ))
        return;
    uint64_t least = its->least == 0 ? lane->timeout / 4 : its->least;
    if (took > least + lane->timeout / 16) {
        take_late(node, lane->member, took);
    } else {
        its->least = min_u64(least, took);
        its->usual = max_u64(took, its->usual - its->usual / 16);
        its->debt -= min_u64(its->debt, duration_between(its->judged_at, node->now).nanoseconds);
    }
    its->judged_at = node->now;
}

/* --- the slow node, and those that it tells --------------------------------------------------- */

static void pass_over_for(struct node *node, uint32_t member, struct duration time) {
    struct slowness *slowness = slowness_of(node, member);
    if (!slow_members_has(node, member))
        slowness->since = node->now;
    if (!slowness->is_slow)
        narrate_member(node, NOTE_WARNING, member,
                       "is slow or cannot write: updates go to the next replica");
    slowness->is_slow = true;
    slowness->until = instant_after(node->now, time);
}

void slow_members_tell(struct node *node, uint32_t member) {
    if (is_self(node, member) || !slow_members_has(node, node->self))
        return;
    struct duration left = duration_between(node->now, slowness_of(node, node->self)->until);
    send_notice(node, member, PEER_BUSY, left.nanoseconds / 1000000);
}

static void tell_all(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++)
        slow_members_tell(node, member);
}

static struct duration next_term(const struct node *node, const struct slowness *own) {
    uint64_t patience = node->config.suspect_after_min.nanoseconds, last = own->term.nanoseconds;
    if (duration_between(own->until, node->now).nanoseconds >= RELAPSE_TERMS * last)
        return (struct duration){FIRST_TERM_PATIENCES * patience};
    return (struct duration){last < LONGEST_TERM_PATIENCES * patience ? 2 * last : last};
}

static void take_complaint(struct node *node) {
    struct slowness *own = slowness_of(node, node->self);
    bool begins = !slow_members_has(node, node->self);
    if (begins)
        own->term = next_term(node, own);
    pass_over_for(node, node->self, own->term);
    member_health_hear(node, node->self, own->ailment == HEALTH_NONE ? HEALTH_SLOW : own->ailment);
    MARK_IF(node, begins, SLOW_NODE_STEPS_BACK);
    if (begins)
        tell_all(node);
}

void slow_members_note_ailment(struct node *node, enum health ailment) {
    slowness_of(node, node->self)->ailment = ailment;
    if (replica_trust(node)->partner_count == 0)
        member_health_hear(node, node->self, ailment);
    else if (ailment != HEALTH_NONE)
        take_complaint(node);
    else if (slow_members_has(node, node->self))
        member_health_hear(node, node->self, HEALTH_SLOW);
    else
        member_health_hear(node, node->self, HEALTH_NONE);
}

void slow_members_hear(struct node *node, uint32_t member, const struct peer_message *notice) {
    if (notice->status == PEER_REFUSED)
        take_complaint(node);
    if (notice->status != PEER_BUSY || notice->digest > TOLD_MILLISECONDS_MAX)
        return;
    pass_over_for(node, member, duration_of_milliseconds(notice->digest));
    bool is_told = notice->readiness >= HEALTH_STALLED && notice->readiness <= HEALTH_SLOW;
    member_health_hear(node, member, is_told ? (enum health)notice->readiness : HEALTH_READS_ONLY);
}

void slow_members_lost(struct node *node, uint32_t member) {
    slowness_of(node, member)->is_slow = false;
    member_health_hear(node, member, HEALTH_NONE);
}

/* A notice that a slow link has delayed ends too late, so each one is replaced by the next. */
void slow_members_beat(struct node *node) {
    tell_all(node);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!slowness_of(node, member)->is_slow || slow_members_has(node, member))
            continue;
        slow_members_lost(node, member);
        MARK_IF(node, is_self(node, member), SLOW_NODE_RETURNS);
        narrate_member(node, NOTE_INFO, member, "is no longer slow");
    }
}

/* --- routing ---------------------------------------------------------------------------------- */

/* An old answer may have stood in a queue that has gone. The greeting shows the distance. */
uint64_t slow_members_round_trip(const struct node *node, uint32_t member) {
    const struct slowness *its = slowness_of(node, member);
    uint64_t timeout = node->config.request_timeout.nanoseconds;
    if (duration_between(its->judged_at, node->now).nanoseconds <= timeout)
        return its->usual;
    uint64_t greeting = node->peers->members[member]->greeting_took.nanoseconds;
    return min_u64(its->usual, max_u64(timeout / 16, greeting));
}

/* The notice travels, and then an update reaches its owner, reads and is replicated: less than
 * three round trips. A node that has only forwarded so far has measured none, and must guess. */
static struct duration pause_between_owners(const struct node *node) {
    uint64_t timeout = node->config.request_timeout.nanoseconds, longest = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        longest = max_u64(longest, slow_members_round_trip(node, member));
    uint64_t pause = longest == 0 ? timeout / 4 : timeout / 16 + 3 * longest;
    return (struct duration){pause < timeout / 2 ? pause : timeout / 2};
}

enum standing slow_members_standing(const struct node *node, uint32_t member) {
    if (!slow_members_has(node, member))
        return STANDING_USUAL;
    const struct slowness *slowness = slowness_of(node, member);
    uint64_t nearest = min_u64(duration_between(slowness->since, node->now).nanoseconds,
                               duration_between(node->now, slowness->until).nanoseconds);
    bool changes = nearest < node->config.request_timeout.nanoseconds / 2 &&
                   nearest < pause_between_owners(node).nanoseconds;
    return changes ? STANDING_CHANGES : STANDING_SLOW;
}

uint32_t slow_members_places(const struct node *node, const struct quorum *quorum) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->n; i++)
        places |= (uint32_t)(slow_members_standing(node, quorum->list[i]) == STANDING_SLOW) << i;
    return places;
}
