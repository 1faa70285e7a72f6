#include "harness/shrink/variation.h"

#include "harness/shrink/renaming.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>

enum { NAME_BYTES = 128, KEYS_USUAL = 100, CLIENTS_MAX = 48 };

uint32_t variation_draw(const struct variation *variation, uint32_t choices) {
    return prng_below(variation->prng, choices);
}

/* --- names ------------------------------------------------------------------------------------ */

/* The name of a client or key is a stem and a number: "writer" and 2. */
static size_t stem_size(const char *name) {
    size_t size = strlen(name);
    while (size > 0 && isdigit((unsigned char)name[size - 1]))
        size--;
    return size;
}

static bool have_one_stem(const char *left, const char *right) {
    return stem_size(left) == stem_size(right) && strncmp(left, right, stem_size(left)) == 0;
}

static void renumber(struct tree *operation, const char *what, uint64_t number) {
    char name[NAME_BYTES];
    const char *before = tree_text(operation, what);
    snprintf(name, sizeof name, "%.*s%llu", (int)stem_size(before), before,
             (unsigned long long)number);
    tree_set(operation, what, name);
}

/* Null if the group went with its only node in an earlier change. The trial refuses such a tree. */
static struct tree *group_of(const struct tree *tree, const struct tree *operation) {
    const struct tree *groups = tree_find(tree, "clients");
    for (uint32_t i = 0; groups != NULL && i < groups->count; i++) {
        if (have_one_stem(tree_text(groups->children[i], "name"), tree_text(operation, "client")))
            return groups->children[i];
    }
    return NULL;
}

/* --- operations ------------------------------------------------------------------------------- */

static struct tree *draw_from(const struct variation *variation, const struct tree *list) {
    return list->children[variation_draw(variation, list->count)];
}

static struct tree *draw_operation(const struct variation *variation) {
    return draw_from(variation, tree_find(variation->tree, "operations"));
}

static struct node_name draw_node(const struct variation *variation) {
    return shrink_node_name(variation->tree,
                            variation_draw(variation, shrink_node_count(variation->tree)));
}

static void change_node(const struct variation *variation, struct tree *operation) {
    if (shrink_may(variation->shrinking, LIBERTY_PLACES))
        tree_set(operation, "node", draw_node(variation).text);
}

/* A client does one thing at a time. A further one lets operations overlap. */
static void change_client(const struct variation *variation, struct tree *operation) {
    struct tree *group = group_of(variation->tree, operation);
    if (group == NULL)
        return;
    uint32_t count = (uint32_t)tree_number(group, "count", 1);
    uint32_t client = 1 + variation_draw(variation, count + (count < CLIENTS_MAX));
    renumber(operation, "client", client);
    tree_set_number(group, "count", client > count ? client : count);
}

/* Another key has other owners. */
static void change_key(const struct variation *variation, struct tree *operation) {
    const struct tree *group = group_of(variation->tree, operation);
    uint64_t keys = group == NULL ? KEYS_USUAL : tree_number(group, "keys", KEYS_USUAL);
    renumber(operation, shrink_key_of(operation)->key, variation_draw(variation, (uint32_t)keys));
}

static void take_key(struct tree *operation, const struct tree *from) {
    const struct tree *key = shrink_key_of(operation);
    if (operation != from && have_one_stem(key->text, shrink_key_of(from)->text))
        tree_set(operation, key->key, shrink_key_of(from)->text);
}

static void share_key(const struct variation *variation, struct tree *operation) {
    take_key(operation, draw_operation(variation));
}

static void change_size(const struct variation *variation, struct tree *operation) {
    uint32_t least = 16u << variation_draw(variation, 15);
    if (shrink_has_value(operation) && shrink_may(variation->shrinking, LIBERTY_BURDEN))
        tree_set_number(operation, "size", least + variation_draw(variation, least));
}

/* The new action is one that its group used in the first run. Oracles may expect no others. */
static void change_action(const struct variation *variation, struct tree *operation) {
    if (variation->models->count == 0)
        return;
    const struct tree *model = draw_from(variation, variation->models);
    if (!have_one_stem(tree_text(model, "client"), tree_text(operation, "client")))
        return;
    struct tree *key = tree_find(operation, shrink_key_of(operation)->key);
    tree_rename(key, shrink_key_of(model)->key);
    if (!shrink_has_value(operation))
        tree_set(operation, "size", NULL);
    tree_set(operation, "ttl", tree_text(model, "ttl"));
    tree_set(operation, "ttl_form", tree_text(model, "ttl_form"));
    tree_set(operation, "expire_if", tree_text(model, "expire_if"));
    tree_set(operation, "by", tree_text(model, "by"));
}

typedef void operation_change(const struct variation *variation, struct tree *operation);

static operation_change *draw_change(const struct variation *variation) {
    static operation_change *const CHANGES[] = {change_node, change_node,  change_client,
                                                change_key,  share_key,    share_key,
                                                change_size, change_action};
    return CHANGES[variation_draw(variation, sizeof CHANGES / sizeof CHANGES[0])];
}

static void change_one_operation(const struct variation *variation) {
    operation_change *change = draw_change(variation);
    if (tree_count(variation->tree, "operations") > 0)
        change(variation, draw_operation(variation));
}

static void change_each_operation(const struct variation *variation) {
    operation_change *change = draw_change(variation);
    for (uint32_t i = 0; i < tree_count(variation->tree, "operations"); i++)
        change(variation, entry_at(variation->tree, i));
}

/* All that was done to one key is done to another one. */
static void replace_key(const struct variation *variation) {
    if (tree_count(variation->tree, "operations") == 0)
        return;
    struct tree *old = tree_copy(draw_operation(variation)), *other = tree_copy(old);
    (variation_draw(variation, 2) == 0 ? change_key : share_key)(variation, other);
    for (uint32_t i = 0; i < tree_count(variation->tree, "operations"); i++) {
        struct tree *operation = entry_at(variation->tree, i);
        if (strcmp(shrink_key_of(operation)->text, shrink_key_of(old)->text) == 0)
            take_key(operation, other);
    }
    tree_free(old);
    tree_free(other);
}

/* In a long run many operations are needed for two to meet by chance. Here all have one key, or go
 * through one node. */
static void crowd_together(const struct variation *variation) {
    if (tree_count(variation->tree, "operations") == 0)
        return;
    const struct tree *model = draw_operation(variation);
    bool by_key =
        variation_draw(variation, 2) == 0 || !shrink_may(variation->shrinking, LIBERTY_PLACES);
    for (uint32_t i = 0; i < tree_count(variation->tree, "operations"); i++) {
        struct tree *operation = entry_at(variation->tree, i);
        if (by_key)
            take_key(operation, model);
        else if (operation != model)
            tree_set(operation, "node", tree_text(model, "node"));
    }
}

/* --- the world -------------------------------------------------------------------------------- */

/* In one fault two nodes change places. So it hits as many as before. */
static void change_victim(const struct variation *variation) {
    if (tree_count(variation->tree, "faults") == 0)
        return;
    struct node_name one = draw_node(variation);
    struct node_name other = draw_node(variation);
    struct renaming *renaming = renaming_new();
    renaming_add_name(renaming, one.text, other.text);
    renaming_add_name(renaming, other.text, one.text);
    renaming_end_in_entry(renaming, draw_from(variation, tree_find(variation->tree, "faults")));
}

/* One that no fault is meant for. Its operations go through the next one. */
static void drop_node(const struct variation *variation) {
    uint32_t count = shrink_node_count(variation->tree),
             gone = 1 + variation_draw(variation, count);
    struct node_name name = shrink_node_name(variation->tree, gone - 1);
    struct node_name next = shrink_node_name(variation->tree, gone % count);
    if (!shrink_may(variation->shrinking, LIBERTY_PLACES) ||
        count <= tree_number(variation->tree, "cluster.keyspace.n", 1) ||
        tree_has_entry(variation->tree, "faults", "nodes", name.text))
        return;
    for (uint32_t i = 0; i < tree_count(variation->tree, "operations"); i++) {
        const char *node = tree_text(entry_at(variation->tree, i), "node");
        if (node != NULL && strcmp(node, name.text) == 0)
            tree_set(entry_at(variation->tree, i), "node", next.text);
    }
    shrink_drop_node(variation->tree, gone - 1);
}

static void change_latency(const struct variation *variation) {
    enum latency which = (enum latency)variation_draw(variation, LATENCY_COUNT);
    bool may_be_long = (which == LATENCY_READS || which == LATENCY_LINKS) &&
                       shrink_may(variation->shrinking, LIBERTY_SLOWNESS);
    uint64_t span = variation_draw_span(variation) / (may_be_long ? 5 : 50);
    if (variation_draw(variation, 2) == 0)
        shrink_prolong_latency(variation->tree, which, 1u << 2 * variation_draw(variation, 2));
    else
        shrink_set_latency(variation->tree, which, span);
}

static void pull_lever(const struct variation *variation) {
    enum lever lever = (enum lever)variation_draw(variation, LEVER_COUNT);
    (void)shrink_pull(variation->shrinking, variation->tree, lever,
                      2u << variation_draw(variation, 6));
}

/* Those that help most often are pulled most often. */
void variation_pull_levers(const struct variation *variation, uint32_t about) {
    for (uint32_t lever = 0; lever < LEVER_COUNT; lever++) {
        uint32_t factor = about << variation_draw(variation, 3);
        factor >>= variation_draw(variation, 3);
        bool is_likely = lever == LEVER_VALUES || lever == LEVER_STORE || lever == LEVER_REQUESTS ||
                         lever == LEVER_SAMPLES || lever == LEVER_PARTITIONS;
        if (variation_draw(variation, is_likely ? 2 : 5) == 0 && factor > 1)
            (void)shrink_pull(variation->shrinking, variation->tree, (enum lever)lever, factor);
    }
    for (uint32_t i = 0;
         shrink_may(variation->shrinking, LIBERTY_CIRCUMSTANCES) && i < LATENCY_COUNT; i++) {
        if (variation_draw(variation, 3) == 0)
            shrink_prolong_latency(variation->tree, (enum latency)i,
                                   1u << 2 * variation_draw(variation, 2));
    }
}

/* --- choosing --------------------------------------------------------------------------------- */

void variation_apply(const struct variation *variation) {
    static const struct {
        void (*apply)(const struct variation *);
        uint32_t weight;
        bool is_mild; /* it needs no LIBERTY_CIRCUMSTANCES */
    } KINDS[] = {
        {variation_move_entry, 4, true},
        {variation_move_operations, 2, true},
        {variation_change_gap, 2, true},
        {variation_scale_gaps, 2, true},
        {variation_change_lasting, 1, false},
        {change_one_operation, 5, false},
        {change_each_operation, 2, false},
        {replace_key, 1, true},
        {crowd_together, 1, false},
        {change_victim, 1, false},
        {drop_node, 1, false},
        {change_latency, 3, false},
        {pull_lever, 3, true},
    };
    uint32_t sum = 0, kind = 0;
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++)
        sum += KINDS[i].weight;
    for (uint32_t lot = variation_draw(variation, sum); lot >= KINDS[kind].weight; kind++)
        lot -= KINDS[kind].weight;
    if (entry_count(variation->tree) > 0 &&
        (KINDS[kind].is_mild || shrink_may(variation->shrinking, LIBERTY_CIRCUMSTANCES)))
        KINDS[kind].apply(variation);
}

void variation_crop(const struct variation *variation) {
    (void)shrink_drop_idle_clients(variation->tree);
    if (variation_draw(variation, 2) == 0)
        variation_drop_far_faults(variation);
    if (variation_draw(variation, 4) > 0)
        variation_drop_idle_time(variation);
    if (variation_draw(variation, 2) == 0) {
        for (uint32_t i = variation_draw(variation, shrink_node_count(variation->tree)); i > 0; i--)
            drop_node(variation);
    }
}
