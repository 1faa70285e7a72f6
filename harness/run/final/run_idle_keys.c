/* Keys that the file gives, and that the run had nothing to apply to. Its figures then say nothing
 * about them. A limit or a timeout that was never reached is not among them: that is a result. */
#include "harness/run/run_internal.h"

#include "harness/scenario/name_set.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"

#include <stdio.h>

struct idle_keys {
    struct buffer text;
    uint64_t count;
};

struct need {
    const char *mapping, *keys;
    bool is_met;
    const char *otherwise;
};

static void check_need(const struct tree *mapping, const struct need *need,
                       struct idle_keys *idle) {
    uint64_t before = idle->count;
    for (uint32_t i = 0; mapping != NULL && !need->is_met && i < mapping->count; i++) {
        if (name_set_has_term(need->keys, mapping->children[i]->key))
            append_format(&idle->text, "%s%s.%s", idle->count++ == 0 ? "" : ", ", need->mapping,
                          mapping->children[i]->key);
    }
    if (idle->count > before)
        append_format(&idle->text, " (%s)", need->otherwise);
}

static bool has_trait(const struct client_group *group, unsigned traits) {
    bool has = false;
    for (enum client_action action = 0; action < ACTION_COUNT; action++)
        has |= group->mix[action] > 0 && action_is(action, traits);
    return has;
}

static void check_group(const struct run *run, const struct tree *mapping,
                        const struct client_group *group, struct idle_keys *idle) {
    const uint32_t *mix = group->mix;
    bool has_context = mix[ACTION_PUT] + mix[ACTION_DELETE] > 0;
    bool has_ttl = group->ttl.high > 0 && has_trait(group, ACTION_TTL);
    const struct need needs[] = {
        {group->name, "stop", group->stop.nanoseconds != 0, "the run ends first"},
        {group->name, "value_size values", group->is_stored || has_trait(group, ACTION_VALUE),
         "it writes no value"},
        {group->name, "pipelined", has_trait(group, ACTION_WRITES), "it does not write"},
        {group->name, "ttl", has_ttl, "its mix sets none"},
        {group->name, "ttl_form", has_ttl || has_trait(group, ACTION_DATES | ACTION_ASKS_TTL),
         "it sends no time"},
        {group->name, "expire_if", has_trait(group, ACTION_EXPIRE_IF), "it sends no EXPIRE"},
        {group->name, "context", has_context, "its mix has no put or delete"},
        {group->name, "request", has_context || mix[ACTION_READ] + mix[ACTION_MERGE] > 0,
         "GET and SET go by the keyspace"},
        {group->name, "stored", run->setup.real == NULL, "real nodes begin empty"},
    };
    for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++)
        check_need(mapping, &needs[i], idle);
}

static void check_world(const struct run *run, const struct tree *file, struct idle_keys *idle) {
    static const char UNREAD[] = "no disk was read", CALM[] = "no node failed";
    const uint64_t *figures = run->history->figures;
    bool reads = run->disk_reads > 0;
    bool has_tables = figures[FIGURE_FLUSHES] + figures[FIGURE_KEYS_STORED] > 0;
    bool has_failure = figures[FIGURE_FAULTS] + figures[FIGURE_SUSPICIONS] + figures[FIGURE_HALTS] +
                           figures[FIGURE_HINTS_STORED] + figures[FIGURE_DISK_ERRORS] >
                       0;
    const struct need needs[] = {
        {"disk", "read_latency read_error bit_rot queue_depth", reads, UNREAD},
        {"disk", "lost_write misdirected_write rot_every", reads || has_failure, UNREAD},
        {"disk", "sector unsynced after_sync_error", has_failure, CALM},
        {"cluster.store", "cache", reads, UNREAD},
        {"cluster.store", "table block compression filter_bits_per_key log_spares", has_tables,
         "all data stayed in memtables"},
        {"cluster.store", "compaction_rate", figures[FIGURE_COMPACTIONS] > 0,
         "nothing was compacted"},
        {"cluster.limits", "inline_value row_cache", has_tables, "all data stayed in memtables"},
        {"cluster",
         "dead_after handoff_interval reconnect_after restart_after_halt auto_commit_after "
         "patient_operator",
         has_failure, CALM},
    };
    for (size_t i = 0; i < sizeof needs / sizeof needs[0]; i++)
        check_need(tree_find(file, needs[i].mapping), &needs[i], idle);
}

/* A file that lists its operations is about exactly those. */
void run_name_idle_keys(struct run *run, struct run_result *result) {
    const struct scenario *scenario = run->scenario;
    if (scenario->operation_count > 0)
        return;
    struct tree *file = tree_read_scenario(buffer_bytes(&scenario->text));
    struct idle_keys idle = {0};
    for (uint32_t i = 0; i < tree_count(file, "clients"); i++)
        check_group(run, tree_find(file, "clients")->children[i], &scenario->groups[i], &idle);
    if (run->setup.real == NULL)
        check_world(run, file, &idle);
    run->history->figures[FIGURE_SETTINGS_WITHOUT_EFFECT] = idle.count;
    buffer_put_u8(&idle.text, 0);
    (void)snprintf(result->without_effect, sizeof result->without_effect, "%s",
                   (const char *)idle.text.data);
    buffer_deinit(&idle.text);
    tree_free(file);
}
