#include "harness/clients/client_pool.h"

#include "engine/base/min_max.h"
#include "harness/clients/discovery.h"
#include "harness/clients/simulated_client_internal.h"
#include "sim/base/event_queue.h"

/* The numbers of a further connection's links also hold its place in the pool, and above that its
 * number in the history. */
enum { PLACE_SHIFT = 28, CONNECTION_SHIFT = PLACE_SHIFT + 16 };
#define NEVER UINT64_MAX

struct client_pool {
    struct client_setup *setup;
    struct prng prng;
    struct client *first;
    LIST_OF(void *) all, unused; /* each is a struct client */
    struct event_queue timers;   /* one is void if its connection's deadline has changed */
    /* The queue is first in, first out, so only its head needs to be drawn: when that arrives in
     * virtual time, and its place among the scenario's operations if they are listed. */
    uint64_t arrival;
    uint32_t operation;
};

uint32_t client_pool_connection_of(uint32_t client, struct link_id link) {
    uint32_t further = (uint32_t)(link.value / 2 >> CONNECTION_SHIFT);
    return further == 0 ? client : further < SCENARIO_CONNECTIONS_MAX ? further : UINT32_MAX;
}

static bool can_send(const struct client_pool *pool) {
    return pool->unused.count > 0 ||
           (pool->all.count < pool->setup->group->pool_size &&
            pool->setup->history->connection_count < SCENARIO_CONNECTIONS_MAX);
}

static struct client *take_connection(struct client_pool *pool) {
    if (pool->unused.count > 0)
        return pool->unused.items[--pool->unused.count];
    struct client *client = client_create(pool->setup);
    client->connection = history_add_connection(client->history, pool->setup->client);
    client->links_made = (uint64_t)pool->all.count << PLACE_SHIFT | (uint64_t)client->connection
                                                                        << CONNECTION_SHIFT;
    client->first = pool->first;
    client->zero = pool->first->zero;
    *LIST_ADD(&pool->all) = client;
    return client;
}

static uint64_t next_listed(struct client_pool *pool) {
    const struct scenario *scenario = pool->setup->history->scenario;
    while (++pool->operation < scenario->operation_count) {
        if (scenario->operations[pool->operation].client == pool->setup->client)
            return scenario->operations[pool->operation].at.nanoseconds;
    }
    return NEVER;
}

static uint64_t mean_gap(uint64_t rate_millis) {
    return duration_of_seconds(1000).nanoseconds / rate_millis;
}

/* With even gaps, the clients of a group take turns. */
static uint64_t gap_until_turn(const struct client_pool *pool) {
    const struct client_group *group = pool->setup->group;
    uint64_t gap = mean_gap(group->rate_millis);
    uint64_t turn = gap / group->count * (pool->setup->client % group->count);
    return gap - (pool->arrival + gap - turn) % gap;
}

/* Arrivals are drawn at the ramp's highest rate. Each stays with the share of it that the ramp has
 * at that time (thinning). */
static void draw_on_ramp(struct client_pool *pool) {
    enum { STEPS = 1 << 16 };
    const struct client_group *group = pool->setup->group;
    uint64_t start = group->start.nanoseconds;
    uint64_t stop = scenario_stop_of(pool->setup->history->scenario, group).nanoseconds;
    uint64_t peak = max_u64(group->rate_millis, group->ramp_millis);
    struct distribution gap = {.kind = DISTRIBUTION_EXPONENTIAL, .mean = mean_gap(peak)};
    while ((pool->arrival += distribution_sample(&gap, &pool->prng)) < stop) {
        uint64_t step = (pool->arrival - start) / ((stop - start) / STEPS + 1);
        if (prng_below_u64(&pool->prng, peak * STEPS) <
            group->rate_millis * (STEPS - step) + group->ramp_millis * step)
            return;
    }
}

static void draw_arrival(struct client_pool *pool) {
    const struct client_group *group = pool->setup->group;
    if (!client_draws(pool->first)) {
        uint64_t listed = next_listed(pool);
        pool->arrival = listed > pool->arrival ? listed : pool->arrival;
    } else if (group->preloads && client_has_preloaded(pool->first)) {
        pool->arrival = NEVER;
    } else if (group->ramp_millis != 0) {
        draw_on_ramp(pool);
    } else if (group->gaps == GAPS_EVEN) {
        pool->arrival += gap_until_turn(pool);
    } else {
        struct distribution gap = {.kind = DISTRIBUTION_EXPONENTIAL,
                                   .mean = mean_gap(group->rate_millis)};
        pool->arrival += distribution_sample(&gap, &pool->prng);
    }
    if (pool->arrival >= scenario_stop_of(pool->setup->history->scenario, group).nanoseconds)
        pool->arrival = NEVER;
}

static void set_timer(struct client_pool *pool, struct client *client) {
    event_queue_push(&pool->timers, client->due, HAPPENING_TIMER, client, 0);
}

static void pass_on(struct client_pool *pool, struct client *client, const struct event *event,
                    struct effects *effects) {
    uint64_t before = client->due.nanoseconds;
    client_take_event(client, event, effects);
    if (client->due.nanoseconds == before)
        return;
    set_timer(pool, client);
    if (client->due.nanoseconds == NEVER) {
        client->reads_after = false;
        *LIST_ADD(&pool->unused) = client;
    }
}

static void drop_head(const struct client_pool *pool, uint64_t given_up_at) {
    request_log_add(pool->setup->history->requests, pool->setup->group_index,
                    &(struct request_record){.due = pool->arrival,
                                             .begun = given_up_at,
                                             .ended = given_up_at,
                                             .count = 1,
                                             .client = pool->setup->client,
                                             .operation = REQUEST_NO_OPERATION,
                                             .outcome = REQUEST_DROPPED});
}

/* Each request has a seed of its own, so two settings of a cluster get the same requests. */
static void serve_head(struct client_pool *pool, const struct event *timeout,
                       struct effects *effects) {
    const struct client_group *group = pool->setup->group;
    uint64_t seed = prng_u64(&pool->prng);
    uint64_t patience = group->timeout.nanoseconds * (group->retries + 1);
    if (client_now(pool->first).nanoseconds - pool->arrival > patience) {
        drop_head(pool, pool->arrival + patience);
        return;
    }
    struct client *client = take_connection(pool);
    prng_init(&client->prng, seed, 1);
    client->request.due = pool->arrival;
    client->operation = pool->operation;
    client->node = pool->first->home;
    client->due = timeout->now;
    pass_on(pool, client, timeout, effects);
    pool->first->home = client->node;
}

/* While the cluster forms, drawn requests do not arrive, and listed ones wait. */
static void serve_arrivals(struct client_pool *pool, const struct event *timeout,
                           struct effects *effects) {
    uint64_t now = client_now(pool->first).nanoseconds;
    while (pool->arrival <= now && can_send(pool)) {
        if (!request_log_is_early(pool->setup->history->requests, pool->arrival)) {
            serve_head(pool, timeout, effects);
        } else if (client_draws(pool->first)) {
            (void)prng_u64(&pool->prng); /* its seed, so that later requests stay the same */
        } else {
            pool->arrival = now + CLIENT_WAIT_NANOSECONDS;
            return;
        }
        draw_arrival(pool);
    }
}

static void run_timers(struct client_pool *pool, const struct event *timeout,
                       struct effects *effects) {
    while (pool->timers.count > 0) {
        struct instant at = event_queue_next(&pool->timers);
        struct client *client = pool->timers.heap[0].subject;
        bool is_void = at.nanoseconds != client->due.nanoseconds;
        if (!is_void && !instant_reached(timeout->now, at))
            return;
        (void)event_queue_pop(&pool->timers);
        if (!is_void)
            pass_on(pool, client, timeout, effects);
    }
}

static void pool_step(void *instance, const struct event *event, struct effects *effects) {
    struct client_pool *pool = instance;
    struct event timeout = {.kind = EVENT_TIMEOUT, .now = event->now};
    effects_clear(effects);
    if (discovery_step(pool->setup->discovery, event, effects))
        return;
    if (event->kind != EVENT_TIMEOUT)
        pass_on(pool, pool->all.items[(uint16_t)(event->link.value / 2 >> PLACE_SHIFT)], event,
                effects);
    if (event->kind == EVENT_START) {
        pool->first->home = pool->first->node;
        draw_arrival(pool);
    }
    run_timers(pool, &timeout, effects);
    serve_arrivals(pool, &timeout, effects);
    pool->setup->is_idle = pool->unused.count == pool->all.count;
}

static struct instant pool_deadline(const void *instance) {
    const struct client_pool *pool = instance;
    struct instant timer = instant_earlier(event_queue_next(&pool->timers),
                                           discovery_deadline(pool->setup->discovery));
    if (pool->arrival == NEVER || !can_send(pool))
        return timer;
    return instant_earlier(timer,
                           instant_after(pool->first->zero, (struct duration){pool->arrival}));
}

static void *pool_create(void *context, uint32_t host) {
    struct client_setup *setup = context;
    struct client_pool *pool = memory_allocate_zeroed(1, sizeof *pool);
    *pool = (struct client_pool){.setup = setup,
                                 .first = client_create(setup),
                                 .arrival = setup->group->start.nanoseconds,
                                 .operation = UINT32_MAX};
    *LIST_ADD(&pool->all) = pool->first;
    (void)host; /* its number changes with the size of the cluster, and the requests must not */
    world_stream(setup->world, setup->client, "arrivals", &pool->prng);
    setup->prng = &pool->prng;
    setup->discovery = discovery_create(setup);
    return pool;
}

static void pool_destroy(void *instance) {
    struct client_pool *pool = instance;
    for (uint32_t i = 0; i < pool->all.count; i++)
        client_destroy(pool->all.items[i]);
    LIST_DEINIT(&pool->all);
    LIST_DEINIT(&pool->unused);
    event_queue_deinit(&pool->timers);
    memory_release(pool);
}

void client_pool_pause(struct client_setup *setup, bool pauses) {
    uint32_t host = setup->history->scenario->cluster.node_count + setup->client;
    struct client_pool *pool = world_program(setup->world, host);
    if (pool->first->is_paused == pauses)
        return;
    for (uint32_t i = 0; i < pool->all.count; i++) {
        client_freeze(pool->all.items[i], pauses);
        set_timer(pool, pool->all.items[i]);
    }
    if (pauses) {
        world_pause_host(setup->world, host);
        return;
    }
    setup->is_idle &= pool->arrival > world_now(setup->world).nanoseconds;
    world_resume_host(setup->world, host);
    world_ask_deadline(setup->world, host);
}

struct program client_pool_program(struct client_setup *setup) {
    return (struct program){.context = setup,
                            .create = pool_create,
                            .destroy = pool_destroy,
                            .step = pool_step,
                            .deadline = pool_deadline};
}
