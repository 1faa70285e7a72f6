#include "recorded_history.h"

#include "harness/judge/truth/uptime.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

const char RECORDED_PLAIN[] = "name: recorded\n"
                              "cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 2}}\n"
                              "clients:\n"
                              "  - {name: client, count: 2, keys: 4}\n"
                              "expect: {replica_monotone: checked}\n";
const char RECORDED_STRICT[] =
    "name: recorded\n"
    "cluster: {nodes: 3, keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}}\n"
    "clients:\n"
    "  - {name: client, count: 2, keys: 4}\n";

static struct instant at(uint64_t milliseconds) {
    return (struct instant){milliseconds * 1000000};
}

void recorded_begin(struct recorded *recorded, const char *scenario) {
    struct buffer problem = {0};
    recorded->scenario = scenario_load_bytes(bytes_of_text(scenario), "recorded.yaml", &problem);
    if (recorded->scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(recorded->scenario);
    buffer_deinit(&problem);
    recorded->history = history_create(recorded->scenario);
}

static bool find_replicas(void *context, uint32_t node, uint32_t key, struct key_replicas *found) {
    (void)node;
    (void)key;
    const struct keyspace_config *keyspace = context;
    *found = (struct key_replicas){.map = 1,
                                   .was = node_set_first(keyspace->n),
                                   .will = node_set_first(keyspace->n),
                                   .before = keyspace,
                                   .after = keyspace};
    return true;
}

void recorded_serve(struct recorded *recorded) {
    struct uptime *uptime = recorded->history->truth.uptime;
    uptime->context = &recorded->scenario->cluster.keyspaces[0];
    uptime->find_replicas = find_replicas;
    for (uint32_t node = 0; node < uptime->node_count; node++) {
        uptime_set_node(recorded->history, node, CONDITION_WELL, at(0));
        uptime->nodes[node].ready_since = 0;
        uptime->nodes[node].has_settled = true;
    }
}

void recorded_end(struct recorded *recorded) {
    history_destroy(recorded->history);
    scenario_destroy(recorded->scenario);
}

static struct id_set set_of(const uint32_t *ids, uint32_t count) {
    struct id_set set = {0};
    for (uint32_t i = 0; i < count; i++)
        assert_true(id_set_add(&set, ids[i]));
    return set;
}

void recorded_store(struct recorded *recorded, uint32_t id) {
    recorded->history->writes[id].dated = 1;
}

uint32_t recorded_write(struct recorded *recorded, struct write_request request,
                        const uint32_t *seen, uint32_t seen_count, uint64_t begun, uint64_t ended,
                        enum write_outcome outcome) {
    struct id_set set = set_of(seen, seen_count);
    uint32_t id = history_begin_write(recorded->history, &request, &set, at(begun));
    recorded_store(recorded, id);
    if (outcome != WRITE_UNDER_WAY)
        history_end_write(recorded->history, id, outcome, at(ended));
    return id;
}

uint32_t recorded_put(struct recorded *recorded, uint32_t client, uint32_t key,
                      const uint32_t *seen, uint32_t seen_count, uint64_t begun, uint64_t ended) {
    struct write_request request = {.client = client, .key = key, .copies = 2};
    return recorded_write(recorded, request, seen, seen_count, begun, ended, WRITE_ACKNOWLEDGED);
}

uint32_t recorded_delete(struct recorded *recorded, uint32_t client, uint32_t key,
                         const uint32_t *seen, uint32_t seen_count, uint64_t begun,
                         uint64_t ended) {
    struct write_request request = {.client = client, .key = key, .copies = 2, .deletes = true};
    return recorded_write(recorded, request, seen, seen_count, begun, ended, WRITE_ACKNOWLEDGED);
}

uint32_t recorded_set(struct recorded *recorded, uint32_t client, uint32_t key, uint64_t begun,
                      uint64_t ended) {
    struct write_request request = {.client = client, .key = key, .copies = 2, .blind = true};
    return recorded_write(recorded, request, NULL, 0, begun, ended, WRITE_ACKNOWLEDGED);
}

void recorded_read(struct recorded *recorded, uint32_t client, uint32_t key, const uint32_t *ids,
                   uint32_t count, uint64_t begun, uint64_t ended) {
    struct id_set set = set_of(ids, count);
    struct read_record read;
    const struct keyspace_config *keyspace = &recorded->scenario->cluster.keyspaces[0];
    struct read_request request = {
        .client = client, .key = key, .unasked = (uint8_t)(keyspace->n - keyspace->r)};
    history_begin_read(recorded->history, &read, &request, at(begun));
    history_end_read(recorded->history, &read, &set, at(ended));
}

struct lost_copy *recorded_lose(struct recorded *recorded, uint32_t id, uint32_t node,
                                enum loss_kind kind, uint64_t when, bool is_last) {
    struct write_record *write = &recorded->history->writes[id];
    struct lost_copy loss = {
        .write = id, .node = node, .target = AS_DATA, .kind = kind, .at = at(when).nanoseconds};
    if (is_last && !write->was_gone) {
        write->was_gone = true;
        write->gone = (struct span){loss.at, UINT64_MAX};
    }
    return ledger_add_loss(recorded->history->ledger, write->key, loss);
}

void recorded_clock(struct recorded *recorded, uint32_t node, uint64_t when, int64_t offset) {
    struct wall_time wall = {recorded->scenario->world.epoch.milliseconds + when +
                             (uint64_t)offset};
    truth_note_clock(recorded->history, node, wall, false, at(when).nanoseconds);
}

void recorded_finish(struct recorded *recorded, uint32_t key, const uint32_t *ids, uint32_t count) {
    struct key_end end = {.somewhere = set_of(ids, count), .everywhere = set_of(ids, count)};
    oracle_check_end(recorded->history, key, &end, at(100000));
}

void assert_oracle_speaks(const struct recorded *recorded, enum oracle oracle) {
    const struct verdict *verdict = &recorded->history->verdict;
    assert_true(verdict->failed);
    assert_string_equal(oracle_name(verdict->violation.oracle), oracle_name(oracle));
    assert_true(verdict->sentence[0] != 0);
}

void assert_oracle_silent(const struct recorded *recorded) {
    if (recorded->history->verdict.failed)
        print_error("%s: %s\n", oracle_name(recorded->history->verdict.violation.oracle),
                    recorded->history->verdict.sentence);
    assert_false(recorded->history->verdict.failed);
}
