/* What other programs read of a run. */
#include "harness/explain/explained_run.h"
#include "harness/export/history_file.h"
#include "harness/export/shiviz_file.h"
#include "harness/export/trace_file.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

enum { HOSTS_MAX = 16, PROCESSES_MAX = 4096 };

static const char LIVELY[] =
    "name: lively\nduration: 3s\n"
    "cluster: {nodes: 4, keyspace: {n: 3, r: 2, w: 2}, request_timeout: 300ms}\n"
    "clients: [{count: 3, node: any, rate: 90, keys: 5, mix: {read: 2, put: 3, delete: 1, set: 2, "
    "get: 2, remove: 1}}]\n"
    "faults: [{at: 500ms, for: 2s, kind: random, every: 100ms..300ms, lasting: 100ms..500ms,\n"
    "          kinds: [crash, partition, pause, cut]}]\n";

/* A member that lies makes the others answer a read with what is none. */
static const char LYING[] =
    "name: lying\nduration: 12s\n"
    "cluster: {nodes: 4, gossip_interval: 200ms, anti_entropy_interval: 500ms}\n"
    "clients: [{count: 3, rate: 60, nodes: n1 n2 n3, node: any, keys: 40,\n"
    "           mix: {read: 2, put: 3, delete: 1, set: 2, get: 2, remove: 1}}]\n"
    "faults: [{at: 2s, for: 9s, kind: lie, nodes: n4}]\n"
    "expect: {phantom_values: off, lost_writes: off, convergence: measured,\n"
    "         false_concurrency: off, lost_concurrency: off, resurrected_deletes: off,\n"
    "         replica_monotone: off, regular_reads: off, read_your_writes: off,\n"
    "         monotonic_reads: off, monotonic_writes: off, write_order: off,\n"
    "         false_absence: off, agreement: off, availability: off}\n";

/* Clients give up on a node that hears of it only when the network is whole again. */
static const char FORSAKEN[] =
    "name: forsaken\nduration: 5s\n"
    "cluster: {nodes: 3, keyspace: {n: 3, r: 1, w: 1}, request_timeout: 300ms}\n"
    "clients: [{name: left, count: 6, node: any, think_time: {low: 1ms, high: 2ms}, keys: 5,\n"
    "           mix: {put: 1}}]\n"
    "faults: [{at: 1s, for: 2s, kind: partition, groups: [n1 left, n2 n3]}]\n";

struct exported {
    struct scenario *scenario;
    struct explained_run explained;
    struct story_options options;
    char *text;
    size_t size;
    FILE *stream;
};

static int begin_run(void **state, const char *scenario) {
    struct exported *exported = calloc(1, sizeof *exported);
    struct buffer problem = {0};
    exported->scenario = scenario_load_bytes(bytes_of_text(scenario), "export.yaml", &problem);
    if (exported->scenario == NULL)
        print_error("%.*s\n", (int)problem.size, (const char *)problem.data);
    assert_non_null(exported->scenario);
    explained_run_begin(&exported->explained, exported->scenario, 3);
    explained_run_execute(&exported->explained, INSTANT_NEVER);
    exported->options =
        (struct story_options){.key = KEY_NONE, .node = HOST_NONE, .until = NOT_YET};
    exported->stream = open_memstream(&exported->text, &exported->size);
    assert_non_null(exported->stream);
    *state = exported;
    return 0;
}

static int begin(void **state) {
    return begin_run(state, LIVELY);
}

static int begin_lying(void **state) {
    return begin_run(state, LYING);
}

static int begin_forsaken(void **state) {
    return begin_run(state, FORSAKEN);
}

static int end(void **state) {
    struct exported *exported = *state;
    explained_run_end(&exported->explained);
    scenario_destroy(exported->scenario);
    free(exported->text);
    free(exported);
    return 0;
}

/* The first line; the others follow by next_line(). */
static char *first_line(struct exported *exported) {
    fclose(exported->stream);
    return strtok(exported->text, "\n");
}

static char *next_line(void) {
    return strtok(NULL, "\n");
}

static uint64_t number_after(const char *line, const char *name) {
    const char *found = strstr(line, name);
    if (found == NULL)
        fail_msg("no %s in %s", name, line);
    return strtoull(found + strlen(name), NULL, 10);
}

/* --- histories -------------------------------------------------------------------------------- */

/* Returns how many infos there are. */
static uint32_t check_processes(struct exported *exported) {
    bool is_busy[PROCESSES_MAX] = {0}, has_ended[PROCESSES_MAX] = {0};
    uint32_t infos = 0, index = 0;
    uint64_t time = 0;
    history_file_write(exported->explained.recording.history, &exported->options, HISTORY_EDN,
                       exported->stream);
    for (char *line = first_line(exported); line != NULL; line = next_line()) {
        uint64_t process = number_after(line, ":process ");
        bool invokes = strstr(line, ":type :invoke") != NULL;
        assert_true(process < PROCESSES_MAX && !has_ended[process]);
        assert_true(is_busy[process] != invokes);
        assert_int_equal(number_after(line, ":index "), index++);
        assert_true(number_after(line, ":time ") >= time);
        time = number_after(line, ":time ");
        is_busy[process] = invokes;
        has_ended[process] = strstr(line, ":type :info") != NULL;
        infos += has_ended[process];
    }
    assert_true(index > 200);
    return infos;
}

static void a_process_has_one_operation_at_a_time_and_ends_with_an_info(void **state) {
    assert_true(check_processes(*state) > 2);
}

static void an_operation_ends_whatever_comes_as_its_answer(void **state) {
    (void)check_processes(*state);
}

static void a_history_has_every_write_with_its_end(void **state) {
    struct exported *exported = *state;
    const struct history *history = exported->explained.recording.history;
    static const char *const TYPES[] = {[WRITE_ACKNOWLEDGED] = "\"ok\"",
                                        [WRITE_IN_DOUBT] = "\"info\"",
                                        [WRITE_NOT_WRITTEN] = "\"fail\""};
    uint32_t found = 0, written = 0;
    history_file_write(history, &exported->options, HISTORY_JSON, exported->stream);
    for (char *line = first_line(exported); line != NULL; line = next_line()) {
        if (strstr(line, "\"f\":\"write\"") == NULL || strstr(line, "\"values\":[]") != NULL ||
            strstr(line, "\"invoke\"") != NULL)
            continue;
        const struct write_record *write = &history->writes[number_after(line, "\"values\":[")];
        assert_non_null(strstr(line, TYPES[write->outcome]));
        found++;
    }
    for (uint32_t id = 1; id < history->write_count; id++)
        written += !history->writes[id].deletes;
    assert_int_equal(found, written);
}

/* --- traces ----------------------------------------------------------------------------------- */

static void every_arrow_of_a_trace_has_two_ends(void **state) {
    struct exported *exported = *state;
    const struct recording *recording = &exported->explained.recording;
    uint8_t *ends = calloc(recording->count + 2, 1);
    uint32_t arrows = 0;
    trace_file_write(recording, &exported->options, exported->stream);
    for (char *line = first_line(exported); line != NULL; line = next_line()) {
        const char *id = strstr(line, "\"bind_id\":\"0x");
        if (id == NULL)
            continue;
        uint64_t arrow = strtoull(id + 13, NULL, 16);
        assert_true(arrow <= recording->count);
        ends[arrow] |= strstr(line, "flow_out") != NULL ? 1 : 2;
    }
    for (uint32_t i = 0; i <= recording->count; i++) {
        assert_true(ends[i] == 0 || ends[i] == 3);
        arrows += ends[i] == 3;
    }
    assert_true(arrows > 1000);
    free(ends);
}

/* Nanoseconds, of a field in microseconds. */
static uint64_t time_of(const char *line, const char *field) {
    return (uint64_t)(strtod(strstr(line, field) + strlen(field), NULL) * 1000 + 0.5);
}

/* Perfetto complains of spans of one track that overlap. */
static void a_client_of_a_trace_has_one_operation_at_a_time(void **state) {
    struct exported *exported = *state;
    uint64_t ends[HOSTS_MAX] = {0};
    uint32_t spans = 0, clients = exported->scenario->cluster.node_count + 1;
    trace_file_write(&exported->explained.recording, &exported->options, exported->stream);
    for (char *line = first_line(exported); line != NULL; line = next_line()) {
        if (strstr(line, "\"ph\":\"X\"") == NULL || number_after(line, "\"pid\":") != clients)
            continue;
        uint64_t client = number_after(line, "\"tid\":") % 1000, from = time_of(line, "\"ts\":");
        assert_true(client < HOSTS_MAX);
        assert_true(from >= ends[client]);
        ends[client] = from + time_of(line, "\"dur\":");
        spans++;
    }
    assert_true(spans > 100);
}

/* --- vector clocks ---------------------------------------------------------------------------- */

struct clocks {
    char names[HOSTS_MAX][16];
    uint32_t count;
    uint32_t latest[HOSTS_MAX][HOSTS_MAX]; /* [host][of host] */
};

static uint32_t host_of(struct clocks *clocks, const char *name, size_t size) {
    uint32_t host = 0;
    while (host < clocks->count &&
           (strlen(clocks->names[host]) != size || memcmp(clocks->names[host], name, size) != 0))
        host++;
    if (host == clocks->count) {
        assert_true(host < HOSTS_MAX && size < sizeof clocks->names[0]);
        memcpy(clocks->names[clocks->count++], name, size);
    }
    return host;
}

/* Each host counts its own events one by one, forgets nothing, and knows of nobody more than has
 * happened there. */
static void take_clock(struct clocks *clocks, uint32_t host, const char *text) {
    uint32_t own = clocks->latest[host][host];
    for (const char *at = text; *at != '}';) {
        const char *name = strchr(at, '"') + 1, *colon = strchr(name, ':');
        uint32_t other = host_of(clocks, name, (size_t)(colon - 1 - name));
        char *next;
        uint32_t value = (uint32_t)strtoul(colon + 1, &next, 10);
        assert_true(value >= clocks->latest[host][other]);
        assert_true(other == host || value <= clocks->latest[other][other]);
        clocks->latest[host][other] = value;
        at = next;
    }
    assert_int_equal(clocks->latest[host][host], own + 1);
}

/* Whoever hears from a host for the nth time knows of n events there. */
static void check_hearing(struct clocks *clocks, uint32_t host, const char *line,
                          uint32_t heard[HOSTS_MAX][HOSTS_MAX]) {
    const char *from = strstr(line, "hears from ");
    if (from == NULL)
        return;
    from += strlen("hears from ");
    uint32_t other = host_of(clocks, from, (size_t)(strchr(from, ':') - from));
    assert_true(clocks->latest[host][other] > heard[host][other]);
    heard[host][other]++;
}

static void check_clocks(struct exported *exported, uint32_t lines_min) {
    struct clocks clocks = {0};
    uint32_t lines = 0, heard[HOSTS_MAX][HOSTS_MAX] = {{0}};
    shiviz_file_write(&exported->explained.recording, &exported->options, exported->stream);
    assert_non_null(strstr(first_line(exported), "(?<clock>"));
    for (char *line = next_line(); line != NULL; line = next_line(), lines++) {
        const char *name = strchr(line, ' ') + 1, *clock = strchr(name, ' ') + 1;
        uint32_t host = host_of(&clocks, name, (size_t)(clock - 1 - name));
        take_clock(&clocks, host, clock);
        check_hearing(&clocks, host, line, heard);
    }
    if (lines <= lines_min)
        fail_msg("only %u lines", lines);
}

static void vector_clocks_count_each_event_of_each_host(void **state) {
    check_clocks(*state, 2000);
}

static void vector_clocks_hold_for_a_part_of_the_events(void **state) {
    struct exported *exported = *state;
    exported->options.key = 2;
    exported->options.from = 1000000000;
    check_clocks(exported, 200);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_process_has_one_operation_at_a_time_and_ends_with_an_info,
                                        begin, end),
        cmocka_unit_test_setup_teardown(an_operation_ends_whatever_comes_as_its_answer, begin_lying,
                                        end),
        cmocka_unit_test_setup_teardown(a_history_has_every_write_with_its_end, begin, end),
        cmocka_unit_test_setup_teardown(every_arrow_of_a_trace_has_two_ends, begin, end),
        cmocka_unit_test_setup_teardown(a_client_of_a_trace_has_one_operation_at_a_time,
                                        begin_forsaken, end),
        cmocka_unit_test_setup_teardown(vector_clocks_count_each_event_of_each_host, begin, end),
        cmocka_unit_test_setup_teardown(vector_clocks_hold_for_a_part_of_the_events, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
