#include "engine/node/core/bulk_rate.h"

#include "engine/base/check.h"
#include "engine/base/min_max.h"

enum {
    ROUND_MILLISECONDS = 100,
    DRAINING_ROUNDS = 3, /* Queues that a higher rate has filled are empty after these. */
    MEASURED_ROUNDS = 10,
    USUAL_SECONDS = 30,
    LATE_TIMERS_ONE_IN = 8,
    FEW_REQUESTS = 10,       /* The slowest of so few is often slow by chance. */
    CREDIT_MILLISECONDS = 5, /* Work that began late, or had a pause, may catch up so much. */
};
static const uint64_t RATE_MAX = UINT64_C(16) << 30;

static void mean_add(struct bulk_mean *mean, struct duration sample) {
    mean->nanoseconds += sample.nanoseconds;
    mean->count++;
}

static struct duration mean_of(struct bulk_mean mean) {
    return (struct duration){mean.count == 0 ? 0 : mean.nanoseconds / mean.count};
}

static void end_batch(struct bulk_round *round) {
    if (round->requests > 0)
        mean_add(&round->tail, round->slowest);
    round->requests = 0;
    round->slowest = (struct duration){0};
}

/* A fault makes requests slow for a while. So the usual tail rises slowly, and falls at once.
 * Where even the least rate delays requests, single punctual rounds keep lifting the rate a little.
 * Such rounds count too, or the rate would forever yield for a tail that it cannot give back. */
static void measure_usual(struct bulk_rate *rate, struct instant now) {
    rate->calm_rounds = rate->above_least < BULK_RATE_MIN / 2 ? rate->calm_rounds + 1 : 0;
    if (rate->calm_rounds <= DRAINING_ROUNDS)
        rate->calm_tail = (struct bulk_mean){0};
    else if (rate->round.tail.count > 0)
        mean_add(&rate->calm_tail, mean_of(rate->round.tail));
    if (rate->calm_rounds < DRAINING_ROUNDS + MEASURED_ROUNDS)
        return;
    uint64_t tail = mean_of(rate->calm_tail).nanoseconds, before = rate->usual.nanoseconds;
    if (rate->calm_tail.count > 0)
        rate->usual.nanoseconds = before == 0 ? tail : min_u64(tail, before + before / 2);
    rate->usual_expires = instant_after(now, duration_of_seconds(USUAL_SECONDS));
    rate->calm_rounds = DRAINING_ROUNDS;
    rate->calm_tail = (struct bulk_mean){0};
}

static bool judge_round(struct bulk_rate *rate, struct instant now) {
    if (rate->round.tail.count == 0)
        return instant_reached(now, rate->has_clients_until) &&
               rate->round.late_timers > 1 + rate->round.timers / LATE_TIMERS_ONE_IN;
    uint64_t allowed = max_u64(2 * rate->usual.nanoseconds,
                               duration_of_microseconds(BULK_LATE_MICROSECONDS).nanoseconds);
    bool is_certain = rate->was_slow || rate->round.all_requests > FEW_REQUESTS;
    rate->was_slow = mean_of(rate->round.tail).nanoseconds > allowed;
    rate->has_clients_until = instant_after(now, duration_of_seconds(1));
    return rate->was_slow && is_certain;
}

/* Bytes a second of the busiest work. Work that still waits for its turn has used the rate. */
static uint64_t rate_used(const struct bulk_rate *rate, struct instant now) {
    uint64_t milliseconds = duration_between(rate->round.began, now).nanoseconds /
                            duration_of_milliseconds(1).nanoseconds;
    uint64_t used = 0;
    for (uint32_t work = 0; work < BULK_KINDS; work++) {
        if (instant_before(now, rate->due[work]))
            return bulk_rate_now(rate);
        used = max_u64(used, rate->round.bytes[work] * 1000 / max_u64(milliseconds, 1));
    }
    return min_u64(used, bulk_rate_now(rate));
}

/* Source: the slow start of Jacobson, "Congestion avoidance and control", 1988. */
static uint64_t next_rate(struct bulk_rate *rate, bool is_late, uint64_t used) {
    uint64_t present = bulk_rate_now(rate);
    if (used == 0)
        rate->threshold = 0;
    else if (is_late && present > BULK_RATE_MIN)
        rate->threshold = min_u64(present - present / 4, used);
    if (is_late)
        return min_u64(present - present / 4, used);
    uint64_t doubled = rate->threshold == 0 ? 2 * present : min_u64(2 * present, rate->threshold);
    return min_u64(max_u64(doubled, present + present / 8), 2 * used);
}

__attribute__((cold)) static void end_round(struct bulk_rate *rate, struct instant now) {
    end_batch(&rate->round);
    measure_usual(rate, now);
    uint64_t next = next_rate(rate, judge_round(rate, now), rate_used(rate, now));
    if (instant_reached(now, rate->usual_expires))
        next = 0;
    rate->above_least = min_u64(max_u64(next, BULK_RATE_MIN), RATE_MAX) - BULK_RATE_MIN;
    rate->round = (struct bulk_round){
        .began = now, .ends = instant_after(now, duration_of_milliseconds(ROUND_MILLISECONDS))};
}

static inline void pass_time(struct bulk_rate *rate, struct instant now) {
    if (instant_reached(now, rate->round.ends))
        end_round(rate, now);
}

void bulk_rate_note_request(struct bulk_rate *rate, struct duration took, struct instant now) {
    pass_time(rate, now);
    rate->round.slowest.nanoseconds = max_u64(rate->round.slowest.nanoseconds, took.nanoseconds);
    rate->round.all_requests++;
    if (++rate->round.requests == BULK_BATCH_REQUESTS)
        end_batch(&rate->round);
}

void bulk_rate_note_queue(struct bulk_rate *rate) {
    for (uint32_t work = 0; work < BULK_KINDS; work++)
        stream_brake_note_queue(&rate->brakes[work]);
}

void bulk_rate_note_timer(struct bulk_rate *rate, struct duration late, struct instant now) {
    pass_time(rate, now);
    rate->round.timers++;
    rate->round.late_timers +=
        late.nanoseconds > duration_of_microseconds(BULK_LATE_MICROSECONDS).nanoseconds;
}

void bulk_rate_note_work(struct bulk_rate *rate, enum bulk_work work, uint64_t bytes,
                         struct instant now) {
    CHECK(work < BULK_KINDS);
    uint64_t credit = duration_of_milliseconds(CREDIT_MILLISECONDS).nanoseconds;
    struct instant from = {
        max_u64(rate->due[work].nanoseconds, now.nanoseconds - min_u64(now.nanoseconds, credit))};
    struct instant paced = instant_after(from, duration_of_bytes(bytes, bulk_rate_now(rate)));
    /* The brake learns that a queue has gone only when work goes on. So neither a large value nor
     * the sum of many pauses may hold that off for long. */
    struct instant braked = instant_earlier(
        instant_after(from, stream_brake_pause(&rate->brakes[work], bytes, now)),
        instant_after(now, duration_of_milliseconds(STREAM_BRAKE_MILLISECONDS_MAX)));
    rate->due[work] = instant_before(paced, braked) ? braked : paced;
    rate->round.bytes[work] += bytes;
    pass_time(rate, now);
}
