/* The CSV files. */
#include "harness/base/output.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <inttypes.h>

enum { PATH_SIZE = 4096 };
#define MILLISECOND 1e6

bool tradeoff_write_file(const char *directory, const char *name, const struct buffer *text) {
    char path[PATH_SIZE];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *file = output_file_open(path);
    return file != NULL && output_file_close(file, path, text);
}

void tradeoff_append_number(struct buffer *to, int decimals, double number) {
    if (isnan(number))
        append_format(to, ",");
    else
        append_format(to, ",%.*f", decimals, number);
}

void tradeoff_append_interval(struct buffer *to, struct interval interval, double unit) {
    tradeoff_append_number(to, 6, interval.value / unit);
    tradeoff_append_number(to, 6, interval.low / unit);
    tradeoff_append_number(to, 6, interval.high / unit);
}

void tradeoff_append_columns(struct buffer *to, struct interval share) {
    if (share.requests > 0)
        tradeoff_append_interval(to, share, 1);
    else
        append_format(to, ",,,");
}

static void append_split_names(struct buffer *to) {
    static const char *const NAMES[] = {"answered", "stale", "stale_after"};
    static const char *const ENDS[] = {"", "_low", "_high"};
    for (int i = 0; i < QUORUMS; i++) {
        const char *quorum = i == SLOPPY ? "sloppy" : "strict";
        for (size_t j = 0; j < 3 * (sizeof NAMES / sizeof NAMES[0]); j++)
            append_format(to, ",partition_%s_%s%s", quorum, NAMES[j / 3], ENDS[j % 3]);
        append_format(to, ",partition_%s_last_stale_ms", quorum);
    }
}

static void append_split_columns(const struct tradeoff_row *row, struct buffer *to) {
    for (int i = 0; i < QUORUMS; i++) {
        tradeoff_append_columns(to, row->in_split[i].answered);
        tradeoff_append_columns(to, row->in_split[i].stale);
        tradeoff_append_columns(to, row->in_split[i].stale_after);
        append_format(to, ",%.3f", (double)row->in_split[i].last_stale / MILLISECOND);
    }
}

static void append_median_and_tail(const struct interval *percentiles, struct buffer *to) {
    tradeoff_append_number(to, 6, percentiles[AT_500].value / MILLISECOND);
    tradeoff_append_number(to, 6, percentiles[AT_999].value / MILLISECOND);
}

static void append_consensus_columns(const struct tradeoff_row *row, struct buffer *to) {
    if (row == NULL) {
        append_format(to, ",,,,,,");
        return;
    }
    append_median_and_tail(row->reads, to);
    append_median_and_tail(row->writes, to);
    tradeoff_append_number(to, 6, row->in_faults[STRICT].answered.value);
    tradeoff_append_number(to, 6, row->in_split[STRICT].answered.value);
}

/* The row's place, from 1 on, and its name. */
static void append_begin(const struct tradeoff *tradeoff, uint32_t row, struct buffer *to) {
    append_format(to, "%u,", row + 1);
    tradeoff_append_name(tradeoff, &tradeoff->rows[row], to);
}

static void settings_table(const struct tradeoff *tradeoff, struct buffer *to) {
    append_format(to, "setting,n,r,w,default,beaten,operations");
    static const char *const NAMES[] = {"read_p999_ms",    "write_p999_ms",   "fresh_after_ms",
                                        "sloppy_answered", "sloppy_reads",    "sloppy_writes",
                                        "sloppy_stale",    "strict_answered", "strict_reads",
                                        "strict_writes",   "strict_stale"};
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++)
        append_format(to, ",%s,%s_low,%s_high", NAMES[i], NAMES[i], NAMES[i]);
    append_format(to, ",strict_guaranteed");
    append_split_names(to);
    append_format(to, ",bytes_per_request,linearizable_read_p50_ms,linearizable_read_p999_ms,"
                      "linearizable_write_p50_ms,linearizable_write_p999_ms,"
                      "consensus_read_p50_ms,consensus_read_p999_ms,consensus_write_p50_ms,"
                      "consensus_write_p999_ms,consensus_answered,partition_consensus_answered,"
                      "sloppy_requests,strict_requests\n");
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        tradeoff_append_name(tradeoff, row, to);
        append_format(to, ",%u,%u,%u,%d,%d,%" PRIu64, row->setting.n, row->setting.r,
                      row->setting.w, row->is_default, row->beaten_by != NULL, row->operations);
        tradeoff_append_interval(to, row->reads[AT_999], MILLISECOND);
        tradeoff_append_interval(to, row->writes[AT_999], MILLISECOND);
        tradeoff_append_interval(to, row->fresh_after, MILLISECOND);
        for (int j = 0; j < QUORUMS; j++) {
            tradeoff_append_interval(to, row->in_faults[j].answered, 1);
            tradeoff_append_interval(to, row->in_faults[j].by_kind[A_READ], 1);
            tradeoff_append_interval(to, row->in_faults[j].by_kind[A_WRITE], 1);
            tradeoff_append_interval(to, row->in_faults[j].stale, 1);
        }
        append_format(to, ",%d", tradeoff_setting_overlaps(&row->setting));
        append_split_columns(row, to);
        append_format(to, ",%.0f", traffic_per_request(row->traffic));
        append_median_and_tail(row->linearizable[A_READ], to);
        append_median_and_tail(row->linearizable[A_WRITE], to);
        append_consensus_columns(row->consensus, to);
        for (int j = 0; j < QUORUMS; j++)
            append_format(to, ",%" PRIu64, row->in_faults[j].answered.requests);
        append_format(to, "\n");
    }
}

static void freshness_table(const struct tradeoff *tradeoff, struct buffer *to) {
    enum { READS_MIN = SHARE_REQUESTS_MIN }; /* fewer would only show chance */
    append_format(to, "place,setting,since_write_ms,reads,fresh,low,high\n");
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        for (uint32_t age = 0; age < AGES; age++) {
            uint64_t reads, begin = tradeoff_age_begin(age), end = tradeoff_age_begin(age + 1);
            struct interval fresh = tradeoff_freshness(&tradeoff->rows[i], age, &reads);
            if (reads < READS_MIN)
                continue;
            append_begin(tradeoff, i, to);
            append_format(to, ",%.6f,%" PRIu64, (double)(begin + end) / 2 / MILLISECOND, reads);
            tradeoff_append_interval(to, fresh, 1);
            append_format(to, "\n");
        }
    }
}

static void latency_table(const struct tradeoff *tradeoff, struct buffer *to) {
    append_format(to, "place,setting,request,percentile,ms,low,high,requests\n");
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        for (int j = 0; j < 2 * PERCENTILES; j++) {
            bool reads = j < PERCENTILES;
            uint32_t requests = (uint32_t)(reads ? row->reads : row->writes)->requests;
            append_begin(tradeoff, i, to);
            append_format(to, ",%s,%g", reads ? "read" : "write",
                          100 * TRADEOFF_PERCENTILES[j % PERCENTILES]);
            tradeoff_append_interval(to, (reads ? row->reads : row->writes)[j % PERCENTILES],
                                     MILLISECOND);
            append_format(to, ",%u\n", requests);
        }
    }
}

static void availability_table(const struct tradeoff *tradeoff, struct buffer *to) {
    double step = (double)tradeoff->scenario->duration.nanoseconds / 1e9 / MOMENTS;
    append_format(to, "place,setting,quorum,second,answered,low,high\n");
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        for (uint32_t j = 0; j < QUORUMS * MOMENTS; j++) {
            enum quorum quorum = j < MOMENTS ? SLOPPY : STRICT;
            struct interval answered = tradeoff_answered(&tradeoff->rows[i], quorum, j % MOMENTS);
            if (answered.low == 0 && answered.high == 1) /* no client has begun yet */
                continue;
            append_begin(tradeoff, i, to);
            append_format(to, ",%s,%.3f", quorum == SLOPPY ? "sloppy" : "strict",
                          (j % MOMENTS + 0.5) * step);
            tradeoff_append_interval(to, answered, 1);
            append_format(to, "\n");
        }
    }
}

bool tradeoff_write_tables(const struct tradeoff *tradeoff, const char *directory) {
    static const struct {
        const char *name;
        void (*append)(const struct tradeoff *tradeoff, struct buffer *to);
    } TABLES[] = {{"settings.csv", settings_table},
                  {"choice.csv", tradeoff_choice_table},
                  {"choice_points.csv", tradeoff_points_table},
                  {"freshness.csv", freshness_table},
                  {"latency.csv", latency_table},
                  {"availability.csv", availability_table},
                  {"partition.csv", tradeoff_split_table}};
    struct buffer text = {0};
    bool good = output_directory_make(directory);
    for (size_t i = 0; good && i < sizeof TABLES / sizeof TABLES[0]; i++) {
        buffer_clear(&text);
        TABLES[i].append(tradeoff, &text);
        good = tradeoff_write_file(directory, TABLES[i].name, &text);
    }
    buffer_deinit(&text);
    return good;
}
