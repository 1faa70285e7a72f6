#include "engine/node/listing/flush_cutoff.h"

#include "engine/base/mark.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"

/* Ballots can be ahead of every clock, and values are dated at them. */
static struct timestamp greatest_known(const struct node *node) {
    return timestamp_later(timestamp_later(node->clock.last, timestamp_of(node->wall, 0)),
                           voting_greatest_ballot(node));
}

static bool keeps_hints_for(const struct node *node, uint32_t member) {
    return replica_hints(node)->members[member].count > 0;
}

void flush_cutoff_answer(struct node *node, struct link_id link,
                         const struct peer_message *question) {
    if (question->request == 0)
        return;
    struct buffer hinted = {0};
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (keeps_hints_for(node, member))
            buffer_put_u64(&hinted, node->member_ids[member]);
    }
    peer_reply(node, link,
               &(struct peer_message){.kind = PEER_CLOCK_REPLY,
                                      .request = question->request,
                                      .at = greatest_known(node),
                                      .payload = buffer_bytes(&hinted)});
    buffer_deinit(&hinted);
}

static bool send_clock(struct node *node, uint32_t member, uint64_t number) {
    return !is_self(node, member) &&
           peer_send(node, member, &(struct peer_message){.kind = PEER_CLOCK, .request = number});
}

void flush_cutoff_ask(struct node *node, struct flush_cutoff *cutoff) {
    *cutoff = (struct flush_cutoff){
        .number = logical_clock_tick(&node->clock, node->wall).value,
        .map = node->map,
        .members = memory_allocate_zeroed(node->member_places, sizeof *cutoff->members),
        .places = node->member_places,
        .unheard = members_count(node) - 1};
    cutoff->members[node->self].is_heard = true;
    for (uint32_t member = 0; members_next(node, &member); member++) {
        struct cutoff_member *asked = &cutoff->members[member];
        asked->has_hints_due = keeps_hints_for(node, member);
        asked->is_awaited = !is_self(node, member) && peer_is_usable(node, member) &&
                            send_clock(node, member, cutoff->number);
        cutoff->awaited += asked->is_awaited;
    }
}

bool flush_cutoff_hear(struct node *node, struct flush_cutoff *cutoff, uint32_t member,
                       const struct peer_message *reply) {
    if (reply->request != cutoff->number || cutoff->at.value != 0 || member >= cutoff->places ||
        !cutoff->members[member].is_awaited)
        return false;
    cutoff->members[member].is_awaited = false;
    cutoff->members[member].is_heard = true;
    cutoff->unheard--;
    logical_clock_observe(&node->clock, reply->at, node->wall);
    for (struct reader ids = reader_of(reply->payload); ids.left >= sizeof(uint64_t);) {
        uint32_t hinted = member_of_id(node, reader_u64(&ids));
        if (hinted < cutoff->places)
            cutoff->members[hinted].has_hints_due = true;
    }
    return --cutoff->awaited == 0;
}

void flush_cutoff_set(struct node *node, struct flush_cutoff *cutoff) {
    MARK_IF(node, cutoff->unheard > 0, CUTOFF_WITHOUT_MEMBER);
    logical_clock_observe(&node->clock, greatest_known(node), node->wall);
    cutoff->at = logical_clock_tick(&node->clock, node->wall);
    cutoff->set_at = node->now;
    for (uint32_t member = 0; members_next(node, &member); member++)
        (void)send_clock(node, member, 0);
}

/* Each acknowledged write is on `w` replicas, whose clocks have passed it. */
static bool has_heard_each_quorum(const struct node *node, const struct flush_cutoff *cutoff,
                                  struct bytes key) {
    if (cutoff->unheard == 0)
        return true;
    struct placement place = placement_of(node, key);
    uint32_t unheard = cutoff->unheard;
    if (cutoff->map == node->map) {
        unheard = 0;
        for (uint32_t i = 0; i < place.n; i++)
            unheard += place.list[i] >= cutoff->places || !cutoff->members[place.list[i]].is_heard;
    }
    return unheard < place.keyspace->config.w && unheard < place.before;
}

/* No clock follows a timestamp that is more than a day ahead, so such a value may be an old one. */
static bool has_come_since(const struct node *node, const struct flush_cutoff *cutoff,
                           struct timestamp written) {
    struct duration most = duration_between(cutoff->set_at, node->now);
    most.nanoseconds += duration_of_seconds(CLOCK_SKEW_LARGE_SECONDS).nanoseconds;
    return (written.value - cutoff->at.value) >> TIMESTAMP_LOGICAL_BITS <=
           most.nanoseconds / duration_of_milliseconds(1).nanoseconds;
}

bool flush_cutoff_spares(const struct node *node, const struct flush_cutoff *cutoff,
                         struct bytes key, struct timestamp written) {
    return cutoff->at.value != 0 && timestamp_is_later(written, cutoff->at) &&
           has_come_since(node, cutoff, written) && has_heard_each_quorum(node, cutoff, key);
}

/* Of two members that were not heard, one may be a replica and the other a fallback. */
bool flush_cutoff_may_miss_hints(const struct flush_cutoff *cutoff) {
    bool may = cutoff->unheard > 1;
    for (uint32_t i = 0; i < cutoff->places; i++)
        may |= cutoff->members[i].has_hints_due && cutoff->members[i].is_heard;
    return may;
}

void flush_cutoff_deinit(struct flush_cutoff *cutoff) {
    memory_release(cutoff->members);
}
