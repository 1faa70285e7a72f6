/* The data that a run begins with: `stored`, and when preloads run.
 *
 *     0     the cluster forms     preloads     they settle     all else
 *     |---------------------------|------------|---------------|--------------------->
 *
 * Each gets a rate that the cluster can bear, so its end is known beforehand. If the file has
 * anything happen before that, all its times are put off by whole seconds. */
#include "harness/scenario/scenario_units.h"

enum { SECOND = 1000000000, FORMING_SECONDS = 2, SETTLING_SECONDS = 2 };
enum { WRITES_PER_SECOND = 20000, BYTES_PER_SECOND = 10000000, WRITES_AT_ONCE = 256 };

static uint64_t least(uint64_t left, uint64_t right) {
    return left < right ? left : right;
}

/* At least `known`, and more than nearly all samples. */
static uint64_t slowest(uint64_t known, const struct distribution *distribution) {
    enum { DRAWS = 32 };
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < DRAWS; i++) {
        uint64_t drawn = distribution_sample(distribution, &prng);
        known = drawn > known ? drawn : known;
    }
    return least(known, SECOND);
}

/* In nanoseconds: a write is forwarded, and may take two rounds with a sync. */
static uint64_t slowest_write(const struct scenario *scenario) {
    enum { WAYS = 8, SYNCS = 2 };
    uint64_t link = slowest(1, &scenario->world.link.latency), disk = 0;
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++)
        link = slowest(link, &scenario->datacentre_links[i].link.latency);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        const struct disk_settings *settings = &scenario->cluster.nodes[i].disk;
        disk = slowest(slowest(disk, &settings->sync_latency), &settings->write_latency);
        if (scenario->measured_links != NULL)
            link = slowest(link, &scenario->measured_links[i].latency);
    }
    return WAYS * link + SYNCS * disk;
}

/* Returns when its last write is due. */
static uint64_t pace(const struct scenario *scenario, struct client_group *group, uint64_t from) {
    uint64_t rate = least(least(WRITES_PER_SECOND, BYTES_PER_SECOND / group->value_size.high + 1),
                          (uint64_t)WRITES_AT_ONCE * SECOND / slowest_write(scenario));
    if (group->rate_millis == 0)
        group->rate_millis = rate * 1000 / group->count;
    group->gaps = GAPS_EVEN;
    group->pool_size = SCENARIO_POOL_MAX / group->count;
    group->start.nanoseconds = from;
    group->stop.nanoseconds = 0;
    return from + (group->keys / group->count + 1) * (1000ull * SECOND / group->rate_millis);
}

static uint64_t first_start(const struct scenario *scenario) {
    uint64_t first = scenario->duration.nanoseconds;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (client_group_is_load(&scenario->groups[i]))
            first = least(first, scenario->groups[i].start.nanoseconds);
    }
    return first;
}

static uint64_t first_fault(const struct scenario *scenario) {
    uint64_t first = UINT64_MAX;
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        first = least(first, scenario->faults[i].at.low);
    return first;
}

static void put_off(struct scenario *scenario, uint64_t by) {
    scenario->lead_in.nanoseconds = by;
    scenario->duration.nanoseconds += by;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        struct client_group *group = &scenario->groups[i];
        group->start.nanoseconds += group->preloads ? 0 : by;
        group->stop.nanoseconds += group->stop.nanoseconds == 0 ? 0 : by;
    }
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        scenario->faults[i].at.low += by;
        scenario->faults[i].at.high += by;
    }
    for (uint32_t i = 0; i < scenario->operation_count; i++)
        scenario->operations[i].at.nanoseconds += by;
}

static void preload_first(struct scenario *scenario) {
    enum { SETTLING_WRITES = 10 };
    uint64_t end = (uint64_t)FORMING_SECONDS * SECOND, first = first_start(scenario);
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (scenario->groups[i].preloads)
            end = pace(scenario, &scenario->groups[i], end);
    }
    end += (uint64_t)SETTLING_SECONDS * SECOND + SETTLING_WRITES * slowest_write(scenario);
    first = least(first, first_fault(scenario));
    if (first <= end)
        put_off(scenario, ((end - first) / SECOND + 1) * SECOND);
    scenario->world.free_until = (struct instant){end};
}

/* A stored counter's value names its key, and 63 bits have room for only so many. */
static void check_counters(struct loader *loader, const struct client_group *group) {
    const struct scenario_file *file = loader->scenario->file;
    uint64_t keys = 0;
    if (!group->is_stored)
        loader_refuse(loader, "values",
                      "counters need stored: true. Without it, `incr` makes them");
    for (uint32_t i = 0; i < file->clients_count; i++)
        keys += file->clients[i].keys != NULL ? *file->clients[i].keys : SCENARIO_KEYS_DEFAULT;
    if (keys > SCENARIO_COUNTER_KEYS_MAX && group != loader->scenario->groups)
        loader_refuse(
            loader, "values",
            "counters must be in the first group if all groups together have more than %d keys",
            SCENARIO_COUNTER_KEYS_MAX);
}

void scenario_load_stored(struct loader *loader, const struct client_file *file,
                          struct client_group *group) {
    group->is_stored = file->stored != NULL && *file->stored;
    if (group->stores_counters)
        check_counters(loader, group);
    if (!group->is_stored)
        return;
    if (group->preloads || group->distribution == KEYS_FRESH || file->program != NULL ||
        group->application == APPLICATION_LOCK || group->application == APPLICATION_RATE_LIMIT)
        loader_refuse(loader, "stored",
                      "is not for a preload, fresh keys, a program, locks or rate limits");
    if (loader->scenario->spelling > SPELLING_SCRIPTS)
        loader_refuse(loader, "stored", "makes strings, and the spelling has other types");
}

bool scenario_has_stored_keys(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        has |= scenario->groups[i].is_stored;
    return has;
}

/* Stored keys are installed as soon as the cluster has formed, and no fault may come before. */
static void form_first(struct scenario *scenario) {
    enum { FORMING_WRITES = 10 };
    uint64_t formed = least(SECOND / 2 + FORMING_WRITES * slowest_write(scenario),
                            (uint64_t)FORMING_SECONDS * SECOND);
    uint64_t first = first_fault(scenario);
    if (first < formed)
        put_off(scenario, ((formed - first) / SECOND + 1) * SECOND);
}

void scenario_plan_preloads(struct scenario *scenario) {
    bool preloads = false;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        preloads |= scenario->groups[i].preloads;
    if (preloads)
        preload_first(scenario);
    else if (scenario_has_stored_keys(scenario))
        form_first(scenario);
}
