/* Histories of several steps (themes.h), and the dense scenarios that are made of them. A history
 * is a random walk whose faults overlap, or one of a theme with random steps in between. */
#include "harness/explore/draft.h"

#include <stdio.h>

/* Keys have different replicas, so each further one is another chance, for much less than a run. */
enum { KEYS_MAX = 4, OPEN_MAX = 4, LOOSE_MAX = 3, LOOSE_STEPS_MAX = 5 };

/* The steps of a walk, beside those of the themes. */
static const char STEPS[] = "(any:A (any:A (any:B (any any:A any:B +any:A +any:L write write "
                            "write|erase +write look look audit end|wait|-|-";

/* The last faults may still last during the first audit, the loss, or neither. Those that are
 * held until the cluster is calm show whether it is available. */
static const char *const ENDINGS[] = {
    "reread settle )",
    "audit settle ) reread",
    "reread ) +tolerable_loss end reread settle",
    "audit|- tolerable_loss end reread settle )",
    ") +tolerable_loss end audit|- reread settle",
};

struct open_fault {
    struct tree *fault;
    uint32_t node, steps_left;
};

struct telling {
    struct draft *draft;
    uint64_t now, faults_end;
    uint32_t a, b, joiner, last;
    uint32_t key_count;
    const struct tree *keys[KEYS_MAX]; /* an operation on each; null: the key is yet to be drawn */
    uint32_t open_count, loose_count;
    struct open_fault open[OPEN_MAX];   /* last until their `]` */
    struct open_fault loose[LOOSE_MAX]; /* last for some steps */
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

/* The next step may come while the audit still goes on. */
static struct tree *audit(struct telling *telling) {
    struct tree *fault = draft_add_fault(telling->draft, telling->now, FAULT_AUDIT, 0);
    uint64_t timeout = draft_timing(telling->draft, "request_timeout");
    telling->now += draft_span(telling->draft, 1 + timeout / 16, timeout);
    return fault;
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
    if (draft_one_in(telling->draft, 4))
        (void)audit(telling);
}

/* --- faults ----------------------------------------------------------------------------------- */

static void await_fault(struct telling *telling, const struct tree *fault) {
    if (entry_last_moment(fault) > telling->faults_end)
        telling->faults_end = entry_last_moment(fault);
}

/* What a node has learnt by a fault, or has begun to repair, must outlast its process. So it
 * restarts while the other faults still last, and is asked again. */
static void follow_fault(struct telling *telling, struct open_fault ended) {
    struct draft *draft = telling->draft;
    bool was_restart = shrink_says("crash stop audit backup", tree_text(ended.fault, "kind"));
    telling->last = ended.node;
    await_fault(telling, ended.fault);
    if (!draft_wants(draft, THEME_RESTARTS) || !draft_one_in(draft, was_restart ? 8 : 2))
        return;
    uint64_t at = entry_last_moment(ended.fault) + draft_span(draft, 4 * MILLISECOND, SECOND / 4);
    struct tree *restart =
        draft_add_fault(draft, at, draft_one_in(draft, 3) ? FAULT_STOP : FAULT_CRASH, ended.node);
    draft_set(draft, restart, "for", "1ms..32ms");
    at = entry_last_moment(restart) + draft_span(draft, 16 * MILLISECOND, SECOND / 4);
    await_fault(telling, draft_add_fault(draft, at, FAULT_AUDIT, ended.node));
}

static void close_fault(struct telling *telling, struct open_fault open) {
    if (tree_text(open.fault, "for") != NULL)
        tree_set_nanoseconds(open.fault, "for", telling->now - tree_nanoseconds(open.fault, "at"));
    follow_fault(telling, open);
}

static void close_loose_faults(struct telling *telling, bool all) {
    for (uint32_t i = telling->loose_count; i-- > 0;) {
        if (!all && telling->loose[i].steps_left-- > 0)
            continue;
        telling->now += all ? 0 : draft_gap(telling->draft);
        close_fault(telling, telling->loose[i]);
        telling->loose[i] = telling->loose[--telling->loose_count];
    }
}

static void name_all_but(const struct draft *draft, struct tree *fault, uint32_t spared) {
    char names[SCENARIO_NODES_MAX * sizeof(struct node_name)] = "";
    size_t size = 0;
    for (uint32_t i = 0; i < shrink_node_count(draft->tree); i++) {
        if (i != spared)
            size += (size_t)snprintf(names + size, sizeof names - size, "%s%s", size > 0 ? " " : "",
                                     shrink_node_name(draft->tree, i).text);
    }
    tree_set(fault, "nodes", names);
}

/* `manner` is the character before the step's words. */
static struct tree *add_fault(struct telling *telling, struct bytes word, uint32_t node,
                              uint8_t manner) {
    struct draft *draft = telling->draft;
    enum fault_kind kind = is(word, "any") ? draft_kind(draft) : draft_kind_of_word(word);
    CHECK(kind < FAULT_KINDS);
    struct open_fault open = {.fault = draft_add_fault(draft, telling->now, kind, node),
                              .node = node,
                              .steps_left = 1 + draft_below(draft, LOOSE_STEPS_MAX)};
    if (manner == '[') {
        telling->open[telling->open_count++] = open;
    } else if (manner == '(' && telling->loose_count < LOOSE_MAX &&
               tree_text(open.fault, "for") != NULL) {
        telling->loose[telling->loose_count++] = open;
    } else {
        follow_fault(telling, open);
    }
    return open.fault;
}

/* --- steps ------------------------------------------------------------------------------------ */

static uint32_t node_of(struct telling *telling, uint8_t letter) {
    if (letter == 'J' && telling->joiner == UINT32_MAX)
        telling->joiner = draft_spare_node(telling->draft);
    if (letter == 'L')
        return telling->last;
    if (letter == 'A' || letter == 'B')
        return letter == 'A' ? telling->a : telling->b;
    return letter == 'J' ? telling->joiner : draft_node(telling->draft);
}

/* Availability is judged only after the settling time (uptime.h), to which slow links and cuts add.
 * Then all keys are read, and mostly written. */
static void settle(struct telling *telling) {
    const struct draft *draft = telling->draft;
    telling->now += 3 * draft_timing(draft, "suspect_after") +
                    draft_timing(draft, "request_timeout") +
                    4 * draft_timing(draft, "gossip_interval");
    tree_set(audit(telling), "operation", NULL);
    (void)audit(telling);
}

/* `letter` says through or on which node; 0: any. */
static void tell_word(struct telling *telling, struct bytes word, uint8_t letter, uint8_t manner) {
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
    } else if (is(word, "audit")) {
        (void)audit(telling);
    } else if (is(word, "reread")) {
        tree_set(audit(telling), "operation", NULL);
    } else if (is(word, "load")) {
        telling->now = draft_add_load(telling->draft, telling->now);
    } else if (is(word, "wait")) {
        telling->now += draft_long_gap(telling->draft);
    } else if (is(word, "settle")) {
        settle(telling);
    } else if (is(word, "end")) {
        telling->now = telling->faults_end > telling->now ? telling->faults_end : telling->now;
    } else if (is(word, "]")) {
        close_fault(telling, telling->open[--telling->open_count]);
    } else if (is(word, ")")) {
        close_loose_faults(telling, true);
    } else if (!is(word, "-")) {
        struct tree *fault = add_fault(telling, word, node, manner);
        if (letter == '*')
            tree_set(fault, "nodes", "all");
        if (letter == 'R')
            name_all_but(telling->draft, fault, telling->a);
    }
}

static void tell_step(struct telling *telling, struct bytes step) {
    struct draft *draft = telling->draft;
    uint8_t manner = strchr("+[(", step.data[0]) != NULL ? step.data[0] : 0;
    bool is_named = step.size > 2 && step.data[step.size - 2] == ':';
    uint8_t letter = is_named ? step.data[step.size - 1] : 0;
    size_t begin = manner != 0, end = step.size - (is_named ? 2 : 0);
    /* What is done to the last victim waits until that is back. */
    if (letter == 'L' && telling->now < telling->faults_end)
        telling->now = telling->faults_end;
    telling->now +=
        manner == '+' ? draft_span(draft, MILLISECOND / 16, 8 * MILLISECOND) : draft_gap(draft);
    tell_word(telling, draft_alternative(draft, bytes_slice(step, begin, end - begin)), letter,
              manner);
}

/* Takes the first step off the text. */
static struct bytes next_step(const char **steps) {
    struct bytes step = bytes_of(*steps, strcspn(*steps, " "));
    *steps += step.size + strspn(*steps + step.size, " ");
    return step;
}

static void tell_random_step(struct telling *telling) {
    const struct draft *draft = telling->draft;
    const char *steps = draft_one_in(draft, 2) ? STEPS : DRAFT_THEME_TEXT(draft, steps, STEPS);
    struct bytes drawn = next_step(&steps);
    for (uint32_t count = 2; *steps != 0; count++) {
        struct bytes step = next_step(&steps);
        drawn = draft_one_in(draft, count) ? step : drawn;
    }
    close_loose_faults(telling, false);
    /* The rest of the room is for the steps that must follow. */
    if (tree_count(draft->tree, "operations") < DRAFT_OPERATIONS_MAX / 3 &&
        tree_count(draft->tree, "faults") < DRAFT_FAULTS_MAX / 2)
        tell_step(telling, drawn);
}

/* A random step comes before so many eighths of these, unless they must follow at once. */
static void tell_steps(struct telling *telling, const char *steps, uint32_t eighths) {
    while (*steps != 0) {
        if (*steps != '+' && draft_below(telling->draft, 8) < eighths)
            tell_random_step(telling);
        tell_step(telling, next_step(&steps));
    }
}

/* --- histories -------------------------------------------------------------------------------- */

static struct telling begin_telling(struct draft *draft, uint64_t at) {
    uint32_t nodes = shrink_node_count(draft->tree);
    struct telling telling = {.draft = draft, .now = at, .joiner = UINT32_MAX};
    telling.last = telling.a = draft_one_in(draft, 3) ? draft_node(draft) : draft->focus;
    telling.b = nodes < 2 ? 0 : (telling.a + 1 + draft_below(draft, nodes - 1)) % nodes;
    telling.key_count = 1 + draft_below(draft, KEYS_MAX);
    telling.keys[0] = draft_one_in(draft, 2) ? draft_pick(draft, draft->tree, "operations") : NULL;
    return telling;
}

static void tell_history(struct telling *telling) {
    const char *steps =
        draft_one_in(telling->draft, 3) ? NULL : draft_theme_history(telling->draft);
    if (steps != NULL) {
        tell_steps(telling, steps, draft_below(telling->draft, 5));
        return;
    }
    tell_steps(telling, "write", 0);
    for (uint64_t left = draft_span(telling->draft, 4, 16); left > 0; left--)
        tell_random_step(telling);
}

/* Without anti-entropy a wiped node would never answer again. */
static void tell_ending(struct telling *telling) {
    enum { WITHOUT_LOSS = 2 };
    struct draft *draft = telling->draft;
    bool repairs = draft_timing(draft, "anti_entropy_interval") > 0;
    uint32_t count = repairs ? sizeof ENDINGS / sizeof ENDINGS[0] : WITHOUT_LOSS;
    tell_steps(telling, ENDINGS[draft_below(draft, count)], 0);
    /* Those within a history may break off, or have partitions at risk. */
    if (draft_wants(draft, THEME_BACKUPS))
        tell_steps(telling, "end backup", 0);
    uint64_t end = telling->now + draft_timing(draft, "request_timeout");
    if (tree_nanoseconds(draft->tree, "duration") < end)
        tree_set_nanoseconds(draft->tree, "duration", end);
}

uint64_t draft_add_history(struct draft *draft, uint64_t at) {
    struct telling telling = begin_telling(draft, at);
    tell_history(&telling);
    tell_steps(&telling, "look|- )", 0);
    return telling.now;
}

void draft_add_ending(struct draft *draft) {
    struct telling telling = begin_telling(draft, draft_last_moment(draft));
    tell_ending(&telling);
}

void draft_dense(struct draft *draft) {
    tree_set_number(draft->tree, "seed_offset", draft_below(draft, 1000000));
    tree_set(draft->tree, "duration", "1ms");
    draft_cluster(draft);
    draft_add_flow(draft);
    uint64_t now = draft_one_in(draft, 8) ? 0 : draft_span(draft, 40 * MILLISECOND, SECOND / 2);
    for (uint32_t left = draft_below(draft, 4); left > 0; left--)
        draft_add_operation(
            draft, now,
            (struct operation_wish){.action = draft_one_in(draft, 2) ? "set" : "put",
                                    .wants_any_key = true});
    /* A second history mostly overlaps, which makes them meet and keeps the run short. */
    if (draft_one_in(draft, 5)) {
        uint64_t end = draft_add_history(draft, now);
        now = draft_one_in(draft, 4) ? end : now;
    }
    struct telling telling = begin_telling(draft, now);
    tell_history(&telling);
    for (uint32_t left = draft_below(draft, 3); left > 0; left--)
        draft_add_fault(draft, draft_moment_within(draft, telling.now), draft_kind(draft),
                        draft_one_in(draft, 2) ? draft->focus : draft_node(draft));
    uint64_t bursts = draft_wants(draft, THEME_BURSTS) ? 48 : 8;
    for (uint64_t left = draft_span(draft, bursts / 4, bursts); left > 0; left--)
        draft_add_burst(draft, draft_moment_within(draft, telling.now));
    for (uint32_t left = draft_below(draft, 3); left > 0; left--)
        draft_add_waits_of_theme(draft);
    tell_ending(&telling);
    draft_spelling(draft);
}
