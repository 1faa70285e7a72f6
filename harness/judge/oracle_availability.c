/* Whether requests are answered while nothing is wrong, or a quorum is within reach.
 *
 *     fault        fault ends      calm: a failure is one of the cluster's own
 *     |--------------|--- settling ---|--------------------------------------> next fault
 *
 * A cluster that refuses every request loses nothing and shows nothing wrong: no other oracle
 * notices. Where the scenario itself makes the network bad, a disk small or a processor slow,
 * nothing is expected. */
#include "harness/judge/oracle.h"

#include "harness/judge/reachable_quorum.h"

enum { MILLISECOND = 1000000, START_SECONDS = 2, LATENCY_MAX = 50 * MILLISECOND };

/* The journeys between nodes for one write, at most: to an owner that finds it below its floor, and
 * back; there again, then to the other owners, which hold something newer, and back; and all of
 * this once more with a later timestamp (engine/node/coordinator/coordinator.h). */
enum { JOURNEYS_MAX = 10, DISKS_MILLISECONDS = 50 };

/* --- what the scenario makes of its cluster --------------------------------------------------- */

static bool is_quicker_than(const struct distribution *distribution, uint64_t limit) {
    if (distribution->plus > limit)
        return false;
    limit -= distribution->plus;
    switch (distribution->kind) {
    case DISTRIBUTION_CONSTANT:
        return distribution->low <= limit;
    case DISTRIBUTION_UNIFORM:
    case DISTRIBUTION_EXPONENTIAL:
    case DISTRIBUTION_PARETO:
        return distribution->high != 0 && distribution->high <= limit;
    case DISTRIBUTION_MIXTURE:
        for (uint32_t i = 0; i < distribution->count; i++) {
            if (!is_quicker_than(&distribution->parts[i].distribution, limit))
                return false;
        }
        return true;
    case DISTRIBUTION_SAMPLES:
        for (uint32_t i = 0; i < distribution->count; i++) {
            if (distribution->samples[i] > limit)
                return false;
        }
        return true;
    }
    CHECK_UNREACHABLE("a distribution has a known kind");
}

/* How long one journey may take, if all of them are to fit into the time that a request has. */
static uint64_t latency_limit(const struct node_config *config) {
    uint64_t disks = DISKS_MILLISECONDS * (uint64_t)MILLISECOND;
    uint64_t timeout = config->request_timeout.nanoseconds;
    uint64_t limit = timeout < disks ? 0 : (timeout - disks) / JOURNEYS_MAX;
    return limit < LATENCY_MAX ? limit : LATENCY_MAX;
}

static bool is_good_link(const struct link_settings *link, uint64_t limit) {
    enum { BANDWIDTH_MIN = 10 << 20 };
    for (uint32_t i = 0; i < link->message_count; i++) {
        if (!is_quicker_than(&link->messages[i].latency, limit))
            return false;
    }
    return is_quicker_than(&link->latency, limit) && link->loss_per_million == 0 &&
           link->stall_per_million == 0 && link->flip_per_million == 0 &&
           (link->bandwidth == 0 || link->bandwidth >= BANDWIDTH_MIN);
}

static bool is_good_node(const struct scenario_node *node) {
    enum { DISK_MAX = 5 * MILLISECOND, STEP_MAX = MILLISECOND / 50 };
    const struct disk_settings *disk = &node->disk;
    return is_quicker_than(&disk->read_latency, DISK_MAX) &&
           is_quicker_than(&disk->write_latency, DISK_MAX) &&
           is_quicker_than(&disk->sync_latency, DISK_MAX) && disk->slow_factor <= 1 &&
           disk->capacity == 0 && disk->refusal_per_million == 0 &&
           disk->read_error_per_million == 0 && disk->write_error_per_million == 0 &&
           disk->sync_error_per_million == 0 && !disk_settings_harm(disk) &&
           is_quicker_than(&node->step_cost, STEP_MAX);
}

/* Whether no limit is lower than usual: a scenario that lowers one wants requests to be refused by
 * it. */
static bool has_usual_limits(const struct node_config *config) {
    struct node_config usual;
    node_config_default(&usual);
    return config->requests_max >= usual.requests_max && config->clients_max >= usual.clients_max &&
           config->pipeline_max >= usual.pipeline_max &&
           config->client_output_bytes_max >= usual.client_output_bytes_max &&
           config->peer_output_bytes_max >= usual.peer_output_bytes_max &&
           config->request_timeout.nanoseconds >= 200 * (uint64_t)MILLISECOND;
}

static bool has_good_links(const struct scenario *scenario, const struct node_config *config) {
    uint64_t limit = latency_limit(config);
    bool good = is_good_link(&scenario->world.link, limit);
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++)
        good = good && is_good_link(&scenario->datacentre_links[i].link, limit);
    return good;
}

static bool has_fair_settings(const struct scenario *scenario, const struct node_config *config) {
    return has_good_links(scenario, config) && has_usual_limits(config);
}

bool oracle_expects_answers(const struct scenario *scenario) {
    if (!has_fair_settings(scenario, &scenario->cluster.node))
        return false;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_cluster *changed = scenario->faults[i].cluster;
        if (changed != NULL && !has_fair_settings(scenario, &changed->node))
            return false;
    }
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        if (!is_good_node(&scenario->cluster.nodes[i]))
            return false;
    }
    return true;
}

/* --- each request ----------------------------------------------------------------------------- */

/* How long after a fault the nodes may need to notice connections that died silently, and to make
 * new ones. */
static uint64_t settling_time(const struct history *history) {
    const struct node_config *node = &history->scenario->cluster.node;
    if (history->figures[FIGURE_FAULTS] == 0)
        return duration_of_seconds(START_SECONDS).nanoseconds;
    return 2 * node->suspect_after_min.nanoseconds + node->request_timeout.nanoseconds +
           2 * node->gossip_interval.nanoseconds;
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
    history_fail(history, ORACLE_AVAILABILITY, now,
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
        return now.nanoseconds - failed->begun >= answered_within + 2 * (uint64_t)LATENCY_MAX;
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
        history_fail(history, ORACLE_AVAILABILITY, now,
                     "%s refuses a context that a node had given: %.*s",
                     history->scenario->cluster.nodes[failed->node].name, (int)failed->why.size,
                     (const char *)failed->why.data);
        return;
    }
    if (!was_calm || !was_patient(history, group, failed, now) || !history->expects_answers ||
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
    if (lasted / MILLISECOND > history->figures[FIGURE_STOP_MILLISECONDS_MAX])
        history->figures[FIGURE_STOP_MILLISECONDS_MAX] = lasted / MILLISECOND;
    uint64_t limit = stop_limit(history->scenario).nanoseconds;
    if (history->expects_answers && lasted > limit &&
        now.nanoseconds > history->stop_hindered_at[node] + limit)
        history_fail(history, ORACLE_GRACEFUL_STOP, now,
                     "%s was asked to stop at %.6f s and %s %.3f s later",
                     history->scenario->cluster.nodes[node].name, (double)asked.nanoseconds / 1e9,
                     ended ? "ended" : "still runs", (double)lasted / 1e9);
}
