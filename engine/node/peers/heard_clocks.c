#include "engine/node/peers/heard_clocks.h"

#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"

enum { NANOSECONDS_PER_MILLISECOND = 1000000 };

bool heard_clocks_share_host(const struct node *node, uint32_t one, uint32_t other) {
    struct bytes host = node->members[one].host;
    return one == other || (host.size > 0 && bytes_equal(host, node->members[other].host));
}

int64_t heard_clocks_origin(const struct node *node, struct wall_time wall) {
    return (int64_t)min_u64(wall.milliseconds, INT64_MAX / 2) -
           (int64_t)(node->now.nanoseconds / NANOSECONDS_PER_MILLISECOND);
}

uint64_t heard_clocks_distance(int64_t one, int64_t other) {
    return (uint64_t)(one > other ? one - other : other - one);
}

struct heard_clock *heard_clock_of(const struct node *node, uint32_t member) {
    return &node->peers->members[member]->clock;
}

bool heard_clocks_is_witness(const struct node *node, uint32_t member) {
    return heard_clock_of(node, member)->is_known &&
           !heard_clocks_share_host(node, node->self, member);
}

bool heard_clocks_agrees(const struct node *node, uint32_t member, int64_t origin) {
    return heard_clocks_distance(heard_clock_of(node, member)->origin, origin) <
           CLOCKS_AGREE_MILLISECONDS;
}

bool heard_clocks_is_far(const struct node *node, uint32_t member) {
    return heard_clocks_is_witness(node, member) &&
           !heard_clocks_agrees(node, member, node->peers->clock.origin);
}

static uint64_t find_witness(const struct node *node, uint32_t against) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (heard_clocks_is_witness(node, member) && !heard_clocks_is_far(node, member) &&
            !heard_clocks_share_host(node, against, member))
            return node->member_ids[member];
    }
    return 0;
}

uint64_t heard_clocks_witness(const struct node *node, uint32_t member) {
    bool is_off = heard_clocks_is_far(node, member) || heard_clock_of(node, member)->seems_set_back;
    return is_off ? find_witness(node, member) : 0;
}

uint64_t heard_clocks_first_witness(const struct node *node, uint32_t member, uint64_t told) {
    bool is_off =
        told != 0 && heard_clocks_distance(heard_clocks_origin(node, (struct wall_time){told}),
                                           node->peers->clock.origin) >= CLOCKS_AGREE_MILLISECONDS;
    return is_off ? find_witness(node, member) : 0;
}
