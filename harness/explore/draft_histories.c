/* Histories of several steps, which independent draws would hardly ever put together, and the dense
 * scenarios that are made of them. */
#include "harness/explore/draft.h"
#include "harness/scenario/scenario_words.h"

#include <stdio.h>

#define AWAY "partition|partition|crash|pause|stop|link"
#define LOSS "disk_wipe|disk_wipe|disk_wipe|lose|crash|disk_rollback|restore|bit_rot"
#define MOVE "join|leave|leave|keyspaces|reweigh|lose"

/* A step is one of some words, each a kind of fault or one of these:
 *
 *     write, erase, look    an operation on each of the history's keys; look reads several times
 *     load                  writes to many keys
 *     any                   a fault of any kind
 *     wait                  long enough for tombstone GC, or for a move to end
 *     end                   waits until the faults so far are over
 *     -                     nothing
 *
 * `:A` and `:B` name two different nodes, and `:J` one that is no founder. A step that begins with
 * `+` follows within milliseconds. A fault with `[` before it lasts until the next `]`. */
static const char *const HISTORIES[] = {
    /* A replica misses writes, and then others lose theirs. */
    "write|- [" AWAY ":A write write|erase|load ] look|- " LOSS ":B look",
    "[" AWAY ":A write any:B write|erase|- ] any look",
    "write|load " LOSS ":A end|- wait|- " LOSS ":B look end look",
    "write +crash|disk_wipe|stop|cut|pause:A end write look",
    "[disk:A write +write|look|erase +crash:A ] look",
    /* Deletes and tombstone GC. */
    "write disk_snapshot|checkpoint:A end erase wait any|- disk_rollback|restore:A end look",
    "write [" AWAY ":A erase wait any:B ] look wait|- look",
    "write erase wait clock_step|any:A " LOSS ":A end write look",
    "write erase [link|pause|disk|slow:A write wait ] wait|- look",
    "write [" AWAY ":A erase " MOVE ":B wait ] wait look",
    /* Moves, with hints, faults and other moves inside them. */
    "write|load join:J crash|stop|any:J write|- leave|lose:J look wait look",
    "write [" AWAY ":A write|erase " MOVE ":B write|look ] look wait|- any look",
    "[" AWAY ":A write write " MOVE ":A write|look ] any:B look",
    "write|load " MOVE ":A +write|erase +any:B +look write any look",
    "write|load " MOVE ":A +" MOVE ":B +any write look",
    "load [link|disk|slow:B " MOVE ":A write look any write look ] look",
    "write " LOSS ":A +" MOVE ":B look wait look",
    "write " MOVE ":A wait write|erase " MOVE ":B any look wait look",
    /* Bursts on one node, and races on one key. */
    "write +any:A +any:A +write|any:A look",
    "write +write +write|erase +look +any|- +look",
    "[link|disk|partition:A write:A +look +write:B +look ] look",
    "clock_step:A write:A write|erase:B look crash|stop|-:A write:A look",
    "load erase load crash|stop|bit_rot|bad_sector|disk:A end look",
};

/* Keys have different replicas, so each further one is another chance, for much less than a run. */
enum { KEYS_MAX = 4 };

struct telling {
    struct draft *draft;
    uint64_t now, faults_end;
    uint32_t a, b, joiner;
    uint32_t key_count;
    const struct tree *keys[KEYS_MAX]; /* an operation on each; null: the key is yet to be drawn */
    struct tree *open;                 /* the fault that lasts until `]` */
};

static bool is(struct bytes word, const char *text) {
    return bytes_equal(word, bytes_of_text(text));
}

static void operate(struct telling *telling, const char *plain, const char *causal,
                    const char *node) {
    for (uint32_t i = 0; i < telling->key_count; i++) {
        const struct tree *known = telling->keys[i];
        bool is_plain = known == NULL ? draft_one_in(telling->draft, 2) : draft_is_plain(known);
        struct operation_wish wish = {.action = is_plain ? plain : causal,
                                      .key_of = known,
                                      .wants_any_key = known == NULL,
                                      .node = node};
        telling->keys[i] = draft_add_operation(telling->draft, telling->now, wish);
    }
}

static void look(struct telling *telling) {
    for (uint32_t left = 1 + draft_below(telling->draft, 2); left > 0; left--) {
        operate(telling, "get", "read", NULL);
        telling->now += draft_span(telling->draft, MILLISECOND / 4, 16 * MILLISECOND);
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
    if (tree_text(telling->open, "for") != NULL)
        tree_set_nanoseconds(telling->open, "for",
                             telling->now - tree_nanoseconds(telling->open, "at"));
}

/* Cuts `:A` off the step. */
static uint32_t take_node(struct telling *telling, struct bytes *step, bool *is_named) {
    *is_named = step->size > 2 && step->data[step->size - 2] == ':';
    if (!*is_named)
        return draft_node(telling->draft);
    uint8_t letter = step->data[step->size - 1];
    step->size -= 2;
    if (letter == 'J' && telling->joiner == UINT32_MAX)
        telling->joiner = draft_spare_node(telling->draft);
    return letter == 'A' ? telling->a : letter == 'B' ? telling->b : telling->joiner;
}

static void tell_step(struct telling *telling, struct bytes step) {
    struct draft *draft = telling->draft;
    bool is_soon = step.data[0] == '+', opens = step.data[0] == '[', is_named;
    if (is_soon || opens)
        step = bytes_slice(step, 1, step.size - 1);
    telling->now +=
        is_soon ? draft_span(draft, MILLISECOND / 16, 8 * MILLISECOND) : draft_gap(draft);
    uint32_t node = take_node(telling, &step, &is_named);
    struct node_name name = shrink_node_name(draft->tree, node);
    struct bytes word = draft_alternative(draft, step);
    if (is(word, "write"))
        operate(telling, "set", "put", is_named ? name.text : NULL);
    else if (is(word, "erase"))
        operate(telling, "remove", "delete", is_named ? name.text : NULL);
    else if (is(word, "look"))
        look(telling);
    else if (is(word, "load"))
        telling->now = draft_add_load(draft, telling->now);
    else if (is(word, "wait"))
        telling->now += draft_long_gap(draft);
    else if (is(word, "end"))
        telling->now = telling->faults_end > telling->now ? telling->faults_end : telling->now;
    else if (is(word, "]"))
        close_fault(telling);
    else if (opens)
        telling->open = add_fault(telling, word, node);
    else if (!is(word, "-"))
        (void)add_fault(telling, word, node);
}

uint64_t draft_add_history(struct draft *draft, uint64_t at) {
    const char *steps = HISTORIES[draft_below(draft, sizeof HISTORIES / sizeof HISTORIES[0])];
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
    for (uint32_t left = (draft_below(draft, 5) + 1) / 2; left > 0; left--) {
        uint64_t end = draft_add_history(draft, now);
        now = draft_one_in(draft, 4) ? end : now;
    }
    uint32_t faults =
        tree_count(draft->tree, "faults") == 0 ? 2 + draft_below(draft, 5) : draft_below(draft, 3);
    for (; faults > 0; faults--)
        draft_add_fault(draft, draft_moment(draft), draft_kind(draft),
                        draft_one_in(draft, 2) ? draft->focus : draft_node(draft));
    uint64_t end = draft_last_moment(draft) + draft_gap(draft);
    for (uint64_t left = draft_span(draft, 6, 48); left > 0; left--)
        draft_add_operation(draft, draft_moment_within(draft, end), (struct operation_wish){0});
    tree_set_nanoseconds(draft->tree, "duration", end);
}
