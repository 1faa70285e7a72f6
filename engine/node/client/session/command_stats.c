#include "engine/node/client/session/command_stats.h"

#include "engine/node/client/session/session.h"

void command_stats_deinit(struct command_stats *stats) {
    for (uint32_t i = 0; stats->by_command != NULL && i <= command_count(); i++) {
        if (stats->by_command[i] != NULL)
            LIST_DEINIT(&stats->by_command[i]->errors);
        memory_release(stats->by_command[i]);
    }
    memory_release((void *)stats->by_command);
    memory_release(stats->lacks);
    for (uint32_t i = 0; i < stats->answered.count; i++)
        buffer_deinit(&stats->answered.items[i].excerpt);
    LIST_DEINIT(&stats->answered);
    LIST_DEINIT(&stats->errors);
    slowlog_reset(&stats->slowlog);
}

const struct command_stat *command_stats_at(const struct command_stats *stats, uint32_t index) {
    CHECK(index <= command_count());
    return stats->by_command == NULL ? NULL : stats->by_command[index];
}

static struct command_stat *stat_of(struct command_stats *stats, const struct command *command) {
    bool is_offered = command != NULL && command_is_offered(command);
    size_t index = is_offered ? (size_t)(command - command_at(0)) : command_count();
    if (stats->by_command == NULL)
        stats->by_command = memory_allocate_zeroed(command_count() + 1, sizeof(void *));
    if (stats->by_command[index] == NULL)
        stats->by_command[index] = memory_allocate_zeroed(1, sizeof(struct command_stat));
    return stats->by_command[index];
}

/* --- errors ----------------------------------------------------------------------------------- */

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
    stat->failed += has_run;
    stat->rejected += !has_run;
    count_kind(&stat->errors, &one);
    count_kind(&stats->errors, &one);
}

void command_stats_count_error(struct command_stats *stats, const struct reply_slot *slot,
                               struct bytes reply) {
    bool has_run = slot->command != NULL;
    count_error(stats, stat_of(stats, has_run ? slot->command : slot->rejected), has_run, reply);
}

struct lack_stat *command_stats_lack(struct command_stats *stats, const struct command *command) {
    if (stats->lacks == NULL)
        stats->lacks = memory_allocate_zeroed(command_place(NULL) + 1, sizeof *stats->lacks);
    return &stats->lacks[command_place(command)];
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
                                struct instant since, struct bytes reply) {
    struct command_stat *stat = stat_of(session->stats, command);
    latency_histogram_add(&stat->latency, duration_between(since, node_now(session->node)));
    if (reply.data[0] == '-')
        count_error(session->stats, stat, true, reply);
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
