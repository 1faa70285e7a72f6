#include "engine/node/client/metrics/metric_writer.h"

#include "engine/base/text.h"

#include <utf8proc.h>

/* --- what precedes the values ----------------------------------------------------------------- */

static struct bytes bare_name(const struct metric *metric) {
    struct bytes name = bytes_of_text(metric->name);
    const uint8_t *brace = memchr(name.data, '{', name.size);
    return brace == NULL ? name : bytes_of(name.data, (size_t)(brace - name.data));
}

static bool ends_with(struct bytes text, const char *end) {
    size_t size = strlen(end);
    return text.size >= size && memcmp(text.data + text.size - size, end, size) == 0;
}

static const char *type_of(const struct metric *metric) {
    if (ends_with(bytes_of_text(metric->name), ",le}"))
        return "histogram";
    return ends_with(bare_name(metric), "_total") ? "counter" : "gauge";
}

static void append_comment(struct metric_writer *writer, const char *begin, const char *text) {
    text_append(writer->to, begin);
    buffer_append(writer->to, bare_name(&writer->metric));
    text_append(writer->to, " ");
    text_append(writer->to, text);
    text_append(writer->to, "\n");
}

static void append_cell(struct buffer *to, const char *code) {
    text_append(to, code[0] == 0 ? "| " : "| `");
    text_append(to, code);
    text_append(to, code[0] == 0 ? "" : "` ");
}

bool metric_begin(struct metric_writer *writer, const struct metric *metric) {
    writer->metric = *metric;
    switch (writer->form) {
    case METRICS_AS_INFO:
        return metric->field[0] != 0;
    case METRICS_AS_PROMETHEUS:
        if (metric->name[0] == 0)
            return false;
        append_comment(writer, "# HELP ", metric->help);
        append_comment(writer, "# TYPE ", type_of(metric));
        return true;
    case METRICS_AS_MANUAL:
        append_cell(writer->to, metric->field);
        append_cell(writer->to, metric->name);
        text_append(writer->to, "| ");
        text_append(writer->to, metric->help);
        text_append(writer->to, " |\n");
        return false;
    }
    CHECK_UNREACHABLE("each form has its case");
}

/* --- labels ----------------------------------------------------------------------------------- */

/* Prometheus drops a whole scrape for one label that is not UTF-8. Such bytes, and control
 * characters, appear as the text \xNN. */
static void append_escaped(struct buffer *to, struct bytes value) {
    while (value.size > 0) {
        int32_t number; /* -1: the first byte begins no character */
        utf8proc_ssize_t size = utf8proc_iterate(value.data, (utf8proc_ssize_t)value.size, &number);
        struct bytes character = bytes_slice(value, 0, size > 0 ? (size_t)size : 1);
        value = bytes_slice(value, character.size, value.size - character.size);
        if (number == '\n') {
            text_append(to, "\\n");
        } else if (number < ' ') {
            text_append(to, "\\");
            text_append_quoted(to, character, 1);
        } else {
            text_append(to, number == '"' || number == '\\' ? "\\" : "");
            buffer_append(to, character);
        }
    }
}

static void append_name(struct metric_writer *writer) {
    buffer_append(writer->to, bare_name(&writer->metric));
    text_append(writer->to, writer->suffix == NULL ? "" : writer->suffix);
    writer->suffix = NULL;
}

void metric_label(struct metric_writer *writer, const char *name, struct bytes value) {
    CHECK(writer->form == METRICS_AS_PROMETHEUS);
    if (!writer->has_labels)
        append_name(writer);
    text_append(writer->to, writer->has_labels ? "," : "{");
    text_append(writer->to, name);
    text_append(writer->to, "=\"");
    append_escaped(writer->to, value);
    text_append(writer->to, "\"");
    writer->has_labels = true;
}

/* --- values ----------------------------------------------------------------------------------- */

static void begin_value(struct metric_writer *writer) {
    if (writer->form == METRICS_AS_INFO) {
        text_append(writer->to, writer->metric.field);
        text_append(writer->to, ":");
        return;
    }
    if (!writer->has_labels)
        append_name(writer);
    text_append(writer->to, writer->has_labels ? "} " : " ");
    writer->has_labels = false;
}

static void end_value(struct metric_writer *writer) {
    text_append(writer->to, writer->form == METRICS_AS_INFO ? "\r\n" : "\n");
}

void metric_number(struct metric_writer *writer, uint64_t value) {
    begin_value(writer);
    text_append_u64(writer->to, value);
    end_value(writer);
}

void metric_append_decimal(struct buffer *to, uint64_t value, uint32_t digits) {
    uint64_t one = 1;
    for (uint32_t i = 0; i < digits; i++)
        one *= 10;
    text_append_u64(to, value / one);
    text_append(to, digits > 0 ? "." : "");
    for (uint64_t place = one / 10; place > 0; place /= 10)
        buffer_put_u8(to, (uint8_t)('0' + value / place % 10));
}

void metric_decimal(struct metric_writer *writer, int64_t value, uint32_t digits) {
    begin_value(writer);
    text_append(writer->to, value < 0 ? "-" : "");
    metric_append_decimal(writer->to, value < 0 ? 0 - (uint64_t)value : (uint64_t)value, digits);
    end_value(writer);
}

void metric_flag(struct metric_writer *writer, bool is_set, const char *yes, const char *no) {
    if (writer->form == METRICS_AS_INFO)
        metric_text(writer, bytes_of_text(is_set ? yes : no));
    else
        metric_number(writer, is_set);
}

void metric_text(struct metric_writer *writer, struct bytes text) {
    CHECK(writer->form == METRICS_AS_INFO);
    begin_value(writer);
    buffer_append(writer->to, text);
    end_value(writer);
}
