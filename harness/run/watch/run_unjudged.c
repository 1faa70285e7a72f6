/* The oracles that a scenario's conditions keep from judging. A run names them, and does not pass
 * if its file has asked for one, or for one that had nothing to judge. */
#include "harness/run/watch/watchers.h"

#include "engine/base/min_max.h"
#include "engine/node/core/view.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/uptime.h"
#include "sim/world_traffic.h"

#include <stdio.h>

/* Whether no more is left than docs/disks.md lets a node keep free: its reserve, and the room to
 * log and flush its memtables. */
static bool is_nearly_full(const struct node_config *config, uint64_t capacity, uint64_t used) {
    enum { RESERVE_ONE_IN = 4, MEMTABLES = 5 };
    uint64_t kept = min_u64(config->disk_reserve_bytes, capacity / RESERVE_ONE_IN) +
                    MEMTABLES * min_u64(config->store.memtable_bytes, used);
    return capacity > 0 && used + kept >= capacity;
}

/* Only the disk can make a node count as full. It then does until its store has seen the space. */
static void watch_fullness(struct run *run, uint32_t host, uint64_t used) {
    const struct node *node = run->nodes[host].node;
    struct node_uptime *record = &run->history->truth.uptime->nodes[host];
    record->is_full =
        is_nearly_full(node_configuration(node), world_disk(run->world, host)->capacity, used) ||
        (record->is_full && store_condition(node_store(node)) == STORE_CONDITION_FULL);
    if (record->is_full)
        record->full_at = world_now(run->world).nanoseconds;
}

void run_watch_space(struct run *run, const struct watched_step *step) {
    uint32_t host = step->host;
    uint64_t used = world_disk_used(run->world, host);
    if (used > run->history->figures[FIGURE_DISK_BYTES_MAX])
        run->history->figures[FIGURE_DISK_BYTES_MAX] = used;
    struct node_uptime *record = &run->history->truth.uptime->nodes[host];
    bool has_grown = used > record->disk_bytes;
    record->disk_bytes = used;
    /* A small disk can fill before the injector next looks at its node. */
    if (has_grown && world_disk(run->world, host)->capacity > 0)
        injector_grade_nodes(run->injector);
    watch_fullness(run, host, used);
    if (run->history->obstacle == NULL)
        run->history->obstacle = obstacle_of_space(&run->scenario->cluster, host, used);
}

static const char *repair_obstacle(const struct run *run) {
    const struct history *history = run->history;
    if (history->obstacle != NULL)
        return history->obstacle;
    for (uint32_t node = 0; node < run->scenario->cluster.node_count; node++) {
        if (history->truth.uptime->nodes[node].has_other_files)
            return "settings change where keys lie";
    }
    if (run->cluster->node.anti_entropy_interval.nanoseconds == 0)
        return "anti-entropy is off";
    if (run->scenario->expect.modes[ORACLE_CONVERGENCE] != ORACLE_CHECKED)
        return "convergence is not checked";
    return NULL;
}

/* "availability, repair (disks fail); in_sync (a node has lied)" */
static void name(const struct run *run, const enum oracle *oracles, size_t count, const char *why,
                 struct run_result *result) {
    const struct scenario_expectations *expect = &run->scenario->expect;
    char *text = result->not_judged;
    size_t size = sizeof result->not_judged, begin = strlen(text);
    for (size_t i = 0; why != NULL && i < count; i++) {
        if (expect->modes[oracles[i]] != ORACLE_CHECKED)
            continue;
        size_t end = strlen(text);
        const char *joint = end > begin ? ", " : "; ";
        (void)snprintf(text + end, size - end, "%s%s", end == 0 ? "" : joint,
                       oracle_name(oracles[i]));
        if (expect->is_asked_for[oracles[i]] && result->status == RUN_PASSED) {
            result->status = RUN_NOT_JUDGED;
            (void)snprintf(result->sentence, sizeof result->sentence,
                           "the file asks for %s, which cannot judge: %s", oracle_name(oracles[i]),
                           why);
        }
    }
    size_t end = strlen(text);
    if (end > begin)
        (void)snprintf(text + end, size - end, " (%s)", why);
}

/* A regression case says itself what it must reach. Its right result may be that the one read which
 * once was wrong is refused. */
static void name_unsampled(const struct run *run, struct run_result *result) {
    bool is_case = run->scenario->operation_count > 0 && run->scenario->reach_count > 0;
    for (enum oracle oracle = 0; oracle < ORACLE_PROGRESS; oracle++) {
        if (result->status != RUN_PASSED || !history_demands(run->history, oracle))
            continue;
        const char *missing = is_case ? NULL : run_missing_sample(run, oracle);
        char why[160];
        (void)snprintf(why, sizeof why, "no samples: the run had no %s%s",
                       missing != NULL ? missing : "",
                       run->programs != NULL ? " (commands of programs do not count)" : "");
        name(run, &oracle, 1,
             run->history->unjudged[oracle] != NULL ? run->history->unjudged[oracle]
             : missing != NULL                      ? why
                                                    : NULL,
             result);
    }
}

static void name_programs(const struct run *run, struct run_result *result) {
    size_t end = strlen(result->not_judged);
    (void)snprintf(result->not_judged + end, sizeof result->not_judged - end,
                   "%slost, stale or reordered values (on keys of programs)", end == 0 ? "" : "; ");
    programs_name_notes(run->programs, result->program_notes, sizeof result->program_notes);
    const char *refusal = programs_refusal(run->programs);
    if (refusal != NULL) {
        result->status = RUN_REFUSED;
        (void)snprintf(result->sentence, sizeof result->sentence, "%s", refusal);
    } else if (result->status == RUN_PASSED &&
               programs_obstacle(run->programs, result->sentence, sizeof result->sentence)) {
        result->status = RUN_NOT_JUDGED;
    }
}

#define AS_ENUMERATOR(enumerator, name, mode) ORACLE_##enumerator,

void run_name_unjudged(const struct run *run, struct run_result *result) {
    static const enum oracle LIVENESS[] = {ORACLE_REPAIR, ORACLE_AVAILABILITY, ORACLE_GRACEFUL_STOP,
                                           ORACLE_SERIAL_UPDATES};
    static const enum oracle CLAIMS[] = {ORACLE_MARGINS, ORACLE_REPEATED_WORK,
                                         CLAIM_ORACLES(AS_ENUMERATOR)};
    size_t count =
        sizeof LIVENESS / sizeof LIVENESS[0] -
        (run->history->updates == NULL || history_demands(run->history, ORACLE_SERIAL_UPDATES));
    name(run, LIVENESS, run->history->obstacle == NULL ? 1 : count, repair_obstacle(run), result);
    name(run, CLAIMS, sizeof CLAIMS / sizeof CLAIMS[0],
         run->history->truth.has_met_liar ? "a node has lied" : NULL, result);
    name(run, &(enum oracle){ORACLE_BACKLOGS}, 1, run_backlogs_obstacle(run), result);
    if (run->programs != NULL)
        name_programs(run, result);
    name_unsampled(run, result);
}
