#include "harness/clients/administrator_internal.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/peer_message.h"
#include "harness/scenario/name_set.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { WEIGHT_DRAWN_MAX = 6, UPGRADE_TRIES = 10 };

struct administrator *administrator_create(const struct scenario *scenario, struct world *world,
                                           struct roll *roll, struct administrator_view view,
                                           uint32_t number) {
    struct administrator *administrator = calloc(1, sizeof *administrator);
    CHECK(administrator != NULL);
    administrator->scenario = scenario;
    administrator->world = world;
    administrator->roll = roll;
    administrator->view = view;
    administrator->repeat_at = number == 0 ? (struct instant){0} : INSTANT_NEVER;
    uint32_t host = scenario_first_administrator(scenario) + number;
    world_stream(world, host, "administrator", &administrator->prng);
    struct tool_watch watch = {administrator, administrator_hear_exchange, administrator_is_killed,
                               administrator_finds_serving};
    administrator->tool = simulated_tool_create(
        &(struct tool_setup){scenario, world, number, &administrator->links_made, watch});
    return administrator;
}

void administrator_destroy(struct administrator *administrator) {
    if (administrator == NULL)
        return;
    simulated_tool_destroy(administrator->tool);
    buffer_deinit(&administrator->refusal);
    LIST_DEINIT(&administrator->orders);
    free(administrator);
}

void administrator_ask(struct administrator *administrator, enum map_change_kind kind,
                       uint32_t node) {
    uint32_t weight = (uint32_t)prng_between(&administrator->prng, 1, WEIGHT_DRAWN_MAX);
    *LIST_ADD(&administrator->orders) =
        (struct order){.kind = kind, .node = node, .weight = weight};
}

void administrator_ask_to_plan(struct administrator *administrator, enum map_change_kind kind,
                               uint32_t node) {
    *LIST_ADD(&administrator->orders) =
        (struct order){.kind = kind, .node = node, .only_plans = true};
}

void administrator_ask_replace(struct administrator *administrator, uint32_t old,
                               uint32_t newcomer) {
    *LIST_ADD(&administrator->orders) =
        (struct order){.kind = MAP_REPLACE, .node = newcomer, .replaced = old};
}

void administrator_ask_place(struct administrator *administrator, uint32_t node,
                             uint32_t neighbour) {
    const char *rack = administrator->scenario->cluster.nodes[neighbour].rack;
    *LIST_ADD(&administrator->orders) =
        (struct order){.kind = MAP_PLACE, .node = node, .rack = rack};
}

void administrator_ask_upgrade(struct administrator *administrator) {
    *LIST_ADD(&administrator->orders) = (struct order){.upgrade_tries = UPGRADE_TRIES};
}

void administrator_ask_keyspaces(struct administrator *administrator,
                                 const struct scenario_cluster *cluster) {
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++)
        *LIST_ADD(&administrator->orders) =
            (struct order){.kind = MAP_KEYSPACE, .cluster = cluster, .keyspace = i};
}

static void put_keyspace(struct scenario_cluster *cluster, const struct keyspace_config *keyspace) {
    uint32_t i = 0;
    while (i < cluster->node.keyspace_count &&
           keyspace_compare(&cluster->keyspaces[i], keyspace) != 0)
        i++;
    if (i == NODE_KEYSPACES_MAX)
        return; /* the map has refused it */
    cluster->keyspaces[i] = *keyspace;
    cluster->node.keyspace_count += i == cluster->node.keyspace_count;
}

/* Whether the keyspace has, or is getting, the copies that the order asks for. */
static bool has_copies(const struct cluster_map *map, const struct order *order) {
    struct keyspace_config wished = order->cluster->keyspaces[order->keyspace];
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(cluster_map_contents(map), &count);
    const struct keyspace_config *found = map_keyspace_at(targets, count, keyspace_scope(&wished));
    return keyspace_compare(found, &wished) == 0 && found->n == wished.n &&
           centres_equal(&found->centres, &wished.centres);
}

/* False when the keyspace names no data centre that was given up. How many replicas the heir gets
 * depends on its hosts at that time, so only the map tells. */
static bool drop_lost_centres(const struct administrator *administrator,
                              const struct cluster_map *map, struct keyspace_config *keyspace) {
    if (map == NULL)
        return false;
    uint32_t count;
    const struct keyspace_config *all = map_target_keyspaces(cluster_map_contents(map), &count);
    const struct keyspace_config *found = map_keyspace_at(all, count, keyspace_scope(keyspace));
    struct centres left = {0};
    for (uint32_t i = 0; i < keyspace->centres.count; i++) {
        struct bytes name = keyspace->centres.list[i].name;
        bool is_rebuilt = centres_n(&found->centres, name) > 0;
        if (is_rebuilt || !roll_has_forced_out(administrator->roll, name))
            left.list[left.count++] = keyspace->centres.list[i];
    }
    if (left.count == keyspace->centres.count)
        return false;
    if (left.count == 0) {
        uint32_t heir = roll_heir(administrator->roll);
        left.list[left.count++] = (struct centre){
            bytes_of_text(administrator->scenario->cluster.nodes[heir].datacentre), found->n};
    }
    keyspace_config_shrink(keyspace, &left);
    return true;
}

/* A commit keeps a plain `n` where it is by naming its data centres. An operator who then sets
 * that `n` again, or other settings, leaves them named. */
static void take_kept_centres(const struct cluster_map *map, struct keyspace_config *keyspace) {
    uint32_t count;
    const struct keyspace_config *all = map_target_keyspaces(cluster_map_contents(map), &count);
    const struct keyspace_config *found = map_keyspace_at(all, count, keyspace_scope(keyspace));
    if (keyspace->centres.count == 0 && found->centres.count > 0)
        keyspace_config_shrink(keyspace, &found->centres);
}

static const struct keyspace_config *find_keyspace(const struct scenario_cluster *cluster,
                                                   const struct keyspace_config *wanted) {
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        if (keyspace_compare(&cluster->keyspaces[i], wanted) == 0)
            return &cluster->keyspaces[i];
    }
    return NULL;
}

/* Whether the order has the plain `n` that was last asked for. */
static bool repeats_plain_n(const struct administrator *administrator, const struct order *order) {
    const struct keyspace_config *wished = &order->cluster->keyspaces[order->keyspace];
    const struct keyspace_config *last = find_keyspace(&administrator->scenario->cluster, wished);
    for (const struct order *earlier = administrator->orders.items; earlier < order; earlier++) {
        if (earlier->cluster != NULL && !earlier->is_refused &&
            keyspace_compare(&earlier->cluster->keyspaces[earlier->keyspace], wished) == 0)
            last = &earlier->cluster->keyspaces[earlier->keyspace];
    }
    return last != NULL && last->centres.count == 0 && wished->centres.count == 0 &&
           last->n == wished->n;
}

/* An emptied node may have refused an order by its first map, after it was carried out. */
const struct scenario_cluster *administrator_last_keyspaces(struct administrator *administrator,
                                                            const struct cluster_map *map) {
    struct scenario_cluster *changed = &administrator->changed;
    bool is_changed = false;
    *changed = administrator->scenario->cluster;
    changed->node.keyspaces = changed->keyspaces;
    for (uint32_t i = 0; i < administrator->done; i++) {
        const struct order *order = &administrator->orders.items[i];
        if (order->cluster == NULL ||
            (order->is_refused && (map == NULL || !has_copies(map, order))))
            continue;
        put_keyspace(changed, &order->cluster->keyspaces[order->keyspace]);
        is_changed = true;
    }
    for (uint32_t i = 0; i < changed->node.keyspace_count; i++) {
        is_changed |= drop_lost_centres(administrator, map, &changed->keyspaces[i]);
        if (is_changed && map != NULL)
            take_kept_centres(map, &changed->keyspaces[i]);
    }
    return is_changed ? changed : NULL;
}

void administrator_note_done(struct administrator *administrator, const struct cluster_map *map) {
    const struct order *order = &administrator->orders.items[administrator->done++];
    if (order->kind == MAP_REPLACE)
        roll_note(administrator->roll, MAP_REMOVE, order->replaced, map);
    roll_note(administrator->roll, order->kind == MAP_REPLACE ? MAP_ADD : order->kind, order->node,
              map);
    buffer_clear(&administrator->refusal);
}

bool administrator_is_done(const struct administrator *administrator) {
    return administrator->done == administrator->orders.count;
}

void administrator_describe(const struct administrator *administrator, struct buffer *to) {
    static const char *const WISHES[] = {[MAP_ADD] = "to add ",
                                         [MAP_REMOVE] = "to remove ",
                                         [MAP_REPLACE] = "to replace a node by ",
                                         [MAP_WEIGHT] = "for another weight of ",
                                         [MAP_PLACE] = "for another place of ",
                                         [MAP_KEYSPACE] = "for other promises of keyspaces",
                                         [MAP_GIVE_UP] = "to give up "};
    const struct order *order = &administrator->orders.items[administrator->done];
    bool upgrades = order->upgrade_tries > 0;
    text_append(to, upgrades ? "to raise the cluster's version" : WISHES[order->kind]);
    if (!upgrades && order->kind != MAP_KEYSPACE)
        text_append(to, administrator->scenario->cluster.nodes[order->node].name);
    if (administrator->refusal.size > 0)
        text_append(to, ", and was told last: ");
    buffer_append(to, buffer_bytes(&administrator->refusal));
}

/* As the scenario has it, but for a weight that was drawn. */
static struct map_change change_of(const struct scenario *scenario, const struct order *order,
                                   struct buffer *addresses) {
    const struct scenario_node *node = &scenario->cluster.nodes[order->node];
    char address[SCENARIO_NAME_MAX + 8], client_address[SCENARIO_NAME_MAX + 8];
    snprintf(address, sizeof address, "%s:8000", node->name);
    snprintf(client_address, sizeof client_address, "%s:7000", node->name);
    buffer_append(addresses, bytes_of_text(address));
    buffer_append(addresses, bytes_of_text(client_address));
    struct bytes both = buffer_bytes(addresses);
    struct bytes name = bytes_of_text(node->name);
    return (struct map_change){
        .kind = order->kind,
        .name = order->kind == MAP_REPLACE
                    ? bytes_of_text(scenario->cluster.nodes[order->replaced].name)
                    : name,
        .member = {.name = name,
                   .address = bytes_of(both.data, strlen(address)),
                   .client_address = bytes_of(both.data + strlen(address), strlen(client_address)),
                   .host = bytes_of_text(node->host),
                   .rack = bytes_of_text(order->rack != NULL ? order->rack : node->rack),
                   .datacentre = bytes_of_text(node->datacentre),
                   .weight = order->kind == MAP_ADD || order->kind == MAP_REPLACE ? node->weight
                                                                                  : order->weight}};
}

struct cluster_map *administrator_plan_to_add(const struct scenario *scenario,
                                              const struct cluster_map *map, uint32_t node) {
    struct buffer addresses = {0}, problem = {0};
    struct map_change change =
        change_of(scenario, &(struct order){.kind = MAP_ADD, .node = node}, &addresses);
    struct cluster_map *next = cluster_map_stage(map, &change, &problem);
    buffer_deinit(&addresses);
    buffer_deinit(&problem);
    return next;
}

/* The keyspace that the order asks for. */
static struct keyspace_config wish_of(const struct administrator *administrator,
                                      const struct order *order, const struct cluster_map *map) {
    struct keyspace_config keyspace = order->cluster->keyspaces[order->keyspace];
    if (repeats_plain_n(administrator, order))
        take_kept_centres(map, &keyspace);
    return keyspace;
}

/* The command finds a keyspace by its name, and a scenario by its prefix. */
void administrator_spell_keyspace(const struct administrator *administrator,
                                  const struct order *order, const struct cluster_map *map,
                                  struct word_list *words) {
    struct keyspace_config wish = wish_of(administrator, order, map);
    uint32_t count;
    const struct keyspace_config *all = map_target_keyspaces(cluster_map_contents(map), &count);
    const struct keyspace_config *present = map_keyspace_at(all, count, keyspace_scope(&wish));
    struct buffer setting = {0};
    word_list_add(words, keyspace_compare(present, &wish) == 0 ? present->name : wish.name);
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        buffer_clear(&setting);
        text_append(&setting, KEYSPACE_TABLE.rows[i].key);
        text_append(&setting, "=");
        keyspace_append_value(&setting, &KEYSPACE_TABLE.rows[i], &wish);
        word_list_add(words, buffer_bytes(&setting));
    }
    buffer_deinit(&setting);
}

static bool is_in_force(const struct cluster_map *map, const struct map_change *change) {
    const struct map_contents *now = cluster_map_contents(map);
    if (change->kind == MAP_KEYSPACE) {
        uint32_t count;
        const struct keyspace_config *all = map_target_keyspaces(now, &count);
        const struct keyspace_config *found =
            map_keyspace_at(all, count, keyspace_scope(&change->keyspace));
        return keyspace_compare(found, &change->keyspace) == 0 &&
               keyspace_configs_are_equal(found, &change->keyspace);
    }
    uint16_t place = cluster_map_find(map, hash64(change->name));
    if (change->kind == MAP_PLACE && place != MAP_MEMBER_NONE)
        return bytes_equal(now->members[place].rack, change->member.rack);
    return change->kind == MAP_WEIGHT && place != MAP_MEMBER_NONE &&
           now->members[place].weight == change->member.weight;
}

static struct map_change present_change(const struct administrator *administrator,
                                        const struct cluster_map *map, struct buffer *addresses) {
    const struct order *order = &administrator->orders.items[administrator->done];
    if (order->kind != MAP_KEYSPACE)
        return change_of(administrator->scenario, order, addresses);
    return (struct map_change){.kind = MAP_KEYSPACE,
                               .keyspace = wish_of(administrator, order, map)};
}

bool administrator_order_is_in_force(const struct administrator *administrator,
                                     const struct cluster_map *map) {
    struct buffer addresses = {0};
    struct map_change change = present_change(administrator, map, &addresses);
    bool is = is_in_force(map, &change);
    buffer_deinit(&addresses);
    return is;
}

struct cluster_map *administrator_stage_order(const struct cluster_map *map,
                                              const void *administrator, struct buffer *problem) {
    struct buffer addresses = {0};
    struct map_change change = present_change(administrator, map, &addresses);
    struct cluster_map *next = cluster_map_stage(map, &change, problem);
    buffer_deinit(&addresses);
    return next;
}

static bool stands_at_least(const struct cluster_map *map, struct bytes name,
                            enum member_standing standing) {
    uint16_t place = cluster_map_find(map, hash64(name));
    if (place == MAP_MEMBER_NONE)
        return cluster_map_is_banned(map, hash64(name));
    return cluster_map_contents(map)->members[place].standing >= standing;
}

/* Another administrator may have changed or removed the newcomer since. */
static bool has_come(const struct cluster_map *map, const struct map_member *newcomer) {
    uint16_t place = cluster_map_find(map, hash64(newcomer->name));
    if (place == MAP_MEMBER_NONE)
        return false;
    const struct map_member *member = &cluster_map_contents(map)->members[place];
    return !map_member_leaves(member) && member->weight == newcomer->weight &&
           bytes_equal(member->rack, newcomer->rack);
}

/* Whether the map has the present order's change of members. */
static bool is_carried_out(const struct administrator *administrator,
                           const struct cluster_map *map) {
    struct buffer addresses = {0};
    struct map_change change = present_change(administrator, map, &addresses);
    bool brings = change.kind == MAP_ADD || change.kind == MAP_REPLACE;
    bool removes = change.kind == MAP_REMOVE || change.kind == MAP_REPLACE;
    bool is = change.kind == MAP_GIVE_UP
                  ? stands_at_least(map, change.name, STANDING_LOST)
                  : (brings || removes) && (!brings || has_come(map, &change.member)) &&
                        (!removes || stands_at_least(map, change.name, STANDING_LEAVING));
    buffer_deinit(&addresses);
    return is;
}

/* An operator repeats a command until it succeeds, also after its commit. Any other order that the
 * rules refuse never can be carried out. But a node that lags behind shows an old map, which
 * refuses for reasons of its own. */
static bool change_is_due(struct administrator *administrator, const struct cluster_map *map) {
    struct order *order = &administrator->orders.items[administrator->done];
    const struct map_contents *now = cluster_map_contents(map);
    if (now->is_joint && order->kind != MAP_GIVE_UP)
        return false;
    if (now->staged_count > 0 && !order->only_plans)
        return true;
    struct buffer problem = {0};
    struct cluster_map *next = administrator_stage_order(map, administrator, &problem);
    bool is_due = next != NULL || (order->was_typed && roll_is_current(administrator->roll, map) &&
                                   is_carried_out(administrator, map));
    if (!is_due && roll_is_current(administrator->roll, map)) {
        order->is_refused = order->kind == MAP_KEYSPACE && !has_copies(map, order);
        administrator_note_done(administrator, map);
    }
    cluster_map_destroy(next);
    buffer_deinit(&problem);
    return is_due;
}

static bool upgrade_is_due(struct administrator *administrator, const struct cluster_map *map) {
    struct order *order = &administrator->orders.items[administrator->done];
    if (--order->upgrade_tries > 0 && cluster_map_protocol(map) < PEER_PROTOCOL_VERSION)
        return !cluster_map_contents(map)->is_joint;
    administrator_note_done(administrator, map);
    return false;
}

void administrator_put_losses_first(struct administrator *administrator) {
    struct order *orders = administrator->orders.items;
    for (uint32_t i = administrator->done; i < administrator->orders.count; i++) {
        if (orders[i].kind != MAP_GIVE_UP || !roll_has_lost(administrator->roll, orders[i].node))
            continue;
        struct order urgent = orders[i];
        memmove(orders + administrator->done + 1, orders + administrator->done,
                (i - administrator->done) * sizeof *orders);
        orders[administrator->done] = urgent;
        return;
    }
    while (!administrator_is_done(administrator) && orders[administrator->done].kind == MAP_GIVE_UP)
        administrator->done++;
}

const struct order *administrator_next_order(struct administrator *administrator,
                                             const struct cluster_map *map) {
    administrator_put_losses_first(administrator);
    if (administrator_is_done(administrator))
        return NULL;
    const struct order *order = &administrator->orders.items[administrator->done];
    bool is_due = (order->upgrade_tries > 0 ? upgrade_is_due : change_is_due)(administrator, map);
    return is_due ? order : NULL;
}

void administrator_hear(struct administrator *administrator, bool is_done, struct bytes refusal) {
    administrator->done += is_done;
    buffer_clear(&administrator->refusal);
    if (!is_done)
        buffer_append(&administrator->refusal, refusal);
}
