/* heard_clocks: the members' times of day as this node last heard them, and who agrees with whom.
 * lone_clock.h keeps them up to date, and judges this node's clock by them. */
#ifndef DUNLIN_NODE_HEARD_CLOCKS_H
#define DUNLIN_NODE_HEARD_CLOCKS_H

#include "engine/base/units.h"
#include "engine/node/peers/clock_skew.h"

enum { CLOCKS_AGREE_MILLISECONDS = CLOCK_SKEW_LARGE_SECONDS * 1000 };

/* One member's clock. The zero value has not been heard. */
struct heard_clock {
    bool is_known, seems_set_back;
    int64_t origin; /* its time of day in milliseconds, less this node's monotonic time */
    struct instant set_back_at;
    uint64_t witness; /* as the member has last told it: heard_clocks_witness() */
};

struct heard_clock *heard_clock_of(const struct node *node, uint32_t member);
/* Of a clock that shows `wall` now. */
int64_t heard_clocks_origin(const struct node *node, struct wall_time wall);
uint64_t heard_clocks_distance(int64_t one, int64_t other);
/* Nodes on one host have one clock. */
bool heard_clocks_share_host(const struct node *node, uint32_t one, uint32_t other);
/* Whether the member has been heard, and is on another host. */
bool heard_clocks_is_witness(const struct node *node, uint32_t member);
bool heard_clocks_agrees(const struct node *node, uint32_t member, int64_t origin);
/* Whether it is a witness that does not agree with this node. */
bool heard_clocks_is_far(const struct node *node, uint32_t member);
/* For a member whose clock is far off: the id of one on a third host that agrees with this node, or
 * 0. So a node that starts while another is down still learns that two hosts are against it. */
uint64_t heard_clocks_witness(const struct node *node, uint32_t member);
/* The same for a member whose hello has this time in milliseconds. */
uint64_t heard_clocks_first_witness(const struct node *node, uint32_t member, uint64_t told);

#endif
