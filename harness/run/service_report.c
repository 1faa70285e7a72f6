#include "harness/run/service_report.h"

#include "engine/base/text.h"
#include "harness/base/console.h"
#include "server/text/json_values.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdio.h>

enum { CELL_MAX = 32, CELL_WIDTH = 10, LABEL_WIDTH = 30, PER_PERCENT = 10000, DECIMALS = 4 };
enum cell_form { AS_COUNT, AS_SHARE, AS_MICROSECONDS, AS_MILLISECONDS };

/* A row is left out while `needs` is 0 in all groups. */
static const struct row {
    const char *label;
    enum figure figure, needs;
    enum cell_form form;
} ROWS[] = {
    {"requests due", FIGURE_REQUESTS_DUE, FIGURE_REQUESTS_DUE, AS_COUNT},
    {"answered", FIGURE_ANSWERED_PERMILLE, FIGURE_REQUESTS_DUE, AS_SHARE},
    {"answered without a failure", FIGURE_AVAILABILITY_PERMILLE, FIGURE_REQUESTS_DUE, AS_SHARE},
    {"longest outage", FIGURE_OUTAGE_MILLISECONDS_MAX, FIGURE_REQUESTS_DUE, AS_MILLISECONDS},
    {"read latency p50", FIGURE_READ_MICROSECONDS_P50, FIGURE_READ_MICROSECONDS_MAX,
     AS_MICROSECONDS},
    {"  p99", FIGURE_READ_MICROSECONDS_P99, FIGURE_READ_MICROSECONDS_MAX, AS_MICROSECONDS},
    {"  p99.9", FIGURE_READ_MICROSECONDS_P999, FIGURE_READ_MICROSECONDS_MAX, AS_MICROSECONDS},
    {"  maximum", FIGURE_READ_MICROSECONDS_MAX, FIGURE_READ_MICROSECONDS_MAX, AS_MICROSECONDS},
    {"write latency p50", FIGURE_WRITE_MICROSECONDS_P50, FIGURE_WRITE_MICROSECONDS_MAX,
     AS_MICROSECONDS},
    {"  p99", FIGURE_WRITE_MICROSECONDS_P99, FIGURE_WRITE_MICROSECONDS_MAX, AS_MICROSECONDS},
    {"  p99.9", FIGURE_WRITE_MICROSECONDS_P999, FIGURE_WRITE_MICROSECONDS_MAX, AS_MICROSECONDS},
    {"  maximum", FIGURE_WRITE_MICROSECONDS_MAX, FIGURE_WRITE_MICROSECONDS_MAX, AS_MICROSECONDS},
    {"stale reads", FIGURE_STALE_READS, FIGURE_READS, AS_COUNT},
    {"discarded by last-write-wins", FIGURE_UPDATES_DISCARDED, FIGURE_UPDATES_DISCARDED, AS_COUNT},
    {"items added to carts", FIGURE_CART_ITEMS_ADDED, FIGURE_CART_ITEMS_ADDED, AS_COUNT},
    {"  missing at the end", FIGURE_CART_ITEMS_MISSING, FIGURE_CART_ITEMS_ADDED, AS_COUNT},
    {"admitted by the rate limit", FIGURE_RATE_LIMIT_ADMITTED, FIGURE_RATE_LIMIT_ADMITTED,
     AS_COUNT},
    {"  most beyond the limit", FIGURE_RATE_LIMIT_OVERSHOOT_MAX, FIGURE_RATE_LIMIT_ADMITTED,
     AS_COUNT},
    {"locks granted", FIGURE_LOCKS_GRANTED, FIGURE_LOCKS_GRANTED, AS_COUNT},
    {"  while another held it", FIGURE_LOCKS_HELD_TWICE, FIGURE_LOCKS_GRANTED, AS_COUNT},
    {"uses of live sessions", FIGURE_SESSION_CHECKS, FIGURE_SESSION_CHECKS, AS_COUNT},
    {"  that had ended early", FIGURE_SESSIONS_ENDED_EARLY, FIGURE_SESSION_CHECKS, AS_COUNT},
};

const struct objective_result *service_report_first_missed(const struct service_report *report) {
    for (uint32_t i = 0; i < report->objective_count; i++) {
        if (!objective_is_met(&report->objectives[i]))
            return &report->objectives[i];
    }
    return NULL;
}

void service_report_append_objectives(const struct service_report *report, const char *indent,
                                      struct buffer *to) {
    for (uint32_t i = 0; i < report->objective_count; i++) {
        append_format(to, "%s%s  ", indent,
                      objective_is_met(&report->objectives[i]) ? "met   " : "MISSED");
        objective_append(&report->objectives[i], to);
        text_append(to, "\n");
    }
}

static int width_of(const char *name) {
    return strlen(name) > CELL_WIDTH ? (int)strlen(name) : CELL_WIDTH;
}

static void append_cell(const struct row *row, const struct group_result *group,
                        struct buffer *to) {
    uint64_t value = group->figures[row->figure];
    char cell[CELL_MAX] = "-";
    bool is_measured = group->figures[row->needs] > 0;
    if (is_measured && row->form == AS_SHARE)
        (void)snprintf(cell, sizeof cell, "%.1f%%", (double)value / 10);
    else if (is_measured && row->form == AS_MICROSECONDS)
        (void)snprintf(cell, sizeof cell, "%.2f ms", (double)value / 1000);
    else if (is_measured)
        (void)snprintf(cell, sizeof cell, "%" PRIu64 "%s", value,
                       row->form == AS_MILLISECONDS ? " ms" : "");
    append_format(to, "  %*s", width_of(group->name), cell);
}

/* The groups that do not fit beside each other get a further table. */
static const struct group_result *end_of_table(const struct group_result *first,
                                               const struct group_result *end, const char *indent) {
    int width = (int)strlen(indent) + LABEL_WIDTH;
    for (const struct group_result *group = first; console_is_pretty() && group < end; group++) {
        width += 2 + width_of(group->name);
        if (width > (int)console_columns() && group > first)
            return group;
    }
    return end;
}

static void append_groups(const struct group_result *first, const struct group_result *end,
                          const char *indent, struct buffer *to) {
    append_format(to, "%s%-*s", indent, LABEL_WIDTH, "clients");
    for (const struct group_result *group = first; group < end; group++)
        append_format(to, "  %*s", width_of(group->name), group->name);
    text_append(to, "\n");
    for (const struct row *row = ROWS; row < ROWS + sizeof ROWS / sizeof ROWS[0]; row++) {
        bool is_needed = false;
        for (const struct group_result *group = first; group < end; group++)
            is_needed |= group->figures[row->needs] > 0;
        if (!is_needed)
            continue;
        append_format(to, "%s  %-*s", indent, LABEL_WIDTH - 2, row->label);
        for (const struct group_result *group = first; group < end; group++)
            append_cell(row, group, to);
        text_append(to, "\n");
    }
}

static double percent_of(uint32_t per_million) {
    return (double)per_million / PER_PERCENT;
}

static void append_nodes(const struct service_report *report, const char *indent,
                         struct buffer *to) {
    append_format(to, "%s%-*s", indent, LABEL_WIDTH, "utilisation");
    for (enum resource resource = 0; resource < RESOURCES; resource++)
        append_format(to, "  %*s", CELL_WIDTH, RESOURCE_FIGURES[resource].name);
    for (uint32_t i = 0; i < report->node_count; i++) {
        const struct node_result *node = &report->nodes[i];
        append_format(to, "\n%s  %-*s", indent, LABEL_WIDTH - 2, node->name);
        for (enum resource resource = 0; resource < RESOURCES; resource++)
            append_format(to, "  %*.1f%%", CELL_WIDTH - 1,
                          percent_of(node->busy_per_million[resource]));
        for (enum resource resource = 0; resource < RESOURCES; resource++) {
            if ((node->saturated >> resource & 1) != 0)
                append_format(to, "  %s saturated", RESOURCE_FIGURES[resource].name);
        }
    }
    text_append(to, "\n");
}

void service_report_append_tables(const struct service_report *report, const char *indent,
                                  struct buffer *to) {
    const struct group_result *end = report->groups + report->group_count;
    for (const struct group_result *first = report->groups, *next; first < end; first = next) {
        next = end_of_table(first, end, indent);
        append_groups(first, next, indent, to);
    }
    if (report->node_count > 0)
        append_nodes(report, indent, to);
}

static json_t *json_of_percent(uint32_t per_million) {
    return json_of_decimal(percent_of(per_million), DECIMALS);
}

static json_t *json_of_objective(const struct objective_result *result) {
    json_t *object = JSON_OBJECT_OF(
        {"objective", json_of_text(result->text)},
        {"at_least_percent", json_of_percent(result->least_per_million)},
        {"measured_percent",
         result->due == 0 ? json_null() : json_of_percent(objective_per_million(result))},
        {"due", json_of_count(result->due)}, {"good", json_of_count(result->good)},
        {"met", json_boolean(objective_is_met(result))});
    if (result->is_of_window)
        json_set(object, "window_from_seconds",
                 json_of_decimal((double)result->window_from / 1e9, 6));
    return object;
}

static json_t *json_of_group(const struct group_result *group) {
    json_t *figures = json_object();
    for (enum figure figure = 0; figure < FIGURE_GROUP_COUNT; figure++)
        json_set(figures, figure_name(figure), json_of_count(group->figures[figure]));
    return JSON_OBJECT_OF({"name", json_of_text(group->name)}, {"figures", figures});
}

static json_t *json_of_node(const struct node_result *node) {
    json_t *object = JSON_OBJECT_OF({"name", json_of_text(node->name)}), *saturated = json_array();
    for (enum resource resource = 0; resource < RESOURCES; resource++) {
        char key[CELL_MAX];
        (void)snprintf(key, sizeof key, "%s_percent", RESOURCE_FIGURES[resource].name);
        json_set(object, key, json_of_percent(node->busy_per_million[resource]));
        if ((node->saturated >> resource & 1) != 0)
            json_add(saturated, json_string(RESOURCE_FIGURES[resource].name));
    }
    json_set(object, "saturated", saturated);
    return object;
}

static json_t *json_of_bounds(const struct service_report *report) {
    json_t *bounds = json_array();
    for (uint32_t i = 0; i < report->bound_count; i++) {
        const struct bound_result *bound = &report->bounds[i];
        json_t *object = JSON_OBJECT_OF(
            {"figure", json_string(figure_name(bound->figure))},
            {"clients", json_of_text(bound->clients)}, {"value", json_of_count(bound->value)},
            {"met", json_boolean(bound->is_met)}, {"at_least", json_of_count(bound->least)});
        if (bound->most != UINT64_MAX)
            json_set(object, "at_most", json_of_count(bound->most));
        json_add(bounds, object);
    }
    return bounds;
}

void service_report_add_json(const struct service_report *report, json_t *object) {
    json_t *objectives = json_array(), *groups = json_array(), *nodes = json_array();
    for (uint32_t i = 0; i < report->objective_count; i++)
        json_add(objectives, json_of_objective(&report->objectives[i]));
    for (uint32_t i = 0; i < report->group_count; i++)
        json_add(groups, json_of_group(&report->groups[i]));
    for (uint32_t i = 0; i < report->node_count; i++)
        json_add(nodes, json_of_node(&report->nodes[i]));
    json_extend(object,
                JSON_FIELDS({"objectives", objectives}, {"clients", groups}, {"nodes", nodes}));
    json_set(object, "bounds", json_of_bounds(report));
    json_set(object, "load_seconds", json_of_decimal(report->load_seconds, 6));
    json_set(object, "reads_answered", json_of_count(report->reads_answered));
    const struct busiest_resource *busiest = &report->busiest;
    if (busiest->name[0] != 0)
        json_set(object, "busiest",
                 JSON_OBJECT_OF({"name", json_of_text(busiest->name)},
                                {"resource", json_string(RESOURCE_FIGURES[busiest->resource].name)},
                                {"percent", json_of_percent(busiest->per_million)}));
    const struct ramp_result *ramp = &report->ramp;
    if (ramp->highest_tried > 0)
        json_set(object, "ramp",
                 JSON_OBJECT_OF({"highest_tried", json_of_decimal(ramp->highest_tried, DECIMALS)},
                                {"highest_met", json_of_decimal(ramp->highest_met, DECIMALS)},
                                {"saturated", json_of_text(ramp->saturated)},
                                {"saturated_at", json_of_decimal(ramp->saturated_at, DECIMALS)}));
}
