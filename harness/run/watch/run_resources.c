/* How busy processors, disks and the network were during the load, and which were saturated. All of
 * it comes from the simulator's own queues, and nothing from what a node says. */
#include "harness/run/run_internal.h"

#include "engine/base/min_max.h"
#include "harness/judge/truth/uptime.h"
#include "sim/world_meters.h"
#include "sim/world_traffic.h"

enum { MILLION = 1000000, PER_PERMILLE = 1000 };

static void raise_figure(struct run *run, enum figure figure, uint64_t value) {
    run->history->figures[figure] = max_u64(run->history->figures[figure], value);
}

static uint32_t count_hosts(const struct run *run) {
    return run->scenario->cluster.node_count + run->client_count;
}

/* A saturated host is no more bound to answer than one that a fault slows, so the file's objectives
 * decide. A file that itself demands availability is held to it. */
static void excuse_overload(struct run *run, uint32_t host, struct instant until) {
    struct uptime *uptime = run->history->truth.uptime;
    if (history_demands(run->history, ORACLE_AVAILABILITY))
        return;
    if (host < uptime->node_count)
        uptime_disturb_node(uptime, host, until.nanoseconds);
    for (uint32_t node = 0; host >= uptime->node_count && node < uptime->node_count; node++)
        uptime_disturb_link(uptime, host, node, until.nanoseconds);
}

/* An overloaded node works in batches, so its queue is empty for a moment now and then. A spell
 * that ended there would seem to begin at a higher rate of a ramp than it did. */
static void extend_spell(struct saturation *known, struct instant from, struct instant until) {
    enum { PAUSE_NANOSECONDS = 100 * MILLION, PAUSE_ONE_IN = 10 };
    uint64_t pause =
        max_u64(PAUSE_NANOSECONDS, (known->latest.high - known->latest.low) / PAUSE_ONE_IN);
    if (known->latest.high == 0 || from.nanoseconds > known->latest.high + pause)
        known->latest.low = from.nanoseconds;
    known->latest.high = until.nanoseconds;
    if (known->latest.high - known->latest.low > known->longest.high - known->longest.low)
        known->longest = known->latest;
}

static void note_saturation(void *context, uint32_t host, enum resource resource,
                            const struct meter *meter) {
    struct run *run = context;
    if (host >= count_hosts(run))
        return;
    excuse_overload(run, host, meter->until);
    struct saturation *known = &run->saturations[host][resource];
    struct instant from = instant_later(instant_later(known->until, meter->since), run->load_began);
    struct instant until = instant_earlier(meter->until, run->workload_end);
    if (run->load_phase != LOAD_UNDER_WAY || !instant_before(from, until))
        return;
    extend_spell(known, from, until);
    known->until = until;
    known->lasted.nanoseconds += duration_between(from, until).nanoseconds;
    raise_figure(run, RESOURCE_FIGURES[resource].saturated, known->lasted.nanoseconds / MILLION);
}

void run_begin_resources(struct run *run) {
    run->saturations = memory_allocate_zeroed(count_hosts(run), sizeof *run->saturations);
    if (run->setup.real == NULL)
        world_watch_saturation(run->world, run, note_saturation);
}

uint32_t run_share_of_load(const struct run *run, struct duration busy) {
    uint64_t all = duration_between(run->load_began, run->load_ended).nanoseconds;
    return busy.nanoseconds >= all ? MILLION * (all > 0)
                                   : (uint32_t)((double)busy.nanoseconds * MILLION / (double)all);
}

/* Between this node and all later hosts. A client stands in no rack. */
static void count_crossing_bytes(struct run *run, uint32_t node) {
    const struct scenario_cluster *cluster = &run->scenario->cluster;
    const struct scenario_node *own = &cluster->nodes[node];
    for (uint32_t host = node + 1; host < count_hosts(run); host++) {
        bool is_node = host < cluster->node_count;
        const char *datacentre = is_node ? cluster->nodes[host].datacentre
                                         : run->clients[host - cluster->node_count].datacentre;
        uint64_t bytes =
            world_bytes_sent(run->world, node, host) + world_bytes_sent(run->world, host, node);
        if (datacentre != NULL && strcmp(datacentre, own->datacentre) != 0)
            run->history->figures[FIGURE_BYTES_BETWEEN_DATACENTRES] += bytes;
        else if (is_node && strcmp(cluster->nodes[host].rack, own->rack) != 0)
            run->history->figures[FIGURE_BYTES_BETWEEN_RACKS] += bytes;
    }
}

void run_count_traffic(struct run *run) {
    for (uint32_t i = 0; run->setup.real == NULL && i < run->scenario->cluster.node_count; i++)
        count_crossing_bytes(run, i);
}

void run_measure_nodes(struct run *run) {
    if (run->load_phase == LOAD_MEASURED)
        return;
    run->load_phase = LOAD_MEASURED;
    run->load_ended = world_now(run->world);
    run->disk_reads = world_disk_reads(run->world) - run->disk_reads_before;
    if (run->setup.real != NULL)
        return;
    run_measure_busiest(run);
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        for (enum resource resource = 0; resource < RESOURCES; resource++) {
            uint32_t share = run_share_of_load(run, world_busy_time(run->world, i, resource));
            run->nodes[i].busy_per_million[resource] = share;
            raise_figure(run, RESOURCE_FIGURES[resource].busy, share / PER_PERMILLE);
        }
    }
}

static void check_preloads(struct run *run) {
    for (uint32_t i = 0; i < run->scenario->group_count; i++) {
        const struct client_group *group = &run->scenario->groups[i];
        uint64_t written = run->history->group_figures[i][FIGURE_WRITES];
        if (group->preloads && written < group->keys)
            history_fail(run->history, VIOLATION(ORACLE_ACTIVITY, world_now(run->world)),
                         "the preload '%s' has written only %llu of its %u keys in time: give it "
                         "a lower rate, or the nodes more space",
                         group->name, (unsigned long long)written, group->keys);
    }
}

struct instant run_watch_load(struct run *run) {
    if (run->load_phase == LOAD_MEASURED)
        return INSTANT_NEVER;
    struct value_range load = scenario_load_time(run->scenario);
    struct instant now = world_now(run->world);
    if (now.nanoseconds < load.low)
        return (struct instant){load.low};
    if (request_log_is_early(run->history->requests, now.nanoseconds))
        return INSTANT_NEVER;
    if (run->load_phase == LOAD_AHEAD) {
        check_preloads(run);
        run->load_phase = LOAD_UNDER_WAY;
        run->load_began = now;
        run->disk_reads_before = world_disk_reads(run->world);
        world_restart_meters(run->world);
    }
    if (now.nanoseconds < load.high)
        return (struct instant){load.high};
    run_measure_nodes(run);
    return INSTANT_NEVER;
}
