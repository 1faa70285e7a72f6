/* Values of the table of metrics: calls, errors and latency by command. INFO has the lines of Redis
 * 7. Names come from the table of commands, so no client can make a new series. */
#include "engine/base/text.h"
#include "engine/node/client/metrics/metric_values.h"

static void name_in_scratch(struct metric_sources *from, const struct command *command) {
    buffer_clear(&from->scratch);
    command_append_lower(&from->scratch, bytes_of_text(command != NULL ? command->name : "OTHER"));
}

/* Goes on to the first command from this index on that was used. Its name is then in `scratch`. */
static const struct command_stat *next_used(struct metric_sources *from, uint32_t *index) {
    for (const struct command_row *row; (row = command_stats_at(from->commands, *index)) != NULL;
         ++*index) {
        if (row->stat == NULL)
            continue;
        name_in_scratch(from, row->command);
        return row->stat;
    }
    return NULL;
}

static void append_pair(struct buffer *to, const char *before, uint64_t value, uint32_t digits) {
    text_append(to, before);
    metric_append_decimal(to, value, digits);
}

/* --- calls and errors ------------------------------------------------------------------------- */

/* Of all kinds, if `kind` is null. */
static uint64_t count_errors(const struct error_counts *errors, const char *kind) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < errors->count; i++) {
        if (kind == NULL || bytes_equal(bytes_of_text(errors->items[i].kind), bytes_of_text(kind)))
            count += errors->items[i].count;
    }
    return count;
}

void metric_write_error_replies(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, count_errors(&from->commands->errors, NULL));
}

void metric_write_failed_logins(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, count_errors(&from->commands->errors, "WRONGPASS"));
}

void metric_write_error_kinds(struct metric_writer *out, struct metric_sources *from) {
    const struct error_counts *errors = &from->commands->errors;
    for (uint32_t i = 0; i < errors->count; i++) {
        text_append(out->to, "errorstat_");
        text_append(out->to, errors->items[i].kind);
        append_pair(out->to, ":count=", errors->items[i].count, 0);
        text_append(out->to, "\r\n");
    }
}

void metric_write_command_errors(struct metric_writer *out, struct metric_sources *from) {
    const struct command_stat *stat;
    for (uint32_t index = 0; (stat = next_used(from, &index)) != NULL; index++) {
        for (uint32_t i = 0; i < stat->errors.count; i++) {
            metric_label(out, "command", buffer_bytes(&from->scratch));
            metric_label(out, "error", bytes_of_text(stat->errors.items[i].kind));
            metric_number(out, stat->errors.items[i].count);
        }
    }
}

void metric_write_lacks(struct metric_writer *out, struct metric_sources *from) {
    const struct command_row *row;
    for (uint32_t i = 0; (row = command_stats_at(from->commands, i)) != NULL; i++) {
        if (row->lack.count == 0)
            continue;
        name_in_scratch(from, row->command);
        metric_label(out, "command", buffer_bytes(&from->scratch));
        metric_number(out, row->lack.count);
    }
}

void metric_write_command_calls(struct metric_writer *out, struct metric_sources *from) {
    const struct command_stat *stat;
    uint32_t other = from->commands->rows.count;
    for (uint32_t i = 0; (stat = next_used(from, &i)) != NULL && i < other; i++) {
        uint64_t calls = stat->latency.count, time = stat->latency.sum_microseconds;
        uint64_t hundredths = calls == 0 ? 0 : time / calls * 100 + time % calls * 100 / calls;
        text_append(out->to, "cmdstat_");
        buffer_append(out->to, buffer_bytes(&from->scratch));
        append_pair(out->to, ":calls=", calls, 0);
        append_pair(out->to, ",usec=", time, 0);
        append_pair(out->to, ",usec_per_call=", hundredths, 2);
        append_pair(out->to, ",rejected_calls=", stat->rejected, 0);
        append_pair(out->to, ",failed_calls=", stat->failed, 0);
        text_append(out->to, "\r\n");
    }
}

/* --- latency ---------------------------------------------------------------------------------- */

void metric_write_latency_percentiles(struct metric_writer *out, struct metric_sources *from) {
    const struct command_stat *stat;
    for (uint32_t i = 0; (stat = next_used(from, &i)) != NULL; i++) {
        const struct latency_histogram *latency = &stat->latency;
        if (latency->count == 0)
            continue;
        text_append(out->to, "latency_percentiles_usec_");
        buffer_append(out->to, buffer_bytes(&from->scratch));
        append_pair(out->to, ":p50=", 1000 * latency_histogram_percentile(latency, 500), 3);
        append_pair(out->to, ",p99=", 1000 * latency_histogram_percentile(latency, 990), 3);
        append_pair(out->to, ",p99.9=", 1000 * latency_histogram_percentile(latency, 999), 3);
        text_append(out->to, "\r\n");
    }
}

static void begin_part(struct metric_writer *out, const char *suffix, struct bytes command) {
    out->suffix = suffix;
    metric_label(out, "command", command);
}

static void write_histogram(struct metric_writer *out, struct bytes command,
                            const struct latency_histogram *latency) {
    static const struct {
        const char *seconds;
        uint32_t microseconds;
    } BOUNDS[] = {
        {"0.0001", 100},      {"0.00025", 250}, {"0.0005", 500},  {"0.001", 1000},
        {"0.0025", 2500},     {"0.005", 5000},  {"0.01", 10000},  {"0.025", 25000},
        {"0.05", 50000},      {"0.1", 100000},  {"0.25", 250000}, {"0.5", 500000},
        {"1", 1000000},       {"2.5", 2500000}, {"5", 5000000},   {"10", 10000000},
        {"+Inf", UINT32_MAX},
    };
    for (size_t i = 0; i < sizeof BOUNDS / sizeof BOUNDS[0]; i++) {
        begin_part(out, "_bucket", command);
        metric_label(out, "le", bytes_of_text(BOUNDS[i].seconds));
        metric_number(out, latency_histogram_up_to(latency, BOUNDS[i].microseconds));
    }
    begin_part(out, "_sum", command);
    metric_decimal(out, (int64_t)latency->sum_microseconds, 6);
    begin_part(out, "_count", command);
    metric_number(out, latency->count);
}

void metric_write_latency_histograms(struct metric_writer *out, struct metric_sources *from) {
    const struct command_stat *stat;
    for (uint32_t i = 0; (stat = next_used(from, &i)) != NULL; i++) {
        if (stat->latency.count > 0)
            write_histogram(out, buffer_bytes(&from->scratch), &stat->latency);
    }
}
