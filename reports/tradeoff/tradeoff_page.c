/* The sentences, and the page that holds everything. */
#include "engine/base/text.h"
#include "reports/plot.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

/* tradeoff.html, by way of harness/CMakeLists.txt. */
extern const char TRADEOFF_PAGE[];

enum { RUNS_FEW = 3 };
#define MILLISECOND 1e6

/* --- words ------------------------------------------------------------------------------------ */

bool tradeoff_compares_n(const struct tradeoff *tradeoff) {
    for (uint32_t i = 1; i < tradeoff->count; i++) {
        if (tradeoff->rows[i].setting.n != tradeoff->rows[0].setting.n)
            return true;
    }
    return false;
}

void tradeoff_append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to) {
    if (tradeoff_compares_n(tradeoff))
        append_format(to, "N=%u ", row->setting.n);
    tradeoff_setting_append(&row->setting, "=", " ", to);
}

/* Three digits at most: the intervals are wider than a fourth would be. */
void tradeoff_append_time(struct buffer *to, double nanoseconds) {
    double time = nanoseconds / MILLISECOND;
    if (isnan(time))
        text_append(to, "unknown");
    else
        append_format(to, "%.*f ms", time < 0.995 ? 2 : time < 99.5 ? 1 : 0, time);
}

/* Rounded down, so that 100 % means all. */
void tradeoff_append_share(struct buffer *to, double share) {
    if (isnan(share))
        text_append(to, "unknown");
    else
        append_format(to, "%g %%", floor(share * 1000 + 1e-6) / 10);
}

void tradeoff_append_traffic(struct buffer *to, struct traffic traffic) {
    double bytes = traffic_per_request(traffic);
    if (bytes < 995)
        append_format(to, "%.0f B", round(bytes / 10) * 10);
    else
        append_format(to, "%.*f kB", bytes < 99500 ? 1 : 0, bytes / 1000);
}

void tradeoff_append_cost(struct buffer *to, uint32_t n, struct traffic traffic) {
    append_format(to, "%u times the data on disk, ", n);
    tradeoff_append_traffic(to, traffic);
    text_append(to, " of traffic per request");
}

void tradeoff_append_beaten(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                            struct buffer *to) {
    tradeoff_append_name(tradeoff, row->beaten_by, to);
    append_format(to, " %s, and measured about as well or better in the rest.", row->beaten_in);
}

/* 7,308,496 */
static void append_count(struct buffer *to, uint64_t count) {
    if (count < 1000) {
        append_format(to, "%" PRIu64, count);
        return;
    }
    append_count(to, count / 1000);
    append_format(to, ",%03" PRIu64, count % 1000);
}

/* What clients get while the faults last. */
static void append_in_faults(const struct tradeoff_row *row, enum quorum quorum,
                             struct buffer *to) {
    const struct interval *stale = &row->in_faults[quorum].stale;
    tradeoff_append_share(to, row->in_faults[quorum].answered.value);
    text_append(to, quorum == SLOPPY ? " of requests are answered" : " with sloppy: false");
    if (stale->requests >= SHARE_REQUESTS_MIN && stale->value > 0)
        append_format(to, ", %.1f %% of reads stale", fmax(0.1, stale->value * 100));
}

const char *tradeoff_faults_mean(const struct tradeoff *tradeoff) {
    const char *told = tradeoff->scenario->tradeoff.faults_mean;
    return told != NULL ? told : "the faults last";
}

const char *tradeoff_guarantee(const struct tradeoff_row *row) {
    return tradeoff_setting_overlaps(&row->setting)
               ? "Fresh reads are guaranteed only with sloppy: false."
               : "Fresh reads are not guaranteed: a read and a write need not share a replica.";
}

void tradeoff_append_latencies(const struct tradeoff_row *row, struct buffer *to) {
    if (isnan(tradeoff_time_of(row, false).value)) {
        text_append(to, "latency is unknown (too few samples)");
        return;
    }
    append_format(to, "%g %% of reads take at most ", tradeoff_lead_percent(row));
    tradeoff_append_time(to, row->reads[row->lead].value);
    text_append(to, ", of writes ");
    tradeoff_append_time(to, row->writes[row->lead].value);
}

void tradeoff_append_sentence(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to) {
    tradeoff_append_latencies(row, to);
    if (!interval_is_known(row->fresh_after)) {
        text_append(to, "; how soon reads are fresh is unknown");
    } else if (row->fresh_after.value > 0) {
        text_append(to, "; 99.9 % of reads are fresh ");
        tradeoff_append_time(to, row->fresh_after.value);
        text_append(to, " after the write");
    } else {
        text_append(to, "; without faults, 99.9 % of reads were fresh at once");
    }
    if (tradeoff->scenario->fault_count > 0) {
        append_format(to, "; while %s, ", tradeoff_faults_mean(tradeoff));
        append_in_faults(row, SLOPPY, to);
        text_append(to, " (");
        append_in_faults(row, STRICT, to);
        text_append(to, ")");
    }
    text_append(to, ".");
}

/* --- the page --------------------------------------------------------------------------------- */

static void append_about(const struct tradeoff *tradeoff, struct buffer *to) {
    uint64_t operations = 0;
    uint32_t fewest = UINT32_MAX, most = 0;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        operations += row->operations;
        fewest = row->runs < fewest ? row->runs : fewest;
        most = row->runs > most ? row->runs : most;
    }
    append_format(to, "%u simulated nodes, ", tradeoff->scenario->cluster.node_count);
    if (!tradeoff_compares_n(tradeoff))
        append_format(to, "N=%u; ", tradeoff->rows[0].setting.n);
    append_count(to, operations);
    text_append(to, " requests in ");
    if (fewest < most)
        append_format(to, "%u to ", fewest);
    append_format(to, "%u run%s for each setting", most, most == 1 ? "" : "s");
    if (tradeoff->runs_done < tradeoff->runs_planned)
        append_format(
            to, ". <b>This page is unfinished</b>: it has %" PRIu64 " of %" PRIu64 " simulations",
            tradeoff->runs_done, tradeoff->runs_planned);
    else if (most < RUNS_FEW)
        text_append(to, ". <b>So few runs give rough figures</b>: leave out <code>--seeds</code>");
}

bool tradeoff_write_page(const struct tradeoff *tradeoff, const char *directory) {
    enum { TITLE, LEAD, ABOUT, ASSUMED, FAULTS, GRIDS, ADVICE, SPLIT_HIDDEN, SPLIT_ABOUT, TABLE };
    enum { CHOICE = TABLE + 1, CHOICE_NARROW, FRESHNESS, LATENCY, AVAILABILITY, PARTITION, PARTS };
    static const char *const NAMES[PARTS] = {
        "TITLE",     "LEAD",         "ABOUT",        "ASSUMED",  "FAULTS", "GRIDS",
        "ADVICE",    "SPLIT_HIDDEN", "SPLIT_ABOUT",  "TABLE",    "choice", "choice_narrow",
        "freshness", "latency",      "availability", "partition"};
    struct buffer parts[PARTS] = {0}, page = {0}, assumed = {0};
    append_xml_text(&parts[TITLE], bytes_of_text(tradeoff->scenario->name));
    append_format(&parts[LEAD], "%g", tradeoff_lead_percent(tradeoff->rows));
    append_about(tradeoff, &parts[ABOUT]);
    tradeoff_append_assumed(tradeoff->scenario, &assumed);
    append_xml_text(&parts[ASSUMED], buffer_bytes(&assumed));
    buffer_deinit(&assumed);
    append_xml_text(&parts[FAULTS], bytes_of_text(tradeoff_faults_mean(tradeoff)));
    tradeoff_append_grids(tradeoff, &parts[GRIDS]);
    tradeoff_append_advice(tradeoff, ADVICE_HTML, &parts[ADVICE]);
    bool has_split = tradeoff_has_split(tradeoff);
    text_append(&parts[SPLIT_HIDDEN], has_split ? "" : " hidden");
    tradeoff_append_split_about(tradeoff, &parts[SPLIT_ABOUT]);
    tradeoff_append_table(tradeoff, &parts[TABLE]);
    for (int i = CHOICE; i < (has_split ? PARTS : PARTITION); i++)
        plot_append_picture(directory, NAMES[i], &parts[i]);
    template_fill_parts(TRADEOFF_PAGE, NAMES, parts, PARTS, &page);
    bool good = tradeoff_write_file(directory, "page.html", &page);
    buffer_deinit(&page);
    return good;
}

bool tradeoff_write(const struct tradeoff *tradeoff, const char *directory) {
    if (!tradeoff_write_tables(tradeoff, directory))
        return false;
    bool is_drawn = tradeoff_draw(tradeoff, directory);
    return tradeoff_write_page(tradeoff, directory) && is_drawn;
}
