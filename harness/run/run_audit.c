/* An audit asks for every key through the replicas that know least of it.
 *
 *     k7   n1 {#9}   n2 {#9}   n3 {}     n: 3, r: 2 can spare one replica. So what n1 sends is
 *                                        held back, and k7 is read through n3.
 *
 * If any quorum misses a key's newest write, this one does. So one read stands for all quorums,
 * and no earlier read has repaired what it is to find. Keys that hold back the same nodes share a
 * round. Those on which all replicas agree come last, and hold back nobody.
 *
 * To the oracles a round is a short one-way partition, and an auditor is a client like any other.
 */
#include "harness/run/run_internal.h"
#include "harness/run/watch/run_claims.h"

#include <stdlib.h>

/* What is drawn once for an audit. */
struct plan {
    struct run *run;
    uint32_t order[SCENARIO_NODES_MAX]; /* decides among equals, so that there are few rounds */
    struct buffer name;                 /* of the key in hand */
};

struct question {
    struct scenario_operation operation;
    struct host_set held;
    uint32_t lot; /* its place in its round */
};

/* --- whom to ask ------------------------------------------------------------------------------ */

static bool serves(const struct run *run, uint32_t node) {
    return run->nodes[node].node != NULL && node_phase(run->nodes[node].node) == NODE_SERVING;
}

/* The replicas that have the key's newest write, of those that are not under way any more. */
static struct host_set find_informed(const struct run *run, uint32_t key) {
    struct host_set informed = {0};
    if (run_claims(run) == NULL)
        return informed;
    const struct ledger *ledger = claims_ledger(run_claims(run));
    struct version *newest = ledger->keys[key].newest;
    while (newest != NULL && newest->write != 0 &&
           run->history->writes[newest->write].outcome == WRITE_UNDER_WAY)
        newest = newest->older;
    for (uint32_t i = 0; newest != NULL && i < run->scenario->cluster.node_count; i++) {
        struct held_sibling sibling = {.version = newest, .at = newest->at};
        if (copy_knows(ledger_copy(ledger, key, i, AS_DATA), &sibling) &&
            !run_has_given_away(run, i, key))
            host_set_add(&informed, i);
    }
    return informed;
}

/* As many of the informed as a read can do without. Those that are down use that up. */
static struct host_set choose_held(const struct plan *plan, const struct host_set *informed) {
    const struct scenario *scenario = plan->run->scenario;
    struct keyspace_config keyspace = scenario_least_keyspace(scenario, buffer_bytes(&plan->name));
    uint32_t replicas = scenario_replicas_of(&scenario->cluster, &keyspace);
    uint32_t needed = keyspace.r;
    struct host_set held = {0};
    if (host_set_count(informed) >= replicas)
        return held;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        needed += host_set_has(informed, i) && !serves(plan->run, i);
    for (uint32_t i = 0; i < scenario->cluster.node_count && needed < replicas; i++) {
        uint32_t node = plan->order[i];
        if (host_set_has(informed, node) && serves(plan->run, node)) {
            host_set_add(&held, node);
            needed++;
        }
    }
    return held;
}

/* A coordinator counts its own copy first, so a stale replica is the likeliest choice. False when
 * no node serves. */
static bool choose_coordinator(const struct plan *plan, const struct host_set *informed,
                               struct question *question) {
    enum { WEIGHT_OF_STALE = 16 };
    struct run *run = plan->run;
    uint32_t sum = 0;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (!serves(run, i) || host_set_has(&question->held, i))
            continue;
        bool is_stale =
            !host_set_has(informed, i) && node_owns(run->nodes[i].node, buffer_bytes(&plan->name));
        uint32_t weight = is_stale ? WEIGHT_OF_STALE : 1;
        sum += weight;
        if (prng_below(&run->audit.prng, sum) < weight)
            question->operation.node = i;
    }
    return sum > 0;
}

/* DGET shows all siblings, but only GET is compared with the model of Redis. */
static enum client_action read_for(const struct history *history, uint32_t key) {
    const struct key_record *record = &history->keys[key];
    return record->last_update != 0 || history->writes[record->last_write].blind ? ACTION_GET
                                                                                 : ACTION_READ;
}

static bool plan_question(struct plan *plan, uint32_t key, struct question *question) {
    struct run *run = plan->run;
    enum client_action action = run->audit.hold.settings->operation;
    struct host_set informed = find_informed(run, key);
    buffer_clear(&plan->name);
    history_full_key(run->history, key, &plan->name);
    *question = (struct question){
        .operation = {.key = key,
                      .action = action != ACTION_COUNT ? action : read_for(run->history, key)},
        .held = choose_held(plan, &informed),
        .lot = prng_below(&run->audit.prng, UINT32_MAX)};
    return choose_coordinator(plan, &informed, question);
}

/* --- rounds ----------------------------------------------------------------------------------- */

static int compare_sets(const struct host_set *left, const struct host_set *right) {
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++) {
        if (left->words[i] != right->words[i])
            return left->words[i] > right->words[i] ? -1 : 1;
    }
    return 0;
}

/* The empty set comes last. */
static int compare_questions(const void *left, const void *right) {
    const struct question *a = left, *b = right;
    int order = compare_sets(&a->held, &b->held);
    if (order != 0)
        return order;
    if (a->lot != b->lot)
        return a->lot < b->lot ? -1 : 1;
    return a->operation.key < b->operation.key ? -1 : 1;
}

static void enqueue(struct audit *audit, struct scenario_operation operation,
                    struct host_set held) {
    *LIST_ADD(&audit->queue.operations) = operation;
    *LIST_ADD(&audit->held) = held;
}

/* The hold ends early enough for a request that waits for it to succeed. Holds never overlap, so
 * all have the number of their audit. */
static void hold_back(struct run *run, const struct host_set *held) {
    struct action *hold = &run->audit.hold;
    *hold = (struct action){.at = world_now(run->world).nanoseconds,
                            .kind = ACT_BLOCK,
                            .fault = hold->fault,
                            .fault_kind = FAULT_PARTITION,
                            .begins = true,
                            .from = *held,
                            .marked = hold->marked,
                            .settings = hold->settings};
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (!host_set_has(held, i))
            host_set_add(&hold->to, i);
    }
    run->audit.held_until = hold->at + 1 + run->cluster->node.request_timeout.nanoseconds / 2;
    run_perform(run, hold);
}

/* What the round had no time for is asked at the end. */
static void end_round(struct run *run) {
    struct audit *audit = &run->audit;
    if (audit->held_until == 0)
        return;
    struct action release = audit->hold;
    release.at = world_now(run->world).nanoseconds;
    release.kind = ACT_UNBLOCK;
    release.begins = false;
    release.ends = true;
    audit->held_until = 0;
    run_perform(run, &release);
    for (; audit->queue.taken < audit->queue.limit; audit->queue.taken++)
        enqueue(audit, audit->queue.operations.items[audit->queue.taken], (struct host_set){0});
}

static void begin_round(struct run *run) {
    struct audit *audit = &run->audit;
    struct audit_queue *queue = &audit->queue;
    const struct host_set *held = &audit->held.items[queue->limit];
    while (queue->limit < audit->held.count &&
           compare_sets(&audit->held.items[queue->limit], held) == 0)
        queue->limit++;
    if (host_set_count(held) > 0)
        hold_back(run, held);
    for (uint32_t i = 0; i < run->client_count; i++) {
        if (run->clients[i].audit != NULL)
            client_wake(&run->clients[i]);
    }
}

void run_continue_audit(struct run *run) {
    struct audit *audit = &run->audit;
    struct audit_queue *queue = &audit->queue;
    uint64_t now = world_now(run->world).nanoseconds;
    if (now >= audit->held_until || (queue->taken == queue->limit && queue->under_way == 0))
        end_round(run);
    if (audit->held_until == 0 && queue->taken == queue->limit &&
        queue->limit < audit->held.count && now < run->scenario->duration.nanoseconds)
        begin_round(run);
}

void run_begin_audit(struct run *run, const struct action *action) {
    struct audit *audit = &run->audit;
    struct plan plan = {.run = run};
    struct question *questions = calloc(run->history->key_count + 1, sizeof *questions);
    uint32_t count = 0;
    CHECK(questions != NULL);
    end_round(run);
    audit->queue.operations.count = audit->held.count = audit->queue.taken = audit->queue.limit = 0;
    audit->hold = *action;
    name_set_shuffle(run->scenario, &audit->prng, plan.order);
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        if (history_was_written(run->history, key))
            count += plan_question(&plan, key, &questions[count]);
    }
    qsort(questions, count, sizeof *questions, compare_questions);
    for (uint32_t i = 0; i < count; i++) {
        /* One walk covers all keys of its round. */
        bool is_covered = i > 0 && action_is(questions[i].operation.action, ACTION_WALKS) &&
                          compare_sets(&questions[i - 1].held, &questions[i].held) == 0;
        if (!is_covered)
            enqueue(audit, questions[i].operation, questions[i].held);
    }
    buffer_deinit(&plan.name);
    free(questions);
}

void run_forget_audit(struct run *run) {
    LIST_DEINIT(&run->audit.queue.operations);
    LIST_DEINIT(&run->audit.held);
}
