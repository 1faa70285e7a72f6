#include "engine/node/replica/clock_lead.h"

#include "engine/node/core/core.h"
#include "engine/node/replica/records.h"
#include "engine/node/replica/replica.h"

enum { NOTED_EVERY_SECONDS = 2, ROOM_MILLISECONDS_MAX = 1000 };

/* A great lead goes up and down a little with each message: some room saves notes. Every
 * restart may add that room to the lead, so it is bounded. */
static uint64_t with_room(uint64_t lead) {
    return lead + (lead / 32 < ROOM_MILLISECONDS_MAX ? lead / 32 : ROOM_MILLISECONDS_MAX);
}

void clock_lead_load(struct node *node, struct bytes saved) {
    struct reader reader = reader_of(saved);
    struct timestamp last = {reader_u64(&reader)};
    struct timestamp now = timestamp_of(node->wall, reader_u64(&reader));
    if (!reader_finished(&reader))
        return;
    logical_clock_observe(&node->clock, last, node->wall);
    logical_clock_observe(&node->clock, now, node->wall);
}

static void save(struct node *node, struct clock_lead *lead) {
    struct buffer value = {0};
    buffer_put_u64(&value, node->clock.last.value);
    buffer_put_u64(&value, lead->milliseconds);
    records_stage(&node->replica->records, NODE_RECORD_CLOCK, buffer_bytes(&value));
    buffer_deinit(&value);
}

void clock_lead_note_forwarded(struct node *node) {
    node->replica->clock_lead.has_forwarded = true;
    module_wake(node, MODULE_CLOCK_LEAD);
}

bool clock_lead_is_unnoted(const struct node *node) {
    const struct replica *replica = node->replica;
    return replica->last_sequence != replica->records.list[NODE_RECORD_CLOCK].sequence ||
           replica->clock_lead.has_forwarded;
}

void clock_lead_settle(struct node *node) {
    struct clock_lead *lead = &node->replica->clock_lead;
    uint64_t now = timestamp_lead(node->clock.last, node->wall);
    if (!clock_lead_is_unnoted(node) ||
        (now <= lead->milliseconds && instant_before(node->now, lead->due)))
        return;
    lead->has_forwarded = false;
    lead->milliseconds = with_room(now);
    lead->due = instant_after(node->now, duration_of_seconds(NOTED_EVERY_SECONDS));
    save(node, lead);
}

void clock_lead_note_stop(struct node *node) {
    if (!clock_lead_is_unnoted(node))
        return;
    node->replica->clock_lead.due = node->now;
    clock_lead_settle(node);
    (void)replica_save_records(node);
}
