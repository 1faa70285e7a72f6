/* What the injector does to links. */
#include "harness/faults/injector_internal.h"

/* Does it to each directed pair of an action's hosts. */
static void to_pairs(struct injector *injector, const struct action *action,
                     void (*act)(struct injector *injector, const struct action *action,
                                 uint32_t from, uint32_t to)) {
    for (uint32_t i = 0; i < injector->host_count; i++) {
        for (uint32_t j = 0; host_set_has(&action->from, i) && j < injector->host_count; j++) {
            if (i != j && host_set_has(&action->to, j))
                act(injector, action, i, j);
        }
    }
}

static void block(struct injector *injector, const struct action *action, uint32_t from,
                  uint32_t to) {
    *LIST_ADD(&injector->blocks) =
        (struct block){.fault = action->fault, .from = (uint16_t)from, .to = (uint16_t)to};
    world_link(injector->world, from, to)->blocked = true;
}

void injector_block(struct injector *injector, const struct action *action) {
    to_pairs(injector, action, block);
    world_links_changed(injector->world);
}

static bool is_held(const struct injector *injector, uint32_t from, uint32_t to) {
    for (uint32_t i = 0; i < injector->blocks.count; i++) {
        if (injector->blocks.items[i].from == from && injector->blocks.items[i].to == to)
            return true;
    }
    return false;
}

/* What one fault holds, or what any does. */
static void let_through(struct injector *injector, uint32_t fault, bool all) {
    uint32_t kept = 0, count = injector->blocks.count;
    struct block *blocks = injector->blocks.items;
    for (uint32_t i = 0; i < count; i++) {
        struct block held = blocks[i];
        if (all || held.fault == fault)
            world_link(injector->world, held.from, held.to)->blocked = false;
        else
            blocks[kept++] = held;
    }
    injector->blocks.count = kept;
    for (uint32_t i = 0; i < kept; i++)
        world_link(injector->world, blocks[i].from, blocks[i].to)->blocked = true;
    world_links_changed(injector->world);
}

void injector_unblock(struct injector *injector, const struct action *action) {
    let_through(injector, action->fault, false);
}

void injector_heal(struct injector *injector, const struct action *action) {
    (void)action;
    let_through(injector, 0, true);
}

/* The hosts that judge a run must hear everything, however bad the scenario's network is. */
static const struct link_settings GOOD_LINK = {
    .latency = {.kind = DISTRIBUTION_CONSTANT, .low = 100000}};

/* An administrator works beside a node, and so do its commands. */
static const struct link_settings SHORT_LINK = {
    .latency = {.kind = DISTRIBUTION_CONSTANT, .low = 20000}};

static bool is_administrator(const struct scenario *scenario, uint32_t host) {
    return host - scenario_first_administrator(scenario) < ADMINISTRATORS &&
           scenario_has_administrators(scenario);
}

/* Null: a client that stands nowhere. */
static const char *datacentre_of(const struct scenario *scenario, uint32_t host) {
    uint32_t nodes = scenario->cluster.node_count;
    return host < nodes ? scenario->cluster.nodes[host].datacentre
                        : scenario_datacentre_of(scenario, host - nodes);
}

/* A client is as far from other data centres as the first node of its own. */
static uint32_t node_beside(const struct scenario *scenario, uint32_t host) {
    uint32_t node = host < scenario->cluster.node_count ? host : 0;
    while (strcmp(scenario->cluster.nodes[node].datacentre, datacentre_of(scenario, host)) != 0)
        node++;
    return node;
}

const struct link_settings *injector_configured_link(const struct scenario *scenario, uint32_t from,
                                                     uint32_t to) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    uint32_t judges = cluster->node_count + scenario_client_count(scenario);
    if (from >= judges || to >= judges)
        return is_administrator(scenario, from > to ? from : to) ? &SHORT_LINK : &GOOD_LINK;
    if (scenario->measured_links != NULL && from < cluster->node_count && to < cluster->node_count)
        return &scenario->measured_links[from * cluster->node_count + to];
    const char *there = datacentre_of(scenario, from), *here = datacentre_of(scenario, to);
    if (scenario->measured_links != NULL && there != NULL && here != NULL &&
        strcmp(there, here) != 0)
        return &scenario->measured_links[node_beside(scenario, from) * cluster->node_count +
                                         node_beside(scenario, to)];
    const struct datacentre_link *link =
        there == NULL || here == NULL ? NULL : scenario_link_between(scenario, there, here);
    if (link == NULL)
        return &scenario->world.link;
    return strcmp(link->from, there) == 0 ? &link->link : &link->back;
}

void injector_set_link(struct injector *injector, uint32_t from, uint32_t to,
                       const struct link_settings *settings) {
    struct link_settings *link = world_link(injector->world, from, to);
    *link = *settings;
    link->blocked = is_held(injector, from, to);
    /* The clients' protocol has no checksum: a flipped bit would become their value, without a
     * fault of the engine. */
    uint32_t nodes = injector->scenario->cluster.node_count;
    if (from >= nodes || to >= nodes)
        link->flip_per_million = 0;
}

static void change_link(struct injector *injector, const struct action *action, uint32_t from,
                        uint32_t to) {
    injector_set_link(injector, from, to,
                      action->kind == ACT_LINK
                          ? &action->settings->link
                          : injector_configured_link(injector->scenario, from, to));
}

void injector_set_links(struct injector *injector, const struct action *action) {
    to_pairs(injector, action, change_link);
    world_links_changed(injector->world);
}

static void cut(struct injector *injector, const struct action *action, uint32_t from,
                uint32_t to) {
    (void)action;
    world_cut_links(injector->world, from, to);
}

void injector_cut(struct injector *injector, const struct action *action) {
    to_pairs(injector, action, cut);
}
