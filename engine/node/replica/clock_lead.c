#include "engine/node/replica/clock_lead.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica_state.h"

enum { NOTED_EVERY_SECONDS = 2, ROOM_MILLISECONDS_MAX = 1000, LEAD_LASTS_SECONDS = 60 };

/* A great lead goes up and down a little with each message: some room saves notes. Every
 * restart may add that room to the lead, so it is bounded. */
static uint64_t with_room(uint64_t lead) {
    return lead + (lead / 32 < ROOM_MILLISECONDS_MAX ? lead / 32 : ROOM_MILLISECONDS_MAX);
}

static uint64_t bound_milliseconds(const struct node *node) {
    return node->config.clock_bound.nanoseconds / duration_of_milliseconds(1).nanoseconds;
}

static struct timestamp seconds_after(struct timestamp at, uint64_t seconds) {
    return (struct timestamp){at.value + (seconds * 1000 << TIMESTAMP_LOGICAL_BITS)};
}

void clock_lead_load(struct node *node, struct bytes saved) {
    struct reader reader = reader_of(saved);
    struct timestamp last = {reader_u64(&reader)};
    struct timestamp now = timestamp_of(node->wall, reader_u64(&reader));
    if (!reader_finished(&reader))
        return;
    /* The lead may be the error of a slow clock that has been corrected since. That looks like a
     * long absence, after which it is enough to pass what the last process can have given. */
    if (timestamp_is_later(now, seconds_after(last, LEAD_LASTS_SECONDS)))
        now =
            timestamp_later(timestamp_of(node->wall, 0), seconds_after(last, NOTED_EVERY_SECONDS));
    uint64_t ahead = timestamp_lead(last, (struct wall_time){now.value >> TIMESTAMP_LOGICAL_BITS});
    ahead = min_u64(ahead, bound_milliseconds(node));
    MARK_IF(node, ahead > 0, START_AWAITS_CLOCK_BOUND);
    node->replica->clock_lead.starts_at = instant_after(node->now, duration_of_milliseconds(ahead));
    logical_clock_observe(&node->clock, last, node->wall);
    logical_clock_observe(&node->clock, now, node->wall);
}

/* As safe as an acknowledged write is under the node's sync policy. */
static void note_safe_bound(struct node *node, struct clock_lead *lead) {
    uint64_t safe = node->config.store.sync == STORE_SYNC_ALWAYS ? store_durable(node->store)
                                                                 : store_written(node->store);
    if (records_is_durable(&node->replica->records, NODE_RECORD_CLOCK, safe))
        lead->safe_bound = lead->bound;
}

static void save(struct node *node, struct clock_lead *lead) {
    lead->has_stamped = false;
    lead->milliseconds = with_room(timestamp_lead(node->clock.last, node->wall));
    lead->due = instant_after(node->now, duration_of_seconds(NOTED_EVERY_SECONDS));
    struct buffer value = {0};
    buffer_put_u64(&value, timestamp_later(lead->bound, node->clock.last).value);
    buffer_put_u64(&value, lead->milliseconds);
    records_stage(&node->replica->records, NODE_RECORD_CLOCK, buffer_bytes(&value));
    buffer_deinit(&value);
}

/* The bound is raised when half of it is left, so under load no write waits for it. */
void clock_lead_cover(struct node *node) {
    struct clock_lead *lead = &node->replica->clock_lead;
    uint64_t span = bound_milliseconds(node) << TIMESTAMP_LOGICAL_BITS;
    lead->has_stamped = true;
    module_wake(node, MODULE_CLOCK_LEAD);
    if (span == 0 || node->clock.last.value + span / 2 <= lead->bound.value)
        return;
    note_safe_bound(node, lead);
    lead->bound.value = node->clock.last.value + span;
    save(node, lead);
}

bool clock_lead_awaits_log(struct node *node, uint64_t waiter) {
    struct clock_lead *lead = &node->replica->clock_lead;
    if (bound_milliseconds(node) == 0)
        return false;
    clock_lead_cover(node);
    note_safe_bound(node, lead);
    if (!timestamp_is_later(node->clock.last, lead->safe_bound) || node->replica->log_is_late ||
        store_condition(node->store) != STORE_CONDITION_SOUND ||
        replica_save_records(node) != STORE_OK)
        return false;
    MARK(node, WRITE_AWAITS_CLOCK_BOUND);
    replica_acknowledge(node, &(struct origin){.kind = ORIGIN_WAITER, .number = waiter},
                        node->replica->last_sequence);
    return true;
}

bool clock_lead_is_unnoted(const struct node *node) {
    const struct replica *replica = node->replica;
    return replica->last_sequence != replica->records.list[NODE_RECORD_CLOCK].sequence ||
           replica->clock_lead.has_stamped;
}

void clock_lead_settle(struct node *node) {
    struct clock_lead *lead = &node->replica->clock_lead;
    uint64_t now = timestamp_lead(node->clock.last, node->wall);
    if (clock_lead_is_unnoted(node) &&
        (now > lead->milliseconds || instant_reached(node->now, lead->due)))
        save(node, lead);
}

void clock_lead_note_stop(struct node *node) {
    struct clock_lead *lead = &node->replica->clock_lead;
    if (!clock_lead_is_unnoted(node) && !timestamp_is_later(lead->bound, node->clock.last))
        return;
    lead->bound = node->clock.last;
    save(node, lead);
    (void)replica_save_records(node);
}

struct instant clock_lead_starts_at(const struct node *node) {
    return node->replica->clock_lead.starts_at;
}
