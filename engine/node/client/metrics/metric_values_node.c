/* Values of the table of metrics: about the node, its store and its cluster. */
#include "engine/base/hash.h"
#include "engine/node/client/metrics/metric_values.h"
#include "engine/node/client/metrics/metrics.h"
#include "engine/node/peers/peers.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"
#include "engine/redis/resp.h"

static bool is_info(const struct metric_writer *out) {
    return out->form == METRICS_AS_INFO;
}

static struct buffer *empty_scratch(struct metric_sources *from) {
    buffer_clear(&from->scratch);
    return &from->scratch;
}

/* A sentence in INFO; for Prometheus, whether there is one. */
static void write_warning(struct metric_writer *out, struct bytes sentence) {
    if (is_info(out))
        metric_text(out, sentence);
    else
        metric_number(out, sentence.size > 0);
}

/* What follows the last colon. */
static struct bytes after_colon(struct bytes text) {
    size_t at = text.size;
    while (at > 0 && text.data[at - 1] != ':')
        at--;
    return bytes_slice(text, at, text.size - at);
}

/* --- the node --------------------------------------------------------------------------------- */

/* The host gives whole lines of INFO, and the first has the version. */
void metric_write_release(struct metric_writer *out, struct metric_sources *from) {
    struct bytes lines = from->config->release;
    if (is_info(out)) {
        buffer_append(out->to, lines);
        return;
    }
    size_t end = 0;
    while (end < lines.size && lines.data[end] != '\r')
        end++;
    metric_label(out, "cluster", from->config->cluster);
    metric_label(out, "node", from->config->name);
    metric_label(out, "version", after_colon(bytes_slice(lines, 0, end)));
    metric_number(out, 1);
}

void metric_write_run_id(struct metric_writer *out, struct metric_sources *from) {
    uint64_t life = hash_mix(from->node.actor, from->node.incarnation);
    resp_append_node_id(empty_scratch(from), hash_mix(hash64(from->config->name), life));
    metric_text(out, buffer_bytes(&from->scratch));
}

void metric_write_port(struct metric_writer *out, struct metric_sources *from) {
    const struct member_config *self = node_member(from->engine, node_self(from->engine));
    uint64_t port;
    metric_number(out, text_parse_u64(after_colon(member_client_address(self)), &port) ? port : 0);
}

static void write_time_left(struct metric_writer *out, struct metric_sources *from, uint64_t ends) {
    if (ends == 0)
        return;
    int64_t seconds = (int64_t)ends - (int64_t)(from->wall_milliseconds / 1000);
    int64_t days = seconds / DAY_SECONDS - (seconds % DAY_SECONDS < 0);
    metric_decimal(out, is_info(out) ? days : seconds, 0);
}

void metric_write_certificate(struct metric_writer *out, struct metric_sources *from) {
    write_time_left(out, from, from->host->certificate_ends);
}

void metric_write_authority(struct metric_writer *out, struct metric_sources *from) {
    write_time_left(out, from, from->host->authority_ends);
}

void metric_write_blocked_clients(struct metric_writer *out, struct metric_sources *from) {
    uint64_t waiting = 0;
    for (uint32_t kind = 0; kind < BUDGET_ROOMS; kind++)
        waiting += from->budget->rooms[kind].count;
    metric_number(out, waiting);
}

void metric_write_actor(struct metric_writer *out, struct metric_sources *from) {
    text_append_hex64(empty_scratch(from), from->node.actor);
    metric_text(out, buffer_bytes(&from->scratch));
}

void metric_write_ready(struct metric_writer *out, struct metric_sources *from) {
    bool is_ready = from->engine != NULL &&
                    metrics_node_is_ready(from->engine, from->host, &from->why_not_ready);
    metric_flag(out, is_ready, "yes", "no");
}

/* --- its store -------------------------------------------------------------------------------- */

void metric_write_store_state(struct metric_writer *out, struct metric_sources *from) {
#define CONDITION_TEXT(name, text) text,
    static const char *const NAMES[] = {STORE_CONDITIONS(CONDITION_TEXT)};
    uint32_t present = store_condition(node_store(from->engine));
    if (is_info(out)) {
        metric_text(out, bytes_of_text(NAMES[present]));
        return;
    }
    for (uint32_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++) {
        metric_label(out, "state", bytes_of_text(NAMES[i]));
        metric_number(out, i == present);
    }
}

/* 0 means that the host has not looked yet, which an alert would take for a full disk. */
void metric_write_disk_free(struct metric_writer *out, struct metric_sources *from) {
    if (is_info(out) || from->node.disk_free_bytes > 0)
        metric_number(out, from->node.disk_free_bytes);
}

void metric_write_keys_held(struct metric_writer *out, struct metric_sources *from) {
    int64_t held = store_count_total(node_store(from->engine));
    metric_number(out, held < 0 ? 0 : (uint64_t)held);
}

void metric_write_listed_keys(struct metric_writer *out, struct metric_sources *from) {
    uint64_t keys = node_listed_keys(from->engine);
    if (keys == 0)
        return;
    text_append(empty_scratch(from), "keys=");
    text_append_u64(&from->scratch, keys);
    text_append(&from->scratch, ",expires=0,avg_ttl=0");
    metric_text(out, buffer_bytes(&from->scratch));
}

void metric_write_watermark_age(struct metric_writer *out, struct metric_sources *from) {
    uint64_t now = from->wall_milliseconds, watermark = from->node.horizon_milliseconds;
    metric_number(out, watermark == 0 || watermark > now ? 0 : (now - watermark) / 1000);
}

/* A sentence in INFO; for Prometheus, a label if there is one. */
static void write_reason(struct metric_writer *out, struct bytes reason) {
    if (is_info(out)) {
        metric_text(out, reason);
    } else if (reason.size > 0) {
        metric_label(out, "reason", reason);
        metric_number(out, 1);
    }
}

void metric_write_watermark_obstacle(struct metric_writer *out, struct metric_sources *from) {
    horizon_explain(from->engine, empty_scratch(from));
    write_reason(out, buffer_bytes(&from->scratch));
}

void metric_write_expired_keys(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, expiry_removed(from->engine));
}

void metric_write_expiry_lag(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, expiry_lag_milliseconds(from->engine) / 1000);
}

void metric_write_expiry_obstacle(struct metric_writer *out, struct metric_sources *from) {
    expiry_explain(from->engine, empty_scratch(from));
    write_reason(out, buffer_bytes(&from->scratch));
}

/* Expired keys always wait a little, and then growth has other causes. */
static bool has_forecast(struct metric_sources *from) {
    expiry_explain(from->engine, empty_scratch(from));
    return from->scratch.size > 0 && from->node.disk_growth > 0;
}

void metric_write_disk_growth(struct metric_writer *out, struct metric_sources *from) {
    if (has_forecast(from))
        metric_number(out, from->node.disk_growth);
}

void metric_write_disk_lasts(struct metric_writer *out, struct metric_sources *from) {
    if (has_forecast(from))
        metric_number(out, from->node.disk_lasts_seconds);
}

/* --- its cluster ------------------------------------------------------------------------------ */

static void label_member(struct metric_writer *out, const struct node *node, uint32_t member) {
    metric_label(out, "member", node_member(node, member)->name);
}

void metric_write_clock_warning(struct metric_writer *out, struct metric_sources *from) {
    clock_skew_explain(from->engine, empty_scratch(from));
    write_warning(out, buffer_bytes(&from->scratch));
}

void metric_write_clock_problem(struct metric_writer *out, struct metric_sources *from) {
    lone_clock_explain(from->engine, empty_scratch(from));
    write_warning(out, buffer_bytes(&from->scratch));
}

void metric_write_clock_offsets(struct metric_writer *out, struct metric_sources *from) {
    for (uint32_t member = 0; members_next(from->engine, &member); member++) {
        int64_t milliseconds;
        if (!clock_skew_offset(from->engine, member, &milliseconds))
            continue;
        label_member(out, from->engine, member);
        metric_decimal(out, milliseconds, 3);
    }
}

void metric_write_cluster_id(struct metric_writer *out, struct metric_sources *from) {
    struct buffer *id = empty_scratch(from);
    if (from->node.cluster_id != 0)
        text_append_hex64(id, from->node.cluster_id);
    metric_text(out, buffer_bytes(id));
}

void metric_write_settings_problem(struct metric_writer *out, struct metric_sources *from) {
    write_warning(out, from->node.settings_problem);
}

void metric_write_founding_warning(struct metric_writer *out, struct metric_sources *from) {
    write_warning(out, bytes_of_text(node_awaits_mark(from->engine) ? GATE_UNMARKED : ""));
}

void metric_write_placement_warning(struct metric_writer *out, struct metric_sources *from) {
    bool is_lost = first_placement_is_lost(from->engine);
    write_warning(out, bytes_of_text(is_lost ? FIRST_PLACEMENT_LOST : ""));
}

void metric_write_differing_settings(struct metric_writer *out, struct metric_sources *from) {
    if (is_info(out)) {
        settings_drift_append_names(from->engine, empty_scratch(from));
        metric_text(out, buffer_bytes(&from->scratch));
        return;
    }
    for (uint32_t member = 0; members_next(from->engine, &member); member++) {
        struct bytes name;
        for (size_t position = 0; settings_drift_next(from->engine, member, &position, &name);) {
            label_member(out, from->engine, member);
            metric_label(out, "setting", name);
            metric_number(out, 1);
        }
    }
}

static uint32_t count_reached(struct node *node) {
    uint32_t reached = 0;
    for (uint32_t member = 0; members_next(node, &member); member++)
        reached += node_neighbour(node, member).is_reached;
    return reached;
}

void metric_write_members_up(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, count_reached(from->engine));
}

void metric_write_members_down(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, members_count(from->engine) - count_reached(from->engine));
}

/* In the order of CLUSTER NODES, which has no names. The name comes last: it may have any bytes but
 * those that end a line. */
static void append_member_line(struct buffer *to, const struct node *node, uint32_t member) {
    text_append(to, "member");
    text_append_u64(to, member);
    text_append(to, ":status=");
    text_append(to, member_status_name(membership_status(node_membership(node), member)));
    text_append(to, ",name=");
    buffer_append(to, node_member(node, member)->name);
    text_append(to, "\r\n");
}

void metric_write_members(struct metric_writer *out, struct metric_sources *from) {
    for (uint32_t member = 0; members_next(from->engine, &member); member++) {
        if (is_info(out)) {
            append_member_line(out->to, from->engine, member);
            continue;
        }
        label_member(out, from->engine, member);
        metric_number(out, node_neighbour(from->engine, member).is_reached);
    }
}

void metric_write_member_slow(struct metric_writer *out, struct metric_sources *from) {
    for (uint32_t member = 0; members_next(from->engine, &member); member++) {
        label_member(out, from->engine, member);
        metric_number(out, node_neighbour(from->engine, member).is_slow);
    }
}

void metric_write_is_slow(struct metric_writer *out, struct metric_sources *from) {
    metric_number(out, node_neighbour(from->engine, node_self(from->engine)).is_slow);
}

void metric_write_member_hints(struct metric_writer *out, struct metric_sources *from) {
    for (uint32_t member = 0; members_next(from->engine, &member); member++) {
        label_member(out, from->engine, member);
        metric_number(out, node_neighbour(from->engine, member).hints);
    }
}

/* Two keyspaces may have the same name, but not the same prefix and database. */
void metric_write_margins(struct metric_writer *out, struct metric_sources *from) {
    for (uint32_t i = 0; i < from->host->margin_count; i++) {
        const struct failure_margin *margin = &from->host->margins[i];
        metric_label(out, "keyspace", margin->keyspace);
        if (margin->prefix.size > 0)
            metric_label(out, "prefix", margin->prefix);
        if (margin->database_and_one > 0) {
            text_append_u64(empty_scratch(from), margin->database_and_one - 1);
            metric_label(out, "database", buffer_bytes(&from->scratch));
        }
        metric_label(out, "operation", bytes_of_text(margin->operation));
        metric_label(out, "unit", bytes_of_text(margin->unit));
        metric_decimal(out, margin->may_fail, 0);
    }
}

void metric_write_read_obstacle(struct metric_writer *out, struct metric_sources *from) {
    readiness_explain_duty(from->engine, TRUST_READS, empty_scratch(from));
    metric_text(out, buffer_bytes(&from->scratch));
}

void metric_write_phase_obstacle(struct metric_writer *out, struct metric_sources *from) {
    moves_explain(from->engine, empty_scratch(from));
    metric_text(out, buffer_bytes(&from->scratch));
}

void metric_write_move_obstacle(struct metric_writer *out, struct metric_sources *from) {
    readiness_explain(from->engine, empty_scratch(from));
    metric_text(out, buffer_bytes(&from->scratch));
}

void metric_write_plan_obstacle(struct metric_writer *out, struct metric_sources *from) {
    auto_commit_explain(from->engine, empty_scratch(from));
    metric_text(out, buffer_bytes(&from->scratch));
}
