/* When an anti-entropy session with a peer begins, and when it is given up. */
#include "engine/base/mark.h"
#include "engine/node/core/narration.h"
#include "engine/node/repair/first_copy.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"

static bool must_compare_with(const struct node *node, uint16_t partition, uint32_t member) {
    return trust_must_sync(replica_trust(node), partition) && !recount_is_due(node, partition) &&
           !trust_has_synced(replica_trust(node), partition, member) &&
           !trust_has_given(replica_trust(node), partition, member) &&
           trees_are_shared(node, partition, member);
}

/* Whether this node has yet to learn from this peer what it should hold. */
bool exchange_is_eager(const struct node *node, uint32_t member) {
    const struct trust *trust = replica_trust(node);
    if (trust_count_to_sync(trust) == 0 || !trust->peers[member].shares)
        return false;
    for (uint32_t i = 0; i < trust->own.count; i++) {
        if (must_compare_with(node, trust->own.items[i], member))
            return true;
    }
    return false;
}

/* Whether all of that waits for first copies from other peers. */
static bool others_come_first(const struct node *node, uint32_t member) {
    const struct trust *trust = replica_trust(node);
    for (uint32_t i = 0; i < trust->own.count; i++) {
        if (must_compare_with(node, trust->own.items[i], member) &&
            !first_copy_comes_before(node, trust->own.items[i], member))
            return false;
    }
    return true;
}

static void schedule(struct node *node, uint32_t member, struct duration after) {
    deadlines_set(&node->deadlines, &exchange_at(node, member)->timer,
                  instant_after(node->now, after));
}

static uint64_t longest_wait(const struct node *node) {
    uint64_t interval = node->config.anti_entropy_interval.nanoseconds;
    return interval + interval / 2;
}

/* Each new link begins the wait again, so that hints come first. But the waits add up, or a link
 * that breaks more often than that would never carry an exchange. */
static struct duration draw_wait(struct node *node, struct exchange *exchange) {
    uint64_t interval = node->config.anti_entropy_interval.nanoseconds;
    uint64_t drawn = prng_between(&node->prng, interval / 2 + 1, longest_wait(node));
    uint64_t most = EXCHANGE_WAITS_MAX * longest_wait(node), waited = exchange->waited.nanoseconds;
    uint64_t left = waited < most ? most - waited : 1;
    return (struct duration){drawn < left ? drawn : left};
}

/* No more than one wait counts, because a link may have been silent for long before it is lost. */
void exchange_count_wait(const struct node *node, struct exchange *exchange) {
    uint64_t waited = duration_between(exchange->waits_since, node->now).nanoseconds;
    if (exchange->timer.position != 0)
        exchange->waited.nanoseconds += waited < longest_wait(node) ? waited : longest_wait(node);
}

/* The next exchange: soon while something is missing here, else after the interval, with jitter. In
 * a large cluster most members share no partition with this node, and need none. */
void exchange_schedule_next(struct node *node, uint32_t member, bool failed) {
    struct exchange *exchange = exchange_at(node, member);
    uint64_t interval = node->config.anti_entropy_interval.nanoseconds;
    exchange->waits_since = node->now;
    struct duration retry = exchange_terms_retry(&exchange->terms);
    if (exchange->is_suspended || exchange_is_eager(node, member))
        schedule(node, member, failed ? retry : duration_of_milliseconds(1));
    else if (interval > 0 && replica_trust(node)->peers[member].shares)
        schedule(node, member, draw_wait(node, exchange));
    if (failed && exchange->terms.refusals > 0 && exchange->timer.position != 0)
        deadlines_set(&node->deadlines, &exchange->timer,
                      instant_after(exchange->timer.due, exchange_terms_backoff(&exchange->terms)));
}

void exchange_touch(struct node *node, uint32_t member) {
    schedule(node, member,
             (struct duration){EXCHANGE_PATIENCE * peer_greeting_time(node).nanoseconds});
}

bool exchange_awaits_rate(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    return scheduler_delays_piece(&node->scheduler, &exchange->task, exchange_group(exchange));
}

void exchange_kick(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    if (exchange->phase != EXCHANGE_IDLE || node->phase != NODE_SERVING)
        return;
    if (exchange->timer.position == 0 || exchange->is_suspended || exchange_is_eager(node, member))
        exchange_schedule_next(node, member, false);
}

/* The peer postpones its exchange while this node's moves much, and for a while afterwards. But it
 * needs its own for the GC watermark: until then it keeps what this node has removed, and each
 * exchange from here moves that again. So a peer that is overdue gets a pause that it notices. */
void exchange_take_turns(struct node *node, uint32_t member) {
    const struct partner *partner = node->repair->partners[member];
    struct duration pause = {(EXCHANGE_PRECEDENCE + 2) * node->config.request_timeout.nanoseconds};
    struct duration silence = duration_between(partner->reply.asked_at, node->now);
    const struct deadline *next = &partner->exchange.timer;
    if (silence.nanoseconds > longest_wait(node) && next->position != 0 &&
        duration_between(node->now, next->due).nanoseconds < pause.nanoseconds)
        schedule(node, member, pause);
}

/* While partitions move: until it has the map, the peer may acknowledge writes that need no next
 * owner. What was compared before that would not count. */
static bool goes_by_older_map(const struct node *node, uint32_t member) {
    return (node->moving.phase == MOVING_FILLING || closing_has_begun(node)) &&
           membership_horizon(node->membership, member)->map < node->map;
}

static void time_out(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    MARK(node, SESSION_TIMED_OUT);
    node->figures.tree_timeouts++;
    narrate_bytes(node, NOTE_WARNING, "gives up a stalled anti-entropy session with a member",
                  node->members[member].name);
    if (exchange_has_set(exchange) && EXCHANGE_LEAVES_FIRST >> exchange->halvings > 1)
        exchange->halvings++;
    exchange_fail(node, member);
}

void exchange_on_timer(struct node *node, uint32_t member) {
    struct exchange *exchange = exchange_at(node, member);
    if (node->phase != NODE_SERVING)
        return;
    if (exchange->phase != EXCHANGE_IDLE) {
        time_out(node, member);
        return;
    }
    if (!peer_is_usable(node, member)) {
        schedule(node, member, duration_of_seconds(1));
        return;
    }
    if (exchange_resume(node, member))
        return;
    bool is_behind = exchange_is_eager(node, member);
    exchange_terms_begin(&exchange->terms, is_behind);
    if (!is_behind && node->config.anti_entropy_interval.nanoseconds == 0)
        return;
    if (is_behind && (goes_by_older_map(node, member) || others_come_first(node, member))) {
        MARK(node, CATCH_UP_WAITS);
        schedule(node, member, duration_of_milliseconds(100));
        return;
    }
    /* An exchange merges both ways. Two at once would move every object that differs twice. */
    if (!is_behind && tree_reply_is_busy(node, member) &&
        exchange->postponed++ < EXCHANGE_POSTPONED_MAX) {
        MARK(node, SESSION_POSTPONED);
        schedule(node, member, node->config.request_timeout);
        return;
    }
    exchange->postponed = 0;
    exchange_begin(node, member);
}
