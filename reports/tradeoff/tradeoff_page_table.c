/* The rows of the page's table: each setting once for every kind of keyspace that it can make. The
 * heads of the columns are in tradeoff.html, which sorts and filters by each cell's data-value. */
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>

#define MILLISECOND 1e6

enum kind { KIND_SLOPPY, KIND_OWNERS, KIND_LINEARIZABLE, KIND_CONSENSUS, KINDS };

static const struct {
    const char *name, *heading;
} KIND_WORDS[KINDS] = {
    {"sloppy", "Sloppy quorums, the default: fallbacks stand in for replicas that are away"},
    {"replicas", "<code>sloppy: false</code>: only a key's own replicas count"},
    {"linearizable", "Linearizable: <code>strict: true</code>"},
    {"consensus", "<code>linearizable: true</code>: also compare-and-set, locks and counters"}};

static void append_nothing(struct buffer *to) {
    text_append(to, "<td>&ndash;</td>");
}

static void append_time(struct buffer *to, struct interval time) {
    double value = time.value / MILLISECOND;
    int digits = value < 10 ? 2 : value < 100 ? 1 : 0;
    if (!interval_is_known(time)) {
        append_nothing(to);
        return;
    }
    append_format(to,
                  "<td data-value=\"%.6f\" title=\"of %" PRIu64 " requests\">%.*f"
                  "<small>%.*f&ndash;%.*f</small></td>",
                  value, time.requests, digits, value, digits, time.low / MILLISECOND, digits,
                  time.high / MILLISECOND);
}

/* `rounded` goes the way in which 100 % answered means all, and 0 % stale means none. */
static void append_share(struct buffer *to, struct interval share, double rounded, bool is_poor) {
    append_format(to,
                  "<td data-value=\"%.4f\" title=\"of %" PRIu64 " requests\"%s>%g"
                  "<small>%.0f&ndash;%.0f</small></td>",
                  share.value * 100, share.requests, is_poor ? " class=\"poor\"" : "", rounded / 10,
                  floor(share.low * 100), ceil(share.high * 100));
}

static void append_answered(struct buffer *to, struct interval share) {
    if (!interval_is_known(share))
        append_nothing(to);
    else
        append_share(to, share, floor(share.value * 1000 + 1e-6), share.value < 0.99);
}

static void append_stale(struct buffer *to, struct interval share) {
    if (share.requests < SHARE_REQUESTS_MIN)
        append_nothing(to);
    else
        append_share(to, share, fabs(ceil(share.value * 1000 - 1e-6)), share.value > 0.01);
}

static void append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                        enum kind kind, struct buffer *to) {
    bool is_beaten = row->beaten_by != NULL && kind < KIND_LINEARIZABLE;
    append_format(to, "<tr%s data-setting=\"", is_beaten ? " class=\"beaten\"" : "");
    tradeoff_append_name(tradeoff, row, to);
    append_format(to, "\"><th scope=\"row\" data-value=\"%td\">", row - tradeoff->rows);
    tradeoff_append_name(tradeoff, row, to);
    if (row->is_default && kind == KIND_SLOPPY)
        text_append(to, "<small>the default</small>");
    if (is_beaten) {
        text_append(to, "<small title=\"");
        tradeoff_append_beaten(tradeoff, row, to);
        text_append(to, "\">beaten by ");
        tradeoff_setting_append(&row->beaten_by->setting, "=", " ", to);
        text_append(to, "</small>");
    }
    text_append(to, "</th>");
}

static void append_calm(const struct tradeoff_row *row, enum kind kind, struct buffer *to) {
    bool is_linearizable = kind == KIND_LINEARIZABLE;
    bool is_guaranteed = kind != KIND_SLOPPY && tradeoff_setting_overlaps(&row->setting);
    struct traffic traffic = is_linearizable ? row->linearizable_traffic : row->traffic;
    append_format(to, "<td data-value=\"%d\"%s</td>", is_guaranteed,
                  is_guaranteed ? " class=\"sure\">yes" : ">no");
    append_format(to, "<td data-value=\"%u\">%u&times;</td><td data-value=\"%.0f\">",
                  row->setting.n, row->setting.n, traffic_per_request(traffic));
    tradeoff_append_traffic(to, traffic);
    text_append(to, "</td>");
    for (int i = 0; i < REQUEST_KINDS; i++) {
        const struct interval *usual = i == A_READ ? row->reads : row->writes;
        append_time(to, (is_linearizable ? row->linearizable[i] : usual)[AT_500]);
        append_time(to, (is_linearizable ? row->linearizable[i] : usual)[row->lead]);
    }
    if (is_guaranteed)
        text_append(to, "<td data-value=\"0\">0</td>");
    else
        append_time(to, row->fresh_after);
}

static void append_faults(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          enum quorum quorum, struct buffer *to) {
    const struct split_figures *split = &row->in_split[quorum];
    append_answered(to, row->in_faults[quorum].by_kind[A_READ]);
    append_answered(to, row->in_faults[quorum].by_kind[A_WRITE]);
    append_stale(to, row->in_faults[quorum].stale);
    append_answered(to, split->answered);
    append_stale(to, split->stale);
    if (!interval_is_known(split->stale_after)) {
        append_nothing(to);
        return;
    }
    append_format(to, "<td data-value=\"%" PRIu64 "\">", split->last_stale);
    if (split->last_stale > 0)
        tradeoff_append_last_stale(tradeoff, split->last_stale, to);
    else
        text_append(to, "none");
    text_append(to, "</td>");
}

void tradeoff_append_table(const struct tradeoff *tradeoff, struct buffer *to) {
    for (enum kind kind = 0; kind < KINDS; kind++) {
        append_format(to, "<tbody id=\"%s\"><tr class=\"kind\"><th colspan=\"15\">%s</th></tr>\n",
                      KIND_WORDS[kind].name, KIND_WORDS[kind].heading);
        for (uint32_t i = 0; i < tradeoff->count; i++) {
            const struct tradeoff_row *row = &tradeoff->rows[i];
            if (kind == KIND_LINEARIZABLE && !tradeoff_setting_can_be_linearizable(&row->setting))
                continue;
            if (kind == KIND_CONSENSUS && row->consensus == NULL)
                continue;
            append_name(tradeoff, row, kind, to);
            row = kind == KIND_CONSENSUS ? row->consensus : row;
            append_calm(row, kind, to);
            append_faults(tradeoff, row, kind == KIND_SLOPPY ? SLOPPY : STRICT, to);
            text_append(to, "</tr>\n");
        }
        text_append(to, "</tbody>\n");
    }
}
