/* In a large cluster a gossip carries only some of the records, and so heartbeats would come too
 * seldom to tell silence from failure. A pulse is a heartbeat in two bytes:
 *
 *     sum of all ids u64 | pulse u16 x members, as their ids ascend        0: not known to be alive
 *
 * A pulse is heard only where it lies a little ahead of what is known of the same incarnation. One
 * of another incarnation does so once in 256 times; it then passes for one sign of life, and probes
 * stand in until the true heartbeat has caught up. */
#include "engine/cluster/membership_state.h"

enum {
    PULSE_BYTES = 2,
    PULSE_AHEAD_MAX = 255,
    PULSE_STRIDE = 40503, /* 2^16 by the golden ratio: close incarnations lie far apart */
};

static uint16_t pulse_of(uint64_t incarnation, uint64_t heartbeat) {
    return (uint16_t)(incarnation * PULSE_STRIDE + heartbeat);
}

/* Two members that go by different maps would mean different members by one place. */
static uint64_t sum_of_ids(const struct membership *membership) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < membership->by_id.list.count; i++)
        sum += membership->by_id.list.items[i].id;
    return sum;
}

struct bytes membership_pulses(struct membership *membership) {
    uint32_t count = membership->by_id.list.count;
    if (count <= MEMBER_RECORDS_MAX)
        return (struct bytes){0};
    struct member *self = &membership->members[membership->self];
    self->pulse = self->record.heartbeat;
    buffer_clear(&membership->pulses);
    buffer_put_u64(&membership->pulses, sum_of_ids(membership));
    for (uint32_t i = 0; i < count; i++) {
        const struct member *member = &membership->members[membership->by_id.list.items[i].index];
        bool is_told = member->record.status == MEMBER_ALIVE && member->record.incarnation != 0;
        buffer_put_u16(&membership->pulses,
                       is_told ? pulse_of(member->record.incarnation, member->pulse) : 0);
    }
    return buffer_bytes(&membership->pulses);
}

void pulses_hear(struct membership *membership, struct bytes pulses, struct instant now) {
    uint32_t count = membership->by_id.list.count;
    struct reader from = reader_of(pulses);
    uint64_t sum = reader_u64(&from);
    if (from.left != (size_t)count * PULSE_BYTES || sum != sum_of_ids(membership))
        return;
    for (uint32_t i = 0; i < count; i++) {
        uint32_t index = membership->by_id.list.items[i].index;
        struct member *member = &membership->members[index];
        uint16_t said = reader_u16(&from);
        uint16_t ahead = (uint16_t)(said - pulse_of(member->record.incarnation, member->pulse));
        if (said == 0 || ahead == 0 || ahead > PULSE_AHEAD_MAX || index == membership->self ||
            member->record.incarnation == 0)
            continue;
        member->pulse += ahead;
        liveness_advanced(membership, index, false, now);
    }
}
