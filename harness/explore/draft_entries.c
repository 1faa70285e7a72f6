/* Single operations and faults of a draft. A fault is made from its row in FAULTS and a value for
 * each key that the row names, so a new kind with known keys is searched without new code. */
#include "engine/base/text.h"
#include "harness/explore/draft.h"
#include "harness/scenario/scenario_words.h"

#include <stdio.h>

enum { TEXT_SIZE = 512, KEYS_USUAL = 100 };

/* --- operations ------------------------------------------------------------------------------- */

static const char *prefix_of(const struct tree *group) {
    const char *prefix = tree_text(group, "key_prefix");
    return prefix == NULL ? "k" : prefix;
}

/* The key's number; false when the group does not have this key. */
static bool number_in(const struct tree *group, const char *key, uint64_t *number) {
    size_t size = strlen(prefix_of(group));
    return strncmp(key, prefix_of(group), size) == 0 &&
           text_parse_u64(bytes_of_text(key + size), number) &&
           *number < tree_number(group, "keys", KEYS_USUAL);
}

bool draft_is_plain(const struct tree *operation) {
    return !shrink_says("read put delete merge", shrink_key_of(operation)->key);
}

/* Only keys without causal writes are checked for linearizability, or against the model. */
static bool prefers_plain(const struct draft *draft) {
    const char *strict = tree_text(draft->tree, "cluster.keyspace.strict");
    if (draft->has_updates)
        return !draft_one_in(draft, 8);
    return strict != NULL && strcmp(strict, "true") == 0 && !draft_one_in(draft, 4);
}

/* Mostly one that goes with an earlier operation: some oracles judge only keys that are written in
 * one way. */
static const char *draw_action(const struct draft *draft, const struct tree *model) {
    static const char *const PLAIN[] = {"set", "set", "set", "get", "get", "remove"};
    static const char *const CAUSAL[] = {"put", "put", "put", "read", "read", "delete"};
    if (model == NULL && prefers_plain(draft))
        return "set";
    if (model == NULL || draft_one_in(draft, 12))
        return ACTION_WORDS[draft_below(draft, ACTION_FIRST_OF_TYPES)];
    return (draft_is_plain(model) ? PLAIN
                                  : CAUSAL)[draft_below(draft, sizeof PLAIN / sizeof PLAIN[0])];
}

struct tree *draft_add_operation(struct draft *draft, uint64_t at, struct operation_wish wish) {
    const struct tree *group = draft_pick_group(draft);
    const struct tree *model =
        wish.key_of != NULL ? wish.key_of : draft_pick(draft, draft->tree, "operations");
    struct tree *operation = tree_new(TREE_MAPPING, NULL, NULL);
    char text[TEXT_SIZE];
    uint64_t key;
    if (model == NULL || wish.wants_any_key || (wish.key_of == NULL && draft_one_in(draft, 8)) ||
        !number_in(group, shrink_key_of(model)->text, &key))
        key = prng_below_u64(draft->prng, tree_number(group, "keys", KEYS_USUAL));
    tree_set_nanoseconds(operation, "at", at);
    (void)snprintf(text, sizeof text, "%s%u", tree_text(group, "name"),
                   1 + draft_below(draft, (uint32_t)tree_number(group, "count", 1)));
    tree_set(operation, "client", text);
    struct node_name node = shrink_node_name(draft->tree, draft_node(draft));
    tree_set(operation, "node", wish.node != NULL ? wish.node : node.text);
    (void)snprintf(text, sizeof text, "%s%llu", prefix_of(group), (unsigned long long)key);
    const char *action = wish.action != NULL ? wish.action : draw_action(draft, model);
    tree_set(operation, draft->has_updates ? draft_update_for(draft, action, key) : action, text);
    if (draft->has_updates)
        draft_add_terms(draft, operation);
    if (shrink_has_value(operation) && draft_one_in(draft, 16))
        draft_set(draft, operation, "size", "16|1KiB|4KiB|9KiB");
    tree_append(draft_list(draft->tree, "operations"), operation);
    return operation;
}

void draft_add_burst(struct draft *draft, uint64_t at) {
    struct operation_wish wish = {0};
    for (uint32_t left = 1 + draft_below(draft, 4); left > 0; left--) {
        wish.key_of = draft_add_operation(draft, at, wish);
        at += draft_span(draft, MILLISECOND / 16, (draft_one_in(draft, 4) ? 64 : 4) * MILLISECOND);
    }
}

uint64_t draft_add_load(struct draft *draft, uint64_t at) {
    uint64_t step = draft_span(draft, MILLISECOND / 4, 64 * MILLISECOND);
    bool is_large = draft_one_in(draft, 2), has_reads = draft_one_in(draft, 2);
    const char *action = prefers_plain(draft) || draft_one_in(draft, 2) ? "set" : "put";
    for (uint64_t left = draft_span(draft, 6, 48); left > 0; left--, at += step) {
        struct operation_wish wish = {.action = action, .wants_any_key = true};
        struct tree *operation = draft_add_operation(draft, at, wish);
        if (is_large)
            draft_set(draft, operation, "size", "1KiB|2KiB|4KiB");
        if (has_reads)
            draft_add_operation(draft, at + step / 2, (struct operation_wish){0});
    }
    return at;
}

/* --- whom a fault hits ------------------------------------------------------------------------ */

static struct node_name other_than(const struct draft *draft, uint32_t node) {
    uint32_t count = shrink_node_count(draft->tree);
    return shrink_node_name(draft->tree,
                            count < 2 ? node : (node + 1 + draft_below(draft, count - 1)) % count);
}

/* The node, now and then with another one, or with all. */
static void name_victims(const struct draft *draft, enum fault_kind kind, uint32_t node,
                         char text[TEXT_SIZE]) {
    bool may_hit_all = fault_has(kind, MAY_HIT_ALL), is_single = fault_has(kind, HITS_ONE);
    uint32_t partner = (node + 1) % shrink_node_count(draft->tree);
    if (!is_single && node == draft->focus && draft_wants(draft, THEME_PAIRS) &&
        !draft_one_in(draft, 4))
        (void)snprintf(text, TEXT_SIZE, "%s %s", shrink_node_name(draft->tree, node).text,
                       shrink_node_name(draft->tree, partner).text);
    else if (kind == FAULT_DISK_SWAP || (!is_single && draft_one_in(draft, 6)))
        (void)snprintf(text, TEXT_SIZE, "%s %s", shrink_node_name(draft->tree, node).text,
                       other_than(draft, node).text);
    else if (may_hit_all && draft_one_in(draft, 6))
        (void)snprintf(text, TEXT_SIZE, "all");
    else
        (void)snprintf(text, TEXT_SIZE, "%s", shrink_node_name(draft->tree, node).text);
}

static void set_groups(const struct draft *draft, struct tree *fault, uint32_t node) {
    char victims[TEXT_SIZE];
    struct node_name other = other_than(draft, node);
    name_victims(draft, FAULT_PARTITION, node, victims);
    const char *sides[] = {
        victims, strchr(victims, ' ') == NULL && draft_one_in(draft, 3) ? other.text : "rest"};
    uint32_t first = draft_below(draft, 2);
    tree_append(draft_list(fault, "groups"), tree_new(TREE_TEXT, NULL, sides[first]));
    tree_append(draft_list(fault, "groups"), tree_new(TREE_TEXT, NULL, sides[1 - first]));
}

uint32_t draft_spare_node(struct draft *draft) {
    uint32_t count = shrink_node_count(draft->tree);
    uint32_t founders = (uint32_t)tree_number(draft->tree, "cluster.founders", count);
    for (uint32_t node = founders; node < count; node++) {
        struct node_name name = shrink_node_name(draft->tree, node);
        if (!tree_has_entry(draft->tree, "faults", "nodes", name.text) &&
            !tree_has_entry(draft->tree, "faults", "to", name.text))
            return node;
    }
    if (count >= DRAFT_NODES_MAX || tree_count(draft->tree, "cluster.names") > 0)
        return count - 1;
    tree_set_number(draft->tree, "cluster.founders", founders);
    tree_set_number(draft->tree, "cluster.nodes", count + 1);
    return count;
}

/* --- faults ----------------------------------------------------------------------------------- */

static const struct {
    const char *key, *alternatives;
} VALUES[] = {
    {"one_way", "~|~|true"},
    {"how", "kill|power|power"},
    {"drift_per_million", "-200000|-2000|2000|200000"},
    {"step_cost", "{low: 100us..6400us}|{low: 1ms, high: 2ms..50ms}"},
    {"disk", "{sync_latency: {low: 20ms..2560ms}}|{sync_latency: {low: 20ms..2560ms}}|"
             "{write_latency: {low: 10ms..1280ms}}|{read_latency: {low: 10ms..1280ms}}|"
             "{capacity: 4KiB}|{capacity: 4KiB, reports_free_space: true}|{capacity: 64KiB}|"
             "{read_error: 1/4}|{write_error: 1/4}|{sync_error: 1/2}|{refusal: 1/4}|{refusal: 1/1}|"
             "{read_error: 1/1}|{read_error: 1/1}|{write_error: 1/1}|{sync_error: 1/1}|"
             "{capacity: 48KiB, reports_free_space: true}|{sync_latency: {low: 3s..6s}}|"
             "{bit_rot: 1/20}|{lost_write: 1/20}|{misdirected_write: 1/20}|"
             "{bandwidth: 16KiB}"},
    {"link", "{latency: {low: 10ms..2560ms}}|{latency: {low: 1ms, high: 10ms..1280ms}}|"
             "{latency: {low: 2ms..128ms}}|{loss: 1/10}|{flip: 1/10}|{bandwidth: 16KiB}"},
    {"datacentre", "east|west"},
    {"period", "50ms..800ms"},
    {"files", "~|log|table|manifest"},
    {"bits", "1|4|20"},
};

/* From a millisecond to some years, forwards or back. */
static void set_clock_step(const struct draft *draft, struct tree *fault) {
    char by[32];
    (void)snprintf(by, sizeof by, "%s%llums", draft_one_in(draft, 2) ? "-" : "",
                   (unsigned long long)draft_span(draft, 8, (uint64_t)1 << 37));
    tree_set(fault, "by", by);
}

static void set_lasting(const struct draft *draft, struct tree *fault, enum fault_kind kind) {
    uint64_t lasting = draft_one_in(draft, 8) ? draft_long_gap(draft) : draft_gap(draft);
    lasting += draft_one_in(draft, 2) ? draft_gap(draft) : 0;
    /* Disks are swapped back no sooner than their nodes have started. */
    lasting += kind == FAULT_DISK_SWAP ? 1500 * MILLISECOND : 0;
    tree_set_nanoseconds(fault, "for", lasting);
}

static void set_hosts(const struct draft *draft, struct tree *fault, enum fault_kind kind,
                      uint32_t node) {
    char victims[TEXT_SIZE];
    name_victims(draft, kind, node, victims);
    if (fault_kind_need(kind, "nodes") != FAULT_HAS_NO)
        tree_set(fault, "nodes", victims);
    if (fault_kind_need(kind, "groups") != FAULT_HAS_NO)
        set_groups(draft, fault, node);
    if (fault_kind_need(kind, "from") != FAULT_HAS_NO) {
        struct node_name other = other_than(draft, node);
        bool is_outward = draft_one_in(draft, 2);
        tree_set(fault, is_outward ? "from" : "to", victims);
        tree_set(fault, is_outward ? "to" : "from", draft_one_in(draft, 2) ? "all" : other.text);
    }
}

/* What is put back must have been copied before. */
static void add_copy_before(struct draft *draft, const struct tree *fault, enum fault_kind copy,
                            uint32_t node) {
    uint64_t at = tree_nanoseconds(fault, "at");
    for (uint32_t i = 0; i < tree_count(draft->tree, "faults"); i++) {
        const struct tree *other = tree_find(draft->tree, "faults")->children[i];
        if (strcmp(tree_text(other, "kind"), fault_kind_name(copy)) == 0 &&
            tree_nanoseconds(other, "at") < at &&
            shrink_says(tree_text(fault, "nodes"), tree_text(other, "nodes")))
            return;
    }
    struct tree *before = draft_add_fault(
        draft, prng_below_u64(draft->prng, at / MILLISECOND + 1) * MILLISECOND, copy, node);
    tree_set(before, "nodes", tree_text(fault, "nodes"));
}

enum fault_kind draft_copy_for(enum fault_kind kind) {
    if (kind == FAULT_DISK_ROLLBACK)
        return FAULT_DISK_SNAPSHOT;
    return kind == FAULT_RESTORE ? FAULT_CHECKPOINT : FAULT_KINDS;
}

struct tree *draft_add_fault(struct draft *draft, uint64_t at, enum fault_kind kind,
                             uint32_t node) {
    return draft_add_fault_on(draft, at, kind, node, NULL);
}

struct tree *draft_add_fault_on(struct draft *draft, uint64_t at, enum fault_kind kind,
                                uint32_t node, const char *nodes) {
    struct tree *fault = tree_new(TREE_MAPPING, NULL, NULL);
    if (kind == FAULT_DATACENTRE_OUTAGE && !draft_has_datacentres(draft))
        kind = FAULT_PARTITION;
    if (kind == FAULT_FORCE_OUT && nodes == NULL && draft_has_datacentres(draft))
        nodes = "datacentre:east|datacentre:west";
    if ((kind == FAULT_JOIN || kind == FAULT_ARRIVE) &&
        node < tree_number(draft->tree, "cluster.founders", UINT32_MAX))
        node = draft->focus = draft_spare_node(draft);
    tree_set_nanoseconds(fault, "at", at);
    tree_set(fault, "kind", fault_kind_name(kind));
    set_hosts(draft, fault, kind, node);
    if (nodes != NULL)
        draft_set(draft, fault, "nodes", nodes);
    if (kind == FAULT_REPLACE) {
        tree_set(fault, "from", shrink_node_name(draft->tree, node).text);
        draft->focus = draft_spare_node(draft);
        tree_set(fault, "to", shrink_node_name(draft->tree, draft->focus).text);
    }
    if (fault_kind_need(kind, "for") != FAULT_HAS_NO)
        set_lasting(draft, fault, kind);
    for (size_t i = 0; i < sizeof VALUES / sizeof VALUES[0]; i++) {
        if (fault_kind_need(kind, VALUES[i].key) != FAULT_HAS_NO)
            draft_set(draft, fault, VALUES[i].key, VALUES[i].alternatives);
    }
    if (fault_kind_need(kind, "by") != FAULT_HAS_NO)
        set_clock_step(draft, fault);
    if (fault_kind_need(kind, "operation") != FAULT_HAS_NO && !draft_one_in(draft, 3))
        draft_set(draft, fault, "operation", DRAFT_THEME_TEXT(draft, audits, "set|set|remove|~"));
    if (fault_kind_need(kind, "cluster") != FAULT_HAS_NO)
        draft_fault_cluster(draft, fault, kind);
    if (draft_copy_for(kind) != FAULT_KINDS)
        add_copy_before(draft, fault, draft_copy_for(kind), node);
    tree_append(draft_list(draft->tree, "faults"), fault);
    return fault;
}
