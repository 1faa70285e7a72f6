/* Takes away nodes. Names place keys, so with one node less each key becomes another one that the
 * same nodes own. */
#include "harness/shrink/renaming.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#include <stdio.h>
#include <stdlib.h>

/* Who owns which key. */
struct places {
    struct run *run;
    struct scenario *scenario;
};

static bool places_open(struct places *places, const struct tree *tree) {
    struct buffer text = {0}, problem = {0};
    tree_write(tree, &text);
    places->scenario = scenario_load_bytes(buffer_bytes(&text), "case", &problem);
    places->run = places->scenario == NULL ? NULL : run_create(places->scenario, 1);
    buffer_deinit(&text);
    buffer_deinit(&problem);
    return places->run != NULL;
}

static void places_close(struct places *places) {
    if (places->run != NULL)
        run_destroy(places->run);
    scenario_destroy(places->scenario);
}

/* How many of the key's first owners are those that another key had, when node `gone` has gone. */
static uint32_t alike(const uint16_t *before, const uint16_t *after, uint32_t gone) {
    uint32_t same = 0;
    for (uint32_t i = 0; i < NODE_REPLICAS_MAX; i++) {
        uint32_t owner = before[i];
        if (owner == gone)
            continue;
        owner -= owner != NO_OWNER && owner > gone;
        if (after[same] != owner || owner == NO_OWNER)
            break;
        same++;
    }
    return same;
}

static uint32_t find_key(const struct history *history, const char *key) {
    struct buffer text = {0};
    uint32_t found = 0;
    for (; found < history->key_count; found++) {
        buffer_clear(&text);
        (void)history_key_name(history, found, &text);
        if (bytes_equal(buffer_bytes(&text), bytes_of_text(key)))
            break;
    }
    buffer_deinit(&text);
    return found;
}

/* What becomes of the keys. */
struct move {
    const struct history *before, *after;
    uint32_t gone; /* the node */
    uint32_t *to;  /* for each key of before: its new number and 1; 0: not moved yet */
    bool *taken;   /* for each key of after */
};

/* Groups of clients with another prefix have keys of their own. */
static uint32_t first_of_group(const struct history *history, uint32_t key) {
    uint32_t first = 0;
    for (uint32_t i = 0; i < history->scenario->group_count; i++) {
        uint32_t begin = history->group_key_first[i];
        first = begin <= key && begin > first ? begin : first;
    }
    return first;
}

/* The key that lies most like this one; no two get the same. The key itself when none is left. */
static uint32_t choose_key(struct move *move, uint32_t from) {
    const uint16_t *owners = move->before->owners + (size_t)from * NODE_REPLICAS_MAX;
    uint32_t best = from, most = 0;
    for (uint32_t to = 0; to < move->after->key_count; to++) {
        uint32_t same =
            1 + alike(owners, move->after->owners + (size_t)to * NODE_REPLICAS_MAX, move->gone);
        if (move->taken[to] || same <= most ||
            first_of_group(move->after, to) != first_of_group(move->before, from))
            continue;
        best = to;
        most = same;
    }
    move->taken[best] = true;
    return best;
}

static void move_keys(struct move *move, const struct tree *operations) {
    move->to = calloc(move->before->key_count + 1, sizeof *move->to);
    move->taken = calloc(move->after->key_count + 1, sizeof *move->taken);
    CHECK(move->to != NULL && move->taken != NULL);
    struct buffer text = {0};
    for (uint32_t i = 0; operations != NULL && i < operations->count; i++) {
        const struct tree *key = shrink_key_of(operations->children[i]);
        uint32_t from = find_key(move->before, key->text);
        if (move->to[from] == 0)
            move->to[from] = choose_key(move, from) + 1;
        buffer_clear(&text);
        (void)history_key_name(move->after, move->to[from] - 1, &text);
        buffer_put_u8(&text, 0);
        tree_set(operations->children[i], key->key, (const char *)text.data);
    }
    buffer_deinit(&text);
    free(move->to);
    free(move->taken);
}

uint32_t shrink_node_count(const struct tree *tree) {
    uint32_t named = tree_count(tree, "cluster.names");
    return named > 0 ? named : (uint32_t)tree_number(tree, "cluster.nodes", 3);
}

struct node_name shrink_node_name(const struct tree *tree, uint32_t node) {
    struct node_name name;
    if (node < tree_count(tree, "cluster.names"))
        snprintf(name.text, sizeof name.text, "%s",
                 tree_find(tree, "cluster.names")->children[node]->text);
    else
        snprintf(name.text, sizeof name.text, "n%u", node + 1);
    return name;
}

void shrink_drop_node(struct tree *tree, uint32_t gone) {
    uint32_t count = shrink_node_count(tree);
    uint64_t founders = tree_number(tree, "cluster.founders", 0);
    struct renaming *renaming = renaming_new();
    if (tree_count(tree, "cluster.names") > 0) {
        renaming_add_name(renaming, shrink_node_name(tree, gone).text, "");
        tree_remove(tree_find(tree, "cluster.names"), gone);
    } else {
        for (uint32_t i = 0; i < count; i++)
            renaming_add(renaming, "n", i + 1, i == gone ? 0 : i < gone ? i + 1 : i);
    }
    renaming_end(renaming, tree);
    tree_set_number(tree, "cluster.nodes", count - 1);
    if (gone < founders)
        tree_set_number(tree, "cluster.founders", founders - 1);
}

static void try_without(struct shrinking *shrinking, uint32_t gone) {
    struct tree *less = tree_copy(shrinking->tree);
    struct places before = {0}, after = {0};
    bool known = places_open(&before, less);
    shrink_drop_node(less, gone);
    known = known && places_open(&after, less);
    if (known) {
        struct move move = {
            .before = run_history(before.run), .after = run_history(after.run), .gone = gone};
        move_keys(&move, tree_find(less, "operations"));
    }
    places_close(&before);
    places_close(&after);
    if (known)
        (void)shrink_try_seeds(shrinking, less, SHRINK_SEEDS);
    else
        tree_free(less);
}

void shrink_nodes(struct shrinking *shrinking) {
    for (uint32_t gone = (uint32_t)shrink_size(shrinking).nodes; gone > 0; gone--) {
        uint32_t count = (uint32_t)shrink_size(shrinking).nodes;
        if (count > 1 && !shrink_is_over(shrinking))
            try_without(shrinking, gone - 1);
    }
}
