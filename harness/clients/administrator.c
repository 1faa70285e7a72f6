#include "harness/clients/administrator.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/peer_message.h"
#include "harness/clients/simulated_connection.h"
#include "harness/scenario/name_set.h"
#include "sim/world_traffic.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { AGAIN_MILLISECONDS = 100, PATIENCE_SECONDS = 15, WEIGHT_DRAWN_MAX = 6, UPGRADE_TRIES = 10 };
enum { REPEAT_MILLISECONDS = 500 };

enum administrator_state {
    AWAY,
    READING_MAP,
    ENDING_PLAN,
    STAGING,
    COMMITTING, /* or whatever else is the last proposal of an order */
    REPEATING,
    FORCING
};

struct administrator {
    const struct scenario *scenario;
    struct world *world;
    struct prng prng;
    uint64_t links_made;
    enum administrator_state state;
    struct simulated_connection connection;
    struct instant due;
    struct cluster_map *next; /* that is being proposed */
    LIST_OF(struct order) orders;
    uint32_t done;
    struct buffer refusal; /* the last one of the present order */
    struct roll *roll;
    struct administrator_view view;
    uint32_t asked;                  /* the node of the connection */
    struct instant repeat_at;        /* before that, it repeats no removal */
    struct scenario_cluster changed; /* see administrator_last_keyspaces() */
};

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
    uint32_t host = scenario_host_count(scenario) - ADMINISTRATORS + number;
    world_stream(world, host, "administrator", &administrator->prng);
    return administrator;
}

void administrator_destroy(struct administrator *administrator) {
    if (administrator == NULL)
        return;
    connection_deinit(&administrator->connection);
    buffer_deinit(&administrator->refusal);
    cluster_map_destroy(administrator->next);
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

/* `map` is the one that has what the present order asked for, or one that refuses it for good. */
static void note_done(struct administrator *administrator, const struct cluster_map *map) {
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

static void wait_until(struct administrator *administrator, struct instant now,
                       uint64_t milliseconds) {
    administrator->due = instant_after(now, duration_of_milliseconds(milliseconds));
}

static void begin_anew(struct administrator *administrator, struct instant now,
                       struct effects *effects) {
    connection_hang_up(&administrator->connection, effects);
    administrator->state = AWAY;
    wait_until(administrator, now, AGAIN_MILLISECONDS);
}

/* An operator knows which machines are off, and does not wait for one to answer. */
static void connect_to_any(struct administrator *administrator, struct instant now,
                           struct effects *effects) {
    const struct scenario_cluster *cluster = &administrator->scenario->cluster;
    uint32_t node = prng_below(&administrator->prng, cluster->node_count);
    if (!world_host_has_power(administrator->world, node)) {
        wait_until(administrator, now, AGAIN_MILLISECONDS);
        return;
    }
    wait_until(administrator, now, PATIENCE_SECONDS * 1000);
    administrator->state = READING_MAP;
    administrator->asked = node;
    connection_dial(&administrator->connection, &administrator->links_made,
                    bytes_of_text(cluster->nodes[node].name), effects);
}

static void propose(struct administrator *administrator, struct cluster_map *next,
                    struct effects *effects) {
    cluster_map_destroy(administrator->next);
    administrator->next = next;
    roll_note_asked_for(administrator->roll, next);
    struct bytes words[] = {bytes_of_text("DMAP"), bytes_of_text("PROPOSE"),
                            cluster_map_bytes(next)};
    connection_ask(&administrator->connection, words, 3, effects);
}

/* As the scenario has it, but for a weight that was drawn. */
static struct map_change change_of(const struct scenario *scenario, const struct order *order,
                                   struct buffer *addresses) {
    if (order->kind == MAP_KEYSPACE)
        return (struct map_change){.kind = MAP_KEYSPACE,
                                   .keyspace = order->cluster->keyspaces[order->keyspace]};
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

static struct cluster_map *commit(const struct administrator *administrator,
                                  const struct cluster_map *map) {
    struct buffer problem = {0};
    const struct administrator_view *view = &administrator->view;
    struct cluster_map *next = view->commit(view->context, administrator->asked, map, &problem);
    buffer_deinit(&problem);
    return next;
}

/* What was staged by another one, or before an answer got lost. A plan that has become impossible
 * would stand in the way for ever. */
static struct cluster_map *end_plan(const struct administrator *administrator,
                                    const struct cluster_map *map) {
    struct buffer problem = {0};
    struct cluster_map *next = commit(administrator, map);
    if (next == NULL)
        next = cluster_map_cancel(map, &problem);
    buffer_deinit(&problem);
    return next;
}

/* What the present order makes of the map; null when it cannot be carried out now. An order that
 * the rules refuse has been carried out before its answer got lost, or never can be; but a node
 * that lags behind shows an old map, which refuses for reasons of its own. */
static struct cluster_map *stage(struct administrator *administrator, struct bytes bytes) {
    struct order *order = &administrator->orders.items[administrator->done];
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &problem), *next = NULL;
    struct buffer addresses = {0};
    struct map_change change = change_of(administrator->scenario, order, &addresses);
    CHECK(map != NULL);
    if (order->kind == MAP_KEYSPACE && repeats_plain_n(administrator, order))
        take_kept_centres(map, &change.keyspace);
    const struct map_contents *now = cluster_map_contents(map);
    bool ends_plan = now->staged_count > 0 && !order->only_plans;
    administrator->state = ends_plan ? ENDING_PLAN : order->only_plans ? COMMITTING : STAGING;
    if (!now->is_joint || order->kind == MAP_GIVE_UP)
        next = ends_plan ? end_plan(administrator, map) : cluster_map_stage(map, &change, &problem);
    if (problem.size > 0 && roll_is_current(administrator->roll, map)) {
        order->is_refused = order->kind == MAP_KEYSPACE && !has_copies(map, order);
        note_done(administrator, map);
    }
    cluster_map_destroy(map);
    buffer_deinit(&addresses);
    buffer_deinit(&problem);
    return next;
}

/* The map that raises the version; null when the order has ended, or must wait. */
static struct cluster_map *upgrade(struct administrator *administrator, struct bytes bytes) {
    struct order *order = &administrator->orders.items[administrator->done];
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &problem), *next = NULL;
    CHECK(map != NULL);
    struct bytes keep_dw[NODE_KEYSPACES_MAX];
    uint32_t keep_count = scenario_name_caches(administrator->scenario, keep_dw);
    if (--order->upgrade_tries > 0)
        next = cluster_map_upgrade(map, PEER_PROTOCOL_VERSION, keep_dw, keep_count, &problem);
    bool must_wait = order->upgrade_tries > 0 && cluster_map_contents(map)->is_joint &&
                     cluster_map_protocol(map) < PEER_PROTOCOL_VERSION;
    if (next == NULL && !must_wait)
        note_done(administrator, map);
    administrator->state = COMMITTING;
    cluster_map_destroy(map);
    buffer_deinit(&problem);
    return next;
}

/* No order can be carried out while the map is stuck. */
static struct cluster_map *force(struct administrator *administrator, struct bytes bytes) {
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &problem);
    CHECK(map != NULL);
    struct cluster_map *next = roll_force(administrator->roll, map);
    administrator->state = FORCING;
    cluster_map_destroy(map);
    return next;
}

static bool wants_to_repeat(const struct administrator *administrator, struct instant now) {
    return instant_reached(now, administrator->repeat_at) &&
           administrator->view.has_lost_patience(administrator->view.context);
}

/* Null when nobody can be given up. A plan that is under way gives them up by its own commit. */
static struct cluster_map *repeat_removal(struct administrator *administrator, struct bytes bytes,
                                          struct instant now) {
    struct buffer problem = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &problem), *next = NULL;
    CHECK(map != NULL);
    if (cluster_map_contents(map)->staged_count == 0)
        next = commit(administrator, map);
    administrator->repeat_at = instant_after(now, duration_of_milliseconds(REPEAT_MILLISECONDS));
    administrator->state = REPEATING;
    cluster_map_destroy(map);
    return next;
}

static void take_reply(struct administrator *administrator, const struct reply *reply,
                       struct instant now, struct effects *effects) {
    struct cluster_map *next = NULL;
    bool is_map = administrator->state == READING_MAP && reply->kind == REPLY_BULK;
    bool is_agreed = administrator->state != READING_MAP && reply->kind == REPLY_STATUS;
    if (is_map && roll_is_stuck(administrator->roll))
        next = force(administrator, reply->text);
    else if (is_map && wants_to_repeat(administrator, now))
        next = repeat_removal(administrator, reply->text, now);
    else if (is_map && !administrator_is_done(administrator))
        next = administrator->orders.items[administrator->done].upgrade_tries > 0
                   ? upgrade(administrator, reply->text)
                   : stage(administrator, reply->text);
    else if (is_agreed && administrator->state == STAGING)
        next = commit(administrator, administrator->next);
    if (next != NULL) {
        administrator->state = is_map ? administrator->state : COMMITTING;
        wait_until(administrator, now, PATIENCE_SECONDS * 1000);
        propose(administrator, next, effects);
        return;
    }
    if (is_agreed && !is_map && administrator->state == COMMITTING)
        note_done(administrator, administrator->next);
    begin_anew(administrator, now, effects);
}

static void take_bytes(struct administrator *administrator, struct instant now,
                       struct effects *effects) {
    struct reply_reader reader = {0};
    struct reply reply;
    if (connection_next_reply(&administrator->connection, &reader.bytes) == REPLY_CUT ||
        reply_next(&reader, &reply) != REPLY_WHOLE)
        return;
    if (reply.kind == REPLY_ERROR) {
        buffer_clear(&administrator->refusal);
        buffer_append(&administrator->refusal, reply.text);
    }
    take_reply(administrator, &reply, now, effects);
}

/* Other orders may wait for a member that is lost. One that was replaced need not be given up. */
static void put_losses_first(struct administrator *administrator) {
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
    put_losses_first(administrator);
    if (administrator_is_done(administrator))
        return NULL;
    const struct order *order = &administrator->orders.items[administrator->done];
    struct cluster_map *next = order->upgrade_tries > 0
                                   ? upgrade(administrator, cluster_map_bytes(map))
                                   : stage(administrator, cluster_map_bytes(map));
    bool is_due = next != NULL;
    cluster_map_destroy(next);
    return is_due ? order : NULL;
}

void administrator_hear(struct administrator *administrator, bool is_done, struct bytes refusal) {
    administrator->done += is_done;
    buffer_clear(&administrator->refusal);
    if (!is_done)
        buffer_append(&administrator->refusal, refusal);
}

static void on_time(struct administrator *administrator, struct instant now,
                    struct effects *effects) {
    if (!instant_reached(now, administrator->due))
        return;
    if (administrator->state == AWAY)
        put_losses_first(administrator);
    if (administrator->state == AWAY && administrator_is_done(administrator) &&
        !roll_is_stuck(administrator->roll) && !wants_to_repeat(administrator, now)) {
        wait_until(administrator, now, AGAIN_MILLISECONDS);
        return;
    }
    if (administrator->state != AWAY) {
        begin_anew(administrator, now, effects);
        return;
    }
    connect_to_any(administrator, now, effects);
}

static void administrator_step(void *instance, const struct event *event, struct effects *effects) {
    struct administrator *administrator = instance;
    enum connection_news news = connection_hear(&administrator->connection, event);
    struct bytes word = bytes_of_text("DMAP");
    effects_clear(effects);
    if (event->kind == EVENT_TIMEOUT || event->kind == EVENT_START)
        on_time(administrator, event->now, effects);
    else if (news == CONNECTION_OPENED)
        connection_ask(&administrator->connection, &word, 1, effects);
    else if (news == CONNECTION_BYTES)
        take_bytes(administrator, event->now, effects);
    else if (news == CONNECTION_CLOSED)
        begin_anew(administrator, event->now, effects);
}

static struct instant administrator_deadline(const void *instance) {
    const struct administrator *administrator = instance;
    return administrator->due;
}

struct program administrator_program(struct administrator *administrator) {
    return lasting_program(administrator, administrator_step, administrator_deadline);
}
