/* Histories of several steps (themes.h), which independent draws would hardly ever put together,
 * and the dense scenarios that are made of them. */
#include "harness/explore/draft.h"
#include "harness/scenario/scenario_words.h"

/* Keys have different replicas, so each further one is another chance, for much less than a run. */
enum { KEYS_MAX = 4, OPEN_MAX = 4 };

struct telling {
    struct draft *draft;
    uint64_t now, faults_end;
    uint32_t a, b, joiner;
    uint32_t key_count;
    const struct tree *keys[KEYS_MAX]; /* an operation on each; null: the key is yet to be drawn */
    uint32_t open_count;
    struct tree *open[OPEN_MAX]; /* faults that last until their `]` */
};

static bool is(struct bytes word, const char *text) {
    return bytes_equal(word, bytes_of_text(text));
}

static void operate(struct telling *telling, const char *plain, const char *causal,
                    const char *node) {
    for (uint32_t i = 0; i < telling->key_count; i++) {
        const struct tree *known = telling->keys[i];
        bool is_plain = known != NULL
                            ? draft_is_plain(known)
                            : telling->draft->has_updates || draft_one_in(telling->draft, 2);
        struct operation_wish wish = {.action = is_plain ? plain : causal,
                                      .key_of = known,
                                      .wants_any_key = known == NULL,
                                      .node = node};
        telling->keys[i] = draft_add_operation(telling->draft, telling->now, wish);
    }
}

/* Together they exceed what one message of a repair, or the room of a read, holds. */
static void write_large_values(struct telling *telling, const char *node) {
    uint32_t first = tree_count(telling->draft->tree, "operations");
    uint64_t size = draft_span(telling->draft, 64 << 10, 1000 << 10);
    operate(telling, "set", "put", node);
    for (uint32_t i = 0; i < telling->key_count; i++)
        tree_set_number(entry_at(telling->draft->tree, first + i), "size", size);
}

static void look(struct telling *telling, const char *node) {
    for (uint32_t left = 1 + draft_below(telling->draft, 2); left > 0; left--) {
        operate(telling, "get", "read", node);
        telling->now += draft_span(telling->draft, MILLISECOND / 4, 16 * MILLISECOND);
    }
    if (draft_one_in(telling->draft, 6)) {
        const char *walk = draft_one_in(telling->draft, 3) ? "keys" : "scan";
        (void)draft_add_operation(telling->draft, telling->now,
                                  (struct operation_wish){.action = walk, .node = node});
    }
}

static struct tree *add_fault(struct telling *telling, struct bytes word, uint32_t node) {
    uint32_t kind = 0;
    while (kind < FAULT_KINDS && !is(word, FAULT_WORDS[kind]))
        kind++;
    CHECK(kind < FAULT_KINDS || is(word, "any"));
    struct tree *fault = draft_add_fault(
        telling->draft, telling->now,
        kind < FAULT_KINDS ? (enum fault_kind)kind : draft_kind(telling->draft), node);
    if (entry_last_moment(fault) > telling->faults_end)
        telling->faults_end = entry_last_moment(fault);
    return fault;
}

static void close_fault(struct telling *telling) {
    struct tree *fault = telling->open[--telling->open_count];
    if (tree_text(fault, "for") != NULL)
        tree_set_nanoseconds(fault, "for", telling->now - tree_nanoseconds(fault, "at"));
}

static uint32_t node_of(struct telling *telling, uint8_t letter) {
    if (letter == 'J' && telling->joiner == UINT32_MAX)
        telling->joiner = draft_spare_node(telling->draft);
    if (letter == 'A' || letter == 'B')
        return letter == 'A' ? telling->a : telling->b;
    return letter == 'J' ? telling->joiner : draft_node(telling->draft);
}

/* `letter` says through or on which node; 0: any. */
static void tell_word(struct telling *telling, struct bytes word, uint8_t letter, bool opens) {
    uint32_t node = node_of(telling, letter);
    struct node_name name = shrink_node_name(telling->draft->tree, node);
    const char *through = letter == 0 ? NULL : name.text;
    if (is(word, "write")) {
        operate(telling, "set", "put", through);
    } else if (is(word, "erase")) {
        operate(telling, "remove", "delete", through);
    } else if (is(word, "merge")) {
        operate(telling, "set", "merge", through);
    } else if (is(word, "bulk")) {
        write_large_values(telling, through);
    } else if (is(word, "look")) {
        look(telling, through);
    } else if (is(word, "load")) {
        telling->now = draft_add_load(telling->draft, telling->now);
    } else if (is(word, "wait")) {
        telling->now += draft_long_gap(telling->draft);
    } else if (is(word, "end")) {
        telling->now = telling->faults_end > telling->now ? telling->faults_end : telling->now;
    } else if (is(word, "]")) {
        close_fault(telling);
    } else if (!is(word, "-")) {
        struct tree *fault = add_fault(telling, word, node);
        if (letter == '*')
            tree_set(fault, "nodes", "all");
        if (opens)
            telling->open[telling->open_count++] = fault;
    }
}

static void tell_step(struct telling *telling, struct bytes step) {
    struct draft *draft = telling->draft;
    bool is_soon = step.data[0] == '+', opens = step.data[0] == '[';
    bool is_named = step.size > 2 && step.data[step.size - 2] == ':';
    uint8_t letter = is_named ? step.data[step.size - 1] : 0;
    size_t begin = is_soon || opens, end = step.size - (is_named ? 2 : 0);
    telling->now +=
        is_soon ? draft_span(draft, MILLISECOND / 16, 8 * MILLISECOND) : draft_gap(draft);
    tell_word(telling, draft_alternative(draft, bytes_slice(step, begin, end - begin)), letter,
              opens);
}

static const char *draw_history(const struct draft *draft) {
    const struct theme *theme = draft_one_in(draft, 8) ? draft_theme(draft) : draft->theme;
    uint32_t count = 1;
    while (count < THEME_HISTORIES_MAX && theme->histories[count] != NULL)
        count++;
    return theme->histories[draft_below(draft, count)];
}

uint64_t draft_add_history(struct draft *draft, uint64_t at) {
    const char *steps = draw_history(draft);
    uint32_t nodes = shrink_node_count(draft->tree);
    struct telling telling = {.draft = draft, .now = at, .joiner = UINT32_MAX};
    telling.a = draft_one_in(draft, 2) ? draft->focus : draft_node(draft);
    telling.b = nodes < 2 ? 0 : (telling.a + 1 + draft_below(draft, nodes - 1)) % nodes;
    telling.key_count = 1 + draft_below(draft, KEYS_MAX);
    telling.keys[0] = draft_one_in(draft, 2) ? draft_pick(draft, draft->tree, "operations") : NULL;
    for (; *steps != 0; steps += strspn(steps, " ")) {
        size_t size = strcspn(steps, " ");
        tell_step(&telling, bytes_of(steps, size));
        steps += size;
    }
    return telling.now;
}

void draft_dense(struct draft *draft) {
    tree_set_number(draft->tree, "seed_offset", draft_below(draft, 1000000));
    tree_set(draft->tree, "duration", "1ms");
    draft_cluster(draft);
    uint64_t now = draft_one_in(draft, 8) ? 0 : draft_span(draft, 40 * MILLISECOND, SECOND / 2);
    for (uint32_t left = draft_below(draft, 4); left > 0; left--)
        draft_add_operation(
            draft, now,
            (struct operation_wish){.action = draft_one_in(draft, 2) ? "set" : "put",
                                    .wants_any_key = true});
    /* Histories mostly overlap, which makes them meet and keeps the run short. */
    for (uint32_t left = (draft_below(draft, 8) + 4) / 5; left > 0; left--) {
        uint64_t end = draft_add_history(draft, now);
        now = draft_one_in(draft, 4) ? end : now;
    }
    uint32_t faults = draft_below(draft, draft->theme->faults + 1);
    faults += tree_count(draft->tree, "faults") == 0 ? 2 : 0;
    for (; faults > 0; faults--)
        draft_add_fault(draft, draft_moment(draft), draft_kind(draft),
                        draft_one_in(draft, 2) ? draft->focus : draft_node(draft));
    uint64_t end = draft_last_moment(draft) + draft_gap(draft);
    for (uint64_t left = draft_span(draft, draft->theme->bursts / 4, draft->theme->bursts);
         left > 0; left--)
        draft_add_burst(draft, draft_moment_within(draft, end));
    for (uint32_t left = draft_below(draft, 3); left > 0; left--)
        draft_add_waits_of_theme(draft);
    tree_set_nanoseconds(draft->tree, "duration", end);
}
