#include "harness/run/run_internal.h"

#include "engine/store/store.h"
#include "harness/judge/record/request_log.h"

#include <stdio.h>
#include <stdlib.h>

void run_collect_node(struct run *run, const struct node *node) {
    uint64_t *figures = run->history->figures;
    struct node_figures counted;
    struct store_figures stored;
    node_figures(node, &counted);
    store_figures(node_store(node), &stored);
    figures[FIGURE_HINTS_STORED] += counted.hints_stored;
    figures[FIGURE_HINTS_DELIVERED] += counted.hints_delivered;
    figures[FIGURE_READ_REPAIRS] += counted.read_repairs;
    figures[FIGURE_TREE_EXCHANGES] += counted.tree_exchanges;
    figures[FIGURE_TREE_KEYS_SYNCED] += counted.tree_keys_synced;
    figures[FIGURE_TREE_BYTES] += counted.tree_bytes;
    figures[FIGURE_TREE_DATA_BYTES] += counted.tree_data_bytes;
    figures[FIGURE_TOMBSTONES_REMOVED] += counted.tombstones_removed;
    figures[FIGURE_FLUSHES] += stored.flushes;
    figures[FIGURE_COMPACTIONS] += stored.compactions;
    figures[FIGURE_DISK_ERRORS] += stored.disk_errors;
    figures[FIGURE_LOG_RESTARTS] += stored.log_restarts;
    figures[FIGURE_WRITES_REFUSED_FOR_SPACE] += stored.refusals;
}

static uint64_t permille(uint64_t part, uint64_t all) {
    return all == 0 ? 1000 : part * 1000 / all;
}

static uint64_t microseconds_at(const struct histogram *histogram, uint32_t rank_permille) {
    return histogram_percentile(histogram, rank_permille) / 1000;
}

static void join_counts(struct request_counts *sum, const struct request_counts *part) {
    sum->due += part->due;
    sum->answered += part->answered;
    sum->at_once += part->at_once;
}

/* What some groups of clients have lived through. The outage and the rate are those of the group
 * that fared worst, so that a busy group does not hide one that is cut off. */
struct experience {
    struct request_tally requests;
    struct histogram read_attempts, write_attempts;
    uint64_t rate_reached;
};

/* Of the group with this name; null: of all. The caller frees it. */
static struct experience *experience_of(const struct history *history, const char *name) {
    const struct scenario *scenario = history->scenario;
    struct experience *sum = calloc(1, sizeof *sum);
    CHECK(sum != NULL);
    sum->rate_reached = 1000;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct request_tally *tally = &history->requests->groups[i];
        if (name != NULL && strcmp(scenario->groups[i].name, name) != 0)
            continue;
        if (name == NULL && scenario->groups[i].preloads)
            continue;
        join_counts(&sum->requests.all, &tally->all);
        join_counts(&sum->requests.in_faults, &tally->in_faults);
        sum->requests.unsent += tally->unsent;
        histogram_join(&sum->requests.read_latency, &tally->read_latency);
        histogram_join(&sum->requests.write_latency, &tally->write_latency);
        histogram_join(&sum->read_attempts, &history->read_latency[i]);
        histogram_join(&sum->write_attempts, &history->write_latency[i]);
        if (tally->slowest_read > sum->requests.slowest_read)
            sum->requests.slowest_read = tally->slowest_read;
        if (tally->slowest_write > sum->requests.slowest_write)
            sum->requests.slowest_write = tally->slowest_write;
        if (tally->longest_outage > sum->requests.longest_outage)
            sum->requests.longest_outage = tally->longest_outage;
        if (scenario->groups[i].program.words != NULL) /* it has no rate, and no `stop` */
            continue;
        uint64_t reached = permille(tally->sent_in_time, tally->all.due);
        sum->rate_reached = reached < sum->rate_reached ? reached : sum->rate_reached;
    }
    return sum;
}

/* A histogram gives the end of a bucket, which may lie above the slowest request. */
static uint64_t latency_at(const struct histogram *histogram, uint64_t slowest, uint32_t rank) {
    uint64_t microseconds = microseconds_at(histogram, rank);
    return microseconds < slowest / 1000 ? microseconds : slowest / 1000;
}

static void fill_latencies(const struct request_tally *of, uint64_t *figures) {
    static const struct {
        enum figure read, write;
        uint32_t rank;
    } RANKS[] = {{FIGURE_READ_MICROSECONDS_P50, FIGURE_WRITE_MICROSECONDS_P50, 500},
                 {FIGURE_READ_MICROSECONDS_P99, FIGURE_WRITE_MICROSECONDS_P99, 990},
                 {FIGURE_READ_MICROSECONDS_P999, FIGURE_WRITE_MICROSECONDS_P999, 999}};
    for (size_t i = 0; i < sizeof RANKS / sizeof RANKS[0]; i++) {
        figures[RANKS[i].read] = latency_at(&of->read_latency, of->slowest_read, RANKS[i].rank);
        figures[RANKS[i].write] = latency_at(&of->write_latency, of->slowest_write, RANKS[i].rank);
    }
    figures[FIGURE_READ_MICROSECONDS_MAX] = of->slowest_read / 1000;
    figures[FIGURE_WRITE_MICROSECONDS_MAX] = of->slowest_write / 1000;
}

static void fill_experience(const struct history *history, const char *name, uint64_t *figures) {
    struct experience *sum = experience_of(history, name);
    const struct request_tally *requests = &sum->requests;
    figures[FIGURE_ATTEMPTS_SUCCEEDED_PERMILLE] =
        permille(figures[FIGURE_READS] + figures[FIGURE_WRITES], figures[FIGURE_OPERATIONS]);
    figures[FIGURE_REQUESTS_DUE] = requests->all.due;
    figures[FIGURE_REQUESTS_UNANSWERED] = requests->all.due - requests->all.answered;
    figures[FIGURE_REQUESTS_UNSENT] = requests->unsent;
    figures[FIGURE_ANSWERED_PERMILLE] = permille(requests->all.answered, requests->all.due);
    figures[FIGURE_AVAILABILITY_PERMILLE] = permille(requests->all.at_once, requests->all.due);
    figures[FIGURE_AVAILABILITY_IN_FAULTS_PERMILLE] =
        permille(requests->in_faults.at_once, requests->in_faults.due);
    figures[FIGURE_RATE_REACHED_PERMILLE] = sum->rate_reached;
    figures[FIGURE_OUTAGE_MILLISECONDS_MAX] = requests->longest_outage / 1000000;
    fill_latencies(requests, figures);
    figures[FIGURE_READ_ATTEMPT_MICROSECONDS_P99] = microseconds_at(&sum->read_attempts, 990);
    figures[FIGURE_WRITE_ATTEMPT_MICROSECONDS_P99] = microseconds_at(&sum->write_attempts, 990);
    free(sum);
}

/* What exchanges have sent to find out what differs, and to ask for it. */
static void fill_cost_of_repair(uint64_t *figures) {
    uint64_t sent = figures[FIGURE_TREE_BYTES], data = figures[FIGURE_TREE_DATA_BYTES];
    uint64_t keys = figures[FIGURE_TREE_KEYS_SYNCED];
    if (keys > 0 && sent > data)
        figures[FIGURE_TREE_BYTES_PER_KEY] = (sent - data) / keys;
}

/* Into `violation`, which it returns. */
static struct violation *broken(const struct figure_limit *limit, enum broken_bound bound,
                                uint64_t value, struct violation *violation) {
    static const char *const BOUNDS[] = {[BOUND_NO_SAMPLES] = "has no samples",
                                         [BOUND_AT_LEAST] = "is too low",
                                         [BOUND_AT_MOST] = "is too high"};
    struct broken_limit *to = &violation->limit;
    *to = (struct broken_limit){.bound = bound,
                                .value = value,
                                .limit = bound == BOUND_AT_MOST ? limit->most : limit->least};
    snprintf(to->figure, sizeof to->figure, "%s", limit->figure);
    snprintf(to->clients, sizeof to->clients, "%s", limit->clients == NULL ? "" : limit->clients);
    snprintf(violation->rule, sizeof violation->rule, "%s %s", limit->figure, BOUNDS[bound]);
    return violation;
}

const uint64_t *run_figures_of(const struct run *run, const char *clients) {
    for (uint32_t i = 0; clients != NULL && i < run->scenario->group_count; i++) {
        if (strcmp(run->scenario->groups[i].name, clients) == 0)
            return run->history->group_figures[i];
    }
    return run->history->figures;
}

void run_check_limits(struct run *run) {
    struct history *history = run->history;
    const struct scenario *scenario = run->scenario;
    for (uint32_t i = 0; i < scenario->expect.limit_count; i++) {
        const struct figure_limit *limit = &scenario->expect.limits[i];
        enum figure figure;
        bool known = figure_find(limit->figure, &figure);
        CHECK(known);
        const char *whose = limit->clients != NULL ? limit->clients : "the run";
        uint64_t value = run_figures_of(run, limit->clients)[figure];
        struct violation *violation = VIOLATION(ORACLE_FIGURES, world_now(run->world));
        if (!run_has_samples(run, figure, limit->clients))
            history_fail(history, broken(limit, BOUND_NO_SAMPLES, value, violation),
                         "%s of %s has no samples, so its bound proves nothing", limit->figure,
                         whose);
        if (limit->has_least && value < limit->least)
            history_fail(history, broken(limit, BOUND_AT_LEAST, value, violation),
                         "%s of %s is %llu, and at least %llu is expected", limit->figure, whose,
                         (unsigned long long)value, (unsigned long long)limit->least);
        if (limit->has_most && value > limit->most)
            history_fail(history, broken(limit, BOUND_AT_MOST, value, violation),
                         "%s of %s is %llu, and at most %llu is expected", limit->figure, whose,
                         (unsigned long long)value, (unsigned long long)limit->most);
    }
}

static void time_since(struct run *run, enum figure figure, struct instant since) {
    uint64_t milliseconds = duration_between(since, world_now(run->world)).nanoseconds / 1000000;
    if (milliseconds > run->history->figures[figure])
        run->history->figures[figure] = milliseconds;
}

void run_time_node(const struct node_host *node_host) {
    if (node_host->moves)
        time_since(node_host->run, FIGURE_MOVE_MILLISECONDS_MAX, node_host->moves_since);
    if (node_host->stops)
        time_since(node_host->run, FIGURE_STOP_MILLISECONDS_MAX, node_host->stops_since);
}

void run_finish_figures(struct run *run) {
    struct history *history = run->history;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        if (run->nodes[i].node == NULL)
            continue;
        run_collect_node(run, run->nodes[i].node);
        run_time_node(&run->nodes[i]);
    }
    fill_cost_of_repair(history->figures);
    for (uint32_t i = 0; i < run->scenario->group_count; i++)
        fill_experience(history, run->scenario->groups[i].name, history->group_figures[i]);
    fill_experience(history, NULL, history->figures);
}
