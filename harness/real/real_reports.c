/* Asks each node for its INFO five times a second, and for its map when that is a new one. These
 * connections do not pass through the world, so no fault of the network touches them. */
#include "harness/real/real_internal.h"

#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"

#include <stdio.h>

enum { ASK_EVERY = 200 * MILLISECOND, ASK_STARTING_EVERY = 10 * MILLISECOND, FIELD_SIZE = 64 };

/* What a process counts after its last report is lost with it. */
static const struct {
    const char *field;
    enum figure figure;
} COUNTERS[REPORT_COUNTERS] = {
    {"hints_stored", FIGURE_HINTS_STORED},
    {"hints_delivered", FIGURE_HINTS_DELIVERED},
    {"read_repairs", FIGURE_READ_REPAIRS},
    {"tree_exchanges", FIGURE_TREE_EXCHANGES},
    {"tree_keys_synced", FIGURE_TREE_KEYS_SYNCED},
    {"tree_bytes", FIGURE_TREE_BYTES},
    {"tree_data_bytes", FIGURE_TREE_DATA_BYTES},
    {"tombstones_removed", FIGURE_TOMBSTONES_REMOVED},
    {"flushes", FIGURE_FLUSHES},
    {"compactions", FIGURE_COMPACTIONS},
    {"store_disk_errors", FIGURE_DISK_ERRORS},
    {"log_restarts", FIGURE_LOG_RESTARTS},
    {"writes_refused_for_space", FIGURE_WRITES_REFUSED_FOR_SPACE},
};

/* Empty when it is not there. */
static struct bytes field_of(struct bytes info, const char *name) {
    char start[FIELD_SIZE];
    size_t size = (size_t)snprintf(start, sizeof start, "\n%s:", name);
    const uint8_t *found = memmem(info.data, info.size, start, size);
    if (found == NULL)
        return (struct bytes){0};
    const uint8_t *end = memchr(found, '\r', (size_t)(info.data + info.size - found));
    return bytes_of(found + size, end == NULL ? 0 : (size_t)(end - found) - size);
}

static uint64_t number_of(struct bytes info, const char *name) {
    uint64_t number;
    return text_parse_u64(field_of(info, name), &number) ? number : 0;
}

static void take_info(struct real_node *node, struct bytes info) {
    struct node_report report = {
        .asked_at = node->asked_at,
        .serves = bytes_equal(field_of(info, "loading"), bytes_of_text("0")),
        .is_ready = bytes_equal(field_of(info, "serves_clients"), bytes_of_text("yes")),
        .awaits_mark = field_of(info, "founding_warning").size > 0,
        .hints = number_of(info, "hints_pending"),
        .members_down = number_of(info, "members_down"),
        .out_of_sync = number_of(info, "partitions_not_held"),
        .lost_ranges = number_of(info, "damages_beyond_healing"),
        .losses = number_of(info, "partitions_with_losses"),
        .map = number_of(info, "map_version"),
        .life = number_of(info, "map_life"),
        .cluster_version = number_of(info, "cluster_version")};
    for (uint32_t i = 0; i < REPORT_COUNTERS; i++) {
        uint64_t before = node->report.counters[i];
        report.counters[i] = larger_of(before, number_of(info, COUNTERS[i].field));
        node->real->run->history->figures[COUNTERS[i].figure] += report.counters[i] - before;
    }
    node->report = report;
    real_truth_note_report(node);
}

static bool lacks_map(const struct real *real, const struct node_report *report) {
    return real->run->roll != NULL && report->serves &&
           (real->map == NULL || cluster_map_contents(real->map)->version < report->map);
}

static void take_reply(struct real_node *node, const struct reply *reply) {
    struct buffer problem = {0};
    if (reply->kind == REPLY_BULK && node->asks_for_map)
        real_truth_note_map(node->real, cluster_map_decode(reply->text, &problem));
    else if (reply->kind == REPLY_BULK)
        take_info(node, reply->text);
    buffer_deinit(&problem);
    node->asks_for_map = !node->asks_for_map && lacks_map(node->real, &node->report);
    if (node->asks_for_map)
        socket_send(&node->asking, bytes_of_text("DMAP\r\n"));
    else
        node->asked_at = UINT64_MAX;
}

static void hang_up(struct real_node *node) {
    socket_close(&node->asking);
    node->asked_at = UINT64_MAX;
    node->asks_for_map = false;
}

void reports_forget(struct real_node *node) {
    hang_up(node);
    node->report = (struct node_report){0};
    node->next_question = 0;
}

static void tend_node(struct real_node *node, uint64_t now) {
    struct real *real = node->real;
    struct reply_reader reader = {.bytes = buffer_bytes(&node->asking.input)};
    struct reply reply;
    if (reader.bytes.size > 0 && reply_next(&reader, &reply) == REPLY_WHOLE) {
        take_reply(node, &reply);
        buffer_clear(&node->asking.input);
    }
    if (node->asking.has_ended)
        hang_up(node);
    if (node->process == 0 || node->asked_at != UINT64_MAX ||
        (real->zero != 0 && now < node->next_question))
        return;
    if (!node->asking.is_open)
        socket_connect(&node->asking, node->clients, real->tls);
    socket_send(&node->asking, bytes_of_text("INFO\r\n"));
    node->asked_at = now;
    node->next_question = now + (node->report.serves ? ASK_EVERY : ASK_STARTING_EVERY);
}

void reports_tend(struct real *real) {
    uint64_t now = real_world_now(real).nanoseconds, hints = 0;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++) {
        tend_node(&real->nodes[i], now);
        hints += real->nodes[i].report.hints;
    }
    struct hint_samples *samples = &real->hints;
    if (samples->count == 0 || samples->items[samples->count - 1].hints != hints)
        *LIST_ADD(samples) = (struct hint_sample){now, hints};
}

bool reports_are_fresh(const struct real *real, uint64_t since) {
    bool has_any = false;
    for (uint32_t i = 0; i < real->scenario->cluster.node_count; i++) {
        const struct real_node *node = &real->nodes[i];
        if (!node->report.serves || node->is_paused)
            continue;
        if (node->report.asked_at <= since || lacks_map(real, &node->report))
            return false;
        has_any = true;
    }
    return has_any;
}
