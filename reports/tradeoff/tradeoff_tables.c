/* The CSV files, which have a line for each setting, with its modes side by side. */
#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/scenario/scenario_words.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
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

const char *tradeoff_file_of_fault(enum during during) {
    return during == DURING_OWN_FAULTS ? "availability" : DURING_WORDS[during];
}

/* --- settings.csv ----------------------------------------------------------------------------- */

/* The names of modes in these files. Every setting has the first two. */
static const char *const MODE_COLUMNS[MODES] = {"sloppy", "strict", "linearizable", "consensus"};
enum { PLAIN_MODES = MODE_NOT_SLOPPY + 1 };

/* One function writes both the line of names and a line of values, so that they cannot part. */
struct line {
    struct buffer *to;
    bool is_head;
};

static void put_number(struct line line, const char *prefix, const char *name, int decimals,
                       double number) {
    if (line.is_head)
        append_format(line.to, ",%s%s", prefix, name);
    else
        tradeoff_append_number(line.to, decimals, number);
}

static void put_interval(struct line line, const char *prefix, const char *name,
                         struct interval figure, double unit) {
    if (line.is_head)
        append_format(line.to, ",%s%s,%s%s_low,%s%s_high", prefix, name, prefix, name, prefix,
                      name);
    else
        tradeoff_append_interval(line.to, figure, unit);
}

struct prefix {
    char text[48];
};

/* "partition_sloppy_". Columns of the scenario's own faults, or of none, name only the mode. */
static struct prefix prefix_of(enum during during, int mode) {
    struct prefix prefix;
    bool is_named = during != DURING_OWN_FAULTS && during != DURING_NO_FAULT;
    (void)snprintf(prefix.text, sizeof prefix.text, "%s%s%s_", is_named ? DURING_WORDS[during] : "",
                   is_named ? "_" : "", MODE_COLUMNS[mode]);
    return prefix;
}

static void put_fault(struct line line, const struct tradeoff_row *first, enum during during) {
    for (int mode = 0; mode < PLAIN_MODES; mode++) {
        const struct fault_figures *figures = &first->as[mode]->during[during];
        struct prefix prefix = prefix_of(during, mode);
        put_interval(line, prefix.text, "answered", figures->answered, 1);
        if (during != DURING_PARTITION) {
            put_interval(line, prefix.text, "reads", figures->by_kind[A_READ], 1);
            put_interval(line, prefix.text, "writes", figures->by_kind[A_WRITE], 1);
        }
        put_interval(line, prefix.text, "stale", figures->stale, 1);
        if (during == DURING_PARTITION) {
            put_interval(line, prefix.text, "stale_after", figures->stale_after, 1);
            put_number(line, prefix.text, "last_stale_ms", 3,
                       (double)figures->last_stale / MILLISECOND);
        }
    }
}

static void put_latencies(struct line line, const struct tradeoff_row *first, int mode) {
    static const char *const NAMES[] = {"read_p50_ms", "read_p999_ms", "write_p50_ms",
                                        "write_p999_ms"};
    const struct tradeoff_row *row = first->as[mode];
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++) {
        int at = i % 2 == 0 ? AT_500 : AT_999;
        put_number(line, prefix_of(DURING_NO_FAULT, mode).text, NAMES[i], 6,
                   row == NULL ? NAN : (i < 2 ? row->reads : row->writes)[at].value / MILLISECOND);
    }
}

static void put_consensus(struct line line, const struct tradeoff_row *first, enum during during) {
    const struct tradeoff_row *row = first->as[MODE_LINEARIZABLE];
    put_number(line, prefix_of(during, MODE_LINEARIZABLE).text, "answered", 6,
               row == NULL ? NAN : row->during[during].answered.value);
}

static void put_setting(struct line line, const struct tradeoff_row *row) {
    uint64_t operations = 0;
    for (int mode = 0; mode < MODES; mode++)
        operations += row->as[mode] == NULL ? 0 : row->as[mode]->operations;
    put_number(line, "", "n", 0, row->setting.n);
    put_number(line, "", "r", 0, row->setting.r);
    put_number(line, "", "w", 0, row->setting.w);
    put_number(line, "", "default", 0, row->is_default);
    put_number(line, "", "beaten", 0, row->beaten_by != NULL);
    put_number(line, "", "operations", 0, (double)operations);
    put_interval(line, "", "read_p999_ms", row->reads[AT_999], MILLISECOND);
    put_interval(line, "", "write_p999_ms", row->writes[AT_999], MILLISECOND);
    put_interval(line, "", "fresh_after_ms", row->fresh_after, MILLISECOND);
    put_fault(line, row, DURING_OWN_FAULTS);
    put_number(line, "", "strict_guaranteed", 0, (row->guarantees & GUARANTEE_BIT(OVERLAP)) != 0);
    put_fault(line, row, DURING_PARTITION);
    put_number(line, "", "bytes_per_request", 0, traffic_per_request(row->traffic));
    put_latencies(line, row, MODE_STRICT);
    put_latencies(line, row, MODE_LINEARIZABLE);
    put_consensus(line, row, DURING_OWN_FAULTS);
    put_consensus(line, row, DURING_PARTITION);
    for (int mode = 0; mode < PLAIN_MODES; mode++)
        put_number(line, prefix_of(DURING_OWN_FAULTS, mode).text, "requests", 0,
                   (double)row->as[mode]->during[DURING_OWN_FAULTS].answered.requests);
    for (enum during during = DURING_NODE_DOWN; during < DURING_PARTITION; during++) {
        put_fault(line, row, during);
        put_consensus(line, row, during);
    }
    text_append(line.to, "\n");
}

static void settings_table(const struct tradeoff *tradeoff, struct buffer *to) {
    text_append(to, "setting");
    put_setting((struct line){to, true}, &tradeoff->rows[0]);
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        tradeoff_append_name(tradeoff, &tradeoff->rows[i], to);
        put_setting((struct line){to, false}, &tradeoff->rows[i]);
    }
}

/* --- the data of plots ------------------------------------------------------------------------ */

/* The row's place, from 1 on, and its name. */
static void append_begin(const struct tradeoff *tradeoff, uint32_t row, struct buffer *to) {
    append_format(to, "%u,", row + 1);
    tradeoff_append_name(tradeoff, &tradeoff->rows[row], to);
}

static void freshness_table(const struct tradeoff *tradeoff, struct buffer *to) {
    append_format(to, "place,setting,since_write_ms,reads,fresh,low,high\n");
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        for (uint32_t age = 0; age < AGES; age++) {
            struct interval fresh = tradeoff_freshness(&tradeoff->rows[i], age);
            if (!interval_is_known(fresh))
                continue;
            append_begin(tradeoff, i, to);
            append_format(to, ",%.6f,%" PRIu64, tradeoff_age_middle(age) / MILLISECOND,
                          fresh.requests);
            tradeoff_append_interval(to, fresh, 1);
            append_format(to, "\n");
        }
    }
}

static void latency_table(const struct tradeoff *tradeoff, struct buffer *to) {
    append_format(to, "place,setting,request,percentile,ms,low,high,requests\n");
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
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

static void fault_table(const struct tradeoff *tradeoff, const struct fitted_fault *fault,
                        struct buffer *to) {
    append_format(to, "place,setting,quorum,second,answered,%s,stale,stale_low,stale_high\n",
                  fault->during == DURING_OWN_FAULTS ? "low,high" : "answered_low,answered_high");
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        for (uint32_t j = 0; j < PLAIN_MODES * MOMENTS; j++) {
            struct interval answered, stale;
            tradeoff_shares_at(tradeoff->rows[i].as[j / MOMENTS], fault->during, j % MOMENTS,
                               &answered, &stale);
            if (answered.requests == 0)
                continue;
            append_begin(tradeoff, i, to);
            append_format(to, ",%s,%.3f", MODE_COLUMNS[j / MOMENTS],
                          tradeoff_second_of(fault, j % MOMENTS));
            tradeoff_append_interval(to, answered, 1);
            tradeoff_append_interval(to, interval_if(stale.requests > 0, stale), 1);
            append_format(to, "\n");
        }
    }
}

static void json_file(const struct tradeoff *tradeoff, struct buffer *to) {
    tradeoff_append_json(tradeoff, false, to);
}

bool tradeoff_write_tables(const struct tradeoff *tradeoff, const char *directory) {
    static const struct {
        const char *name;
        void (*append)(const struct tradeoff *tradeoff, struct buffer *to);
    } TABLES[] = {
        {"tradeoff.json", json_file},          {"settings.csv", settings_table},
        {"choice.csv", tradeoff_choice_table}, {"choice_points.csv", tradeoff_points_table},
        {"freshness.csv", freshness_table},    {"latency.csv", latency_table}};
    struct buffer text = {0};
    bool good = output_directory_make(directory);
    for (size_t i = 0; good && i < sizeof TABLES / sizeof TABLES[0]; i++) {
        buffer_clear(&text);
        TABLES[i].append(tradeoff, &text);
        good = tradeoff_write_file(directory, TABLES[i].name, &text);
    }
    for (enum during during = DURING_NODE_DOWN; good && during < DURING_COUNT; during++) {
        char name[64];
        if (!tradeoff->faults[during].exists)
            continue;
        buffer_clear(&text);
        fault_table(tradeoff, &tradeoff->faults[during], &text);
        (void)snprintf(name, sizeof name, "%s.csv", tradeoff_file_of_fault(during));
        good = tradeoff_write_file(directory, name, &text);
    }
    buffer_deinit(&text);
    return good;
}
