/* Values of the table of metrics: why connections were closed. */
#include "engine/base/text.h"
#include "engine/node/client/metrics/metric_values.h"
#include "engine/node/client/session/session.h"

#define CLOSE_LABEL(enumerator, label) [CLOSE_##enumerator] = (label),
static const char *const LABELS[CLOSE_REASON_COUNT] = {CLOSE_REASONS(CLOSE_LABEL)};

/* INFO has one line: "idle=0,client_limit=2,...". */
void metric_write_closed_connections(struct metric_writer *out, struct metric_sources *from) {
    struct buffer *line = &from->scratch;
    buffer_clear(line);
    for (uint32_t reason = CLOSE_NO_REASON + 1; reason < CLOSE_REASON_COUNT; reason++) {
        uint64_t count =
            node_count_closed(from->engine, (enum close_reason)reason) + from->host->closed[reason];
        if (out->form == METRICS_AS_INFO) {
            text_append(line, line->size > 0 ? "," : "");
            text_append(line, LABELS[reason]);
            text_append(line, "=");
            text_append_u64(line, count);
        } else {
            metric_label(out, "reason", bytes_of_text(LABELS[reason]));
            metric_number(out, count);
        }
    }
    if (out->form == METRICS_AS_INFO)
        metric_text(out, buffer_bytes(line));
}

void metric_write_subscribers(struct metric_writer *out, struct metric_sources *from) {
    uint64_t count = 0;
    struct link_id link = {0};
    for (struct session *session; (session = node_next_session(from->engine, &link)) != NULL;)
        count += session->subscriptions.count > 0;
    metric_number(out, count);
}
