#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/scenario_units.h"
#include "harness/scenario/scenario_words.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

const char *fault_kind_name(enum fault_kind kind) {
    CHECK(kind < FAULT_KINDS);
    return FAULT_WORDS[kind];
}

static const struct {
    unsigned needs, may;
} KEYS[FAULT_KINDS] = {
#define FAULT_KEYS(enumerator, name, needs, may, ...) [FAULT_##enumerator] = {needs, may},
    FAULTS(FAULT_KEYS)};

static const struct {
    const char *name;
    unsigned bit;
    size_t at; /* in struct fault_file */
    bool may_miss;
} KEY_NAMES[] = {
#define KEY(name, member, bit, ...)                                                                \
    { name, bit, offsetof(struct fault_file, member), __VA_ARGS__ }
    KEY("for", last, KEY_FOR, false),
    KEY("nodes", nodes, KEY_NODES, false),
    KEY("from", from, KEY_FROM_TO, false),
    KEY("to", to, KEY_FROM_TO, false),
    KEY("groups", groups, KEY_GROUPS, false),
    KEY("one_way", one_way, KEY_ONE_WAY, false),
    KEY("shape", shape, KEY_SHAPE, false),
    KEY("how", how, KEY_HOW, false),
    KEY("by", by, KEY_BY, false),
    KEY("drift_per_million", drift_per_million, KEY_DRIFT, false),
    KEY("step_cost", step_cost, KEY_STEP_COST, false),
    KEY("disk", disk, KEY_DISK, false),
    KEY("link", link, KEY_LINK, false),
    KEY("cluster", cluster, KEY_CLUSTER, false),
    KEY("datacentre", datacentre, KEY_DATACENTRE, false),
    KEY("files", files, KEY_FILES, false),
    KEY("bits", bits, KEY_BITS, false),
    KEY("operation", operation, KEY_OPERATION, false),
    KEY("period", period, KEY_PERIOD, false),
    KEY("kinds", kinds, KEY_RANDOM, false),
    KEY("every", every, KEY_RANDOM, false),
    KEY("lasting", lasting, KEY_RANDOM, true),
    KEY("survivable", survivable, KEY_RANDOM, true),
#undef KEY
};
enum { KEY_COUNT = sizeof KEY_NAMES / sizeof KEY_NAMES[0] };

enum fault_need fault_kind_need(enum fault_kind kind, const char *key) {
    if (kind != FAULT_RANDOM && strcmp(key, "every") == 0)
        return FAULT_MAY_HAVE;
    for (size_t i = 0; i < KEY_COUNT; i++) {
        if (strcmp(KEY_NAMES[i].name, key) != 0)
            continue;
        if ((KEYS[kind].needs & KEY_NAMES[i].bit) != 0)
            return KEY_NAMES[i].may_miss ? FAULT_MAY_HAVE : FAULT_NEEDS;
        return (KEYS[kind].may & KEY_NAMES[i].bit) != 0 ? FAULT_MAY_HAVE : FAULT_HAS_NO;
    }
    return strcmp(key, "kind") == 0 ? FAULT_NEEDS : FAULT_MAY_HAVE; /* at, when */
}

static void check_keys(struct loader *loader, const struct fault_file *file, enum fault_kind kind) {
    for (size_t i = 0; i < KEY_COUNT; i++) {
        void *value;
        memcpy(&value, (const char *)file + KEY_NAMES[i].at, sizeof value);
        enum fault_need need = fault_kind_need(kind, KEY_NAMES[i].name);
        if (value != NULL && need == FAULT_HAS_NO)
            LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_FOREIGN_KEY, .wrong = FAULT_WORDS[kind]),
                             KEY_NAMES[i].name, "does not go with kind: %s", FAULT_WORDS[kind]);
        if (value == NULL && need == FAULT_NEEDS)
            LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_MISSING_KEY, .suggested = KEY_NAMES[i].name),
                             "", "kind: %s needs %s", FAULT_WORDS[kind], KEY_NAMES[i].name);
    }
}

static void load_partition(struct loader *loader, const struct fault_file *file,
                           struct scenario_fault *fault) {
    fault->shape = (enum partition_shape)loader_choice(loader, "shape", file->shape, SHAPE_WORDS,
                                                       SHAPE_GROUPS);
    if (file->groups_count > SCENARIO_PARTITION_GROUPS_MAX) {
        loader_refuse(loader, "groups", "has more than %d groups", SCENARIO_PARTITION_GROUPS_MAX);
        return;
    }
    if (fault->shape == SHAPE_GROUPS && file->groups_count < 2)
        loader_refuse(loader, "groups", "needs two groups or more");
    if (fault->shape != SHAPE_GROUPS && file->groups_count > 0)
        loader_refuse(loader, "groups", "goes with shape: groups");
    if (fault->shape != SHAPE_GROUPS && loader->scenario->cluster.node_count < 3)
        loader_refuse(loader, "shape", "needs three nodes or more");
    for (uint32_t i = 0; i < file->groups_count; i++) {
        loader_name_set(loader, "groups", file->groups[i]);
        fault->groups[i] = file->groups[i];
    }
    fault->group_count = file->groups_count;
}

static void load_random(struct loader *loader, const struct fault_file *file,
                        struct scenario_fault *fault) {
    for (uint32_t i = 0; i < file->kinds_count; i++) {
        unsigned kind =
            loader_choice(loader, "kinds", file->kinds[i], FAULT_WORDS, FAULT_PARTITION);
        if (!fault_has(kind, IS_DRAWN))
            loader_refuse(loader, "kinds", "'%s' cannot be drawn at random", FAULT_WORDS[kind]);
        else
            fault->kinds |= (uint64_t)1 << kind;
    }
    if ((fault->kinds >> FAULT_DISK & 1) != 0 && file->disk == NULL)
        loader_refuse(loader, "kinds", "disk needs the key disk: what a drawn disk is like");
    fault->lasting = (struct value_range){1000000000, 5000000000};
    fault->survivable = file->survivable == NULL || *file->survivable;
    loader_duration_range(loader, "every", file->every, &fault->every);
    loader_duration_range(loader, "lasting", file->lasting, &fault->lasting);
    if (fault->every.low == 0)
        loader_refuse(loader, "every", "is 0");
}

static void load_repeat(struct loader *loader, const struct fault_file *file,
                        struct scenario_fault *fault) {
    loader_duration_range(loader, "every", file->every, &fault->every);
    if (fault->when.is_set)
        loader_refuse(loader, "every", "goes with a time, and not with when");
    if (fault->every.low <= fault->last.high)
        loader_refuse(loader, "every", "must be longer than the fault lasts");
}

/* "log table": bits by file_kind; every kind when nothing is said. */
static uint32_t file_kinds(struct loader *loader, const char *text) {
    static const enum file_kind FILE_KINDS[] = {FILE_LOG, FILE_TABLE, FILE_MANIFEST};
    uint32_t kinds = 0;
    for (const char *at = text; at != NULL && *at != 0;) {
        char word[32];
        size_t size = strcspn(at, " ");
        snprintf(word, sizeof word, "%.*s", (int)size, at);
        if (size > 0)
            kinds |= 1u << FILE_KINDS[loader_choice(loader, "files", word, FILE_WORDS, 0)];
        at += size + strspn(at + size, " ");
    }
    if (text != NULL && kinds == 0)
        loader_refuse(loader, "files", "names no kind of file");
    return text == NULL ? UINT32_MAX : kinds;
}

static void load_rot(struct loader *loader, const struct fault_file *file,
                     struct scenario_fault *fault) {
    enum { BITS_MAX = 1000000 };
    fault->file_kinds = file_kinds(loader, file->files);
    fault->bits = 1;
    loader_number(loader, "bits", file->bits, 1, BITS_MAX, &fault->bits);
}

static void load_manner(struct loader *loader, const struct fault_file *file,
                        struct scenario_fault *fault) {
    fault->how = (enum outage_manner)loader_choice(
        loader, "how", file->how, MANNER_WORDS,
        fault->kind == FAULT_DATACENTRE_OUTAGE ? OUTAGE_NETWORK : OUTAGE_KILL);
    if (fault->kind != FAULT_DATACENTRE_OUTAGE && fault->how == OUTAGE_NETWORK)
        loader_refuse(loader, "how", "a node ends by kill or power");
    if (file->datacentre == NULL)
        return;
    for (uint32_t i = 0; i < loader->scenario->cluster.node_count; i++) {
        if (strcmp(loader->scenario->cluster.nodes[i].datacentre, file->datacentre) == 0)
            return;
    }
    LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED), "datacentre", "no node stands in '%.80s'",
                     file->datacentre);
}

static void load_settings(struct loader *loader, const struct fault_file *file,
                          struct scenario_fault *fault) {
    enum { DRIFT_MAX_PER_MILLION = 500000 };
    fault->disk = loader->scenario->world.disk;
    fault->link = loader->scenario->world.link;
    loader_disk(loader, "disk", file->disk, &fault->disk);
    loader_link(loader, "link", file->link, &fault->link);
    loader_distribution(loader, "step_cost", file->step_cost, &fault->step_cost);
    fault->stops = file->how == NULL;
    loader_offset_range(loader, "by", file->by, &fault->by);
    loader_duration_range(loader, "period", file->period, &fault->period);
    if (file->period != NULL && fault->period.low == 0)
        loader_refuse(loader, "period", "is 0");
    if (file->drift_per_million == NULL)
        return;
    fault->drift_per_million = *file->drift_per_million;
    if (abs(fault->drift_per_million) > DRIFT_MAX_PER_MILLION)
        loader_refuse(loader, "drift_per_million", "is beyond half the speed of time");
}

static void check_turns(struct loader *loader, const struct scenario_fault *fault, uint32_t nodes) {
    uint64_t duration = loader->scenario->duration.nanoseconds;
    if (nodes > 1 && fault->period.high > (duration - fault->at.high - 1) / (nodes - 1))
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_AFTER_THE_END), "period",
                         "puts the last node's turn beyond the scenario's duration");
}

static void check_replacement(struct loader *loader, const struct fault_file *file) {
    const char *const keys[] = {"from", "to"}, *const sets[] = {file->from, file->to};
    for (size_t i = 0; i < 2 && !loader->failed; i++) {
        struct host_set hosts = loader_hosts(loader, keys[i], sets[i]);
        uint32_t nodes = host_set_has(&hosts, HOST_MARKED);
        for (uint32_t j = 0; j < loader->scenario->cluster.node_count; j++)
            nodes += host_set_has(&hosts, j);
        if (nodes != 1 || host_set_count(&hosts) > 1)
            loader_refuse(loader, keys[i], "must name one node%s",
                          strcmp(file->kind, "replace") == 0 ? ": one replaces another" : "");
    }
}

/* These kinds are planned node by node, before the master is known. */
static bool can_strike_master(const struct scenario *scenario, const struct scenario_fault *fault) {
    uint32_t client = scenario_sentinel_client(scenario);
    return fault->kind != FAULT_RANDOM && fault->kind != FAULT_ROLLING_RESTART &&
           fault->kind != FAULT_DISK_SWAP && fault->kind != FAULT_REPLACE && client != UINT32_MAX &&
           scenario_group_of(scenario, client)->start.nanoseconds <= fault->at.low;
}

static void load_fault(struct loader *loader, const struct fault_file *file,
                       struct scenario_fault *fault) {
    if (file->kind == NULL || (file->at == NULL && file->when == NULL))
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_MISSING_KEY, .suggested = "kind at"), "",
                         "needs kind and at, or kind and when");
    fault->kind =
        (enum fault_kind)loader_choice(loader, "kind", file->kind, FAULT_WORDS, FAULT_HEAL);
    if (loader->failed)
        return;
    check_keys(loader, file, fault->kind);
    loader_duration_range(loader, "at", file->at, &fault->at);
    loader_duration_range(loader, "for", file->last, &fault->last);
    if (fault->at.high >= loader->scenario->duration.nanoseconds)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_AFTER_THE_END), "at",
                         "lies beyond the scenario's duration");
    if (file->last != NULL && fault->last.low == 0)
        loader_refuse(loader, "for", "is 0");
    loader_trigger(loader, file->when, &fault->when);
    loader->knows_marked = fault->when.is_set;
    loader->knows_master = can_strike_master(loader->scenario, fault);
    loader->knows_sender = fault->when.command != NULL;
    loader_check_lost_reply(loader, fault);
    uint32_t node_count = loader_name_set(loader, "nodes", file->nodes);
    loader_name_set(loader, "from", file->from);
    loader_name_set(loader, "to", file->to);
    fault->nodes = file->nodes;
    fault->from = file->from;
    fault->to = file->to;
    fault->datacentre = file->datacentre;
    fault->one_way = file->one_way != NULL && *file->one_way;
    fault->operation = (enum client_action)loader_choice(loader, "operation", file->operation,
                                                         ACTION_WORDS, ACTION_COUNT);
    load_manner(loader, file, fault);
    load_settings(loader, file, fault);
    load_rot(loader, file, fault);
    if (fault->kind == FAULT_SETTINGS && file->cluster != NULL &&
        (file->cluster->keyspace != NULL || file->cluster->keyspaces_count > 0))
        loader_refuse(loader, "cluster",
                      "a node refuses a file whose keyspaces were edited: change them with "
                      "`kind: keyspaces`");
    if (fault->kind == FAULT_DISK_SWAP && node_count != 2)
        loader_refuse(loader, "nodes", "disks are swapped between two nodes, not %u", node_count);
    if (fault->kind == FAULT_DISK_SWAP && fault->when.is_set && !loader->failed &&
        name_set_has_term(file->nodes, "marked"))
        loader_refuse(loader, "nodes", "'marked' may be the other node: name both, and when.node");
    if (fault->kind == FAULT_ROLLING_RESTART && !loader->failed)
        check_turns(loader, fault, node_count);
    if (fault->kind == FAULT_REPLACE || fault->kind == FAULT_PLACE)
        check_replacement(loader, file);
    if (fault->kind == FAULT_PARTITION)
        load_partition(loader, file, fault);
    if (fault->kind == FAULT_RANDOM)
        load_random(loader, file, fault);
    else if (file->every != NULL)
        load_repeat(loader, file, fault);
    loader->knows_marked = loader->knows_sender = loader->knows_master = false;
}

void scenario_load_faults(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    if (file->faults_count > SCENARIO_FAULTS_MAX) {
        loader_enter(loader, "faults");
        loader_refuse(loader, "", "there are more than %d faults", SCENARIO_FAULTS_MAX);
        return;
    }
    scenario->faults = calloc(file->faults_count + 1, sizeof *scenario->faults);
    CHECK(scenario->faults != NULL);
    scenario->fault_count = file->faults_count;
    for (uint32_t i = 0; i < file->faults_count && !loader->failed; i++) {
        char path[64];
        loader_enter(loader, "faults[%u]", i);
        load_fault(loader, &file->faults[i], &scenario->faults[i]);
        snprintf(path, sizeof path, "faults[%u].cluster", i);
        if (!loader->failed && file->faults[i].cluster != NULL)
            scenario->faults[i].cluster =
                scenario_change_cluster(loader, path, file->faults[i].cluster);
    }
}
