#include "engine/node/replica/loss/disk_swaps.h"

#include "engine/base/min_max.h"

static struct seen_disk *find(const struct disk_swaps *swaps, uint64_t member_id) {
    for (uint32_t i = 0; i < swaps->seen.count; i++) {
        if (swaps->seen.items[i].member_id == member_id)
            return &swaps->seen.items[i];
    }
    return NULL;
}

bool disk_swaps_knows(const struct disk_swaps *swaps, uint64_t member_id) {
    return find(swaps, member_id) != NULL;
}

bool disk_swaps_meet(struct disk_swaps *swaps, uint64_t member_id, uint64_t directory,
                     uint64_t incarnation) {
    CHECK(directory != 0);
    struct seen_disk *seen = find(swaps, member_id);
    if (seen == NULL) {
        seen = LIST_ADD(&swaps->seen);
        *seen = (struct seen_disk){.member_id = member_id};
    }
    if (seen->directory == directory)
        return false;
    seen->directory = directory;
    seen->former_since = seen->since;
    /* An empty directory takes its incarnation from the clock, which may be behind. */
    seen->since = max_u64(incarnation, seen->since + 1);
    return true;
}

uint64_t disk_swaps_former_of(const struct disk_swaps *swaps, uint64_t member_id) {
    const struct seen_disk *seen = find(swaps, member_id);
    return seen == NULL ? 0 : seen->former_since;
}

/* Each member may have met the other directory in a different incarnation, but all of those came
 * before the present one. */
bool disk_swaps_hear(struct disk_swaps *swaps, uint64_t told, uint64_t own_incarnation) {
    CHECK(own_incarnation != 0);
    if (told <= swaps->heard_until)
        return false;
    swaps->heard_until = max_u64(told, own_incarnation);
    return true;
}

void disk_swaps_forget_at(struct disk_swaps *swaps, uint32_t index) {
    CHECK(index < swaps->seen.count);
    swaps->seen.items[index] = swaps->seen.items[--swaps->seen.count];
}

void disk_swaps_encode(const struct disk_swaps *swaps, struct buffer *to) {
    if (swaps->seen.count == 0 && swaps->heard_until == 0)
        return;
    buffer_put_u64(to, swaps->heard_until);
    for (uint32_t i = 0; i < swaps->seen.count; i++) {
        const struct seen_disk *seen = &swaps->seen.items[i];
        buffer_put_u64(to, seen->member_id);
        buffer_put_u64(to, seen->directory);
        buffer_put_u64(to, seen->since);
        buffer_put_u64(to, seen->former_since);
    }
}

void disk_swaps_decode(struct disk_swaps *swaps, struct bytes saved) {
    struct reader reader = reader_of(saved);
    CHECK(swaps->seen.count == 0);
    swaps->heard_until = reader_u64(&reader);
    while (reader.left >= sizeof(struct seen_disk) && !reader.failed) {
        struct seen_disk *seen = LIST_ADD(&swaps->seen);
        seen->member_id = reader_u64(&reader);
        seen->directory = reader_u64(&reader);
        seen->since = reader_u64(&reader);
        seen->former_since = reader_u64(&reader);
    }
}
