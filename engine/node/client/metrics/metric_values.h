/* metric_values: the values of those rows of metric_table.h that are more than one expression. */
#ifndef DUNLIN_NODE_METRIC_VALUES_H
#define DUNLIN_NODE_METRIC_VALUES_H

#include "engine/base/host_report.h"
#include "engine/cluster/map/member_address.h"
#include "engine/node/client/metrics/metric_writer.h"
#include "engine/node/client/session/command_stats.h"
#include "engine/node/node.h"

enum { DAY_SECONDS = 86400 };

/* What the rows read. */
struct metric_sources {
    struct node *engine;
    const struct host_report *host; /* all zero in the simulator */
    const struct node_config *config;
    const struct keyspace_config *keyspace; /* the default one */
    const struct budget *budget;
    const struct command_stats *commands;
    struct node_figures node;
    struct store_figures store;
    uint64_t wall_milliseconds, uptime_seconds;
    uint64_t store_bytes; /* memtable and cache */
    bool is_replica;
    struct endpoint master;      /* of a replica */
    struct buffer why_not_ready; /* metric_write_ready() leaves it for the next row */
    struct buffer scratch;
};

typedef void metric_value(struct metric_writer *out, struct metric_sources *from);

/* metric_values_node.c */
metric_value metric_write_release, metric_write_run_id, metric_write_port, metric_write_certificate,
    metric_write_authority, metric_write_blocked_clients, metric_write_store_state,
    metric_write_disk_free, metric_write_watermark_age, metric_write_watermark_obstacle,
    metric_write_expired_keys, metric_write_expiry_lag, metric_write_expiry_obstacle,
    metric_write_clock_warning, metric_write_clock_problem, metric_write_clock_offsets,
    metric_write_cluster_id, metric_write_ready, metric_write_settings_problem,
    metric_write_members_up, metric_write_members_down, metric_write_members,
    metric_write_member_hints, metric_write_margins, metric_write_keys_held, metric_write_actor,
    metric_write_move_obstacle, metric_write_read_obstacle, metric_write_phase_obstacle,
    metric_write_plan_obstacle, metric_write_listed_keys, metric_write_differing_settings,
    metric_write_disk_growth, metric_write_disk_lasts, metric_write_placement_warning,
    metric_write_founding_warning, metric_write_member_slow, metric_write_is_slow;

/* metric_values_connections.c */
metric_value metric_write_closed_connections, metric_write_subscribers;

/* metric_values_background.c */
metric_value metric_write_bulk_rate;
metric_value metric_write_backlogs, metric_write_background_work, metric_write_largest_backlog,
    metric_write_writes_delayed, metric_write_values_shed;

/* metric_values_commands.c */
metric_value metric_write_error_replies, metric_write_failed_logins, metric_write_command_calls,
    metric_write_command_errors, metric_write_error_kinds, metric_write_latency_percentiles,
    metric_write_latency_histograms, metric_write_lacks;

#endif
