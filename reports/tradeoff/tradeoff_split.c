#include "reports/tradeoff/tradeoff_split.h"

#include "server/text/quoting.h"

#include <stdio.h>

/* Of each role on each side. */
enum { RATE_MILLIS = 10500, KEYS = 60, QUIET_KEYS = 3000, VALUE_BYTES = 100 };
enum role { READER, WRITER, QUIET_READER, ROLES };
static const char *const ROLE_NAMES[ROLES] = {"reader", "writer", "quiet"};
enum { PARTITION_SECONDS_MIN = 12 };

static bool is_cut_off(const struct scenario_cluster *cluster, uint32_t node) {
    uint32_t count = cluster->founder_count, third = (count + 1) / 3;
    const char *last = cluster->nodes[count - 1].datacentre;
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(cluster->nodes[i].datacentre, last) != 0)
            return strcmp(cluster->nodes[node].datacentre, last) == 0;
    }
    return node >= count - third;
}

uint32_t split_count_cut_off(const struct scenario_cluster *cluster) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < cluster->founder_count; i++)
        count += is_cut_off(cluster, i);
    return count;
}

/* Most of the partition lies after the nodes have noticed it. */
struct split_times split_times_of(const struct scenario_cluster *cluster) {
    const struct node_config *node = &cluster->node;
    uint64_t least = duration_of_seconds(PARTITION_SECONDS_MIN).nanoseconds;
    uint64_t lasts = 3 * (node->suspect_after_min.nanoseconds + node->request_timeout.nanoseconds);
    lasts = lasts > least ? lasts : least;
    return (struct split_times){.cut = lasts / 3,
                                .healed = lasts / 3 * 4,
                                .end = lasts / 2 * 5,
                                .timeout = node->request_timeout.nanoseconds};
}

/* The names have a colon, which no node's name has. */
static void add_clients(struct scenario *copy, uint32_t side, const char *nodes, enum role role) {
    bool writes = role == WRITER;
    struct client_group *group = &copy->groups[copy->group_count++];
    *group = (struct client_group){
        .count = 1,
        .pool_size = SCENARIO_POOL_MAX,
        .nodes = nodes,
        .choice = CHOICE_ANY,
        .rate_millis = RATE_MILLIS,
        .start = duration_of_seconds(1),
        .stop = {writes ? split_times_of(&copy->cluster).healed : 0},
        .timeout = {2 * copy->cluster.node.request_timeout.nanoseconds},
        .key_prefix = role == QUIET_READER ? "q" : "k",
        .keys = role == QUIET_READER ? QUIET_KEYS : KEYS,
        .value_size = {VALUE_BYTES, VALUE_BYTES},
    };
    group->mix[writes ? ACTION_SET : ACTION_READ] = 1;
    (void)snprintf(group->name, sizeof group->name, "%u:%s", side, ROLE_NAMES[role]);
}

void split_arrange(struct split *split, struct scenario *copy) {
    struct scenario_cluster *cluster = &copy->cluster;
    struct split_times times = split_times_of(cluster);
    uint64_t lasts = times.healed - times.cut;
    *split = (struct split){.fault = {.kind = FAULT_PARTITION,
                                      .at = {times.cut, times.cut},
                                      .last = {lasts, lasts},
                                      .group_count = 2}};
    cluster->node_count = cluster->founder_count;
    copy->duration.nanoseconds = times.end;
    copy->faults = &split->fault;
    copy->fault_count = 1;
    copy->world.free_until = (struct instant){0};
    copy->group_count = copy->operation_count = 0;
    for (uint32_t side = 0; side < 2; side++) {
        for (uint32_t i = 0; i < cluster->node_count; i++) {
            if (is_cut_off(cluster, i) == (side == 1))
                append_format(&split->nodes[side], "%s ", cluster->nodes[i].name);
        }
        buffer_put_u8(&split->nodes[side], 0);
        const char *nodes = (const char *)split->nodes[side].data;
        append_format(&split->sides[side], "%s", nodes);
        for (int role = 0; role < ROLES; role++) {
            add_clients(copy, side, nodes, (enum role)role);
            append_format(&split->sides[side], " %s", copy->groups[copy->group_count - 1].name);
        }
        buffer_put_u8(&split->sides[side], 0);
        split->fault.groups[side] = (const char *)split->sides[side].data;
    }
}

void split_deinit(struct split *split) {
    for (uint32_t side = 0; side < 2; side++) {
        buffer_deinit(&split->nodes[side]);
        buffer_deinit(&split->sides[side]);
    }
}

void split_take_answers(const struct operation_log *log, struct split_times times,
                        struct split_answers *answers) {
    *answers = (struct split_answers){0};
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        uint64_t at = operation->begun, moment = at / (times.end / SPLIT_MOMENTS + 1);
        bool is_answered = operation->end == OPERATION_DONE;
        bool is_during = at >= times.cut && at < times.healed;
        if (operation->end == OPERATION_UNDER_WAY)
            continue;
        bool tells_answers = operation->write != 0 || operation->key >= KEYS;
        if (tells_answers)
            tally_count(&answers->answered_at[moment], is_answered);
        /* The last ones could simply wait until it heals. */
        if (tells_answers && is_during && at + times.timeout <= times.healed)
            tally_count(&answers->answered, is_answered);
        if (!is_answered || operation->since_write == UINT64_MAX)
            continue;
        tally_count(&answers->stale_at[moment], operation->is_stale);
        if (at >= times.cut)
            tally_count(is_during ? &answers->stale : &answers->stale_after, operation->is_stale);
        if (at >= times.healed && operation->is_stale)
            answers->last_stale = at - times.healed;
    }
}
