#include "engine/node/replica/gc/partition_horizon.h"

#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica_state.h"

/* --- what replicas tell each other ------------------------------------------------------------ */

/* The payload is varints: clearance_map(), then (partition, cleared, dead keeper) for each. */
static void tell(struct node *node) {
    const struct partition_horizon *horizon = &node->replica->partition_horizon;
    struct buffer *payloads = memory_allocate_zeroed(node->member_places, sizeof *payloads);
    for (uint32_t i = 0; i < node->replica->trust.own.count; i++) {
        uint16_t partition = node->replica->trust.own.items[i];
        const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
        uint32_t keeper = keepers_find_dead(node, partition);
        MARK_IF(node, keeper != MEMBER_NONE, PARTITION_AWAITS_KEEPER, .partition = partition);
        for (uint32_t place = 0; replica_set_next_other(set, &place); place++) {
            struct buffer *payload = &payloads[set->members[place]];
            if (payload->size == 0)
                buffer_put_varint(payload, clearance_map(node));
            buffer_put_varint(payload, partition);
            buffer_put_varint(payload, horizon->partitions[partition].cleared.value);
            buffer_put_varint(payload, keeper == MEMBER_NONE ? 0 : node->member_ids[keeper]);
        }
    }
    for (uint32_t member = 0; member < node->member_places; member++) {
        struct peer_message message = {.kind = PEER_PROGRESS,
                                       .incarnation = node->identity.incarnation,
                                       .at = node->replica->horizon.promised,
                                       .payload = buffer_bytes(&payloads[member])};
        if (message.payload.size > 0 && peer_is_usable(node, member))
            (void)peer_send(node, member, &message);
        buffer_deinit(&payloads[member]);
    }
    memory_release(payloads);
}

static void note_clearance(struct partition_horizon *horizon, uint32_t member, uint64_t incarnation,
                           uint64_t map, struct timestamp promised) {
    struct replica_progress *replica = &horizon->replicas[member];
    if (replica->incarnation != incarnation || replica->cleared_map != map)
        replica->cleared_step = ++horizon->steps;
    replica->incarnation = incarnation;
    replica->cleared_map = map;
    replica->promised = promised;
}

static void note_told(struct partition_progress *progress, uint32_t place_bit,
                      struct timestamp cleared, uint64_t keeper) {
    if (place_bit == 0 || (progress->told_by & place_bit) != 0)
        return;
    bool is_first = progress->told_by == 0;
    progress->least_cleared =
        is_first ? cleared : timestamp_earlier(progress->least_cleared, cleared);
    progress->keeper_told = is_first || keeper != 0 ? keeper : progress->keeper_told;
    progress->told_by |= place_bit;
}

bool partition_horizon_hear(struct node *node, uint32_t member,
                            const struct peer_message *message) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    if (!partition_horizon_is_current(node) || message->map != node->map)
        return true;
    struct reader reader = reader_of(message->payload);
    note_clearance(horizon, member, message->incarnation, reader_varint(&reader), message->at);
    while (!reader.failed && reader.left > 0) {
        uint64_t partition = reader_varint(&reader);
        struct timestamp cleared = {reader_varint(&reader)};
        uint64_t keeper = reader_varint(&reader);
        if (reader.failed || partition >= node->config.partition_count)
            return false;
        const struct replica_set *set = trust_replicas(&node->replica->trust, (uint16_t)partition);
        note_told(&horizon->partitions[partition],
                  replica_set_place_bit(set, member) & replica_set_others(set), cleared, keeper);
    }
    return !reader.failed;
}

/* --- rounds ----------------------------------------------------------------------------------- */

void partition_horizon_session_begins(struct node *node, uint32_t member, bool is_whole) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    if (partition_horizon_is_current(node))
        horizon->replicas[member].session_step = is_whole ? ++horizon->steps : 0;
}

void partition_horizon_session_ends(struct node *node, uint32_t member) {
    struct replica_progress *replicas = node->replica->partition_horizon.replicas;
    if (partition_horizon_is_current(node) && replicas[member].session_step != 0)
        replicas[member].synced_step = replicas[member].session_step;
}

static void begin_round(struct node *node, uint16_t partition, struct wall_time slowest) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    struct partition_progress *progress = &horizon->partitions[partition];
    const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
    progress->round_step = ++horizon->steps;
    progress->target = (struct knowledge){node->replica->horizon.promised, slowest};
    for (uint32_t place = 0; replica_set_next_other(set, &place); place++)
        progress->target.at =
            timestamp_earlier(progress->target.at, horizon->replicas[set->members[place]].promised);
}

enum round_state { ROUND_IS_VOID, ROUND_WAITS, ROUND_IS_COMPLETE };

/* A write may have reached a replica as a hint just before the last of them was cleared. So only
 * sessions that began after that count. */
static enum round_state state_of_round(const struct node *node, uint16_t partition) {
    const struct partition_horizon *horizon = &node->replica->partition_horizon;
    const struct replica_set *set = trust_replicas(&node->replica->trust, partition);
    uint64_t begun = horizon->partitions[partition].round_step;
    bool waits = false;
    for (uint32_t place = 0; replica_set_next_other(set, &place); place++) {
        const struct replica_progress *replica = &horizon->replicas[set->members[place]];
        if (replica->cleared_step > begun)
            return ROUND_IS_VOID;
        waits |= (set->sharing >> place & 1) != 0 && replica->synced_step < begun;
    }
    return begun == 0 ? ROUND_IS_VOID : waits ? ROUND_WAITS : ROUND_IS_COMPLETE;
}

static void advance_round(struct node *node, uint16_t partition, struct wall_time slowest) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    struct partition_progress *progress = &horizon->partitions[partition];
    if (partition_horizon_obstacle(node, partition) != MEMBER_NONE ||
        !replica_may(node, DUTY_WATERMARK, partition, NULL)) {
        progress->round_step = 0;
        return;
    }
    enum round_state state = state_of_round(node, partition);
    if (state == ROUND_IS_COMPLETE) {
        progress->unsynced = progress->target;
        horizon->awaits_disk = true;
        horizon->sequence = node->replica->last_sequence;
    }
    if (state != ROUND_WAITS)
        begin_round(node, partition, slowest);
}

void partition_horizon_settle(struct node *node) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    if (!horizon->awaits_disk || store_durable(node->store) < horizon->sequence)
        return;
    horizon->awaits_disk = false;
    for (uint32_t i = 0; i < node->replica->trust.own.count; i++) {
        uint16_t partition = node->replica->trust.own.items[i];
        struct partition_progress *progress = &horizon->partitions[partition];
        if (progress->unsynced.at.value != 0 && partition_horizon_is_current(node) &&
            replica_may(node, DUTY_WATERMARK, partition, NULL)) {
            CHECK(!timestamp_is_later(progress->unsynced.at, node->replica->horizon.promised));
            progress->known = progress->unsynced;
            horizon_know_partition(node, partition, progress->known.at);
            MARK(node, PARTITION_KNOWLEDGE_RAISED, .partition = partition,
                 .number = progress->known.at.value);
        }
        progress->unsynced = (struct knowledge){0};
    }
}

/* --- the watermarks --------------------------------------------------------------------------- */

/* A hint that is sent once this node has a tombstone does not bring the deleted value. Requests
 * from before that may still send theirs in the same period. */
static void await_hints(struct node *node, uint16_t partition) {
    struct partition_progress *progress = &node->replica->partition_horizon.partitions[partition];
    if (!keepers_have_delivered(node, partition, progress->period))
        return;
    progress->cleared = progress->awaits_hints;
    progress->awaits_hints = progress->known.at;
    progress->period = node->replica->clearance.period;
}

static void advance_watermark(struct node *node, uint16_t partition) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    struct partition_progress *progress = &horizon->partitions[partition];
    if (progress->told_by != replica_set_others(trust_replicas(&node->replica->trust, partition)))
        return;
    struct timestamp reached = progress->cleared, former = progress->reached;
    if (progress->told_by != 0)
        reached = timestamp_earlier(reached, progress->least_cleared);
    progress->told_by = 0;
    progress->keeper = progress->keeper_told;
    if (!timestamp_is_later(reached, former))
        return;
    MARK(node, PARTITION_WATERMARK_ADVANCED, .partition = partition, .number = reached.value);
    progress->reached = reached;
    horizon->most.at = timestamp_later(horizon->most.at, reached);
    reaper_revisit(node, former);
    expiry_revisit(node, progress->unvisited_deadline);
    progress->unvisited_deadline = progress->known.wall.milliseconds;
    if (progress->known.wall.milliseconds > horizon->most.wall.milliseconds)
        horizon->most.wall = progress->known.wall;
}

/* A clock was set back, or a member with a slow one has returned. */
static void follow_clocks_back(struct partition_progress *progress, struct wall_time slowest) {
    uint64_t *times[] = {&progress->target.wall.milliseconds, &progress->unsynced.wall.milliseconds,
                         &progress->known.wall.milliseconds, &progress->unvisited_deadline};
    for (size_t i = 0; slowest.milliseconds != 0 && i < sizeof times / sizeof times[0]; i++)
        *times[i] = *times[i] < slowest.milliseconds ? *times[i] : slowest.milliseconds;
}

static void allocate(struct node *node) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    horizon->partitions =
        memory_allocate_zeroed(node->config.partition_count, sizeof *horizon->partitions);
    horizon->replicas = memory_allocate_zeroed(node->member_places, sizeof *horizon->replicas);
    horizon->incarnation = node->identity.incarnation;
}

void partition_horizon_on_timer(struct node *node) {
    struct partition_horizon *horizon = &node->replica->partition_horizon;
    struct timestamp of_cluster = node->replica->horizon.reached;
    bool leaves_out_dead = horizon_leaves_out_dead(node);
    /* The cluster's cutoff asks for nothing while the clock of a dead member stands still. */
    if (leaves_out_dead && expiry_lag_milliseconds(node) > 0)
        horizon_want(node, node->clock.last);
    bool is_needed = leaves_out_dead && timestamp_is_later(horizon_most_wanted(node), of_cluster);
    if (!partition_horizon_is_current(node) ||
        (!is_needed && !timestamp_is_later(horizon->most.at, of_cluster)))
        partition_horizon_forget(horizon);
    if (is_needed && horizon->partitions == NULL)
        allocate(node);
    if (horizon->partitions == NULL)
        return;
    struct wall_time slowest = expiry_slowest_living_clock(node);
    bool goes_on = is_needed && !horizon->awaits_disk;
    for (uint32_t i = 0; i < node->replica->trust.own.count; i++) {
        uint16_t partition = node->replica->trust.own.items[i];
        await_hints(node, partition);
        follow_clocks_back(&horizon->partitions[partition], slowest);
        advance_watermark(node, partition);
        if (goes_on)
            advance_round(node, partition, slowest);
    }
    if (horizon->awaits_disk) {
        MARK_IF(node, goes_on, GC_KNOWLEDGE_UNSYNCED, .other = true /* by rounds */);
        module_wake(node, MODULE_HORIZON);
        store_want_durable(node->store, horizon->sequence);
    }
    if (is_needed)
        tell(node);
}
