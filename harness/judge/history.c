#include "harness/judge/history.h"

#include "harness/base/sparse_array.h"
#include "harness/judge/ledger/updates.h"
#include "harness/judge/oracles/applications.h"
#include "harness/judge/oracles/oracle_counters.h"
#include "harness/judge/record/figure_witnesses.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/truth_meetings.h"
#include "harness/judge/truth/truth_notes.h"
#include "harness/judge/truth/truth_reports.h"
#include "harness/judge/truth/truth_witnesses.h"
#include "harness/judge/truth/uptime.h"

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
            if (strcmp(scenario->groups[j].key_prefix, group->key_prefix) != 0 ||
                scenario->groups[j].database != group->database)
                continue;
            if (j < i && !shared) {
                history->group_key_first[i] = history->group_key_first[j];
                shared = true;
            }
            largest = scenario->groups[j].keys > largest ? scenario->groups[j].keys : largest;
        }
        history->key_count += shared ? 0 : largest;
        for (uint32_t j = 0; j < group->count; j++, client++) {
            history->client_group[client] = (uint8_t)i;
            history->client_owner[client] = (uint8_t)client;
        }
    }
    history->connection_count = client;
}

uint32_t history_add_connection(struct history *history, uint32_t owner) {
    CHECK(history->connection_count < SCENARIO_CONNECTIONS_MAX);
    history->client_group[history->connection_count] = history->client_group[owner];
    history->client_owner[history->connection_count] = (uint8_t)owner;
    return history->connection_count++;
}

struct history *history_create(const struct scenario *scenario) {
    struct history *history = calloc(1, sizeof *history);
    CHECK(history != NULL);
    history->scenario = scenario;
    assign_keys(history);
    history->keys = sparse_array_create(history->key_count + 1, sizeof *history->keys);
    history->sessions = calloc(HISTORY_SESSIONS, sizeof *history->sessions);
    history->write_capacity = 1024;
    history->writes = calloc(history->write_capacity, sizeof *history->writes);
    history->write_count = 1;
    history->seen_capacity = history->stack_capacity = 1024;
    history->seen = calloc(history->seen_capacity, sizeof *history->seen);
    history->stack = calloc(history->stack_capacity, sizeof *history->stack);
    CHECK(history->keys != NULL && history->sessions != NULL && history->writes != NULL &&
          history->seen != NULL && history->stack != NULL);
    history->truth.is_unneeded = true;
    for (enum oracle oracle = 0; oracle < ORACLE_COUNT; oracle++)
        history->truth.is_unneeded &=
            oracle_stays_outside(oracle) || expectations_skip(&scenario->expect, oracle);
    history->ledger = ledger_create(history);
    history->truth.disks = truth_disks_create(&scenario->cluster);
    history->truth.clocks = truth_clocks_create();
    history->truth.maps = truth_maps_create(&scenario->cluster);
    history->truth.reports = truth_reports_create(scenario->cluster.node_count);
    history->truth.meetings = truth_meetings_create(scenario->cluster.node_count);
    history->truth.witnesses = truth_witnesses_create(scenario->cluster.node_count);
    history->truth.ballots_from = scenario_has_old_program(scenario) ? UINT64_MAX : 0;
    history->truth.consensus = truth_consensus_create(history);
    if (scenario_has_updates(scenario) || history_demands(history, ORACLE_REDIS_MODEL))
        history->updates = updates_create(history);
    history->counters = counters_create();
    history->applications = applications_create(history->key_count);
    history->figure_witnesses = figure_witnesses_create();
    history->truth.uptime = uptime_create(scenario);
    promises_note_settings(history, &scenario->cluster, (struct instant){0});
    history->obstacle = obstacle_of_scenario(scenario);
    history->slack = obstacles_slack(scenario);
    history->serving_machines = scenario_count_founding_machines(&scenario->cluster);
    for (uint32_t i = 0; i < scenario->cluster.node.keyspace_count; i++) {
        if (scenario->cluster.keyspaces[i].strict &&
            scenario->expect.modes[ORACLE_LINEARIZABILITY] != ORACLE_OFF)
            history_keep_log(history);
    }
    if (history_demands(history, ORACLE_LINEARIZABILITY) || history->truth.consensus != NULL)
        history_keep_log(history);
    return history;
}

void history_destroy(struct history *history) {
    if (history == NULL)
        return;
    updates_destroy(history);
    counters_destroy(history->counters);
    applications_destroy(history->applications);
    figure_witnesses_destroy(history->figure_witnesses);
    uptime_destroy(history->truth.uptime);
    LIST_DEINIT(&history->given);
    sparse_array_destroy(history->keys);
    free(history->sessions);
    ledger_destroy(history->ledger);
    truth_disks_destroy(history->truth.disks);
    truth_clocks_destroy(history->truth.clocks);
    truth_maps_destroy(history->truth.maps);
    memory_release(history->truth.reports);
    truth_meetings_destroy(history->truth.meetings);
    truth_witnesses_destroy(history->truth.witnesses);
    truth_consensus_destroy(history->truth.consensus);
    free(history->departures);
    free(history->writes);
    free(history->seen);
    free(history->stack);
    if (history->log != NULL)
        operation_log_deinit(history->log);
    free(history->log);
    free(history);
}
