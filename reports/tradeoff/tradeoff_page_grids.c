/* The page's grids: for each N, R down and W across. */
#include "engine/base/text.h"
#include "harness/scenario/quorum_word.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

/* The numbers, and then `local` and `each`. */
enum { LINES = QUORUM_WORD_EACH + 1 };

struct grid {
    const struct tradeoff_row *cells[LINES][LINES]; /* [r][w] */
    bool has_r[LINES], has_w[LINES];
    struct traffic traffic; /* of all its settings */
    uint32_t count;
    uint8_t n;
    bool has_places;
};

static uint32_t line_of(uint8_t quorum, enum quorum_place place) {
    if (place == QUORUM_ANYWHERE)
        return quorum;
    return place == QUORUM_LOCAL ? QUORUM_WORD_LOCAL : QUORUM_WORD_EACH;
}

/* Settings with `dw`, `pr` or `pw` have no cell. They are in the plot and the table. */
static struct grid grid_of(const struct tradeoff *tradeoff, uint8_t n, bool has_places) {
    struct grid grid = {.n = n, .has_places = has_places};
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        const struct tradeoff_setting *setting = &row->setting;
        if (setting->n != n || setting->dw + setting->pr + setting->pw > 0 ||
            tradeoff_setting_has_place(setting) != has_places)
            continue;
        uint32_t r = line_of(setting->r, setting->r_place);
        uint32_t w = line_of(setting->w, setting->w_place);
        grid.cells[r][w] = row;
        grid.has_r[r] = grid.has_w[w] = true;
        grid.traffic.bytes += row->traffic.bytes;
        grid.traffic.requests += row->traffic.requests;
        grid.count++;
    }
    return grid;
}

static void append_figures(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           struct buffer *to) {
    const struct interval *answered =
        row->in_faults[tradeoff_own_quorum(tradeoff->scenario)].by_kind;
    text_append(to, "<span>");
    tradeoff_append_time(to, tradeoff_time_of(row, false).value);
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
    struct buffer mark = {0}, strict = {0};
    if (row == NULL) {
        text_append(to, "<td></td>");
        return;
    }
    tradeoff_append_mark(tradeoff, row, KEYSPACE_PLAIN, &mark);
    tradeoff_append_mark(tradeoff, row, KEYSPACE_STRICT, &strict);
    append_format(to, "<td class=\"%s%s\" data-setting=\"",
                  tradeoff_setting_overlaps(&row->setting) ? "overlaps" : "apart",
                  mark.size + strict.size > 0 ? " advised" : "");
    tradeoff_append_name(tradeoff, row, to);
    text_append(to, "\">");
    if (mark.size > 0)
        append_format(to, "<b>%.*s</b>", (int)mark.size, (const char *)mark.data);
    append_figures(tradeoff, row, to);
    if (strict.size > 0) {
        append_format(to, "<b>%.*s, strict: ", (int)strict.size, (const char *)strict.data);
        tradeoff_append_time(to, tradeoff_time_of(row, true).value);
        text_append(to, "</b>");
    }
    text_append(to, "</td>");
    buffer_deinit(&mark);
    buffer_deinit(&strict);
}

static void append_head(const char *scope, const char *name, uint32_t line, struct buffer *to) {
    append_format(to, "<th scope=\"%s\">%s=", scope, name);
    if (line < QUORUM_WORD_LOCAL)
        text_append_u64(to, line);
    else
        text_append(to, line == QUORUM_WORD_LOCAL ? "local" : "each");
    text_append(to, "</th>");
}

static void append_grid(const struct tradeoff *tradeoff, const struct grid *grid,
                        struct buffer *to) {
    append_format(to, "<div class=\"wide\"><table class=\"grid\"><caption><b>N=%u%s</b> ", grid->n,
                  grid->has_places ? ", by data centre" : "");
    tradeoff_append_cost(to, grid->n, grid->traffic);
    text_append(to, "</caption>\n<tr><th></th>");
    for (uint32_t w = 1; w < LINES; w++) {
        if (grid->has_w[w])
            append_head("col", "W", w, to);
    }
    text_append(to, "</tr>\n");
    for (uint32_t r = 1; r < LINES; r++) {
        if (!grid->has_r[r])
            continue;
        text_append(to, "<tr>");
        append_head("row", "R", r, to);
        for (uint32_t w = 1; w < LINES; w++) {
            if (grid->has_w[w])
                append_cell(tradeoff, grid->cells[r][w], to);
        }
        text_append(to, "</tr>\n");
    }
    text_append(to, "</table></div>\n");
}

void tradeoff_append_grids(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t n = 1; n <= NODE_REPLICAS_MAX; n++) {
        for (int has_places = 1; has_places >= 0; has_places--) {
            struct grid grid = grid_of(tradeoff, (uint8_t)n, has_places);
            if (grid.count > 0)
                append_grid(tradeoff, &grid, to);
        }
    }
}
