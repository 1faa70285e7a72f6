/* The sentences, and the page that holds everything. */
#include "engine/base/text.h"
#include "reports/template.h"
#include "reports/tradeoff_files.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

/* tradeoff.html, by way of harness/CMakeLists.txt. */
extern const char TRADEOFF_PAGE[];

enum { PATH_SIZE = 4096 };
#define MILLISECOND 1e6

/* --- words ------------------------------------------------------------------------------------ */

static bool compares_n(const struct tradeoff *tradeoff) {
    for (uint32_t i = 1; i < tradeoff->count; i++) {
        if (tradeoff->rows[i].setting.n != tradeoff->rows[0].setting.n)
            return true;
    }
    return false;
}

void tradeoff_append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to) {
    if (compares_n(tradeoff))
        append_format(to, "N=%u ", row->setting.n);
    tradeoff_setting_append(&row->setting, "=", " ", to);
}

/* Three digits at most: the intervals are wider than a fourth would be. */
void tradeoff_append_time(struct buffer *to, double nanoseconds) {
    double time = nanoseconds / MILLISECOND;
    append_format(to, "%.*f ms", time < 0.995 ? 2 : time < 99.5 ? 1 : 0, time);
}

/* Rounded down, so that 100 % means all. */
void tradeoff_append_share(struct buffer *to, double share) {
    append_format(to, "%g %%", floor(share * 1000 + 1e-6) / 10);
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
    text_append(to, quorum == SLOPPY ? " of requests are answered" : " with strict quorums");
    if (stale->requests > 0 && stale->value > 0)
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
    text_append(to, "99.9 % of reads take at most ");
    tradeoff_append_time(to, row->reads[AT_999].value);
    text_append(to, ", of writes ");
    tradeoff_append_time(to, row->writes[AT_999].value);
}

void tradeoff_append_sentence(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to) {
    tradeoff_append_latencies(row, to);
    if (row->fresh_after.value > 0) {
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

static void append_sentences(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        append_format(to,
                      "<li%s data-reads=\"%.6f\" data-writes=\"%.6f\" data-fresh=\"%.6f\" "
                      "data-answered=\"%.4f\" data-guaranteed=\"%d\"><b>",
                      row->beaten_by != NULL ? " class=\"beaten\"" : "",
                      row->reads[AT_999].value / MILLISECOND,
                      row->writes[AT_999].value / MILLISECOND, row->fresh_after.value / MILLISECOND,
                      row->in_faults[SLOPPY].answered.value * 100,
                      tradeoff_setting_overlaps(&row->setting));
        tradeoff_append_name(tradeoff, row, to);
        append_format(to, "</b>%s: ", row->is_default ? " <em>(default)</em>" : "");
        struct buffer sentence = {0};
        tradeoff_append_sentence(tradeoff, row, &sentence);
        append_xml_text(to, buffer_bytes(&sentence));
        buffer_deinit(&sentence);
        if (row->beaten_by != NULL) {
            text_append(to, " <small>");
            tradeoff_append_name(tradeoff, row->beaten_by, to);
            text_append(to, " is better in something and worse in nothing.</small>");
        }
        append_format(to, " <span class=\"guarantee\">%s</span></li>\n", tradeoff_guarantee(row));
    }
}

void tradeoff_append_cell(struct buffer *to, struct interval interval, double unit, int digits) {
    if (interval.requests == 0) { /* no read was answered that could have been stale */
        text_append(to, "<td>&ndash;</td>");
        return;
    }
    append_format(to, "<td>%.*f <small>%.*f&ndash;%.*f</small><small>of %" PRIu64 "</small></td>",
                  digits, interval.value / unit, digits, interval.low / unit, digits,
                  interval.high / unit, interval.requests);
}

void tradeoff_append_row_head(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to) {
    text_append(to, "<tr><th>");
    tradeoff_append_name(tradeoff, row, to);
    append_format(to, "%s</th>", row->is_default ? " <em>(default)</em>" : "");
}

static void append_table(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        tradeoff_append_row_head(tradeoff, row, to);
        tradeoff_append_cell(to, row->reads[AT_999], MILLISECOND, 2);
        tradeoff_append_cell(to, row->writes[AT_999], MILLISECOND, 2);
        tradeoff_append_cell(to, row->fresh_after, MILLISECOND, 2);
        for (int j = 0; j < QUORUMS; j++) {
            tradeoff_append_cell(to, row->in_faults[j].by_kind[A_READ], 0.01, 1);
            tradeoff_append_cell(to, row->in_faults[j].by_kind[A_WRITE], 0.01, 1);
            tradeoff_append_cell(to, row->in_faults[j].stale, 0.01, 1);
        }
        text_append(to, "</tr>\n");
    }
}

static void append_linearizable_rows(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        if (!tradeoff_setting_can_be_linearizable(&row->setting))
            continue;
        tradeoff_append_row_head(tradeoff, row, to);
        for (int kind = 0; kind < REQUEST_KINDS; kind++) {
            const struct interval *usual = kind == A_READ ? row->reads : row->writes;
            tradeoff_append_cell(to, usual[AT_500], MILLISECOND, 2);
            tradeoff_append_cell(to, row->linearizable[kind][AT_500], MILLISECOND, 2);
            tradeoff_append_cell(to, usual[AT_999], MILLISECOND, 2);
            tradeoff_append_cell(to, row->linearizable[kind][AT_999], MILLISECOND, 2);
        }
        text_append(to, "</tr>\n");
    }
}

/* The picture without the lines that only a file of its own needs. */
static bool append_picture(const char *directory, const char *name, struct buffer *to) {
    char path[PATH_SIZE], part[4096];
    struct buffer text = {0};
    snprintf(path, sizeof path, "%s/%s.svg", directory, name);
    FILE *file = fopen(path, "r");
    if (file == NULL) {
        perror(path);
        return false;
    }
    for (size_t size; (size = fread(part, 1, sizeof part, file)) > 0;)
        buffer_append(&text, bytes_of(part, size));
    fclose(file);
    buffer_put_u8(&text, 0);
    const char *begin = strstr((const char *)text.data, "<svg");
    if (begin != NULL)
        text_append(to, begin);
    buffer_deinit(&text);
    return begin != NULL;
}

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
    if (!compares_n(tradeoff))
        append_format(to, "N=%u; ", tradeoff->rows[0].setting.n);
    append_count(to, operations);
    text_append(to, " requests in ");
    if (fewest < most)
        append_format(to, "%u to ", fewest);
    append_format(to, "%u runs for each setting, each run with other keys on other nodes", most);
}

bool tradeoff_write_page(const struct tradeoff *tradeoff, const char *directory) {
    enum {
        TITLE,
        ABOUT,
        FAULTS,
        SENTENCES,
        USES,
        SPLIT_HIDDEN,
        SPLIT_ABOUT,
        SPLIT_ROWS,
        STRICT_HIDDEN,
        STRICT_ROWS,
        TABLE,
        CHOICE,
        FRESHNESS,
        LATENCY,
        AVAILABILITY,
        PARTITION,
        PARTS
    };
    static const char *const NAMES[PARTS] = {
        "TITLE",       "ABOUT",      "FAULTS",        "SENTENCES",   "USES",  "SPLIT_HIDDEN",
        "SPLIT_ABOUT", "SPLIT_ROWS", "STRICT_HIDDEN", "STRICT_ROWS", "TABLE", "choice",
        "freshness",   "latency",    "availability",  "partition"};
    struct buffer parts[PARTS] = {0}, page = {0};
    struct template_value values[PARTS];
    append_xml_text(&parts[TITLE], bytes_of_text(tradeoff->scenario->name));
    append_about(tradeoff, &parts[ABOUT]);
    append_xml_text(&parts[FAULTS], bytes_of_text(tradeoff_faults_mean(tradeoff)));
    append_sentences(tradeoff, &parts[SENTENCES]);
    if (tradeoff_has_keyspaces(tradeoff->scenario))
        tradeoff_append_advice_table(tradeoff, &parts[USES]);
    else
        tradeoff_append_uses(tradeoff, &parts[USES]);
    bool has_split = tradeoff_has_split(tradeoff);
    text_append(&parts[SPLIT_HIDDEN], has_split ? "" : " hidden");
    tradeoff_append_split_about(tradeoff, &parts[SPLIT_ABOUT]);
    tradeoff_append_split_rows(tradeoff, &parts[SPLIT_ROWS]);
    append_linearizable_rows(tradeoff, &parts[STRICT_ROWS]);
    text_append(&parts[STRICT_HIDDEN], parts[STRICT_ROWS].size > 0 ? "" : " hidden");
    append_table(tradeoff, &parts[TABLE]);
    bool good = true;
    for (int i = CHOICE; good && i < (has_split ? PARTS : PARTITION); i++)
        good = append_picture(directory, NAMES[i], &parts[i]);
    for (int i = 0; i < PARTS; i++) {
        buffer_put_u8(&parts[i], 0);
        values[i] = (struct template_value){NAMES[i], (const char *)parts[i].data};
    }
    template_fill(TRADEOFF_PAGE, values, PARTS, &page);
    good = good && tradeoff_write_file(directory, "page.html", &page);
    for (int i = 0; i < PARTS; i++)
        buffer_deinit(&parts[i]);
    buffer_deinit(&page);
    return good;
}

bool tradeoff_write(const struct tradeoff *tradeoff, const char *directory) {
    return tradeoff_write_tables(tradeoff, directory) && tradeoff_draw(tradeoff, directory) &&
           tradeoff_write_page(tradeoff, directory);
}
