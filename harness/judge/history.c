#include "harness/judge/record/history_internal.h"

#include "engine/base/text.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/uptime.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

static void assign_keys(struct history *history) {
    const struct scenario *scenario = history->scenario;
    uint32_t client = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint32_t largest = group->keys;
        history->group_key_first[i] = history->key_count;
        bool shared = false;
        for (uint32_t j = 0; j < scenario->group_count; j++) {
            if (strcmp(scenario->groups[j].key_prefix, group->key_prefix) != 0)
                continue;
            if (j < i && !shared) {
                history->group_key_first[i] = history->group_key_first[j];
                shared = true;
            }
            largest = scenario->groups[j].keys > largest ? scenario->groups[j].keys : largest;
        }
        history->key_count += shared ? 0 : largest;
        for (uint32_t j = 0; j < group->count; j++)
            history->client_group[client++] = (uint16_t)i;
    }
}

struct history *history_create(const struct scenario *scenario) {
    struct history *history = calloc(1, sizeof *history);
    CHECK(history != NULL);
    history->scenario = scenario;
    assign_keys(history);
    history->keys = calloc(history->key_count + 1, sizeof *history->keys);
    history->sessions = calloc(HISTORY_SESSIONS, sizeof *history->sessions);
    history->write_capacity = 1024;
    history->writes = calloc(history->write_capacity, sizeof *history->writes);
    history->write_count = 1;
    history->seen_capacity = history->stack_capacity = 1024;
    history->seen = calloc(history->seen_capacity, sizeof *history->seen);
    history->stack = calloc(history->stack_capacity, sizeof *history->stack);
    CHECK(history->keys != NULL && history->sessions != NULL && history->writes != NULL &&
          history->seen != NULL && history->stack != NULL);
    history->truth.copies = truth_copies_create(history->key_count);
    history->truth.disks = truth_disks_create(&scenario->cluster);
    history->truth.clocks = truth_clocks_create();
    history->truth.maps = truth_maps_create(&scenario->cluster);
    history->updates = scenario_has_updates(scenario) ? updates_create(history) : NULL;
    history->truth.uptime = uptime_create(scenario);
    promises_note_settings(history, &scenario->cluster, (struct instant){0});
    history->obstacle = obstacle_of_scenario(scenario);
    history->slack = obstacles_slack(scenario);
    history->serving_machines = scenario_count_machines(
        &scenario->cluster, UINT64_MAX >> (SCENARIO_NODES_MAX - scenario->cluster.founder_count));
    for (uint32_t i = 0; i < scenario->cluster.node.keyspace_count; i++) {
        if (scenario->cluster.keyspaces[i].strict &&
            scenario->expect.modes[ORACLE_LINEARIZABILITY] != ORACLE_OFF)
            history_keep_log(history);
    }
    return history;
}

void history_destroy(struct history *history) {
    if (history == NULL)
        return;
    updates_destroy(history);
    uptime_destroy(history->truth.uptime);
    LIST_DEINIT(&history->given);
    free(history->keys);
    free(history->sessions);
    truth_copies_destroy(history->truth.copies);
    truth_disks_destroy(history->truth.disks);
    truth_clocks_destroy(history->truth.clocks);
    truth_maps_destroy(history->truth.maps);
    free(history->departures);
    free(history->writes);
    free(history->seen);
    free(history->stack);
    if (history->log != NULL)
        operation_log_deinit(history->log);
    free(history->log);
    free(history);
}

void history_keep_log(struct history *history) {
    if (history->log == NULL)
        history->log = calloc(1, sizeof *history->log);
    CHECK(history->log != NULL);
}

const char *history_command(const struct history *history,
                            const struct logged_operation *operation) {
    if (operation->write != 0)
        return action_command(history->writes[operation->write].action);
    if (operation->asks_ttl)
        return ttl_spelling_of(operation->ttl_form)->ask;
    return operation->one_winner ? "GET" : "DGET";
}

void history_key_text(const struct history *history, uint32_t key, struct buffer *to) {
    const struct scenario *scenario = history->scenario;
    uint32_t found = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (history->group_key_first[i] <= key &&
            history->group_key_first[i] >= history->group_key_first[found])
            found = i;
    }
    text_append(to, scenario->groups[found].key_prefix);
    text_append_u64(to, key - history->group_key_first[found]);
}

struct named history_find_key(const struct history *history, struct bytes name) {
    const struct scenario *scenario = history->scenario;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        struct bytes prefix = bytes_of_text(scenario->groups[i].key_prefix);
        uint64_t number;
        if (bytes_start_with(name, prefix) &&
            text_parse_u64(bytes_slice(name, prefix.size, name.size - prefix.size), &number) &&
            number < scenario->groups[i].keys)
            return named(history->group_key_first[i] + (uint32_t)number);
    }
    return (struct named){0};
}

static void name_key(const struct history *history, struct violation *violation) {
    for (uint32_t i = 0; i < VIOLATION_WRITES_MAX && !violation->key.is_named; i++) {
        if (violation->writes[i] != 0 && violation->writes[i] < history->write_count)
            violation->key = named(history->writes[violation->writes[i]].key);
    }
    if (!violation->key.is_named)
        return;
    struct buffer name = {0};
    history_key_text(history, violation->key.id, &name);
    snprintf(violation->key_name, sizeof violation->key_name, "%.*s", (int)name.size,
             (const char *)name.data);
    buffer_deinit(&name);
}

void history_fail(struct history *history, const struct violation *violation, const char *format,
                  ...) {
    if (history->verdict.failed ||
        history->scenario->expect.modes[violation->oracle] != ORACLE_CHECKED)
        return;
    history->verdict.failed = true;
    history->verdict.violation = *violation;
    violation_take_rule(&history->verdict.violation, format);
    name_key(history, &history->verdict.violation);
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(history->verdict.sentence, sizeof history->verdict.sentence, format, arguments);
    va_end(arguments);
}

void history_count(struct history *history, uint32_t client, enum figure figure, uint64_t more) {
    history->figures[figure] += more;
    if (figure < FIGURE_GROUP_COUNT)
        history->group_figures[history->client_group[client]][figure] += more;
}

void history_raise(struct history *history, uint32_t client, enum figure figure, uint64_t value) {
    CHECK(figure < FIGURE_GROUP_COUNT);
    uint64_t *of_group = &history->group_figures[history->client_group[client]][figure];
    *of_group = value > *of_group ? value : *of_group;
    history->figures[figure] = value > history->figures[figure] ? value : history->figures[figure];
}

void history_count_attempt(struct history *history, uint32_t client) {
    history_count(history, client, FIGURE_OPERATIONS, 1);
    history_count(history, client, FIGURE_OPERATIONS_IN_FAULTS, history->faults_active > 0);
}

struct session_record *history_session_of(const struct history *history, uint32_t client,
                                          uint32_t key) {
    uint32_t slot = (client * 2654435761u ^ key * 2246822519u) >> 7 & (HISTORY_SESSIONS - 1);
    return &history->sessions[slot];
}

struct session_record *history_claim_session(struct history *history, uint32_t client,
                                             uint32_t key) {
    struct session_record *session = history_session_of(history, client, key);
    if (session->client_and_one != client + 1 || session->key != key)
        *session = (struct session_record){.client_and_one = client + 1, .key = key};
    return session;
}
