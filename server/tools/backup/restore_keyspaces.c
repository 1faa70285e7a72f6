#include "server/tools/backup/restore_keyspaces.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/plan/keyspace_strength.h"
#include "server/tools/backup/restore_centres.h"
#include "server/tools/backup/transfer.h"
#include "server/tools/cluster/change/change_stage.h"
#include "server/tools/cluster/change/change_wait.h"

static const struct keyspace_config *keyspace_at(const struct map_contents *map,
                                                 struct key_scope scope) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    return map_keyspace_at(keyspaces, count, scope);
}

/* True, after a warning that names the settings, if `next` guarantees less than `now`. */
static bool warn_if_weaker(const struct keyspace_config *now, const struct keyspace_config *next,
                           const char *what) {
    struct buffer settings = {0}, name = {0};
    bool weakens = keyspace_weakens(now, next, &settings);
    text_append_quoted(&name, next->name, MAP_TEXT_MAX);
    if (weakens)
        (void)transfer_say("warning: keyspace %.*s %s: %.*s", (int)name.size,
                           (const char *)name.data, what, (int)settings.size,
                           (const char *)settings.data);
    buffer_deinit(&settings);
    buffer_deinit(&name);
    return weakens;
}

/* A new prefix also takes keys from the keyspaces of single databases. */
static bool weakens_cluster(const struct map_contents *map, const struct keyspace_config *next) {
    static const char WHAT[] = "is weaker in the backup than in the cluster";
    struct key_scope scope = keyspace_scope(next);
    bool weakens = warn_if_weaker(keyspace_at(map, scope), next, WHAT);
    if (next->database != SCOPE_ALL_DATABASES)
        return weakens;
    for (scope.database = SCOPE_DATABASE_0; scope.database < SCOPE_DATABASES_END;
         scope.database++) {
        const struct keyspace_config *own = keyspace_at(map, scope);
        if (own->database == scope.database && own->prefix.size < next->prefix.size)
            weakens |= warn_if_weaker(own, next, WHAT);
    }
    return weakens;
}

static bool refuse_combination(const struct keyspace_config *saved,
                               const struct keyspace_config *own) {
    struct buffer text = {0};
    text_append(&text, "the settings cannot be combined: no keyspace guarantees as much as both "
                       "the backup's (");
    map_describe_keyspace(saved, &text);
    text_append(&text, ") and the cluster's (");
    map_describe_keyspace(own, &text);
    (void)transfer_say("%.*s). To take the backup's, as a new cluster should, add "
                       "--weaken-keyspaces",
                       (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
    return false;
}

static bool choose(const struct map_contents *map, const struct keyspace_config *saved,
                   bool may_weaken, struct keyspace_config *chosen) {
    const struct keyspace_config *own = keyspace_at(map, keyspace_scope(saved));
    *chosen = may_weaken ? keyspace_config_raised(saved, true) : keyspace_strengthened(saved, own);
    if (weakens_cluster(map, chosen) && !may_weaken)
        return refuse_combination(saved, own);
    (void)warn_if_weaker(chosen, saved,
                         "keeps the cluster's stronger settings (see --weaken-keyspaces)");
    (void)warn_if_weaker(saved, chosen, "cannot also have these settings of the backup");
    return true;
}

struct choices {
    struct map_change changes[MAP_KEYSPACES_MAX];
    uint32_t count;
};

static bool is_in_force(const struct map_contents *map, const struct keyspace_config *chosen) {
    return keyspace_configs_are_equal(keyspace_at(map, keyspace_scope(chosen)), chosen);
}

/* If anything changes, a plain `n` is set even where the cluster has it already. The commit would
 * otherwise tie that keyspace to its present data centres. */
static bool choose_all(const struct map_contents *map, const struct map_contents *saved,
                       bool may_weaken, struct choices *choices) {
    bool changes = false;
    choices->count = 0;
    for (uint32_t i = 0; i < saved->keyspace_count; i++) {
        struct map_change *change = &choices->changes[choices->count];
        *change = (struct map_change){.kind = MAP_KEYSPACE};
        if (!choose(map, &saved->keyspaces[i], may_weaken, &change->keyspace))
            return false;
        bool is_new = !is_in_force(map, &change->keyspace);
        changes |= is_new;
        choices->count += is_new || change->keyspace.centres.count == 0;
    }
    choices->count = changes ? choices->count : 0;
    return true;
}

static struct cluster_map *plan(const struct cluster_map *map, const void *wanted,
                                struct buffer *problem) {
    const struct choices *choices = wanted;
    if (cluster_map_contents(map)->staged_count == 0)
        return cluster_map_set_plan(map, choices->changes, choices->count, problem);
    text_append(problem, "the cluster has planned changes: commit or cancel them first");
    return NULL;
}

static struct cluster_map *commit(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem) {
    (void)wanted;
    return cluster_map_contents(map)->staged_count == 0 ? NULL : cluster_map_commit(map, problem);
}

static bool complain(const struct change_client *client) {
    return transfer_say("%s", client->node.problem.sentence);
}

static bool give_up(void) {
    return transfer_say("no key was restored. With --keep-keyspaces the cluster keeps its own "
                        "keyspaces");
}

/* Tries the change on a map that the cluster never sees. */
static bool may_change(const struct backup_options *options, const struct map_contents *saved,
                       const struct cluster_map *map, const struct choices *choices) {
    struct buffer problem = {0};
    struct cluster_map *planned = plan(map, choices, &problem);
    struct cluster_map *then = planned == NULL ? NULL : commit(planned, NULL, &problem);
    if (then == NULL)
        (void)transfer_say("%.*s", (int)problem.size, (const char *)problem.data);
    bool may = then == NULL
                   ? give_up()
                   : restore_centres_are_allowed(options, saved, cluster_map_contents(then));
    cluster_map_destroy(then);
    cluster_map_destroy(planned);
    buffer_deinit(&problem);
    return may;
}

static void tell_changes(const struct map_contents *map, const struct choices *choices) {
    for (uint32_t i = 0; i < choices->count; i++) {
        if (is_in_force(map, &choices->changes[i].keyspace))
            continue;
        struct buffer text = {0};
        map_describe_keyspace(&choices->changes[i].keyspace, &text);
        (void)transfer_say("restoring keyspace %.*s", (int)text.size, (const char *)text.data);
        buffer_deinit(&text);
    }
}

static bool carry_out(struct change_client *client, const struct choices *choices) {
    bool is_planned = choices->count > 0 && change_client_edit(client, plan, choices);
    if ((choices->count == 0 || (is_planned && change_client_edit(client, commit, NULL))) &&
        change_wait(client, (struct duration){0}))
        return true;
    (void)complain(client);
    if (is_planned && client->map != NULL && cluster_map_contents(client->map)->staged_count > 0)
        (void)change_client_edit(client, change_cancel, NULL);
    return give_up();
}

static bool change(struct change_client *client, const struct backup_options *options,
                   const struct map_contents *saved, const struct cluster_map *map) {
    const struct map_contents *now = cluster_map_contents(map);
    struct choices choices;
    if (options->keeps_keyspaces)
        return restore_centres_are_allowed(options, saved, now);
    if (now->staged_count > 0)
        return transfer_say("the cluster has planned changes: commit or cancel them first");
    if (!choose_all(now, saved, options->weakens_keyspaces, &choices))
        return give_up();
    if (choices.count == 0 ? !restore_centres_are_allowed(options, saved, now)
                           : !may_change(options, saved, map, &choices))
        return false;
    tell_changes(now, &choices);
    return carry_out(client, &choices);
}

static bool names_centres(const struct map_contents *map) {
    bool names = false;
    for (uint32_t i = 0; i < map->keyspace_count; i++)
        names |= map->keyspaces[i].centres.count > 0;
    return names;
}

bool restore_keyspaces(const struct backup_options *options, const struct map_contents *saved) {
    if (options->keeps_keyspaces && !names_centres(saved))
        return true;
    struct change_client client = {.access = &options->common.access};
    struct buffer problem = {0};
    /* A choice borrows from the map, and each edit frees the client's. */
    struct cluster_map *copy = change_client_read(&client)
                                   ? cluster_map_decode(cluster_map_bytes(client.map), &problem)
                                   : NULL;
    bool is_done = copy != NULL ? change(&client, options, saved, copy) : complain(&client);
    cluster_map_destroy(copy);
    buffer_deinit(&problem);
    change_client_close(&client);
    return is_done;
}
