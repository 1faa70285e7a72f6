/* Measures one cluster size for scripts/bench/sizes.py, in virtual time and in counts.
 *
 *     0 s      20 s      30 s               36 s                            48 s
 *     | starts   | is idle  | a weight changes | the last node loses its power |
 *
 *     size_bench NODES PARTITIONS SEED        prints a line of JSON
 */
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/node/core/members.h"
#include "harness/base/exit_code.h"
#include "harness/base/kept_memory.h"
#include "harness/run/run_internal.h"
#include "harness/scenario/scenario_memory.h"
#include "server/memory/machine_memory.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>

enum { IDLE_FROM = 20, CHANGE_AT = 30, FAILURE_AT = 36, END_AT = 48 }; /* seconds */

/* --- the memory that the engine holds --------------------------------------------------------- */

static uint64_t bytes_lent;

static void *lent(void *memory) {
    CHECK(memory != NULL);
    bytes_lent += malloc_usable_size(memory);
    return memory;
}

void *host_memory_allocate(size_t size) {
    return lent(malloc(size + (size == 0)));
}

void *host_memory_allocate_zeroed(size_t size) {
    return lent(calloc(1, size + (size == 0)));
}

void *host_memory_resize(void *memory, size_t size) {
    bytes_lent -= malloc_usable_size(memory);
    return lent(realloc(memory, size + (size == 0)));
}

void host_memory_release(void *memory) {
    bytes_lent -= malloc_usable_size(memory);
    free(memory);
}

/* --- watching --------------------------------------------------------------------------------- */

/* When each node first did something; 0: it has not. */
struct moments {
    uint64_t at[SCENARIO_NODES_MAX];
};

struct watch {
    struct run *run;
    uint64_t sends, bytes;
    uint64_t chosen_at; /* the first map after the founders' */
    struct moments has_map, suspects;
    uint64_t false_suspicions;
};

static struct instant at_second(uint64_t seconds) {
    return (struct instant){duration_of_seconds(seconds).nanoseconds};
}

static void note_first(uint64_t *moment, struct instant at) {
    *moment = *moment != 0 ? *moment : at.nanoseconds;
}

static void note_effect(void *context, struct instant at, uint32_t host,
                        const struct effect *effect) {
    struct watch *watch = context;
    (void)at;
    if (effect->kind != EFFECT_SEND || host >= watch->run->scenario->cluster.node_count)
        return;
    watch->sends++;
    watch->bytes += effect->bytes.size;
}

static void note_mark(void *context, struct instant at, uint32_t host, const struct mark_hit *hit) {
    struct watch *watch = context;
    const struct run *run = watch->run;
    if (hit->mark == MARK_PAXOS_MAP_CHOSEN)
        note_first(&watch->chosen_at, at);
    if (hit->mark == MARK_MAP_LEARNT && hit->number > 1)
        note_first(&watch->has_map.at[host], at);
    if (hit->mark != MARK_MEMBER_SUSPECTED)
        return;
    uint32_t other = run_node_of_member(run, run->nodes[host].node, hit->member);
    if (run->nodes[other].node != NULL)
        watch->false_suspicions++;
    else
        note_first(&watch->suspects.at[host], at);
}

/* --- figures ---------------------------------------------------------------------------------- */

static int compare_times(const void *left, const void *right) {
    uint64_t one = *(const uint64_t *)left, other = *(const uint64_t *)right;
    return (one > other) - (one < other);
}

/* Seconds until half of the nodes had done it, and until all had; null: they never did. */
static void add_moments(json_t *result, const char *name, struct moments *moments, uint32_t count,
                        uint64_t since) {
    CHECK(count > 0);
    for (uint32_t i = 0; i < count; i++)
        moments->at[i] = moments->at[i] == 0 ? UINT64_MAX : moments->at[i];
    qsort(moments->at, count, sizeof moments->at[0], compare_times);
    for (uint32_t is_all = 0; is_all < 2; is_all++) {
        uint64_t at = moments->at[is_all ? count - 1 : count / 2];
        char key[32];
        (void)snprintf(key, sizeof key, "%s_%s", name, is_all ? "all" : "half");
        json_set(result, key,
                 at == UINT64_MAX ? json_null() : json_of_decimal((double)(at - since) / 1e9, 4));
    }
}

/* The most and the fewest replicas of partitions that a node has, over the mean. */
static void add_balance(json_t *result, const struct node *node, uint32_t nodes, uint32_t copies) {
    const struct ring *ring = node_ring(node);
    uint32_t owned[SCENARIO_NODES_MAX] = {0}, most = 0, fewest = UINT32_MAX;
    for (uint32_t i = 0; i < ring->partition_count * copies; i++)
        owned[ring_preference(ring, (uint16_t)(i / copies))[i % copies]]++;
    for (uint32_t i = 0; i < nodes; i++) {
        most = owned[i] > most ? owned[i] : most;
        fewest = owned[i] < fewest ? owned[i] : fewest;
    }
    double mean = (double)ring->partition_count * copies / nodes;
    json_set(result, "fullest", json_of_decimal(most / mean, 3));
    json_set(result, "emptiest", json_of_decimal(fewest / mean, 3));
}

/* --- the run ---------------------------------------------------------------------------------- */

[[noreturn]] static void give_up(struct bytes why, int code) {
    (void)fprintf(stderr, "size_bench: %.*s\n", (int)why.size, (const char *)why.data);
    exit(code);
}

static struct scenario *make_scenario(const char *nodes, const char *partitions) {
    struct buffer text = {0}, why = {0};
    struct config_problem problem = {0};
    append_format(&text,
                  "name: size\nduration: %ds\ncluster: {nodes: %s, partitions: %s, vnodes: 256}\n"
                  "faults:\n  - {at: %ds, kind: reweigh, nodes: n1 n2}\n"
                  "  - {at: %ds, kind: crash, how: power, nodes: n%s}\n",
                  END_AT + 1, nodes, partitions, CHANGE_AT, FAILURE_AT, nodes);
    struct scenario *scenario = scenario_read(buffer_bytes(&text), "size", &problem);
    buffer_deinit(&text);
    if (scenario != NULL && scenario_fits_memory(scenario, machine_memory(), &problem))
        return scenario;
    config_problem_append(&problem, "size", &why);
    give_up(buffer_bytes(&why), EXIT_USAGE);
}

static void go_to(struct run *run, uint64_t seconds) {
    if (!run_go_to(run, at_second(seconds)))
        give_up(bytes_of_text(run->history->verdict.sentence), EXIT_PROPERTY_FAILED);
}

int main(int count, char **arguments) {
    static struct watch watch;
    if (count != 4)
        give_up(bytes_of_text("usage: size_bench NODES PARTITIONS SEED"), EXIT_USAGE);
    kept_memory_begin();
    const struct scenario *scenario = make_scenario(arguments[1], arguments[2]);
    uint32_t nodes = scenario->cluster.node_count;
    struct run *run = watch.run = run_create(scenario, strtoull(arguments[3], NULL, 0));
    run_watch_marks(run, &watch, note_mark);
    go_to(run, IDLE_FROM);
    json_t *result =
        JSON_OBJECT_OF({"nodes", json_integer(nodes)},
                       {"partitions", json_integer(scenario->cluster.node.partition_count)});
    add_balance(result, run->nodes[0].node, nodes, scenario->cluster.keyspaces[0].n);
    world_observe(run->world, &(struct world_observer){.context = &watch, .effect = note_effect});
    go_to(run, CHANGE_AT);
    world_observe(run->world, NULL);
    double node_seconds = (double)nodes * (CHANGE_AT - IDLE_FROM);
    json_set(result, "idle_sends", json_of_decimal((double)watch.sends / node_seconds, 1));
    json_set(result, "idle_bytes", json_of_decimal((double)watch.bytes / node_seconds, 0));
    go_to(run, END_AT);
    add_moments(result, "map", &watch.has_map, nodes, watch.chosen_at);
    add_moments(result, "suspect", &watch.suspects, nodes - 1, at_second(FAILURE_AT).nanoseconds);
    /* What a node gives back is what it held. The run cannot go on after that. */
    uint64_t before = bytes_lent;
    node_destroy(run->nodes[nodes / 2].node);
    json_set(result, "node_bytes", json_of_count(before - bytes_lent));
    json_set(result, "false_suspicions", json_of_count(watch.false_suspicions));
    json_print(result);
    return EXIT_PASSED;
}
