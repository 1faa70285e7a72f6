#include "engine/node/coordinator/forward_watch.h"

#include "engine/node/coordinator/coordinator_internal.h"

static bool has_other_been_busy(const struct node *node, uint32_t member) {
    for (uint32_t other = 0; members_next(node, &other); other++) {
        if (other != member &&
            instant_before(node->now, node->coordinator->members[other].watch.busy_until))
            return true;
    }
    return false;
}

void forward_watch_hear(struct node *node, uint32_t member) {
    struct forward_watch *watch = &node->coordinator->members[member].watch;
    struct duration quarter = {node->config.request_timeout.nanoseconds / 4};
    if (watch->is_silent && instant_before(node->now, instant_after(watch->given_up_at, quarter))) {
        watch->busy_until = instant_after(node->now, quarter);
        if (has_other_been_busy(node, member))
            node->coordinator->hedges_resume_at = watch->busy_until;
    }
    watch->heard_at = node->now;
    watch->is_silent = false;
}

void forward_watch_time(struct node *node, uint32_t member, struct instant sent_at) {
    struct duration *times = node->coordinator->members[member].watch.times;
    struct duration taken = {duration_between(sent_at, node->now).nanoseconds + 1};
    bool is_first = times[0].nanoseconds == 0;
    times[2] = is_first ? taken : times[1];
    times[1] = is_first ? taken : times[0];
    times[0] = taken;
}

/* Before its first answer, only a member of another data centre is taken for distant. */
static uint64_t usual_time(const struct node *node, uint32_t member) {
    const struct duration *times = node->coordinator->members[member].watch.times;
    uint64_t first = times[0].nanoseconds, second = times[1].nanoseconds;
    if (first == 0)
        return member_is_near(node, member) ? 0 : node->config.request_timeout.nanoseconds / 8;
    uint64_t low = first < second ? first : second, high = first < second ? second : first;
    uint64_t third = times[2].nanoseconds;
    return third < low ? low : third > high ? high : third;
}

struct instant forward_watch_due(const struct node *node, uint32_t member, struct instant sent_at) {
    const struct forward_watch *watch = &node->coordinator->members[member].watch;
    if (node->config.hedge_after.nanoseconds == 0)
        return INSTANT_NEVER;
    uint64_t usual = usual_time(node, member);
    struct instant due =
        instant_after(instant_before(sent_at, watch->heard_at) ? watch->heard_at : sent_at,
                      (struct duration){node->config.hedge_after.nanoseconds + 2 * usual});
    struct instant resumes = node->coordinator->hedges_resume_at;
    return instant_before(due, resumes) ? resumes : due;
}

void forward_watch_give_up(struct node *node, uint32_t member) {
    struct forward_watch *watch = &node->coordinator->members[member].watch;
    if (!watch->is_silent)
        watch->given_up_at = node->now;
    watch->is_silent = true;
}

bool forward_watch_is_silent(const struct node *node, uint32_t member) {
    return node->coordinator->members[member].watch.is_silent;
}

/* An idle node makes a step in each quarter of the timeout, so it can notice a pause this long. */
static struct duration patience(const struct node *node) {
    return (struct duration){node->config.request_timeout.nanoseconds / 8 * 3};
}

void forward_watch_note_step(struct node *node, struct instant former_step) {
    if (node->phase == NODE_SERVING &&
        instant_reached(node->now, instant_after(former_step, patience(node))))
        node->coordinator->woke_at = node->now;
}

struct instant forward_watch_lost_from(const struct node *node, uint32_t member) {
    const struct forward_watch *watch = &node->coordinator->members[member].watch;
    return watch->is_silent ? instant_after(watch->given_up_at, patience(node)) : INSTANT_NEVER;
}
