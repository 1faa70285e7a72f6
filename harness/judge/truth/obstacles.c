#include "harness/judge/truth/obstacles.h"

#include "engine/base/min_max.h"

enum { MILLISECOND = 1000000, LATENCY_MAX = 500 * MILLISECOND };
/* The oracles' fixed times allow for this much. What is slower makes them more patient. */
enum { DISK_USUAL = 5 * MILLISECOND, STEP_USUAL = 20000 };
static const uint64_t ENDLESS = 3600ull * 1000 * MILLISECOND;

/* The journeys between nodes for one write, at most: to an owner that finds it below its floor, and
 * back; there again, then to the other owners, which hold something newer, and back; and all of
 * this once more with a later timestamp (engine/node/coordinator/coordinator.h). */
enum { JOURNEYS_MAX = 10, STEPS_WAITING = 100, MEANS_MAX = 21 };

/* No sample is longer, but one in 10^9 of an exponential tail. At most ENDLESS. */
static uint64_t longest(const struct distribution *of) {
    uint64_t most = of->kind == DISTRIBUTION_CONSTANT ? of->low : of->high;
    if (of->kind == DISTRIBUTION_EXPONENTIAL && of->high == 0)
        most = of->mean < ENDLESS ? of->low + MEANS_MAX * of->mean : ENDLESS;
    if (of->kind == DISTRIBUTION_PARETO && of->high == 0)
        most = ENDLESS;
    for (uint32_t i = 0; of->kind == DISTRIBUTION_MIXTURE && i < of->count; i++)
        most = max_u64(most, longest(&of->parts[i].distribution));
    for (uint32_t i = 0; of->kind == DISTRIBUTION_SAMPLES && i < of->count; i++)
        most = max_u64(most, of->samples[i]);
    return most < ENDLESS && of->plus < ENDLESS ? most + of->plus : ENDLESS;
}

bool obstacles_slow_down_pages(const struct scenario *scenario) {
    enum { BLOCKS = 50 };
    const struct scenario_cluster *cluster = &scenario->cluster;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        if (BLOCKS * longest(&cluster->nodes[i].disk.read_latency) >
            cluster->node.request_timeout.nanoseconds)
            return true;
    }
    return false;
}

/* A sync waits for the reads that have their turn, and for other syncs. */
static uint64_t wait_for_iops(const struct disk_settings *disk) {
    enum { SYNCS = 4 };
    return disk->iops == 0 ? 0 : (disk->queue_depth + SYNCS) * 1000ull * MILLISECOND / disk->iops;
}

uint64_t obstacles_sync_time(const struct disk_settings *disk) {
    uint64_t time = longest(&disk->sync_latency), factor = max_u64(disk->slow_factor, 1);
    return time < ENDLESS / factor ? time * factor + wait_for_iops(disk) : ENDLESS;
}

/* The slowest of what the scenario has outside its faults, in nanoseconds. */
struct pace {
    uint64_t link, disk, step;
    bool has_bad_link, has_bad_disk;
};

static void add_link(struct pace *pace, const struct link_settings *link) {
    enum { BANDWIDTH_MIN = 10 << 20 };
    pace->link = max_u64(pace->link, longest(&link->latency));
    for (uint32_t i = 0; i < link->message_count; i++)
        pace->link = max_u64(pace->link, longest(&link->messages[i].latency));
    pace->has_bad_link |= link->loss_per_million > 0 || link->stall_per_million > 0 ||
                          link->flip_per_million > 0 ||
                          (link->bandwidth > 0 && link->bandwidth < BANDWIDTH_MIN) ||
                          (link->host_bandwidth > 0 && link->host_bandwidth < BANDWIDTH_MIN);
}

static void add_node(struct pace *pace, const struct scenario_node *node,
                     const struct disk_settings *disk) {
    pace->disk = max_u64(max_u64(pace->disk, longest(&disk->read_latency)),
                         max_u64(longest(&disk->write_latency), longest(&disk->sync_latency)));
    pace->disk = max_u64(pace->disk, wait_for_iops(disk));
    pace->step = max_u64(pace->step, longest(&node->step_cost));
    pace->has_bad_disk |= disk->slow_factor > 1 || disk->refusal_per_million > 0 ||
                          disk->read_error_per_million > 0 || disk->write_error_per_million > 0 ||
                          disk->sync_error_per_million > 0 || disk_settings_harm(disk);
}

static struct pace pace_of_links(const struct scenario *scenario) {
    struct pace pace = {0};
    uint32_t nodes = scenario->cluster.node_count;
    add_link(&pace, &scenario->world.link);
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++)
        add_link(&pace, &scenario->datacentre_links[i].link);
    for (uint32_t i = 0; scenario->measured_links != NULL && i < nodes * nodes; i++)
        add_link(&pace, &scenario->measured_links[i]);
    return pace;
}

static struct pace pace_of(const struct scenario *scenario) {
    struct pace pace = pace_of_links(scenario);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        add_node(&pace, &scenario->cluster.nodes[i], &scenario->cluster.nodes[i].disk);
    return pace;
}

static uint64_t beyond(uint64_t time, uint64_t usual) {
    return time > usual ? time - usual : 0;
}

/* What slow disks and processors add to each journey. A step may wait behind others. */
static uint64_t delay_in_node(struct pace pace) {
    return beyond(pace.disk, DISK_USUAL) + STEPS_WAITING * beyond(pace.step, STEP_USUAL);
}

uint64_t obstacles_slack(const struct scenario *scenario) {
    struct pace pace = pace_of(scenario);
    return JOURNEYS_MAX * (beyond(pace.link, LATENCY_USUAL) + delay_in_node(pace));
}

static bool fits_timeout(uint64_t journey, const struct node_config *config) {
    return JOURNEYS_MAX * (journey + DISK_USUAL) <= config->request_timeout.nanoseconds;
}

/* A scenario that lowers a limit by much wants requests to be refused by it. */
static bool has_usual_limits(const struct node_config *config) {
    enum { MUCH = 8 };
    const struct node_config *usual = scenario_default_node();
    return config->requests_max >= usual->requests_max / MUCH &&
           config->clients_max >= usual->clients_max / MUCH &&
           config->pipeline_max >= usual->pipeline_max / MUCH &&
           config->client_output_bytes_max >= usual->client_output_bytes_max / MUCH &&
           config->peer_output_bytes_max >= usual->peer_output_bytes_max / MUCH;
}

bool obstacles_spare_hints(const struct node_config *config) {
    return config->hint_bytes_max >= scenario_default_node()->hint_bytes_max;
}

bool obstacles_spare_links(const struct scenario *scenario) {
    struct pace pace = pace_of_links(scenario);
    return !pace.has_bad_link && pace.link <= LATENCY_USUAL &&
           fits_timeout(pace.link, &scenario->cluster.node);
}

bool obstacles_delay_closes(const struct scenario *scenario) {
    enum { HALF_CLOSE_WITHIN = 20 * MILLISECOND }; /* docs/guarantees.md */
    return pace_of_links(scenario).link >= HALF_CLOSE_WITHIN;
}

/* --- links, disks and nodes ------------------------------------------------------------------- */

static const char *obstacle_in_links(struct pace pace, const struct node_config *config) {
    if (pace.has_bad_link)
        return "links lose, damage or hold back bytes";
    /* A handshake takes several round trips, and a heartbeat must come before the suspicion. */
    if (pace.link > LATENCY_USUAL &&
        (pace.link > LATENCY_MAX || 4 * pace.link > config->suspect_after_min.nanoseconds))
        return "links are too slow for a handshake, or for suspect_after";
    return NULL;
}

const char *obstacle_of_link(const struct link_settings *link,
                             const struct link_settings *configured,
                             const struct node_config *config) {
    struct pace pace = {0}, before = {0};
    add_link(&pace, link);
    add_link(&before, configured);
    return pace.link > before.link ? "a fault slows a link" : obstacle_in_links(pace, config);
}

/* A store allocates a log segment at once, and wants room for a memtable and a compaction. */
static const char *obstacle_in_space(const struct node_config *config,
                                     const struct disk_settings *disk, uint64_t used) {
    bool is_tight =
        disk->capacity > 0 && used + config->store.log_segment_bytes > disk->capacity / 4;
    return is_tight ? "a disk may be too small for its files" : NULL;
}

const char *obstacle_of_space(const struct scenario_cluster *cluster, uint32_t node,
                              uint64_t used) {
    return obstacle_in_space(&cluster->node, &cluster->nodes[node].disk, used);
}

const char *obstacle_of_node(const struct scenario *scenario, uint32_t node,
                             const struct node_config *config, const struct disk_settings *disk,
                             uint64_t used) {
    const struct scenario_node *machine = &scenario->cluster.nodes[node];
    struct pace pace = {0}, before = {0};
    add_node(&pace, machine, disk);
    add_node(&before, machine, &machine->disk);
    if (pace.has_bad_disk || pace.disk > before.disk || disk->bandwidth != machine->disk.bandwidth)
        return "disks fail, or have slow spells";
    if (!has_usual_limits(config))
        return "limits are lowered";
    if (STEPS_WAITING * beyond(pace.step, STEP_USUAL) > config->suspect_after_min.nanoseconds)
        return "steps are too slow for suspect_after";
    return obstacle_in_space(config, disk, used);
}

static uint64_t journey_at(const struct scenario *scenario, uint32_t node) {
    struct pace pace = pace_of_links(scenario);
    add_node(&pace, &scenario->cluster.nodes[node], &scenario->cluster.nodes[node].disk);
    return pace.link + delay_in_node(pace);
}

bool obstacles_allow_attempts(const struct scenario *scenario, uint32_t node,
                              const struct node_config *config, uint64_t attempts) {
    return fits_timeout(attempts * journey_at(scenario, node), config);
}

const char *obstacle_of_timeout(const struct scenario *scenario, uint32_t node,
                                const struct node_config *config) {
    if (config->request_timeout.nanoseconds < 200 * (uint64_t)MILLISECOND)
        return "request_timeout is below 200ms";
    return obstacles_allow_attempts(scenario, node, config, 1)
               ? NULL
               : "request_timeout is too short for the slowest links, disks and steps";
}

static const char *obstacle_with(const struct scenario *scenario,
                                 const struct node_config *config) {
    const char *obstacle = obstacle_in_links(pace_of_links(scenario), config);
    for (uint32_t i = 0; obstacle == NULL && i < scenario->cluster.node_count; i++) {
        obstacle = obstacle_of_node(scenario, i, config, &scenario->cluster.nodes[i].disk, 0);
        obstacle = obstacle != NULL ? obstacle : obstacle_of_timeout(scenario, i, config);
    }
    return obstacle;
}

const char *obstacle_of_scenario(const struct scenario *scenario) {
    const char *obstacle = obstacle_with(scenario, &scenario->cluster.node);
    for (uint32_t i = 0; obstacle == NULL && i < scenario->fault_count; i++) {
        if (scenario->faults[i].cluster != NULL)
            obstacle = obstacle_with(scenario, &scenario->faults[i].cluster->node);
    }
    return obstacle;
}
