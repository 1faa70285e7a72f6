#include "harness/shrink/written_run.h"

#include "engine/base/quantity.h"
#include "harness/faults/schedule.h"
#include "harness/run/run.h"
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_words.h"

#include <stdio.h>
#include <stdlib.h>

void tree_set_nanoseconds(struct tree *tree, const char *key, uint64_t nanoseconds) {
    struct buffer text = {0};
    quantity_append_duration(&text, (struct duration){nanoseconds});
    buffer_put_u8(&text, 0);
    tree_set(tree, key, (const char *)text.data);
    buffer_deinit(&text);
}

uint64_t tree_nanoseconds(const struct tree *tree, const char *key) {
    const char *text = tree_text(tree, key);
    struct duration time = {0};
    if (text != NULL && !quantity_parse_duration(bytes_of_text(text), &time))
        return 0;
    return time.nanoseconds;
}

uint64_t tree_number(const struct tree *tree, const char *key, uint64_t otherwise) {
    const char *text = tree_text(tree, key);
    return text == NULL ? otherwise : strtoull(text, NULL, 10);
}

void tree_set_number(struct tree *tree, const char *key, uint64_t number) {
    char text[24];
    snprintf(text, sizeof text, "%llu", (unsigned long long)number);
    tree_set(tree, key, text);
}

/* What a client is, without what it drew its operations from. */
static void write_clients(const struct scenario *scenario, const struct tree *from,
                          struct tree *to) {
    static const char *const KEPT[] = {
        "timeout", "key_prefix", "keys", "context", "request",  "datacentre",   "application",
        "limit",   "window",     "hold", "release", "database", "keys_per_get", "keys_per_set"};
    static const char *const DATA[] = {"stored", "value_size", "values"};
    for (uint32_t i = 0; i < scenario->group_count && !scenario->groups[i].audits; i++) {
        struct tree *group = tree_new(TREE_MAPPING, NULL, NULL);
        tree_set(group, "name", scenario->groups[i].name);
        tree_set_number(group, "count", scenario->groups[i].count);
        if (scenario->groups[i].pool_size != 0)
            tree_set_number(group, "in_flight", scenario->groups[i].pool_size);
        /* They decide where its clients stand. */
        if (scenario->groups[i].datacentre_count > 0)
            tree_set(group, "nodes", tree_text(from->children[i], "nodes"));
        for (size_t j = 0; j < sizeof KEPT / sizeof KEPT[0]; j++) {
            const struct tree *kept = tree_find(from->children[i], KEPT[j]);
            if (kept != NULL)
                tree_append(group, tree_copy(kept));
        }
        for (size_t j = 0; scenario->groups[i].is_stored && j < sizeof DATA / sizeof DATA[0]; j++)
            tree_set(group, DATA[j], tree_text(from->children[i], DATA[j]));
        if (scenario->strikes_master)
            tree_set(group, "discovery", tree_text(from->children[i], "discovery"));
        /* Locks and sessions need one. */
        const struct tree *ttl = tree_find(from->children[i], "ttl");
        if (ttl != NULL && scenario->groups[i].application != APPLICATION_NONE)
            tree_append(group, tree_copy(ttl));
        tree_append(to, group);
    }
}

static struct tree *write_operation(const struct scenario *scenario,
                                    const struct scenario_operation *operation) {
    struct tree *tree = tree_new(TREE_MAPPING, NULL, NULL);
    char name[2 * SCENARIO_NAME_MAX], key[96];
    tree_set_nanoseconds(tree, "at", operation->at.nanoseconds);
    scenario_host_name(scenario, scenario->cluster.node_count + operation->client, name);
    tree_set(tree, "client", name);
    tree_set(tree, "node", scenario->cluster.nodes[operation->node].name);
    snprintf(key, sizeof key, "%s%u", scenario_group_of(scenario, operation->client)->key_prefix,
             operation->key);
    tree_set(tree, ACTION_WORDS[operation->action], key);
    if (operation->value_size > 0)
        tree_set_number(tree, "size", operation->value_size);
    if (operation->ttl > 0)
        tree_set_nanoseconds(tree, "ttl", duration_of_milliseconds(operation->ttl).nanoseconds);
    if (operation->ttl_form != TTL_PX)
        tree_set(tree, "ttl_form", TTL_FORM_WORDS[operation->ttl_form]);
    if (operation->expire_if != EXPIRE_ALWAYS)
        tree_set(tree, "expire_if", EXPIRE_IF_WORDS[operation->expire_if]);
    if (operation->by > 1)
        tree_set_number(tree, "by", operation->by);
    return tree;
}

void written_operations_put(const struct scenario *scenario, const struct written_operations *log,
                            struct tree *list) {
    while (list->count > 0)
        tree_remove(list, list->count - 1);
    for (uint32_t i = 0; i < log->count; i++)
        tree_append(list, write_operation(scenario, &log->operations[i]));
}

struct tree *written_run(const struct scenario *scenario, uint64_t seed,
                         const struct written_operations *log, struct instant end) {
    static const char *const KEPT[] = {"name",        "duration", "converge_within",
                                       "seed_offset", "spelling", "cluster",
                                       "network",     "disk",     "measured"};
    struct tree *from = tree_read_scenario(buffer_bytes(&scenario->text));
    struct tree *to = tree_new(TREE_MAPPING, NULL, NULL);
    for (size_t i = 0; i < sizeof KEPT / sizeof KEPT[0]; i++) {
        const struct tree *kept = tree_find(from, KEPT[i]);
        if (kept != NULL)
            tree_append(to, tree_copy(kept));
    }
    struct tree *clients = tree_new(TREE_LIST, "clients", NULL);
    struct tree *operations = tree_new(TREE_LIST, "operations", NULL);
    struct tree *faults = tree_new(TREE_LIST, "faults", NULL);
    if (scenario->group_count > 0)
        write_clients(scenario, tree_find(from, "clients"), clients);
    written_operations_put(scenario, log, operations);
    struct run *run = run_create(scenario, seed);
    write_faults(scenario, tree_find(from, "faults"), run_schedule(run), log, end, faults);
    run_destroy(run);
    tree_append(to, clients);
    tree_append(to, operations);
    tree_append(to, faults);
    tree_set_nanoseconds(to, "duration", scenario->duration.nanoseconds);
    const struct tree *expect = tree_find(from, "expect");
    if (expect != NULL)
        tree_append(to, tree_copy(expect));
    if (scenario->expect.mark_count > 0) /* a part of the run need not reach them */
        tree_set(to, "expect.marks", NULL);
    tree_free(from);
    return to;
}
