/* The page's grids: for each N, R down and W across. */
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

struct grid {
    const struct tradeoff_row *cells[NODE_REPLICAS_MAX + 1][NODE_REPLICAS_MAX + 1]; /* [r][w] */
    bool has_r[NODE_REPLICAS_MAX + 1], has_w[NODE_REPLICAS_MAX + 1];
    struct traffic traffic; /* of all its settings */
    uint32_t count;
};

/* Settings with more than three numbers have no cell. They are in the plot and the table. */
static struct grid grid_of(const struct tradeoff *tradeoff, uint8_t n) {
    struct grid grid = {0};
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        struct tradeoff_setting plain = {.n = n, .r = row->setting.r, .w = row->setting.w};
        if (!tradeoff_setting_equal(&row->setting, &plain))
            continue;
        grid.cells[plain.r][plain.w] = row;
        grid.has_r[plain.r] = grid.has_w[plain.w] = true;
        grid.traffic.bytes += row->traffic.bytes;
        grid.traffic.requests += row->traffic.requests;
        grid.count++;
    }
    return grid;
}

static void append_figures(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           struct buffer *to) {
    const struct interval *answered = row->in_faults[SLOPPY].by_kind;
    text_append(to, "<span>");
    tradeoff_append_time(to, tradeoff_time_of(row));
    text_append(to, "</span>");
    if (tradeoff->scenario->fault_count == 0)
        return;
    bool reads_fail_more = answered[A_READ].value <= answered[A_WRITE].value;
    double least = answered[reads_fail_more ? A_READ : A_WRITE].value;
    append_format(to, " <span%s>", least < 0.99 ? " class=\"poor\"" : "");
    tradeoff_append_share(to, least);
    text_append(to, "</span>");
}

static void append_cell(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                        struct buffer *to) {
    struct buffer mark = {0};
    if (row == NULL) {
        text_append(to, "<td></td>");
        return;
    }
    tradeoff_append_mark(tradeoff, row, &mark);
    append_format(to, "<td class=\"%s%s\" data-setting=\"",
                  tradeoff_setting_overlaps(&row->setting) ? "overlaps" : "apart",
                  mark.size > 0 ? " advised" : "");
    tradeoff_append_name(tradeoff, row, to);
    text_append(to, "\">");
    if (mark.size > 0)
        append_format(to, "<b>%.*s</b>", (int)mark.size, (const char *)mark.data);
    append_figures(tradeoff, row, to);
    text_append(to, "</td>");
    buffer_deinit(&mark);
}

static void append_grid(const struct tradeoff *tradeoff, uint32_t n, const struct grid *grid,
                        struct buffer *to) {
    append_format(to, "<div class=\"wide\"><table class=\"grid\"><caption><b>N=%u</b> ", n);
    tradeoff_append_cost(to, n, grid->traffic);
    text_append(to, "</caption>\n<tr><th></th>");
    for (uint32_t w = 1; w <= n; w++) {
        if (grid->has_w[w])
            append_format(to, "<th scope=\"col\">W=%u</th>", w);
    }
    text_append(to, "</tr>\n");
    for (uint32_t r = 1; r <= n; r++) {
        if (!grid->has_r[r])
            continue;
        append_format(to, "<tr><th scope=\"row\">R=%u</th>", r);
        for (uint32_t w = 1; w <= n; w++) {
            if (grid->has_w[w])
                append_cell(tradeoff, grid->cells[r][w], to);
        }
        text_append(to, "</tr>\n");
    }
    text_append(to, "</table></div>\n");
}

void tradeoff_append_grids(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t n = 1; n <= NODE_REPLICAS_MAX; n++) {
        struct grid grid = grid_of(tradeoff, (uint8_t)n);
        if (grid.count > 0)
            append_grid(tradeoff, n, &grid, to);
    }
}
