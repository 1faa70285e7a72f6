/* The defaults of edition 2, and the warning for a file whose verdict rests on the older model. */
#include "harness/scenario/scenario_doubts.h"
#include "harness/scenario/scenario_units.h"
#include "server/text/quoting.h"

enum { EDITION_NEWEST = 2 };
/* Nanoseconds, near what `dunlin cluster probe --work` finds on a small virtual machine. */
enum { STEP_COST = 1000, SOCKET_COST = 6000, ENTRY_COST = 500, KIBIBYTE_COST = 500 };
/* The probe writes no data, so these are fitted to scripts/bench/capacity-benchmark. */
enum { STORED_KIBIBYTE_COST = 2400, PEER_KIBIBYTE_COST = 500 };
enum { TEN_GIGABITS = 1250000000 };
/* A daemon reads its files on so many threads, however deep the queue of the device is. */
enum { QUEUE_DEPTH = 64 };

void scenario_load_edition(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    scenario->edition = 1;
    loader_number(loader, "edition", file->edition, 1, EDITION_NEWEST, &scenario->edition);
    if (scenario->edition < 2)
        return;
    scenario->world.step_cost.low = STEP_COST;
    scenario->world.link.host_bandwidth = TEN_GIGABITS;
    scenario->world.disk.queue_depth = QUEUE_DEPTH;
    scenario->world.link.retransmits = true;
}

/* Measured latencies already have the time that sockets take. */
struct work_cost scenario_default_work_cost(const struct scenario *scenario) {
    if (scenario->edition < 2)
        return (struct work_cost){0};
    return (struct work_cost){.entry = {ENTRY_COST},
                              .kibibyte = {KIBIBYTE_COST},
                              .stored_kibibyte = {STORED_KIBIBYTE_COST},
                              .peer_kibibyte = {PEER_KIBIBYTE_COST},
                              .socket = {scenario->file->measured == NULL ? SOCKET_COST : 0}};
}

/* --- the warning ------------------------------------------------------------------------------ */

static bool bounds(const struct scenario *scenario, const char *part_of_name) {
    for (uint32_t i = 0; i < scenario->expect.limit_count; i++) {
        if (strstr(scenario->expect.limits[i].figure, part_of_name) != NULL)
            return true;
    }
    return false;
}

static bool bounds_latency(const struct scenario *scenario) {
    bool does = bounds(scenario, "read_microseconds") || bounds(scenario, "write_microseconds");
    for (uint32_t i = 0; i < scenario->expect.objective_count; i++)
        does |= scenario->expect.objectives[i].within.nanoseconds != 0;
    return does;
}

static bool bounds_service(const struct scenario *scenario) {
    return scenario->expect.objective_count > 0 || bounds_latency(scenario) ||
           bounds(scenario, "answered") || bounds(scenario, "availability");
}

static bool has_loss(const struct scenario *scenario) {
    bool has = scenario->world.link.loss_per_million > 0;
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++)
        has |= scenario->datacentre_links[i].link.loss_per_million > 0;
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        has |= scenario->faults[i].link.loss_per_million > 0;
    return has;
}

/* To a node, to a replica, and back. */
static double request_seconds(const struct scenario *scenario) {
    enum { DRAWS = 64, WAYS = 4 };
    struct prng prng;
    double sum = 0;
    prng_init(&prng, 1, 1);
    for (uint32_t i = 0; i < DRAWS; i++)
        sum += (double)distribution_sample(&scenario->world.link.latency, &prng);
    return WAYS * sum / DRAWS / 1e9;
}

static bool is_preload_cut_short(const struct scenario *scenario,
                                 const struct client_group *group) {
    double each =
        group->rate_millis != 0 ? 1000 / (double)group->rate_millis : request_seconds(scenario);
    return each * group->keys / group->count >
           (double)scenario_stop_of(scenario, group).nanoseconds / 1e9;
}

static const char *flaw_of_group(const struct scenario *scenario,
                                 const struct client_group *group) {
    enum { LARGE_VALUE = 10000 };
    static const double QUEUES_FROM = 0.3; /* of a connection's time */
    double busy = (double)group->rate_millis / 1000 * request_seconds(scenario) /
                  (group->in_flight != 0 ? group->in_flight : 1);
    if (work_is_free(&scenario->cluster.nodes[0].work_cost) &&
        (bounds(scenario, "processor_busy") ||
         (group->value_size.high >= LARGE_VALUE && bounds_latency(scenario))))
        return "bytes cost neither CPU time nor bandwidth";
    if (group->preloads && is_preload_cut_short(scenario, group))
        return "a preload ends with the run, before it has written all keys";
    if (!client_group_is_load(group) || !bounds_service(scenario))
        return NULL;
    if (group->datacentre_count == 0 && scenario->datacentre_link_count > 0 &&
        bounds_latency(scenario))
        return "clients without a datacentre are close to all nodes";
    if (group->rate_millis == 0 || group->pool_size != 0)
        return NULL;
    bool meets_faults = false;
    for (uint32_t i = 0; scenario->fault_count > 0 && i < scenario->expect.objective_count; i++)
        meets_faults |= objective_covers(&scenario->expect.objectives[i], group);
    if (group->in_flight == 0 && (busy > QUEUES_FROM || meets_faults))
        return "requests that a busy client cannot send are only estimated";
    if (busy > QUEUES_FROM && group->gaps == GAPS_RANDOM)
        return "requests arrive more evenly than independent ones, so queues are too short";
    return NULL;
}

void scenario_append_edition_doubt(const struct scenario *scenario, struct buffer *to) {
    const char *flaw = NULL;
    if (scenario->file->edition != NULL || scenario->operation_count > 0 ||
        scenario->reach_count > 0 ||
        scenario->expect.limit_count + scenario->expect.objective_count == 0)
        return;
    if (has_loss(scenario) && bounds_service(scenario))
        flaw = "a lost packet ends its connection";
    for (uint32_t i = 0; flaw == NULL && i < scenario->group_count; i++)
        flaw = flaw_of_group(scenario, &scenario->groups[i]);
    if (flaw != NULL)
        append_format(to,
                      "edition: is not given, so `expect` is judged in a model where %s: write "
                      "edition: 2, or edition: 1 to keep that model\n",
                      flaw);
}
