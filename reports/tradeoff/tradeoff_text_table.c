/* The settings side by side, for a terminal. */
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <stdio.h>

enum { NAME_WIDTH = 27, CELL_WIDTH = 11 };

/* Empties the cell. A negative width aligns it to the left. */
static void append_cell(struct buffer *cell, int width, struct buffer *to) {
    append_format(to, "%*.*s", width, (int)cell->size, (const char *)cell->data);
    buffer_clear(cell);
}

static void append_row(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                       struct buffer *to) {
    const double times[] = {row->reads[row->lead].value, row->writes[row->lead].value,
                            row->fresh_after.value};
    struct buffer cell = {0};
    tradeoff_append_name(tradeoff, row, &cell);
    text_append(&cell, row->is_default ? " (default)" : "");
    append_cell(&cell, -NAME_WIDTH, to);
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        tradeoff_append_time(&cell, times[i]);
        append_cell(&cell, CELL_WIDTH, to);
    }
    for (enum quorum quorum = 0; quorum < QUORUMS; quorum++) {
        if (tradeoff->scenario->fault_count == 0)
            text_append(&cell, "-");
        else
            tradeoff_append_share(&cell, row->in_faults[quorum].answered.value);
        append_cell(&cell, CELL_WIDTH, to);
    }
    append_format(to, "%*s\n", CELL_WIDTH, tradeoff_setting_overlaps(&row->setting) ? "yes" : "no");
    buffer_deinit(&cell);
}

void tradeoff_append_text_table(const struct tradeoff *tradeoff, struct buffer *to) {
    char lead[16];
    (void)snprintf(lead, sizeof lead, "p%g", tradeoff_lead_percent(tradeoff->rows));
    const char *const headings[][7] = {
        {"", "read", "write", "fresh", "answered,", "answered,", "quorums"},
        {"setting", lead, lead, "after", "sloppy", "not sloppy", "overlap"}};
    size_t from = to->size;
    for (size_t line = 0; line < sizeof headings / sizeof headings[0]; line++) {
        for (size_t i = 0; i < sizeof headings[0] / sizeof headings[0][0]; i++)
            append_format(to, "%*s", i == 0 ? -NAME_WIDTH : CELL_WIDTH, headings[line][i]);
        text_append(to, "\n");
    }
    for (uint32_t i = 0; i < tradeoff->count; i++)
        append_row(tradeoff, &tradeoff->rows[i], to);
    text_append(to, "\nfresh after      how soon 99.9 % of reads show a write, without faults\n");
    if (tradeoff->scenario->fault_count > 0)
        append_format(to, "answered         the share of requests while %s\n",
                      tradeoff_faults_mean(tradeoff));
    text_append(to, "quorums overlap  with sloppy: false, reads see every acknowledged write\n");
    if (memmem(to->data + from, to->size - from, "unknown", strlen("unknown")) != NULL)
        text_append(to, "unknown          too few samples: take more seeds, or longer faults\n");
}
