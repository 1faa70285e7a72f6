#include "reports/tradeoff/tradeoff.h"

#include "engine/base/min_max.h"
#include "reports/visibility.h"

#include <math.h>
#include <stdlib.h>

const double TRADEOFF_PERCENTILES[PERCENTILES] = {0.5, 0.9, 0.99, 0.999, 0.9999};

#define MILLISECOND 1e6

struct tradeoff *tradeoff_create(const struct scenario *scenario,
                                 const struct tradeoff_setting *settings, uint32_t count) {
    struct tradeoff *tradeoff = calloc(1, sizeof *tradeoff);
    const struct keyspace_config keyspace = keyspace_config_default();
    const struct tradeoff_setting usual = {
        .n = keyspace.n, .r = keyspace.r, .w = keyspace.w, .dw_is_w = keyspace.dw_is_w};
    CHECK(tradeoff != NULL);
    *tradeoff = (struct tradeoff){
        .scenario = scenario, .rows = calloc(count, sizeof *tradeoff->rows), .count = count};
    CHECK(tradeoff->rows != NULL);
    for (uint32_t i = 0; i < count; i++) {
        const struct tradeoff_setting *setting = &settings[i];
        tradeoff->rows[i].setting = *setting;
        tradeoff->rows[i].lead = AT_999;
        tradeoff->rows[i].is_default = tradeoff_setting_equal(setting, &usual);
        if (!tradeoff_setting_has_majorities(setting))
            continue;
        struct tradeoff_row *consensus = tradeoff->rows[i].consensus = malloc(sizeof *consensus);
        CHECK(consensus != NULL);
        *consensus = (struct tradeoff_row){.setting = *setting, .is_consensus = true};
    }
    return tradeoff;
}

static void row_deinit(struct tradeoff_row *row) {
    series_deinit(&row->read_ages);
    LIST_DEINIT(&row->times);
    LIST_DEINIT(&row->linearizable_times);
    for (int j = 0; j < QUORUMS; j++) {
        LIST_DEINIT(&row->answers[j]);
        LIST_DEINIT(&row->splits[j]);
    }
}

void tradeoff_destroy(struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        row_deinit(&tradeoff->rows[i]);
        if (tradeoff->rows[i].consensus != NULL)
            row_deinit(tradeoff->rows[i].consensus);
        free(tradeoff->rows[i].consensus);
    }
    free(tradeoff->rows);
    free(tradeoff);
}

/* --- figures ---------------------------------------------------------------------------------- */

/* What one tally of each run's answers comes to; `offset` is where it stands in them. */
static struct interval share_in(const void *answers, size_t size, uint32_t count, size_t offset) {
    struct tally runs[RUNS_MAX];
    for (uint32_t i = 0; i < count; i++)
        memcpy(&runs[i], (const char *)answers + i * size + offset, sizeof runs[i]);
    return share_of(runs, count);
}

static struct interval share_at(const struct tradeoff_row *row, enum quorum quorum, size_t offset) {
    return share_in(row->answers[quorum].items, sizeof(struct run_answers),
                    row->answers[quorum].count, offset);
}

static struct interval split_share_at(const struct tradeoff_row *row, enum quorum quorum,
                                      size_t offset) {
    return share_in(row->splits[quorum].items, sizeof(struct split_answers),
                    row->splits[quorum].count, offset);
}

/* A point of a plot may rest on few requests, since its band shows that. A figure may not. */
static struct interval if_enough(struct interval share) {
    return interval_if(share.requests >= SHARE_REQUESTS_MIN, share);
}

enum quorum tradeoff_own_quorum(const struct scenario *scenario) {
    const struct keyspace_config *keyspace = &scenario->cluster.keyspaces[0];
    for (uint32_t i = scenario->group_count; i-- > 0;) {
        if (client_group_is_load(&scenario->groups[i]))
            keyspace =
                scenario_keyspace_at(&scenario->cluster, scenario_scope_of(&scenario->groups[i]));
    }
    return keyspace->sloppy ? SLOPPY : STRICT;
}

bool tradeoff_has_split(const struct tradeoff *tradeoff) {
    return split_count_cut_off(&tradeoff->scenario->cluster) > 0;
}

void tradeoff_split_at(const struct tradeoff_row *row, enum quorum quorum, uint32_t moment,
                       struct interval *answered, struct interval *stale) {
    size_t at = moment * sizeof(struct tally);
    *answered = split_share_at(row, quorum, offsetof(struct split_answers, answered_at) + at);
    *stale = split_share_at(row, quorum, offsetof(struct split_answers, stale_at) + at);
}

static struct split_figures sum_up_split(const struct tradeoff_row *row, enum quorum quorum) {
    struct split_figures figures = {
        .answered =
            if_enough(split_share_at(row, quorum, offsetof(struct split_answers, answered))),
        .stale = if_enough(split_share_at(row, quorum, offsetof(struct split_answers, stale))),
        .stale_after =
            if_enough(split_share_at(row, quorum, offsetof(struct split_answers, stale_after)))};
    for (uint32_t i = 0; i < row->splits[quorum].count; i++) {
        uint64_t last = row->splits[quorum].items[i].last_stale;
        figures.last_stale = last > figures.last_stale ? last : figures.last_stale;
    }
    return figures;
}

double traffic_per_request(struct traffic traffic) {
    return traffic.requests == 0 ? 0 : (double)traffic.bytes / (double)traffic.requests;
}

struct interval tradeoff_add_times(struct interval read, struct interval write) {
    if ((read.requests == 0) != (write.requests == 0))
        return read.requests == 0 ? write : read;
    return (struct interval){read.value + write.value, read.low + write.low, read.high + write.high,
                             read.requests + write.requests};
}

struct interval tradeoff_time_of(const struct tradeoff_row *row, bool is_strict) {
    return is_strict ? tradeoff_add_times(row->linearizable[A_READ][row->lead],
                                          row->linearizable[A_WRITE][row->lead])
                     : tradeoff_add_times(row->reads[row->lead], row->writes[row->lead]);
}

struct interval tradeoff_answered(const struct tradeoff_row *row, enum quorum quorum,
                                  uint32_t moment) {
    return share_at(row, quorum,
                    offsetof(struct run_answers, moments) + moment * sizeof(struct tally));
}

static struct interval answered_in_faults(const struct tradeoff_row *row, enum quorum quorum) {
    struct tally runs[RUNS_MAX];
    uint32_t count = row->answers[quorum].count;
    for (uint32_t i = 0; i < count; i++) {
        const struct tally *kinds = row->answers[quorum].items[i].in_faults;
        runs[i] = (struct tally){.hits = kinds[A_READ].hits + kinds[A_WRITE].hits,
                                 .all = kinds[A_READ].all + kinds[A_WRITE].all};
    }
    return share_if_known(runs, count);
}

uint64_t tradeoff_age_begin(uint32_t age) {
    return age == 0 ? 0 : (uint64_t)(MILLISECOND / 16 * exp2(age / 2.0));
}

struct interval tradeoff_freshness(const struct tradeoff_row *row, uint32_t age, uint64_t *reads) {
    struct tally runs[RUNS_MAX];
    const struct series *ages = &row->read_ages;
    uint64_t begin = tradeoff_age_begin(age), end = tradeoff_age_begin(age + 1);
    *reads = 0;
    for (uint32_t i = 0, at = 0; i < ages->ends.count; i++) {
        runs[i] = (struct tally){0};
        for (; at < ages->ends.items[i]; at++) {
            uint64_t since = visibility_since(ages->values.items[at]);
            runs[i].all += since >= begin && since < end;
            runs[i].hits +=
                since >= begin && since < end && !visibility_is_stale(ages->values.items[at]);
        }
        *reads += runs[i].all;
    }
    return share_of(runs, ages->ends.count);
}

static void sum_up_row(struct tradeoff_row *row) {
    const struct latencies *plain = row->times.items, *strict = row->linearizable_times.items;
    uint32_t runs = row->times.count, strict_runs = row->linearizable_times.count;
    series_sort(&row->read_ages);
    for (int i = 0; i < PERCENTILES; i++) {
        double share = TRADEOFF_PERCENTILES[i];
        row->reads[i] = latencies_percentile(plain, runs, REQUEST_READ, share);
        row->writes[i] = latencies_percentile(plain, runs, REQUEST_WRITE, share);
        row->linearizable[A_READ][i] =
            latencies_percentile(strict, strict_runs, REQUEST_READ, share);
        row->linearizable[A_WRITE][i] =
            latencies_percentile(strict, strict_runs, REQUEST_WRITE, share);
    }
    row->fresh_after =
        visibility_if_known(&row->read_ages, RARE, visibility_moment(&row->read_ages, RARE));
    for (int i = 0; i < QUORUMS; i++) {
        row->in_split[i] = sum_up_split(row, (enum quorum)i);
        row->in_faults[i].answered = answered_in_faults(row, (enum quorum)i);
        row->in_faults[i].stale =
            if_enough(share_at(row, (enum quorum)i, offsetof(struct run_answers, stale)));
        for (size_t kind = 0; kind < REQUEST_KINDS; kind++)
            row->in_faults[i].by_kind[kind] = if_enough(
                share_at(row, (enum quorum)i,
                         offsetof(struct run_answers, in_faults) + kind * sizeof(struct tally)));
    }
}

/* --- how long to measure ---------------------------------------------------------------------- */

static uint32_t runs_wanted(const struct tradeoff_row *row) {
    double usual = row->reads[AT_500].value, most = 0;
    most = fmax(most, interval_excess(row->reads[AT_999], row->reads[AT_999].value / 10));
    most = fmax(most, interval_excess(row->writes[AT_999], row->writes[AT_999].value / 10));
    most = fmax(most, interval_excess(row->fresh_after, fmax(usual, row->fresh_after.value) / 2));
    for (int i = 0; i < QUORUMS; i++) {
        most = fmax(most, interval_excess(row->in_faults[i].answered, 0.05));
        if (row->in_faults[i].stale.requests >= SHARE_REQUESTS_MIN * (uint64_t)row->runs)
            most = fmax(most, interval_excess(row->in_faults[i].stale, 0.05));
    }
    uint32_t wanted = interval_runs_wanted(row->runs, most);
    return wanted < TRADEOFF_RUNS_MAX ? wanted : TRADEOFF_RUNS_MAX;
}

void tradeoff_want(struct tradeoff *tradeoff, uint32_t runs) {
    for (uint32_t i = 0; i < tradeoff->count; i++)
        tradeoff->rows[i].wanted = runs;
}

bool tradeoff_is_certain(const struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        if (tradeoff->rows[i].wanted > tradeoff->rows[i].runs)
            return false;
    }
    return true;
}

/* Three requests beyond a percentile make it known, but it takes more to rank settings by it. */
static void choose_lead(struct tradeoff *tradeoff) {
    enum { BEYOND_MIN = 30 };
    uint64_t fewest = UINT64_MAX;
    int lead = AT_999;
    for (uint32_t i = 0; i < REQUEST_KINDS * tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i / REQUEST_KINDS];
        uint64_t requests = (i % REQUEST_KINDS == A_READ ? row->reads : row->writes)->requests;
        fewest = requests == 0 ? fewest : min_u64(fewest, requests);
    }
    while (lead > AT_500 && (double)fewest * (1 - TRADEOFF_PERCENTILES[lead]) < BEYOND_MIN)
        lead--;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        tradeoff->rows[i].lead = lead;
        if (tradeoff->rows[i].consensus != NULL)
            tradeoff->rows[i].consensus->lead = lead;
    }
}

void tradeoff_sum_up(struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        sum_up_row(&tradeoff->rows[i]);
        if (tradeoff->rows[i].consensus != NULL)
            sum_up_row(tradeoff->rows[i].consensus);
        tradeoff->rows[i].wanted = runs_wanted(&tradeoff->rows[i]);
    }
    choose_lead(tradeoff);
    tradeoff_compare(tradeoff);
}
