/* metric_writer: writes a row of the table of metrics in one of three forms.
 *
 *     INFO          hints_pending:3
 *     Prometheus    # HELP dunlin_hints_pending ..., # TYPE ..., dunlin_hints_pending 3
 *     the manual    | `hints_pending` | `dunlin_hints_pending` | ... |
 *
 *     if (metric_begin(&writer, &metric)) {       // false: this form has no values of it
 *         metric_label(&writer, "member", name);  // holds for the next value
 *         metric_number(&writer, 3);
 *     }
 *
 * Source: Prometheus, "Exposition formats", text format 0.0.4.
 */
#ifndef DUNLIN_NODE_METRIC_WRITER_H
#define DUNLIN_NODE_METRIC_WRITER_H

#include "engine/base/bytes.h"

enum metric_form { METRICS_AS_INFO, METRICS_AS_PROMETHEUS, METRICS_AS_MANUAL };

struct metric {
    const char *field; /* in INFO; empty: not there */
    const char *name;  /* for Prometheus, with the names of its labels in braces; empty: none */
    const char *help;
};

struct metric_writer {
    enum metric_form form;
    struct buffer *to;
    struct metric metric;
    const char *suffix; /* of the next value's name, in a histogram; else null */
    bool has_labels;    /* the next value's line has begun */
};

/* The name gives the type: "_total" makes a counter, the label "le" a histogram. */
MUST_USE bool metric_begin(struct metric_writer *writer, const struct metric *metric);
/* For Prometheus only. The value may have any bytes. */
void metric_label(struct metric_writer *writer, const char *name, struct bytes value);
void metric_number(struct metric_writer *writer, uint64_t value);
/* The number value / 10^digits. */
void metric_decimal(struct metric_writer *writer, int64_t value, uint32_t digits);
/* One of two words in INFO, 1 or 0 for Prometheus. */
void metric_flag(struct metric_writer *writer, bool is_set, const char *yes, const char *no);
/* For INFO only. */
void metric_text(struct metric_writer *writer, struct bytes text);

/* Appends value / 10^digits with all these digits: "0.250". */
void metric_append_decimal(struct buffer *to, uint64_t value, uint32_t digits);

#endif
