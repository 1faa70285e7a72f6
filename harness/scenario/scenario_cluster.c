#include "engine/base/min_max.h"
#include "engine/cluster/map/cluster_map.h"
#include "engine/cluster/peer_message.h"
#include "engine/node/core/limits_fit.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_names.h"
#include "sim/disk/file_image.h"

#include <stdio.h>
#include <stdlib.h>

enum { VNODES_MIN = 16, PARTITIONS_PER_NODE = 4 };

static uint32_t default_partitions(const struct scenario *scenario) {
    uint32_t nodes = scenario->cluster.node_count;
    uint32_t partitions = scenario_default_node()->partition_count;
    while (nodes > SCENARIO_NODES_FEW && partitions < PARTITIONS_PER_NODE * nodes)
        partitions *= 2;
    return partitions;
}

/* More tokens cannot even out a ring of few partitions, so they shrink with the partitions. */
static uint32_t default_vnodes(const struct scenario *scenario) {
    const struct node_config *real = scenario_default_node();
    uint32_t partitions = min_u32(scenario->cluster.node.partition_count, real->partition_count);
    return max_u32(VNODES_MIN, real->vnodes * partitions / real->partition_count);
}

bool scenario_has_old_program(const struct scenario *scenario) {
    bool has = false;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        has |= scenario->cluster.nodes[i].old_program;
    return has;
}

uint32_t scenario_name_caches(const struct scenario *scenario,
                              struct bytes names[NODE_KEYSPACES_MAX]) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->cluster.node.keyspace_count; i++) {
        const struct keyspace_config *keyspace = &scenario->cluster.keyspaces[i];
        if (keyspace->dw == 0 && !keyspace->omits_dw && !keyspace->strict)
            names[count++] = keyspace->name;
    }
    return count;
}

/* A cluster of release 0.9 may have keyspaces that contradict their `strict`. */
static bool checks_strict(const struct scenario *scenario) {
    const struct cluster_file *file = scenario->file->cluster;
    return !scenario_has_old_program(scenario) &&
           (file == NULL || file->checks_strict == NULL || *file->checks_strict);
}

/* The path must name the keyspace: loader_enter() was called. */
static void load_keyspace(struct loader *loader, const struct keyspace_texts *texts,
                          struct keyspace_config *to) {
    struct setting_problem problem = {0};
    if (!keyspace_config_read(to, texts, &problem) || !keyspace_prefix_is_plain(to, &problem) ||
        (checks_strict(loader->scenario) && !keyspace_strict_is_sound(to, &problem)))
        loader_refuse_setting(loader, &problem);
}

/* Keyspaces that are named take the place of all but the default one. */
static void load_keyspaces(struct loader *loader, const char *path,
                           const struct cluster_file *file) {
    struct scenario_cluster *cluster = &loader->scenario->cluster;
    uint32_t count = 1;
    loader_enter(loader, "%s.keyspace", path);
    if (file->keyspace != NULL) {
        if (file->keyspace->prefix != NULL && file->keyspace->prefix[0] != 0)
            loader_refuse(loader, "prefix", "the default keyspace has none: use keyspaces");
        load_keyspace(loader, file->keyspace, &cluster->keyspaces[0]);
        if (cluster->keyspaces[0].database != SCOPE_ALL_DATABASES)
            loader_refuse(loader, "database", "the default keyspace has all: use keyspaces");
    }
    for (uint32_t i = 0; i < file->keyspaces_count; i++) {
        loader_enter(loader, "%s.keyspaces[%u]", path, i);
        if (count == NODE_KEYSPACES_MAX) {
            loader_refuse(loader, "", "there are more than %d keyspaces", NODE_KEYSPACES_MAX);
            break;
        }
        cluster->keyspaces[count] = keyspace_config_default();
        load_keyspace(loader, &file->keyspaces[i], &cluster->keyspaces[count]);
        if (keyspace_is_default(&cluster->keyspaces[count++]))
            loader_refuse(loader, "", "needs a prefix: the default keyspace is cluster.keyspace");
    }
    if (file->keyspaces_count > 0)
        cluster->node.keyspace_count = count;
    bool is_old = scenario_has_old_program(loader->scenario);
    for (uint32_t i = 0; is_old && i < cluster->node.keyspace_count; i++)
        cluster->keyspaces[i] = keyspace_config_of_old_cluster(&cluster->keyspaces[i]);
}

void loader_work_cost(struct loader *loader, const struct work_cost_file *file,
                      struct work_cost *to) {
    uint64_t most = duration_of_seconds(1).nanoseconds;
    if (file == NULL)
        return;
    /* A price that the file gives is that of all bytes. The probe has seen only a client's. */
    const struct measured_file *measured = loader->scenario->file->measured;
    if (file->kibibyte != NULL && (measured == NULL || file != measured->work_cost))
        to->stored_kibibyte = to->peer_kibibyte = (struct duration){0};
    loader_duration(loader, "work_cost.entry", file->entry, &to->entry);
    loader_duration(loader, "work_cost.kibibyte", file->kibibyte, &to->kibibyte);
    loader_duration(loader, "work_cost.socket", file->socket, &to->socket);
    loader_duration(loader, "work_cost.stored_kibibyte", file->stored_kibibyte,
                    &to->stored_kibibyte);
    loader_duration(loader, "work_cost.peer_kibibyte", file->peer_kibibyte, &to->peer_kibibyte);
    if (to->entry.nanoseconds > most || to->kibibyte.nanoseconds > most ||
        to->socket.nanoseconds > most || to->stored_kibibyte.nanoseconds > most ||
        to->peer_kibibyte.nanoseconds > most)
        loader_refuse(loader, "work_cost", "is above 1s");
}

static void apply_node_settings(struct loader *loader, const struct node_settings_file *file,
                                struct scenario_node *node) {
    if (file->datacentre != NULL)
        node->datacentre = file->datacentre;
    if (file->rack != NULL)
        node->rack = file->rack;
    if (file->host != NULL)
        node->host = file->host;
    loader_number(loader, "weight", file->weight, 1, RING_WEIGHT_MAX, &node->weight);
    if (file->old_program != NULL)
        node->old_program = *file->old_program;
    uint32_t old_version = PEER_PROTOCOL_OLDEST;
    loader_number(loader, "old_version", file->old_version, 0, PEER_PROTOCOL_OLDEST, &old_version);
    if (old_version < PEER_PROTOCOL_OLDEST)
        loader_refuse(loader, "old_version",
                      "a program shares a cluster only with the release before it: write %d, or "
                      "leave this key out",
                      PEER_PROTOCOL_OLDEST);
    if (file->only_coordinates != NULL)
        node->only_coordinates = *file->only_coordinates;
    loader_clock(loader, "clock", file->clock, &node->clock);
    loader_disk(loader, "disk", file->disk, &node->disk);
    loader_distribution(loader, "step_cost", file->step_cost, &node->step_cost);
    loader_work_cost(loader, file->work_cost, &node->work_cost);
}

static void name_nodes(struct scenario *scenario) {
    scenario->cluster.nodes = calloc(scenario->cluster.node_count, sizeof(struct scenario_node));
    CHECK(scenario->cluster.nodes != NULL);
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        struct scenario_node *node = &scenario->cluster.nodes[i];
        *node = (struct scenario_node){.datacentre = "", .rack = "", .host = "", .weight = 1};
        snprintf(node->name, sizeof node->name, "n%u", i + 1);
        node->clock = scenario->world.clock;
        node->disk = scenario->world.disk;
        node->step_cost = scenario->world.step_cost;
        node->work_cost = scenario_default_work_cost(scenario);
    }
}

static void load_nodes(struct loader *loader, const char *path, const struct cluster_file *file) {
    struct scenario *scenario = loader->scenario;
    struct scenario_cluster *cluster = &scenario->cluster;
    for (uint32_t i = 0; i < file->node_settings_count; i++) {
        const struct node_settings_file *settings = &file->node_settings[i];
        loader_enter(loader, "%s.node_settings[%u]", path, i);
        if (settings->nodes == NULL)
            LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_MISSING_KEY, .suggested = "nodes"), "",
                             "needs nodes: whose settings these are");
        loader_name_set(loader, "nodes", settings->nodes);
        if (loader->failed)
            return;
        struct prng prng;
        uint32_t order[SCENARIO_NODES_MAX];
        struct host_set set;
        prng_init(&prng, 1, 1);
        name_set_shuffle(scenario, &prng, order);
        bool named = name_set_resolve(scenario, settings->nodes, &prng, order, &set, NULL);
        for (uint32_t j = 0; named && j < cluster->node_count; j++) {
            if (host_set_has(&set, j))
                apply_node_settings(loader, settings, &cluster->nodes[j]);
        }
    }
}

struct member_config scenario_member(const struct scenario_node *node, const char *address,
                                     const char *client_address) {
    return (struct member_config){.name = bytes_of_text(node->name),
                                  .address = bytes_of_text(address),
                                  .client_address = bytes_of_text(client_address),
                                  .host = bytes_of_text(node->host),
                                  .rack = bytes_of_text(node->rack),
                                  .datacentre = bytes_of_text(node->datacentre),
                                  .weight = node->weight,
                                  .only_coordinates = node->only_coordinates};
}

const struct keyspace_config *scenario_keyspace_of(const struct scenario_cluster *cluster,
                                                   struct bytes key) {
    return map_keyspace_of(cluster->keyspaces, cluster->node.keyspace_count, key);
}

const struct keyspace_config *scenario_keyspace_at(const struct scenario_cluster *cluster,
                                                   struct key_scope scope) {
    return map_keyspace_at(cluster->keyspaces, cluster->node.keyspace_count, scope);
}

uint32_t scenario_count_coordinators(const struct scenario_cluster *cluster) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->node_count; i++)
        count += cluster->nodes[i].only_coordinates;
    return count;
}

uint32_t scenario_replicas_of(const struct scenario_cluster *cluster,
                              const struct keyspace_config *keyspace) {
    uint32_t copies = keyspace->n < cluster->machine_count ? keyspace->n : cluster->machine_count;
    uint32_t coordinators = scenario_count_coordinators(cluster);
    return copies > coordinators ? copies - coordinators : 0;
}

static bool stands_alike(const struct scenario_node *left, const struct scenario_node *right) {
    return strcmp(left->host, right->host) == 0 && strcmp(left->rack, right->rack) == 0 &&
           strcmp(left->datacentre, right->datacentre) == 0 && left->weight == right->weight;
}

bool scenario_places_alike(const struct scenario_cluster *left,
                           const struct scenario_cluster *right) {
    bool alike = left->node_count == right->node_count && left->node.vnodes == right->node.vnodes &&
                 left->node.partition_count == right->node.partition_count &&
                 left->node.keyspace_count == right->node.keyspace_count;
    for (uint32_t i = 0; alike && i < left->node_count; i++)
        alike = stands_alike(&left->nodes[i], &right->nodes[i]);
    for (uint32_t i = 0; alike && i < left->node.keyspace_count; i++)
        alike = left->keyspaces[i].n == right->keyspaces[i].n &&
                keyspace_compare(&left->keyspaces[i], &right->keyspaces[i]) == 0;
    return alike;
}

bool scenario_keys_stay(const struct scenario *scenario) {
    if (scenario_has_administrators(scenario))
        return false;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_cluster *changed = scenario->faults[i].cluster;
        if (changed != NULL && !scenario_places_alike(&scenario->cluster, changed))
            return false;
    }
    return true;
}

struct keyspace_config scenario_least_keyspace(const struct scenario *scenario, struct bytes key) {
    struct keyspace_config least = *scenario_keyspace_of(&scenario->cluster, key);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_cluster *changed = scenario->faults[i].cluster;
        const struct keyspace_config *other =
            changed == NULL ? &least : scenario_keyspace_of(changed, key);
        least.r = other->r < least.r ? other->r : least.r;
        least.w = other->w < least.w ? other->w : least.w;
        least.dw = other->dw < least.dw ? other->dw : least.dw;
        least.dw_is_w &= other->dw_is_w;
        least.n = other->n > least.n ? other->n : least.n;
        least.r_place = other->r_place == QUORUM_LOCAL ? QUORUM_LOCAL : least.r_place;
        least.sloppy |= other->sloppy;
        least.strict &= other->strict;
        least.linearizable |= other->linearizable;
    }
    return least;
}

bool scenario_is_always_linearizable(const struct scenario *scenario, struct bytes key) {
    bool is_linearizable = scenario_keyspace_of(&scenario->cluster, key)->linearizable;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_cluster *changed = scenario->faults[i].cluster;
        is_linearizable &= changed == NULL || scenario_keyspace_of(changed, key)->linearizable;
    }
    return is_linearizable;
}

static bool stores_string(enum client_action action) {
    return action == ACTION_PUT || action == ACTION_MERGE;
}

/* DSET has no other spelling. An audit sends it to the keys of all groups. */
static bool may_hold_string(const struct scenario *scenario, struct bytes key) {
    struct key_name name = full_key_split(key);
    bool may = false;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        for (enum client_action action = 0; action < ACTION_FIRST_OF_TYPES; action++)
            may |= group->mix[action] != 0 && stores_string(action) &&
                   (group->audits || bytes_start_with(name.name, bytes_of_text(group->key_prefix)));
    }
    for (uint32_t i = 0; i < scenario->operation_count && !may; i++)
        may = stores_string(scenario->operations[i].action);
    return may;
}

enum spelling scenario_spelling_of(const struct scenario *scenario, struct bytes key) {
    if (scenario->spelling <= SPELLING_SCRIPTS || scenario_is_always_linearizable(scenario, key) ||
        !(scenario_has_old_program(scenario) || may_hold_string(scenario, key)))
        return scenario->spelling;
    return SPELLING_SCRIPTS;
}

enum spelling scenario_spelling_of_group(const struct scenario *scenario,
                                       const struct client_group *group) {
    struct buffer key = {0};
    full_key_append((struct key_name){bytes_of_text(group->key_prefix), group->database}, &key);
    enum spelling spelling = scenario_spelling_of(scenario, buffer_bytes(&key));
    buffer_deinit(&key);
    return spelling;
}

static void load_fixed_limits(struct loader *loader, const char *path,
                              const struct fixed_limits_file *from) {
    struct store_config *store = &loader->scenario->cluster.node.store;
    struct store_fixed_limits *limits = &loader->scenario->cluster.node.store_limits;
    if (from == NULL)
        return;
    loader_enter(loader, "%s.fixed_limits", path);
    loader_size(loader, "compaction_piece", from->compaction_piece, &limits->piece_bytes_min);
    loader_size(loader, "manifest", from->manifest, &store->manifest_bytes);
    loader_size(loader, "table_index", from->table_index, &store->partition_above);
    loader_number(loader, "block_waiters", from->block_waiters, 1, UINT16_MAX + 1,
                  &limits->block_waiters_max);
}

/* What a node is started with; `path` names the mapping. */
static void load_settings(struct loader *loader, const char *path,
                          const struct cluster_file *from) {
    struct scenario_cluster *cluster = &loader->scenario->cluster;
    loader_enter(loader, "%s", path);
    loader_settings(loader, &GENERAL_TABLE, &from->general, &cluster->node);
    loader_settings(loader, &TIMING_TABLE, &from->timing, &cluster->node);
    loader_duration(loader, "restart_after_halt", from->restart_after_halt,
                    &cluster->restart_after_halt);
    loader_enter(loader, "%s.store", path);
    loader_settings(loader, &STORE_TABLE, &from->store, &cluster->node.store);
    if (cluster->node.store.log_segment_bytes > FILE_LENGTH_MAX)
        loader_refuse(loader, "log_segment", "is above %lluGiB, the largest simulated file",
                      (unsigned long long)(FILE_LENGTH_MAX >> 30));
    load_fixed_limits(loader, path, from->fixed_limits);
    loader_enter(loader, "%s.limits", path);
    loader_settings(loader, &LIMITS_TABLE, &from->limits, &cluster->node);
    const struct cluster_file *first = loader->scenario->file->cluster;
    if (from->limits.memory == NULL && (first == NULL || first->limits.memory == NULL))
        limits_fit(&cluster->node, &loader->scenario->warnings);
    limits_fit_values(&cluster->node, &loader->scenario->warnings);
    load_nodes(loader, path, from);
    load_keyspaces(loader, path, from);
}

struct scenario_cluster *scenario_change_cluster(struct loader *loader, const char *path,
                                                 const struct cluster_file *changes) {
    struct scenario_cluster *cluster = &loader->scenario->cluster;
    struct scenario_cluster *before = malloc(sizeof *before), *after = malloc(sizeof *after);
    CHECK(before != NULL && after != NULL);
    *before = *cluster;
    size_t size = cluster->node_count * sizeof *cluster->nodes;
    cluster->nodes = malloc(size);
    CHECK(cluster->nodes != NULL);
    memcpy(cluster->nodes, before->nodes, size);
    loader_enter(loader, "%s", path);
    if (changes->nodes != NULL || changes->resizes != NULL || changes->clock != NULL ||
        changes->step_cost != NULL)
        loader_refuse(loader, "", "nodes, resizes, clock and step_cost are no settings of a node");
    if (changes->work_cost != NULL || changes->flow_control != NULL)
        loader_refuse(loader, "", "work_cost and flow_control are no settings of a node");
    if (changes->forms_first != NULL)
        loader_refuse(loader, "forms_first", "belongs to the scenario's own cluster");
    if (changes->patient_operator != NULL)
        loader_refuse(loader, "patient_operator", "belongs to the scenario's own cluster");
    if (changes->checks_strict != NULL)
        loader_refuse(loader, "checks_strict", "belongs to the scenario's own cluster");
    if (changes->config != NULL || changes->names_count > 0)
        loader_refuse(loader, "", "config and names belong to the scenario's own cluster");
    load_settings(loader, path, changes);
    loader_enter(loader, "%s", path);
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        if (cluster->nodes[i].old_program != before->nodes[i].old_program)
            loader_refuse(loader, "", "old_program changes by the faults upgrade and downgrade");
        if (cluster->nodes[i].only_coordinates != before->nodes[i].only_coordinates)
            loader_refuse(loader, "", "only_coordinates cannot change: all nodes must agree on it");
    }
    if (!loader->failed)
        scenario_check_node(loader, cluster->node_count);
    *after = *cluster;
    after->node.keyspaces = after->keyspaces;
    *cluster = *before;
    free(before);
    return after;
}

static const char *machine_of(const struct scenario_node *node) {
    return node->host[0] != 0 ? node->host : node->name;
}

bool scenario_share_machine(const struct scenario_cluster *cluster, uint32_t one, uint32_t other) {
    return strcmp(machine_of(&cluster->nodes[one]), machine_of(&cluster->nodes[other])) == 0;
}

uint32_t scenario_count_machines(const struct scenario_cluster *cluster,
                                 const struct host_set *nodes) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        bool is_new = host_set_has(nodes, i);
        for (uint32_t j = 0; is_new && j < i; j++)
            is_new = !host_set_has(nodes, j) || !scenario_share_machine(cluster, i, j);
        count += is_new;
    }
    return count;
}

static uint32_t count_first_machines(const struct scenario_cluster *cluster, uint32_t node_count) {
    struct host_set nodes = {0};
    for (uint32_t i = 0; i < node_count; i++)
        host_set_add(&nodes, i);
    return scenario_count_machines(cluster, &nodes);
}

uint32_t scenario_count_founding_machines(const struct scenario_cluster *cluster) {
    return count_first_machines(cluster, cluster->founder_count);
}

const struct node_config *scenario_default_node(void) {
    static struct node_config defaults;
    if (defaults.partition_count == 0)
        node_config_default(&defaults);
    return &defaults;
}

void scenario_load_cluster(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    struct scenario_cluster *cluster = &scenario->cluster;
    const struct cluster_file *from = file->cluster;
    cluster->node = *scenario_default_node();
    cluster->node_count = cluster->founder_count = 3;
    cluster->restart_after_halt = duration_of_seconds(2);
    cluster->keyspaces[0] = keyspace_config_default();
    cluster->node.keyspaces = cluster->keyspaces;
    cluster->node.keyspace_count = 1;
    loader_enter(loader, "%s", "");
    loader_disk(loader, "disk", file->disk, &scenario->world.disk);
    loader_enter(loader, "cluster");
    if (from != NULL) {
        if (from->names_count > 0 && from->names_count <= SCENARIO_NODES_MAX)
            cluster->node_count = from->names_count;
        loader_number(loader, "nodes", from->nodes, 1, SCENARIO_NODES_MAX, &cluster->node_count);
        if (from->resizes != NULL && *from->resizes && scenario_measured_members(file) > 0)
            cluster->node_count = scenario_measured_members(file);
        cluster->founder_count = cluster->node_count;
        loader_number(loader, "founders", from->founders, 1, cluster->node_count,
                      &cluster->founder_count);
        loader_clock(loader, "clock", from->clock, &scenario->world.clock);
        loader_distribution(loader, "step_cost", from->step_cost, &scenario->world.step_cost);
    }
    cluster->node.partition_count = default_partitions(scenario);
    name_nodes(scenario);
    cluster->forms_first = cluster->has_flow_control = true;
    if (from != NULL) {
        cluster->has_patient_operator = from->patient_operator != NULL && *from->patient_operator;
        if (from->forms_first != NULL)
            cluster->forms_first = *from->forms_first;
        if (from->flow_control != NULL)
            cluster->has_flow_control = *from->flow_control;
        for (uint32_t i = 0; i < cluster->node_count; i++)
            loader_work_cost(loader, from->work_cost, &cluster->nodes[i].work_cost);
        scenario_load_names(loader, from);
        load_settings(loader, "cluster", from);
    }
    if (from == NULL || from->general.vnodes == NULL)
        cluster->node.vnodes = default_vnodes(scenario);
    cluster->machine_count = count_first_machines(cluster, cluster->node_count);
}
