#include "server/tools/backup/restore_keyspaces.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/plan/keyspace_strength.h"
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

static bool spreads_further(const struct keyspace_config *saved,
                            const struct keyspace_config *chosen) {
    for (uint32_t i = 0; saved->centres.count > 0 && i < chosen->centres.count; i++) {
        if (centres_n(&saved->centres, chosen->centres.list[i].name) == 0)
            return true;
    }
    return false;
}

/* If the cluster has the keyspace itself, its operator has chosen those data centres for it. */
static bool stays_in_its_centres(const struct keyspace_config *saved,
                                 const struct keyspace_config *own,
                                 const struct keyspace_config *chosen) {
    if (keyspace_compare(own, saved) == 0 || !spreads_further(saved, chosen))
        return true;
    struct buffer name = {0};
    text_append_quoted(&name, saved->name, MAP_TEXT_MAX);
    (void)transfer_say("the cluster would store keyspace %.*s in data centres that the backup does "
                       "not name for it. With --weaken-keyspaces the backup's settings replace "
                       "the cluster's",
                       (int)name.size, (const char *)name.data);
    buffer_deinit(&name);
    return false;
}

static bool choose(const struct map_contents *map, const struct keyspace_config *saved,
                   bool may_weaken, struct keyspace_config *chosen) {
    const struct keyspace_config *own = keyspace_at(map, keyspace_scope(saved));
    *chosen = may_weaken ? keyspace_config_raised(saved, true) : keyspace_strengthened(saved, own);
    if (!stays_in_its_centres(saved, own, chosen))
        return false;
    if (weakens_cluster(map, chosen) && !may_weaken)
        return transfer_say("these settings cannot be combined. With --weaken-keyspaces those of "
                            "the backup replace the cluster's");
    (void)warn_if_weaker(chosen, saved,
                         "keeps the cluster's stronger settings (see --weaken-keyspaces)");
    (void)warn_if_weaker(saved, chosen, "cannot also have these settings of the backup");
    return true;
}

static struct cluster_map *stage_keyspace(const struct cluster_map *map, const void *wanted,
                                          struct buffer *problem) {
    struct map_change change = {.kind = MAP_KEYSPACE,
                                .keyspace = *(const struct keyspace_config *)wanted};
    return cluster_map_stage(map, &change, problem);
}

static struct cluster_map *commit(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem) {
    (void)wanted;
    return cluster_map_contents(map)->staged_count == 0 ? NULL : cluster_map_commit(map, problem);
}

static bool complain(const struct change_client *client) {
    return transfer_say("%s", client->node.problem.sentence);
}

static bool stage(struct change_client *client, const struct keyspace_config *chosen) {
    struct buffer text = {0};
    map_describe_keyspace(chosen, &text);
    (void)transfer_say("restoring keyspace %.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
    return change_client_edit(client, stage_keyspace, chosen) || complain(client);
}

static bool stage_all(struct change_client *client, const struct map_contents *saved,
                      bool may_weaken) {
    /* A choice borrows from the map, and each edit frees the client's. */
    struct buffer problem = {0};
    struct cluster_map *copy = cluster_map_decode(cluster_map_bytes(client->map), &problem);
    CHECK(copy != NULL);
    const struct map_contents *map = cluster_map_contents(copy);
    bool is_done = true;
    for (uint32_t i = 0; is_done && i < saved->keyspace_count; i++) {
        struct keyspace_config chosen;
        is_done = choose(map, &saved->keyspaces[i], may_weaken, &chosen) &&
                  (keyspace_configs_are_equal(keyspace_at(map, keyspace_scope(&chosen)), &chosen) ||
                   stage(client, &chosen));
    }
    cluster_map_destroy(copy);
    buffer_deinit(&problem);
    return is_done;
}

static bool change(struct change_client *client, const struct map_contents *saved,
                   bool may_weaken) {
    if (cluster_map_contents(client->map)->staged_count > 0)
        return transfer_say("the cluster has planned changes: commit or cancel them first");
    if (stage_all(client, saved, may_weaken)) {
        if (change_client_edit(client, commit, NULL) && change_wait(client, (struct duration){0}))
            return true;
        (void)complain(client);
    }
    if (client->map != NULL && cluster_map_contents(client->map)->staged_count > 0)
        (void)change_client_edit(client, change_cancel, NULL);
    return transfer_say("no key was restored. With --keep-keyspaces the cluster keeps its own "
                        "keyspaces");
}

bool restore_keyspaces(const struct backup_options *options, const struct map_contents *saved) {
    struct change_client client = {.access = &options->common.access};
    bool is_done = change_client_read(&client) ? change(&client, saved, options->weakens_keyspaces)
                                               : complain(&client);
    change_client_close(&client);
    return is_done;
}

static void warn_if_elsewhere(const struct keyspace_config *saved,
                              const struct keyspace_config *own) {
    if (saved->centres.count == 0 || (own->centres.count > 0 && !spreads_further(saved, own)))
        return;
    struct buffer text = {0};
    text_append_quoted(&text, saved->name, MAP_TEXT_MAX);
    text_append(&text, " can now be stored outside its data centres, by the cluster's keyspace ");
    text_append_quoted(&text, own->name, MAP_TEXT_MAX);
    (void)transfer_say("warning: what the backup has in keyspace %.*s", (int)text.size,
                       (const char *)text.data);
    buffer_deinit(&text);
}

/* A map that cannot be read stops no restore. */
void restore_warn_of_other_centres(const struct backup_options *options,
                                   const struct map_contents *saved) {
    struct change_client client = {.access = &options->common.access};
    const struct map_contents *map =
        change_client_read(&client) ? cluster_map_contents(client.map) : NULL;
    for (uint32_t i = 0; map != NULL && i < saved->keyspace_count; i++) {
        const struct keyspace_config *one = &saved->keyspaces[i];
        const struct keyspace_config *outer = keyspace_at(map, keyspace_scope(one));
        warn_if_elsewhere(one, outer);
        uint32_t count;
        const struct keyspace_config *all = map_target_keyspaces(map, &count);
        for (const struct keyspace_config *own = all; own < all + count; own++) {
            if (own != outer && keyspace_compare(keyspace_at(saved, keyspace_scope(own)), one) == 0)
                warn_if_elsewhere(one, own);
        }
    }
    change_client_close(&client);
}
