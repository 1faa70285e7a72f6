/* Faults and operations that wait for a mark, and the marks that a scenario demands. */
#include "harness/run/cluster/coverage.h"
#include "harness/run/run_internal.h"

#include <stdio.h>
#include <stdlib.h>

void run_begin_waits(struct run *run, struct client_setup *client) {
    const struct scenario *scenario = run->scenario;
    uint32_t capacity = 0;
    struct prng prng;
    world_stream(run->world, scenario->cluster.node_count + client->client, "waits", &prng);
    for (uint32_t i = 0; i < scenario->operation_count; i++) {
        const struct scenario_operation *operation = &scenario->operations[i];
        if (operation->client != client->client || !operation->when.is_set)
            continue;
        if (client->wait_count == capacity)
            client->waits = list_grow(client->waits, sizeof *client->waits, &capacity);
        client->waits[client->wait_count++] = mark_wait_begin(
            scenario, &operation->when, operation->at.nanoseconds, &prng, run->schedule.order);
    }
}

void run_forget_waits(struct run *run) {
    for (uint32_t i = 0; i < run->client_count; i++)
        memory_release(run->clients[i].waits);
}

static void log_anchors(const struct run *run) {
    const struct schedule *schedule = &run->schedule;
    for (uint32_t i = 0; i < schedule->waits.count && i < WRITTEN_ANCHORS_MAX; i++) {
        if (schedule->waits.items[i].is_over)
            run->log->anchors[i] = mark_wait_anchor(&schedule->waits.items[i]);
    }
}

void run_end_waits(struct run *run, uint32_t mark, uint32_t host) {
    uint64_t now = world_now(run->world).nanoseconds;
    if (now >= run->workload_end.nanoseconds)
        return;
    for (uint32_t i = 0; run->scenario->operation_count > 0 && i < run->client_count; i++)
        client_hear_mark(&run->clients[i], mark, host);
    if (!schedule_hear_mark(&run->schedule, mark, host, now))
        return;
    world_interrupt(run->world);
    if (run->log != NULL)
        log_anchors(run);
}

/* The client's later operations have waited behind it. */
static bool find_unsent_operation(const struct run *run, const struct mark_wait **unsent) {
    for (uint32_t i = 0; i < run->client_count; i++) {
        for (uint32_t j = 0; j < run->clients[i].wait_count; j++) {
            *unsent = &run->clients[i].waits[j];
            if (!(*unsent)->is_over || (*unsent)->due >= run->scenario->duration.nanoseconds)
                return true;
        }
    }
    return false;
}

void run_check_marks(const struct run *run, struct run_result *result) {
    const struct scenario_expectations *expect = &run->scenario->expect;
    const struct mark_wait *unsent;
    if (find_unsent_operation(run, &unsent)) {
        result->status = RUN_OUT_OF_DATE;
        (void)snprintf(result->sentence, sizeof result->sentence,
                       "an operation was never sent: the mark %s did not come in time",
                       mark_name((enum mark)unsent->when->mark));
    }
    for (uint32_t i = 0; i < expect->mark_count; i++) {
        enum mark mark = (enum mark)expect->marks[i];
        if (run_coverage(run)->counts[mark] > 0)
            continue;
        result->status = RUN_OUT_OF_DATE;
        (void)snprintf(result->sentence, sizeof result->sentence,
                       "no node reached the mark %s (%s)", mark_name(mark), mark_meaning(mark));
        return;
    }
}
