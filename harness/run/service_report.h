/* service_report: how a run served its clients: each objective, each group, and how busy each node
 * was. The report has no pointers, because it is passed between processes.
 *
 *     missed  reads of web within 20 ms: 99.5% (199 of 200), at least 99.9% expected
 *
 *     clients       due  available  answered  ...
 *     web           400      99.5%    100.0%
 *
 *     service_report_append_objectives(&result.service, "  ", &text);
 *     service_report_append_tables(&result.service, "  ", &text);
 */
#ifndef DUNLIN_HARNESS_SERVICE_REPORT_H
#define DUNLIN_HARNESS_SERVICE_REPORT_H

#include "harness/judge/record/objectives.h"
#include "harness/judge/record/ramp.h"
#include "harness/tables/figures.h"

struct group_result {
    char name[SCENARIO_NAME_MAX + 1];
    uint64_t figures[FIGURE_GROUP_COUNT];
};

struct node_result {
    char name[SCENARIO_NAME_MAX + 1];
    uint32_t busy_per_million[RESOURCES]; /* of the workload's time */
    uint32_t saturated;                   /* a bit for each resource that was ever saturated */
};

/* What was nearest to limiting the load. */
struct busiest_resource {
    char name[RESOURCE_NAME_SIZE]; /* "disk of n1", "line from us to eu"; empty: not measured */
    enum resource resource;
    uint32_t per_million;
};

/* An entry of `expect.figures`. */
struct bound_result {
    enum figure figure;
    char clients[SCENARIO_NAME_MAX + 1]; /* empty: of the whole run */
    uint64_t value, least, most;         /* 0 and UINT64_MAX where the entry sets no limit */
    bool is_met;                         /* not without samples */
};

struct service_report {
    uint32_t objective_count, group_count, node_count, bound_count;
    double load_seconds;     /* from the load's start to its stop, or to a later answer */
    uint64_t reads_answered; /* that could have been stale: also GETEX, and each key of an MGET */
    struct ramp_result ramp;
    struct busiest_resource busiest;
    struct bound_result bounds[SCENARIO_LIMITS_MAX];
    struct objective_result objectives[SCENARIO_OBJECTIVES_MAX];
    struct group_result groups[SCENARIO_GROUPS_MAX];
    struct node_result nodes[SCENARIO_NODES_FEW]; /* of more nodes, the busiest; no real nodes */
};

/* Null: all objectives are met. */
const struct objective_result *service_report_first_missed(const struct service_report *report);
/* Whole lines, each behind `indent`. */
void service_report_append_objectives(const struct service_report *report, const char *indent,
                                      struct buffer *to);
void service_report_append_tables(const struct service_report *report, const char *indent,
                                  struct buffer *to);
/* Sets "objectives", "clients", "nodes", "bounds", "load_seconds", "reads_answered", "busiest"
 * and "ramp". */
struct json_t;
void service_report_add_json(const struct service_report *report, struct json_t *object);

#endif
