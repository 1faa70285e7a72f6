#include "reports/tradeoff/tradeoff_topology.h"

#include "engine/base/list.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/judge/truth/keyspace_guarantees.h"
#include "harness/judge/truth/quorum_rule.h"
#include "harness/scenario/name_set.h"
#include "reports/tradeoff/tradeoff_settings.h"
#include "server/text/quoting.h"

#include <stdio.h>

static const uint64_t SECOND = 1000000000;
/* The names of their clients have a colon, which no node's name has. */
static const char *const SIDE_GROUPS[] = {"0:side", "1:side"};

/* A data centre with replicas of the clients' keys. */
struct site {
    const char *name;
    struct node_set nodes;
    uint32_t replicas; /* under a plain n: its nodes */
    bool has_clients;
};

/* The largest comes first. */
struct sites {
    struct site *items;
    uint32_t count, capacity;
};

static bool has_clients(const struct scenario *scenario, const char *datacentre) {
    for (uint32_t i = 0; i < scenario_client_count(scenario); i++) {
        const char *home = scenario_datacentre_of(scenario, i);
        if (client_group_is_load(scenario_group_of(scenario, i)) && home != NULL &&
            strcmp(home, datacentre) == 0)
            return true;
    }
    return false;
}

static struct sites sites_find(const struct scenario *scenario) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    const struct keyspace_config *keyspace = tradeoff_subject(scenario);
    struct sites sites = {0};
    struct node_set left = {0};
    for (uint32_t i = 0; i < cluster->founder_count; i++)
        node_set_put(&left, i, keyspace_may_use(keyspace, &cluster->nodes[i]));
    if (node_set_is_empty(left))
        left = node_set_first(cluster->founder_count);
    while (!node_set_is_empty(left)) {
        uint32_t node = node_set_lowest(left), at = sites.count;
        struct site site = {.name = cluster->nodes[node].datacentre,
                            .nodes = node_set_common(left, quorum_rule_centre(cluster, node))};
        site.replicas = keyspace->centres.count > 0
                            ? centres_n(&keyspace->centres, bytes_of_text(site.name))
                            : node_set_count(site.nodes);
        site.has_clients = has_clients(scenario, site.name);
        (void)LIST_ADD(&sites);
        for (; at > 0 && sites.items[at - 1].replicas < site.replicas; at--)
            sites.items[at] = sites.items[at - 1];
        sites.items[at] = site;
        left = node_set_minus(left, site.nodes);
    }
    return sites;
}

/* The largest rack that is not all of its data centre; or none. */
static struct node_set largest_rack(const struct scenario_cluster *cluster,
                                    const struct sites *sites) {
    struct node_set largest = {0};
    for (const struct site *site = sites->items; site < sites->items + sites->count; site++) {
        for (uint32_t i = 0; node_set_next(site->nodes, &i); i++) {
            struct node_set rack = {0};
            for (uint32_t j = 0; cluster->nodes[i].rack[0] != 0 && node_set_next(site->nodes, &j);
                 j++)
                node_set_put(&rack, j, strcmp(cluster->nodes[i].rack, cluster->nodes[j].rack) == 0);
            if (node_set_count(rack) > node_set_count(largest) &&
                !node_set_equal(rack, site->nodes))
                largest = rack;
        }
    }
    return largest;
}

/* The last node, but if possible not the only one that some clients know. */
static uint32_t node_to_kill(const struct scenario *scenario, struct node_set nodes) {
    uint32_t chosen = node_set_lowest(nodes);
    for (uint32_t i = 0; node_set_next(nodes, &i); i++) {
        bool is_only = false;
        for (uint32_t j = 0; j < scenario->group_count; j++)
            is_only |= scenario->groups[j].nodes != NULL &&
                       strcmp(scenario->groups[j].nodes, scenario->cluster.nodes[i].name) == 0;
        chosen = is_only ? chosen : i;
    }
    return chosen;
}

static const char *name_nodes(const struct scenario *scenario, struct node_set nodes,
                              const char *more, struct buffer *to) {
    for (uint32_t i = 0; node_set_next(nodes, &i); i++)
        append_format(to, "%s ", scenario->cluster.nodes[i].name);
    append_format(to, "%s%c", more, 0);
    return (const char *)to->data;
}

static void append_place(const char *kind, const char *name, struct buffer *to) {
    append_format(to, "%s ", kind);
    append_one_line(to, bytes_of_text(name[0] != 0 ? name : "without a name"));
}

uint64_t tradeoff_oldest_read(const struct scenario *scenario, enum during during) {
    uint64_t oldest = 0;
    for (uint32_t i = 0; i < scenario->tradeoff.objective_count; i++) {
        if (scenario->tradeoff.objectives[i].during == during)
            oldest = max_u64(oldest, scenario->tradeoff.objectives[i].fresh_after.nanoseconds);
    }
    return oldest;
}

/* The first turn begins when all clients have started. Nodes notice a kill at once, so it need not
 * last long. */
static void add_kill(const struct scenario *scenario, struct node_set nodes,
                     struct fitted_fault *fault) {
    uint64_t at = max_u64(SECOND, fault->duration.nanoseconds);
    uint64_t lasts = max_u64(4 * SECOND, 2 * scenario->cluster.node.request_timeout.nanoseconds) +
                     tradeoff_oldest_read(scenario, fault->during);
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (client_group_is_load(&scenario->groups[i]))
            at = max_u64(at, scenario->groups[i].start.nanoseconds);
    }
    at += SECOND;
    fault->turns[fault->turn_count] = (struct scenario_fault){
        .kind = FAULT_CRASH,
        .how = OUTAGE_KILL,
        .at = {at, at},
        .last = {lasts, lasts},
        .nodes = name_nodes(scenario, nodes, "", &fault->names[fault->turn_count])};
    fault->turn_count++;
    fault->duration.nanoseconds = at + lasts + SECOND;
    fault->exists = true;
}

static void fit_node_down(const struct scenario *scenario, const struct sites *sites,
                          struct fitted_fault *fault) {
    for (uint32_t i = 0; i < sites->count && i < TURNS_MAX; i++)
        add_kill(scenario, node_set_of(node_to_kill(scenario, sites->items[i].nodes)), fault);
    text_append(&fault->about, "one node is down");
}

static void fit_rack_down(const struct scenario *scenario, struct node_set rack,
                          struct fitted_fault *fault) {
    add_kill(scenario, rack, fault);
    append_place("rack", scenario->cluster.nodes[node_set_lowest(rack)].rack, &fault->about);
    text_append(&fault->about, " is down");
}

static void fit_datacentre_down(const struct scenario *scenario, const struct sites *sites,
                                struct fitted_fault *fault) {
    add_kill(scenario, sites->items[0].nodes, fault);
    fault->lost = sites->items[0].name;
    fault->refuge = sites->items[1].name;
    append_place("data centre", fault->lost, &fault->about);
    text_append(&fault->about, " is down");
    if (sites->items[0].has_clients)
        append_place(" and its clients use", fault->refuge, &fault->about);
}

/* Of those with clients, the second largest: the largest may keep a majority, and the smallest may
 * only break ties. */
static void cut_off_site(const struct scenario *scenario, const struct sites *sites,
                         struct fitted_fault *fault) {
    const struct site *site = &sites->items[1];
    uint32_t seen = 0;
    for (uint32_t i = 0; i < sites->count && seen < 2; i++) {
        site = sites->items[i].has_clients ? &sites->items[i] : site;
        seen += sites->items[i].has_clients;
    }
    struct node_set nodes = quorum_rule_centre(&scenario->cluster, node_set_lowest(site->nodes));
    fault->has_two_sides = seen == 2;
    fault->turns[0].groups[0] = name_nodes(scenario, nodes, "", &fault->names[0]);
    fault->turns[0].groups[1] = "rest";
    append_place("data centre", site->name, &fault->about);
    text_append(&fault->about, " is cut off");
}

static void cut_off_part(const struct scenario *scenario, struct node_set all, struct node_set rack,
                         struct fitted_fault *fault) {
    struct node_set part = rack;
    uint32_t count = node_set_count(all), kept = count - (count + 1) / 3;
    for (uint32_t i = 0, seen = 0; node_set_is_empty(rack) && node_set_next(all, &i); i++)
        node_set_put(&part, i, seen++ >= kept);
    const struct node_set near[] = {node_set_minus(all, part), part};
    const struct node_set sides[] = {
        node_set_minus(node_set_first(scenario->cluster.node_count), part), part};
    for (uint32_t i = 0; i < 2; i++) {
        (void)name_nodes(scenario, near[i], "", &fault->names[i]);
        fault->turns[0].groups[i] =
            name_nodes(scenario, sides[i], SIDE_GROUPS[i], &fault->names[2 + i]);
    }
    fault->has_two_sides = true;
    append_format(&fault->about, "%u of %u nodes %s cut off", node_set_count(part), count,
                  node_set_count(part) == 1 ? "is" : "are");
}

/* Most of it lies after the nodes have noticed it. The run goes on for as long after it heals. */
static void fit_partition(const struct scenario *scenario, const struct sites *sites,
                          struct node_set rack, struct fitted_fault *fault) {
    const struct node_config *node = &scenario->cluster.node;
    uint64_t noticed = node->suspect_after_min.nanoseconds + node->request_timeout.nanoseconds;
    uint64_t lasts =
        max_u64(12 * SECOND, 3 * noticed) + tradeoff_oldest_read(scenario, DURING_PARTITION);
    uint64_t at = 3 * SECOND;
    fault->turns[fault->turn_count++] = (struct scenario_fault){
        .kind = FAULT_PARTITION, .at = {at, at}, .last = {lasts, lasts}, .group_count = 2};
    fault->duration.nanoseconds = at + 2 * lasts;
    fault->exists = true;
    if (sites->count > 1)
        cut_off_site(scenario, sites, fault);
    else
        cut_off_part(scenario, sites->items[0].nodes, rack, fault);
}

void topology_fit(const struct scenario *scenario, struct fitted_fault faults[DURING_COUNT]) {
    struct sites sites = sites_find(scenario);
    CHECK(sites.count > 0);
    struct node_set rack = largest_rack(&scenario->cluster, &sites);
    const char *told = scenario->tradeoff.faults_mean;
    for (enum during during = 0; during < DURING_COUNT; during++)
        faults[during] = (struct fitted_fault){.during = during};
    fit_node_down(scenario, &sites, &faults[DURING_NODE_DOWN]);
    if (!node_set_is_empty(rack))
        fit_rack_down(scenario, rack, &faults[DURING_RACK_DOWN]);
    if (sites.count > 1)
        fit_datacentre_down(scenario, &sites, &faults[DURING_DATACENTRE_DOWN]);
    if (sites.count > 1 || node_set_count(sites.items[0].nodes) > 1)
        fit_partition(scenario, &sites, rack, &faults[DURING_PARTITION]);
    faults[DURING_OWN_FAULTS].exists = scenario->fault_count > 0;
    faults[DURING_OWN_FAULTS].duration = scenario->duration;
    append_one_line(&faults[DURING_OWN_FAULTS].about,
                    bytes_of_text(told != NULL ? told : "the scenario's faults last"));
    for (enum during during = 0; during < DURING_COUNT; during++)
        buffer_put_u8(&faults[during].about, 0);
    LIST_DEINIT(&sites);
}

void topology_deinit(struct fitted_fault faults[DURING_COUNT]) {
    for (enum during during = 0; during < DURING_COUNT; during++) {
        buffer_deinit(&faults[during].about);
        for (uint32_t i = 0; i < TURNS_MAX; i++)
            buffer_deinit(&faults[during].names[i]);
    }
}

bool topology_band(const struct scenario *scenario, const struct fitted_fault *fault,
                   uint32_t index, struct fault_band *band) {
    bool is_own = fault->during == DURING_OWN_FAULTS;
    if (index >= (is_own ? scenario->fault_count : fault->turn_count))
        return false;
    const struct scenario_fault *one = is_own ? &scenario->faults[index] : &fault->turns[index];
    bool repeats = one->kind != FAULT_RANDOM && one->every.low != 0;
    uint64_t end = fault->duration.nanoseconds;
    uint64_t until = one->last.high == 0 || repeats ? end : one->at.high + one->last.high;
    *band = (struct fault_band){(double)min_u64(one->at.low, end) / 1e9,
                                (double)min_u64(until, end) / 1e9};
    return true;
}

/* --- staging ---------------------------------------------------------------------------------- */

bool topology_replaces_clients(const struct fitted_fault *fault) {
    return fault->during == DURING_PARTITION && fault->names[1].size > 0;
}

static void move_clients(struct fitted_fault *fault, struct client_group *group) {
    for (uint32_t i = 0; i < group->datacentre_count; i++) {
        if (strcmp(group->datacentres[i], fault->lost) != 0)
            continue;
        group->datacentres = &fault->refuge;
        group->datacentre_count = 1;
        group->nodes = "all";
    }
}

/* A partition lasts too long to simulate a heavy load, so the clients only say where probes are. */
static void stage_partition(const struct fitted_fault *fault, struct scenario *copy) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < copy->group_count; i++) {
        struct client_group group = copy->groups[i];
        group.start = group.stop = fault->duration;
        group.is_stored = false;
        if (client_group_is_load(&group))
            copy->groups[count++] = group;
    }
    copy->group_count = count;
    copy->operation_count = 0;
    copy->world.free_until = (struct instant){0};
    if (!topology_replaces_clients(fault))
        return;
    copy->groups[1] = copy->groups[0];
    copy->group_count = 2;
    for (uint32_t side = 0; side < 2; side++) {
        struct client_group *group = &copy->groups[side];
        group->count = 1;
        group->nodes = (const char *)fault->names[side].data;
        (void)snprintf(group->name, sizeof group->name, "%s", SIDE_GROUPS[side]);
    }
}

void topology_stage(struct fitted_fault *fault, struct scenario *copy) {
    if (fault->during == DURING_OWN_FAULTS)
        return;
    for (struct client_group *group = copy->groups; group < copy->groups + copy->group_count;
         group++) {
        if (client_group_is_load(group))
            group->stop.nanoseconds =
                max_u64(scenario_stop_of(copy, group).nanoseconds, fault->duration.nanoseconds);
        if (fault->lost != NULL)
            move_clients(fault, group);
    }
    copy->faults = fault->turns;
    copy->fault_count = fault->turn_count;
    copy->duration = fault->duration;
    if (fault->during == DURING_PARTITION)
        stage_partition(fault, copy);
}

void topology_place_clients(struct scenario *scenario) {
    const struct centres *centres = &tradeoff_subject(scenario)->centres;
    for (uint32_t i = 0; i < scenario->group_count && centres->count > 0; i++) {
        struct client_group *group = &scenario->groups[i];
        uint32_t count = 0;
        for (uint32_t j = 0; j < group->datacentre_count; j++) {
            if (centres_n(centres, bytes_of_text(group->datacentres[j])) > 0)
                group->datacentres[count++] = group->datacentres[j];
        }
        group->datacentre_count = count;
    }
}
