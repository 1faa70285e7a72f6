#include "engine/node/client/metrics/metrics.h"

#include "engine/node/client/metrics/metric_table.h"
#include "engine/node/client/metrics/metric_values.h"
#include "engine/node/client/session/script_cache.h"
#include "engine/node/client/session/session_node.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_disk_watch.h"
#include "engine/store/store_garbage.h"
#include "engine/store/store_groups.h"
#include "engine/store/store_rows.h"

#define NUMBER(value) metric_number(out, value)
#define NODE(field) NUMBER(from->node.field)
#define STORE(field) NUMBER(from->store.field)
#define CONFIG(field) NUMBER(from->config->field)
#define BUDGET(field) NUMBER(from->budget->field)
#define HOST(field) NUMBER(from->host->field)
#define MICROSECONDS(field) metric_decimal(out, (int64_t)from->host->field, 6)
#define BYTES(value) metric_text(out, value)
#define TEXT(value) BYTES(bytes_of_text(value))
#define FLAG(value, yes, no) metric_flag(out, value, yes, no)
#define OF_REPLICA(value) (from->is_replica ? (value) : (void)0)
#define BY(name) metric_write_##name(out, from)

/* The manual evaluates no value, so it needs no node. */
#define WRITE_ROW(field, name, value, help)                                                        \
    if (metric_begin(out, &(struct metric){#field, name, help}))                                   \
        (value);
#define DEFINE_SECTION(title, ROWS, is_default)                                                    \
    static void write_##ROWS(struct metric_writer *out, struct metric_sources *from) {             \
        ROWS(WRITE_ROW)                                                                            \
    }
METRIC_SECTIONS(DEFINE_SECTION)

#define SECTION_ROW(title, ROWS, is_default) {title, write_##ROWS, is_default},
static const struct section {
    const char *title;
    void (*write)(struct metric_writer *out, struct metric_sources *from);
    bool is_default;
} SECTIONS[] = {METRIC_SECTIONS(SECTION_ROW)};
enum { SECTION_COUNT = sizeof SECTIONS / sizeof SECTIONS[0] };

static void sources_init(struct metric_sources *from, struct node *node,
                         const struct host_report *report) {
    static const struct host_report NO_REPORT = {0};
    *from = (struct metric_sources){
        .engine = node,
        .host = report != NULL ? report : &NO_REPORT,
        .config = node_configuration(node),
        .keyspace = node_keyspace_of(node, (struct bytes){0}),
        .budget = node_budget(node),
        .commands = node_command_stats(node),
        .wall_milliseconds = node_wall(node).milliseconds,
        .uptime_seconds = duration_between(node_started_at(node), node_now(node)).nanoseconds /
                          duration_of_seconds(1).nanoseconds,
    };
    node_figures(node, &from->node);
    store_figures(node_store(node), &from->store);
    from->store_bytes = from->store.memtable_bytes + from->store.cache_bytes +
                        store_row_figures(node_store(from->engine)).bytes;
}

static void sources_deinit(struct metric_sources *from) {
    buffer_deinit(&from->why_not_ready);
    buffer_deinit(&from->scratch);
}

void metrics_for_prometheus(struct node *node, const struct host_report *report,
                            struct buffer *to) {
    struct metric_writer *out = &(struct metric_writer){.form = METRICS_AS_PROMETHEUS, .to = to};
    struct metric_sources *from = &(struct metric_sources){0};
    if (node == NULL || node_phase(node) != NODE_SERVING) {
        READY_METRIC(WRITE_ROW)
        return;
    }
    command_stats_settle(node_command_stats(node), report->step_ended);
    sources_init(from, node, report);
    for (uint32_t i = 0; i < SECTION_COUNT; i++)
        SECTIONS[i].write(out, from);
    sources_deinit(from);
}

/* Open connections outlive a certificate, but a load balancer sends new ones. */
bool metrics_node_is_ready(struct node *node, const struct host_report *report,
                           struct buffer *why_not) {
    uint64_t ends = report->certificate_ends;
    if (ends == 0 || node_wall(node).milliseconds / 1000 < ends)
        return node_is_ready(node, why_not);
    text_append(why_not, ends == report->authority_ends ? "the TLS authority has expired"
                                                        : "the TLS certificate has expired");
    return false;
}

void metrics_for_manual(struct buffer *to) {
    struct metric_writer out = {.form = METRICS_AS_MANUAL, .to = to};
    struct metric_sources from = {0};
    text_append(to, "| `INFO` | Prometheus | meaning |\n| --- | --- | --- |\n");
    for (uint32_t i = 0; i < SECTION_COUNT; i++) {
        text_append(to, "| **");
        text_append(to, SECTIONS[i].title);
        text_append(to, "** | | |\n");
        SECTIONS[i].write(&out, &from);
    }
}

/* --- INFO [section...] ------------------------------------------------------------------------ */

static bool is_asked_for(const struct call *call, const struct section *section) {
    for (uint32_t i = 1; i < call->count; i++) {
        struct bytes word = call->words[i];
        if (command_word_is(word, section->title) || command_word_is(word, "all") ||
            command_word_is(word, "everything") ||
            (section->is_default && command_word_is(word, "default")))
            return true;
    }
    return call->count == 1 && section->is_default;
}

void metrics_for_info(struct node *node, uint32_t master, const struct call *call,
                      struct buffer *text) {
    struct metric_writer writer = {.form = METRICS_AS_INFO, .to = text};
    struct metric_sources from;
    command_stats_settle(node_command_stats(node), node_now(node));
    sources_init(&from, node, node_host_report(node));
    from.is_replica = master != node_self(node);
    if (from.is_replica)
        from.master = member_address_split(member_client_address(node_member(node, master)));
    buffer_clear(text);
    for (uint32_t i = 0; i < SECTION_COUNT; i++) {
        if (!is_asked_for(call, &SECTIONS[i]))
            continue;
        text_append(text, text->size > 0 ? "\r\n# " : "# ");
        text_append(text, SECTIONS[i].title);
        text_append(text, "\r\n");
        SECTIONS[i].write(&writer, &from);
    }
    sources_deinit(&from);
}
