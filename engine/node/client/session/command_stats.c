#include "engine/node/client/session/command_stats.h"

#include "engine/node/client/session/session.h"

static void row_deinit(struct command_row *row) {
    if (row->stat != NULL)
        LIST_DEINIT(&row->stat->errors);
    memory_release(row->stat);
}

void command_stats_deinit(struct command_stats *stats) {
    for (uint32_t i = 0; i < stats->rows.count; i++)
        row_deinit(&stats->rows.items[i]);
    LIST_DEINIT(&stats->rows);
    row_deinit(&stats->other);
    for (uint32_t i = 0; i < stats->answered.count; i++)
        buffer_deinit(&stats->answered.items[i].excerpt);
    LIST_DEINIT(&stats->answered);
    LIST_DEINIT(&stats->errors);
    slowlog_reset(&stats->slowlog);
}

const struct command_row *command_stats_at(const struct command_stats *stats, uint32_t index) {
    if (index < stats->rows.count)
        return &stats->rows.items[index];
    return index == stats->rows.count ? &stats->other : NULL;
}

static struct command_row *row_of(struct command_stats *stats, const struct command *command) {
    if (command == NULL)
        return &stats->other;
    while (stats->rows.count <= command->place)
        *LIST_ADD(&stats->rows) = (struct command_row){0};
    stats->rows.items[command->place].command = command;
    return &stats->rows.items[command->place];
}

static struct command_stat *stat_of(struct command_stats *stats, const struct command *command) {
    bool is_offered = command != NULL && command_is_offered(command);
    struct command_row *row = row_of(stats, is_offered ? command : NULL);
    if (row->stat == NULL)
        row->stat = memory_allocate_zeroed(1, sizeof *row->stat);
    return row->stat;
}

/* --- errors ----------------------------------------------------------------------------------- */

static bool may_be_named(const struct error_counts *errors, const struct error_count *one) {
    enum { KINDS_MAX = 128 };
    for (const char *at = one->kind; *at != 0; at++) {
        if ((*at < 'A' || *at > 'Z') && *at != '_')
            return false;
    }
    bool is_known = false;
    for (uint32_t i = 0; errors->count >= KINDS_MAX && i < errors->count; i++)
        is_known |= memcmp(errors->items[i].kind, one->kind, sizeof one->kind) == 0;
    return one->kind[0] != 0 && (errors->count < KINDS_MAX || is_known);
}

static void count_kind(struct error_counts *errors, const struct error_count *one) {
    for (uint32_t i = 0; i < errors->count; i++) {
        if (memcmp(errors->items[i].kind, one->kind, sizeof one->kind) == 0) {
            errors->items[i].count++;
            return;
        }
    }
    *LIST_ADD(errors) = *one;
}

static void count_error(struct command_stats *stats, struct command_stat *stat, bool has_run,
                        struct bytes reply) {
    struct error_count one = {.count = 1};
    for (size_t i = 1; i < reply.size && i <= ERROR_KIND_MAX && reply.data[i] > ' '; i++)
        one.kind[i - 1] = (char)reply.data[i];
    if (!may_be_named(&stats->errors, &one))
        one = (struct error_count){"OTHER", 1};
    stat->failed += has_run;
    stat->rejected += !has_run;
    count_kind(&stat->errors, &one);
    count_kind(&stats->errors, &one);
}

/* A script must not raise an alert about the node by its choice of words. */
static struct bytes as_counted(const struct reply_slot *slot, struct bytes reply) {
    return slot->is_scripts_error ? bytes_of_text("-SCRIPT") : reply;
}

void command_stats_count_error(struct command_stats *stats, const struct reply_slot *slot,
                               struct bytes reply) {
    bool has_run = slot->command != NULL;
    count_error(stats, stat_of(stats, has_run ? slot->command : slot->rejected), has_run,
                as_counted(slot, reply));
}

struct lack_stat *command_stats_lack(struct command_stats *stats, const struct command *command) {
    return &row_of(stats, command)->lack;
}

/* --- latency ---------------------------------------------------------------------------------- */

void command_stats_answered(struct session *session, struct reply_slot *slot) {
    struct command_stats *stats = session->stats;
    if (slot->command == NULL)
        return;
    if (stats->answered_count == stats->answered.count) {
        if (stats->answered.count < COMMAND_STATS_ANSWERED_MAX)
            *LIST_ADD(&stats->answered) = (struct answered_command){0};
        else
            command_stats_settle(stats, node_now(session->node));
    }
    struct answered_command *answered = &stats->answered.items[stats->answered_count++];
    struct buffer spare = answered->excerpt;
    *answered = (struct answered_command){session, slot->command, slot->parsed_at, slot->excerpt};
    slot->excerpt = spare;
}

void command_stats_count_queued(struct session *session, const struct command *command,
                                const struct reply_slot *slot, struct bytes reply) {
    struct command_stat *stat = stat_of(session->stats, command);
    latency_histogram_add(&stat->latency,
                          duration_between(slot->parsed_at, node_now(session->node)));
    if (reply.data[0] == '-')
        count_error(session->stats, stat, true, as_counted(slot, reply));
}

void command_stats_settle(struct command_stats *stats, struct instant ended) {
    const struct command *command = NULL;
    struct latency_histogram *latency = NULL;
    for (uint32_t i = 0; i < stats->answered_count; i++) {
        struct answered_command *answered = &stats->answered.items[i];
        const struct node_config *config = answered->session->config;
        struct duration time = duration_between(answered->parsed_at, ended);
        if (latency == NULL || answered->command != command) {
            command = answered->command;
            latency = &stat_of(stats, command)->latency;
        }
        latency_histogram_add(latency, time);
        if (time.nanoseconds >= config->slowlog_after.nanoseconds && config->slowlog_max > 0)
            slowlog_add(&stats->slowlog, answered->session, buffer_bytes(&answered->excerpt),
                        latency_microseconds(time));
        if (answered->excerpt.capacity > REPLY_BUFFER_KEPT)
            buffer_deinit(&answered->excerpt);
    }
    stats->answered_count = 0;
}
