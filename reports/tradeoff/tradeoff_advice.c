/* The answer, the keyspaces in use and the table of all settings, for a terminal. */
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/base/console.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <stdio.h>

static void begin_part(const char *heading, struct buffer *to) {
    append_format(to, console_is_pretty() ? "  %-10s  " : "  %s: ", heading);
}

static void append_part(const char *heading, row_writer *write, const struct tradeoff *tradeoff,
                        const struct tradeoff_row *row, struct buffer *to) {
    begin_part(heading, to);
    write(tradeoff, row, to);
    text_append(to, "\n");
}

/* --- the answer ------------------------------------------------------------------------------- */

/* Those with this verdict or a worse one. Guarantees that hold are told elsewhere. */
static void append_clauses(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           enum clause_verdict least, struct buffer *to) {
    static const char *const HEADINGS[] = {"Met", "Likely", "Doubtful", "Missed", "Unknown"};
    for (uint32_t i = 0; i < tradeoff->need.count; i++) {
        const struct clause *clause = &tradeoff->need.items[i];
        enum clause_verdict verdict = tradeoff_verdict(tradeoff, row, i);
        bool is_unasked = clause->is_kept || clause->kind == CLAUSE_COMMANDS;
        if (verdict < least || (is_unasked && verdict == VERDICT_MET))
            continue;
        begin_part(HEADINGS[verdict], to);
        buffer_append(to, buffer_bytes(&clause->text));
        text_append(to, clause->is_kept ? ", as the keyspace guarantees now" : "");
        text_append(to, clause->kind == CLAUSE_GUARANTEE ? "" : ": ");
        tradeoff_append_reached(tradeoff, row, i, to);
        text_append(to, "\n");
    }
}

static void append_why(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                       struct buffer *to) {
    const struct tradeoff_answer *answer = &tradeoff->answer;
    enum cost cost = tradeoff->scenario->tradeoff.minimise;
    if (!tradeoff->scenario->tradeoff.states_need)
        text_append(to,
                    "The file has no tradeoff.guarantees or tradeoff.objectives, so the need is "
                    "to keep the keyspace's guarantees. ");
    append_format(to, "%u of %u choices meet%s the need.", answer->fitting, tradeoff->count,
                  answer->fitting == 1 ? "s" : "");
    if (answer->fragile > 0)
        append_format(to, " Left out for failing more requests with one node down: %u.",
                      answer->fragile);
    if (answer->fitting > 1 && !interval_is_known(tradeoff_cost(tradeoff, row, cost)))
        append_format(to, " Their %s is unknown: take more seeds.", COST_TEXTS[cost]);
    else if (answer->alike > 1)
        append_format(to, " This is one of %u with the least %s, within the noise.", answer->alike,
                      COST_TEXTS[cost]);
    else if (answer->fitting - answer->fragile > 1)
        append_format(to, " This one has the least %s.", COST_TEXTS[cost]);
    if (!answer->is_certain)
        text_append(to, " A limit lies within the noise, so more seeds may change the answer.");
}

static void append_ruled_out(const struct tradeoff *tradeoff, struct buffer *to) {
    struct buffer refusals = {0};
    tradeoff_append_refusals(tradeoff, &refusals);
    if (refusals.size > 0) {
        begin_part("Ruled out", to);
        buffer_append(to, buffer_bytes(&refusals));
        text_append(to, "\n");
    }
    buffer_deinit(&refusals);
}

static void append_fitting(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           struct buffer *to) {
    text_append(to, row->is_in_use ? "Keep " : "Use ");
    tradeoff_append_full_name(tradeoff, row, to);
    text_append(to, " for keyspace ");
    tradeoff_append_keyspace_name(&row->keyspace, to);
    text_append(to, ".\n");
    append_part("Why", append_why, tradeoff, row, to);
    append_ruled_out(tradeoff, to);
    append_clauses(tradeoff, row, VERDICT_MET, to);
    append_part("Guaranteed", tradeoff_append_guarantees, tradeoff, row, to);
    append_part("Measured", tradeoff_append_measured, tradeoff, row, to);
    append_part("Cost", tradeoff_append_cost, tradeoff, row, to);
    text_append(to, "\n");
    tradeoff_append_steps(tradeoff, row, to);
}

void tradeoff_append_answer(const struct tradeoff *tradeoff, struct buffer *to) {
    const struct tradeoff_answer *answer = &tradeoff->answer;
    if (answer->fits) {
        append_fitting(tradeoff, answer->rows[0], to);
        return;
    }
    text_append(to, "No measured setting meets the need for keyspace ");
    tradeoff_append_keyspace_name(tradeoff_subject(tradeoff->scenario), to);
    text_append(to, ". The nearest:\n");
    for (uint32_t i = 0; i < answer->count; i++) {
        tradeoff_append_full_name(tradeoff, answer->rows[i], to);
        text_append(to, "\n");
        append_clauses(tradeoff, answer->rows[i], VERDICT_DOUBTFUL, to);
        append_part("Guaranteed", tradeoff_append_guarantees, tradeoff, answer->rows[i], to);
    }
}

void tradeoff_append_keyspaces_in_use(const struct tradeoff *tradeoff, struct buffer *to) {
    const struct scenario_cluster *cluster = &tradeoff->scenario->cluster;
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        const struct tradeoff_row *row = tradeoff_row_of(tradeoff, &cluster->keyspaces[i]);
        bool is_subject = &cluster->keyspaces[i] == tradeoff_subject(tradeoff->scenario);
        if (row == NULL || (is_subject && tradeoff->answer.fits && tradeoff->answer.rows[0] == row))
            continue;
        text_append(to, "\nKeyspace ");
        tradeoff_append_keyspace_name(&cluster->keyspaces[i], to);
        text_append(to, " now has ");
        tradeoff_append_full_name(tradeoff, row, to);
        text_append(to, ".\n");
        if (is_subject)
            append_clauses(tradeoff, row, VERDICT_DOUBTFUL, to);
        append_part("Guaranteed", tradeoff_append_guarantees, tradeoff, row, to);
        append_part("Measured", tradeoff_append_measured, tradeoff, row, to);
        append_part("Compared", tradeoff_append_beaten, tradeoff, row, to);
    }
}

/* --- the table -------------------------------------------------------------------------------- */

enum { CELL_WIDTH = 10 };

static const char *const FAULT_HEADINGS[DURING_COUNT] = {[DURING_NODE_DOWN] = "node down",
                                                         [DURING_RACK_DOWN] = "rack down",
                                                         [DURING_DATACENTRE_DOWN] = "DC down",
                                                         [DURING_PARTITION] = "partition",
                                                         [DURING_OWN_FAULTS] = "faults"};

/* Empties the cell. A negative width aligns it to the left. */
static void append_cell(struct buffer *cell, int width, struct buffer *to) {
    append_format(to, "%*.*s", width, (int)cell->size, (const char *)cell->data);
    buffer_clear(cell);
}

static int width_of_names(const struct tradeoff *tradeoff) {
    struct buffer name = {0};
    uint64_t width = 0;
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        tradeoff_append_name(tradeoff, &tradeoff->rows[i], &name);
        width = max_u64(width, name.size);
        buffer_clear(&name);
    }
    buffer_deinit(&name);
    return (int)width;
}

static void append_line(const struct tradeoff *tradeoff, const struct tradeoff_row *row, int width,
                        struct buffer *to) {
    const double times[] = {row->reads[tradeoff->lead].value, row->writes[tradeoff->lead].value,
                            row->fresh_after.value};
    struct buffer cell = {0};
    tradeoff_append_name(tradeoff, row, &cell);
    append_cell(&cell, -width, to);
    for (size_t i = 0; i < sizeof times / sizeof times[0]; i++) {
        tradeoff_append_staleness(&cell, times[i]);
        append_cell(&cell, CELL_WIDTH, to);
    }
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        if (!tradeoff->faults[during].exists)
            continue;
        tradeoff_append_share(&cell, row->during[during].answered.value);
        append_cell(&cell, CELL_WIDTH, to);
    }
    text_append(to, "\n");
    buffer_deinit(&cell);
}

/* It shows the mode of the answer, as the page does at first. */
void tradeoff_append_text_table(const struct tradeoff *tradeoff, struct buffer *to) {
    enum keyspace_mode mode = tradeoff->answer.rows[0]->mode;
    int width = width_of_names(tradeoff);
    append_format(to, "\nWith %s, p%g of latency, and the share of requests answered in faults:\n",
                  MODE_TEXTS[mode], tradeoff_lead_percent(tradeoff));
    size_t from = to->size;
    append_format(to, "%-*s%*s%*s%*s", width, "setting", CELL_WIDTH, "read", CELL_WIDTH, "write",
                  CELL_WIDTH, "fresh");
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        if (tradeoff->faults[during].exists)
            append_format(to, "%*s", CELL_WIDTH, FAULT_HEADINGS[during]);
    }
    text_append(to, "\n");
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        if (tradeoff->rows[i].as[mode] != NULL)
            append_line(tradeoff, tradeoff->rows[i].as[mode], width, to);
    }
    bool has_unknown = memmem(to->data + from, to->size - from, "unknown", strlen("unknown"));
    text_append(to, "\nfresh      how soon 99.9 % of reads show a write, without faults\n");
    for (enum during during = DURING_RACK_DOWN; during < DURING_COUNT; during++) {
        if (tradeoff->faults[during].exists)
            append_format(to, "%-*s while %s\n", CELL_WIDTH, FAULT_HEADINGS[during],
                          (const char *)tradeoff->faults[during].about.data);
    }
    if (has_unknown)
        text_append(to, "unknown    too few samples: take more seeds, or longer faults\n");
}
