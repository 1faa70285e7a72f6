/* What the scheduler shows of background work. */
#include "engine/node/client/metrics/metric_values.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

static const struct group_state *label_group(struct metric_writer *out,
                                             const struct metric_sources *from, uint32_t group) {
    metric_label(out, "group", bytes_of_text(task_group_name((enum task_group)group)));
    return &from->engine->scheduler.groups[group];
}

void metric_write_backlogs(struct metric_writer *out, struct metric_sources *from) {
    static_assert(BACKLOG_FULL == 1000, "a backlog is in thousandths");
    for (uint32_t group = 0; group < GROUP_COUNT; group++)
        metric_decimal(out, label_group(out, from, group)->backlog, 3);
}

void metric_write_background_work(struct metric_writer *out, struct metric_sources *from) {
    for (uint32_t group = 0; group < GROUP_COUNT; group++)
        metric_number(out, label_group(out, from, group)->work);
}

void metric_write_largest_backlog(struct metric_writer *out, struct metric_sources *from) {
    uint32_t largest = 0;
    for (uint32_t group = 0; group < GROUP_COUNT; group++) {
        uint32_t backlog = from->engine->scheduler.groups[group].backlog;
        largest = backlog > largest ? backlog : largest;
    }
    metric_number(out, largest);
}

void metric_write_bulk_rate(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, bulk_rate_now(&from->engine->scheduler.bulk));
}

void metric_write_writes_delayed(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, from->engine->scheduler.writes_delayed);
}

void metric_write_values_shed(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, expiry_shed(from->engine));
}
