/* Whether requests are answered while nothing is wrong, or a quorum is within reach.
 *
 *     fault        fault ends      calm: a failure is one of the cluster's own
 *     |--------------|--- settling ---|--------------------------------------> next fault
 *
 * A cluster that refuses every request loses nothing and shows nothing wrong: no other oracle
 * notices. Slow links, disks and processors make the oracles more patient. Where the scenario
 * itself makes requests fail, nothing is expected, and the run says so. */
#include "harness/judge/oracle.h"

#include "harness/judge/reachable_quorum.h"

enum { MILLISECOND = 1000000, START_SECONDS = 2, LATENCY_MAX = 500 * MILLISECOND };
/* The oracles' fixed times allow for this much. What is slower makes them more patient. */
enum { LATENCY_USUAL = 50 * MILLISECOND, DISK_USUAL = 5 * MILLISECOND, STEP_USUAL = 20000 };
static const uint64_t ENDLESS = 3600ull * 1000 * MILLISECOND;

/* The journeys between nodes for one write, at most: to an owner that finds it below its floor, and
 * back; there again, then to the other owners, which hold something newer, and back; and all of
 * this once more with a later timestamp (engine/node/coordinator/coordinator.h). */
enum { JOURNEYS_MAX = 10, STEPS_WAITING = 100, MEANS_MAX = 21 };

/* --- what the scenario makes of its cluster --------------------------------------------------- */

static uint64_t greater(uint64_t left, uint64_t right) {
    return left > right ? left : right;
}

/* No sample is longer, but one in 10^9 of an exponential tail. At most ENDLESS. */
static uint64_t longest(const struct distribution *of) {
    uint64_t most = of->kind == DISTRIBUTION_CONSTANT ? of->low : of->high;
    if (of->kind == DISTRIBUTION_EXPONENTIAL && of->high == 0)
        most = of->mean < ENDLESS ? of->low + MEANS_MAX * of->mean : ENDLESS;
    if (of->kind == DISTRIBUTION_PARETO && of->high == 0)
        most = ENDLESS;
    for (uint32_t i = 0; of->kind == DISTRIBUTION_MIXTURE && i < of->count; i++)
        most = greater(most, longest(&of->parts[i].distribution));
    for (uint32_t i = 0; of->kind == DISTRIBUTION_SAMPLES && i < of->count; i++)
        most = greater(most, of->samples[i]);
    return most < ENDLESS && of->plus < ENDLESS ? most + of->plus : ENDLESS;
}

/* The slowest of what the scenario has outside its faults, in nanoseconds. */
struct pace {
    uint64_t link, disk, step;
    bool has_bad_link, has_bad_disk;
};

static void add_link(struct pace *pace, const struct link_settings *link) {
    enum { BANDWIDTH_MIN = 10 << 20 };
    pace->link = greater(pace->link, longest(&link->latency));
    for (uint32_t i = 0; i < link->message_count; i++)
        pace->link = greater(pace->link, longest(&link->messages[i].latency));
    pace->has_bad_link |= link->loss_per_million > 0 || link->stall_per_million > 0 ||
                          link->flip_per_million > 0 ||
                          (link->bandwidth > 0 && link->bandwidth < BANDWIDTH_MIN);
}

static void add_node(struct pace *pace, const struct scenario_node *node) {
    const struct disk_settings *disk = &node->disk;
    pace->disk = greater(greater(pace->disk, longest(&disk->read_latency)),
                         greater(longest(&disk->write_latency), longest(&disk->sync_latency)));
    pace->step = greater(pace->step, longest(&node->step_cost));
    pace->has_bad_disk |= disk->slow_factor > 1 || disk->refusal_per_million > 0 ||
                          disk->read_error_per_million > 0 || disk->write_error_per_million > 0 ||
                          disk->sync_error_per_million > 0 || disk_settings_harm(disk);
}

static struct pace pace_of(const struct scenario *scenario) {
    struct pace pace = {0};
    uint32_t nodes = scenario->cluster.node_count;
    add_link(&pace, &scenario->world.link);
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++)
        add_link(&pace, &scenario->datacentre_links[i].link);
    for (uint32_t i = 0; scenario->measured_links != NULL && i < nodes * nodes; i++)
        add_link(&pace, &scenario->measured_links[i]);
    for (uint32_t i = 0; i < nodes; i++)
        add_node(&pace, &scenario->cluster.nodes[i]);
    return pace;
}

static uint64_t beyond(uint64_t time, uint64_t usual) {
    return time > usual ? time - usual : 0;
}

/* What slow disks and processors add to each journey. A step may wait behind others. */
static uint64_t delay_in_node(struct pace pace) {
    return beyond(pace.disk, DISK_USUAL) + STEPS_WAITING * beyond(pace.step, STEP_USUAL);
}

uint64_t oracle_slack(const struct scenario *scenario) {
    struct pace pace = pace_of(scenario);
    return JOURNEYS_MAX * (beyond(pace.link, LATENCY_USUAL) + delay_in_node(pace));
}

static bool fits_timeout(uint64_t journey, const struct node_config *config) {
    return JOURNEYS_MAX * (journey + DISK_USUAL) <= config->request_timeout.nanoseconds;
}

/* Whether no limit is lower than usual: a scenario that lowers one wants requests to be refused by
 * it. */
static bool has_usual_limits(const struct node_config *config) {
    const struct node_config *usual = scenario_default_node();
    return config->requests_max >= usual->requests_max && config->clients_max >= usual->clients_max &&
           config->pipeline_max >= usual->pipeline_max &&
           config->client_output_bytes_max >= usual->client_output_bytes_max &&
           config->peer_output_bytes_max >= usual->peer_output_bytes_max &&
           config->request_timeout.nanoseconds >= 200 * (uint64_t)MILLISECOND;
}

static bool has_good_links(const struct scenario *scenario, const struct node_config *config) {
    struct pace pace = pace_of(scenario);
    return !pace.has_bad_link && pace.link <= LATENCY_USUAL && fits_timeout(pace.link, config);
}

static const char *obstacle_in(struct pace pace, const struct node_config *config) {
    if (!has_usual_limits(config))
        return "limits are lowered, or request_timeout is below 200ms";
    if (!fits_timeout(pace.link + delay_in_node(pace), config))
        return "request_timeout is too short for the slowest links, disks and steps";
    /* A handshake takes several round trips, and a heartbeat must come before the suspicion. */
    if (pace.link > LATENCY_USUAL &&
        (pace.link > LATENCY_MAX || 4 * pace.link > config->suspect_after_min.nanoseconds))
        return "links are too slow for a handshake, or for suspect_after";
    return NULL;
}

/* A store allocates a log segment at once, and wants room for a memtable and a compaction. */
const char *oracle_space_obstacle(const struct scenario_cluster *cluster, uint32_t node,
                                  uint64_t used) {
    uint64_t capacity = cluster->nodes[node].disk.capacity;
    bool is_tight = capacity > 0 && used + cluster->node.store.log_segment_bytes > capacity / 4;
    return is_tight ? "a disk may be too small for its files" : NULL;
}

const char *oracle_obstacle(const struct scenario *scenario) {
    struct pace pace = pace_of(scenario);
    if (pace.has_bad_link)
        return "links lose, damage or hold back bytes";
    if (pace.has_bad_disk)
        return "disks fail, or have slow spells";
    const char *obstacle = obstacle_in(pace, &scenario->cluster.node);
    for (uint32_t i = 0; obstacle == NULL && i < scenario->cluster.node_count; i++)
        obstacle = oracle_space_obstacle(&scenario->cluster, i, 0);
    for (uint32_t i = 0; obstacle == NULL && i < scenario->fault_count; i++) {
        if (scenario->faults[i].cluster != NULL)
            obstacle = obstacle_in(pace, &scenario->faults[i].cluster->node);
    }
    return obstacle;
}

/* --- each request ----------------------------------------------------------------------------- */

/* How long after a fault the nodes may need to notice connections that died silently, and to make
 * new ones. */
static uint64_t settling_time(const struct history *history) {
    const struct node_config *node = &history->scenario->cluster.node;
    if (history->figures[FIGURE_FAULTS] == 0)
        return duration_of_seconds(START_SECONDS).nanoseconds + 2 * history->slack;
    return 2 * node->suspect_after_min.nanoseconds + node->request_timeout.nanoseconds +
           2 * node->gossip_interval.nanoseconds + 2 * history->slack;
}

/* Members may leave, and a keyspace may get a lower n. */
static uint32_t fewest_replicas(const struct history *history, uint32_t key) {
    const struct scenario *scenario = history->scenario;
    uint32_t fewest = history->serving_machines;
    struct buffer name = {0};
    history_key_text(history, key, &name);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_cluster *changed = scenario->faults[i].cluster;
        if (changed == NULL)
            continue;
        uint32_t n = scenario_keyspace_of(changed, buffer_bytes(&name))->n;
        fewest = n < fewest ? n : fewest;
    }
    buffer_deinit(&name);
    return fewest;
}

static bool names_too_many(const struct client_group *group, uint32_t replicas) {
    const uint8_t named[] = {group->r, group->w, group->dw, group->pr, group->pw};
    bool too_many = false;
    for (size_t i = 0; i < sizeof named; i++)
        too_many |= named[i] > replicas;
    return too_many;
}

/* Whether the nodes that are down or cut off leave this request all that it can want. Where keys
 * move, the next owner of one may be among them. */
static bool has_what_it_needs(const struct history *history, const struct client_group *group,
                              const struct failed_request *failed) {
    /* A node that was removed closes its connections. What it answers before that must be good. */
    bool is_error = bytes_start_with(failed->why, bytes_of_text("-"));
    uint64_t gone = history->nodes_down | (is_error ? 0 : history->nodes_removed);
    if (names_too_many(group, fewest_replicas(history, failed->key)) ||
        (gone >> failed->node & 1) != 0)
        return false;
    uint32_t client = history->scenario->cluster.node_count + failed->client;
    if ((history->cut_off_from[client] >> failed->node & 1) != 0)
        return false;
    if (history->nodes_missed == 0 && !history->is_partitioned)
        return true;
    return history->owners != NULL && history->keys_stay && quorum_is_reachable(history, failed);
}

static void report_failure(struct history *history, const struct failed_request *failed,
                           struct instant now) {
    struct buffer key = {0};
    history_key_text(history, failed->key, &key);
    history_fail(
        history,
        VIOLATION(ORACLE_AVAILABILITY, now, .key = named(failed->key), .node = named(failed->node)),
        "a %s of %.*s through %s, begun at %.6f s, failed although %s for %.3f s: %.*s",
        failed->writes ? "write" : "read", (int)key.size, (const char *)key.data,
        history->scenario->cluster.nodes[failed->node].name, (double)failed->begun / 1e9,
        history->is_partitioned      ? "a quorum had been within its reach"
        : history->nodes_missed == 0 ? "nothing had been wrong"
                                     : "enough owners had been there",
        (double)(failed->begun - history->calm_since) / 1e9, (int)failed->why.size,
        (const char *)failed->why.data);
    buffer_deinit(&key);
}

/* A client's patience is for all that it does: it may have connected and read before it wrote. */
static bool was_patient(const struct history *history, const struct client_group *group,
                        const struct failed_request *failed, struct instant now) {
    uint64_t answered_within = history->scenario->cluster.node.request_timeout.nanoseconds;
    if (failed->is_unanswered)
        return now.nanoseconds - failed->begun >=
               answered_within + 2 * (uint64_t)LATENCY_USUAL + history->slack;
    return group->timeout.nanoseconds >= answered_within;
}

/* Clients give back the contexts that they got. Each is good at every node that has met the others,
 * also after all were down, for as long as no disk is lost. A fault excuses only newcomers: it may
 * keep them from meeting the others. Where links are bad all nodes may meet long after they take
 * clients. */
static bool refuses_own_context(const struct history *history, const struct failed_request *failed,
                                bool was_calm) {
    bool is_new = failed->node >= history->scenario->cluster.founder_count;
    return bytes_start_with(failed->why, bytes_of_text("-BADCONTEXT")) && !history->data_was_lost &&
           has_good_links(history->scenario, &history->scenario->cluster.node) &&
           (was_calm || !is_new);
}

void oracle_check_failure(struct history *history, const struct failed_request *failed,
                          struct instant now) {
    const struct client_group *group =
        &history->scenario->groups[history->client_group[failed->client]];
    bool was_calm = history->calm_since < failed->begun &&
                    failed->begun - history->calm_since > settling_time(history);
    if (refuses_own_context(history, failed, was_calm && !history->is_partitioned)) {
        history_fail(history, VIOLATION(ORACLE_AVAILABILITY, now, .node = named(failed->node)),
                     "%s refuses a context that a node had given: %.*s",
                     history->scenario->cluster.nodes[failed->node].name, (int)failed->why.size,
                     (const char *)failed->why.data);
        return;
    }
    if (!was_calm || !was_patient(history, group, failed, now) || history->obstacle != NULL ||
        !has_what_it_needs(history, group, failed))
        return;
    history_count(history, failed->client, FIGURE_FAILURES_WHEN_CALM, 1);
    report_failure(history, failed, now);
}

/* --- stopping --------------------------------------------------------------------------------- */

/* How long a stop may take: the node waits for the requests under way, and then closes its
 * store. */
static struct duration stop_limit(const struct scenario *scenario) {
    enum { CLOSING_SECONDS = 5 };
    return (struct duration){scenario->cluster.node.request_timeout.nanoseconds +
                             duration_of_seconds(CLOSING_SECONDS).nanoseconds};
}

void oracle_check_stop(struct history *history, uint32_t node, struct instant asked, bool ended,
                       struct instant now) {
    uint64_t lasted = now.nanoseconds - asked.nanoseconds;
    uint64_t limit = stop_limit(history->scenario).nanoseconds + history->slack;
    if (history->obstacle == NULL && lasted > limit &&
        now.nanoseconds > history->stop_hindered_at[node] + limit)
        history_fail(history, VIOLATION(ORACLE_GRACEFUL_STOP, now, .node = named(node)),
                     "%s was asked to stop at %.6f s and %s %.3f s later",
                     history->scenario->cluster.nodes[node].name, (double)asked.nanoseconds / 1e9,
                     ended ? "ended" : "still runs", (double)lasted / 1e9);
}
