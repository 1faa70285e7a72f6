#include "server/tools/backup/restore_trial.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_change.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/plan/keyspace_strength.h"
#include "server/tools/backup/restore_centres.h"

static const char HAS_PLAN[] = "the cluster has planned changes: commit or cancel them first";

static const struct keyspace_config *keyspace_at(const struct map_contents *map,
                                                 struct key_scope scope) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    return map_keyspace_at(keyspaces, count, scope);
}

/* --- choosing --------------------------------------------------------------------------------- */

/* True, after a warning that names the settings, if `next` guarantees less than `now`. */
static bool warn_if_weaker(const struct keyspace_config *now, const struct keyspace_config *next,
                           const char *what, struct buffer *said) {
    struct buffer settings = {0};
    bool weakens = keyspace_weakens(now, next, &settings);
    if (weakens) {
        text_append(said, "warning: keyspace ");
        text_append_quoted(said, next->name, MAP_TEXT_MAX);
        text_append(said, " ");
        text_append(said, what);
        text_append(said, ": ");
        buffer_append(said, buffer_bytes(&settings));
        text_append(said, "\n");
    }
    buffer_deinit(&settings);
    return weakens;
}

/* A new prefix also takes keys from the keyspaces of single databases. */
static bool weakens_cluster(const struct map_contents *map, const struct keyspace_config *next,
                            struct buffer *said) {
    static const char WHAT[] = "is weaker in the backup than in the cluster";
    struct key_scope scope = keyspace_scope(next);
    bool weakens = warn_if_weaker(keyspace_at(map, scope), next, WHAT, said);
    if (next->database != SCOPE_ALL_DATABASES)
        return weakens;
    for (scope.database = SCOPE_DATABASE_0; scope.database < SCOPE_DATABASES_END;
         scope.database++) {
        const struct keyspace_config *own = keyspace_at(map, scope);
        if (own->database == scope.database && own->prefix.size < next->prefix.size)
            weakens |= warn_if_weaker(own, next, WHAT, said);
    }
    return weakens;
}

static bool refuse_combination(const struct keyspace_config *saved,
                               const struct keyspace_config *own, struct buffer *said) {
    text_append(said, "the settings cannot be combined: no keyspace guarantees as much as both "
                      "the backup's (");
    map_describe_keyspace(saved, said);
    text_append(said, ") and the cluster's (");
    map_describe_keyspace(own, said);
    text_append(said, ")\n");
    return false;
}

static bool choose(struct restore_trial *trial, const struct map_contents *map,
                   const struct keyspace_config *saved, struct keyspace_config *chosen) {
    bool may_weaken = (trial->flags & RESTORE_WEAKENS) != 0;
    struct buffer *said = &trial->said;
    const struct keyspace_config *own = keyspace_at(map, keyspace_scope(saved));
    struct keyspace_config fitted = restore_centres_fit(map, saved, own, said);
    *chosen =
        may_weaken ? keyspace_config_raised(&fitted, true) : keyspace_strengthened(&fitted, own);
    if (weakens_cluster(map, chosen, said) && !may_weaken)
        return refuse_combination(saved, own, said);
    (void)warn_if_weaker(chosen, &fitted,
                         "keeps the cluster's stronger settings (see --weaken-keyspaces)", said);
    (void)warn_if_weaker(saved, chosen, "cannot also have these settings of the backup", said);
    return true;
}

static bool is_in_force(const struct map_contents *map, const struct keyspace_config *chosen) {
    return keyspace_configs_are_equal(keyspace_at(map, keyspace_scope(chosen)), chosen);
}

/* If anything changes, a plain `n` is set even where the cluster has it already. The commit would
 * otherwise tie that keyspace to its present data centres. */
static bool choose_all(struct restore_trial *trial, const struct map_contents *map,
                       const struct map_contents *saved) {
    bool changes = false;
    for (uint32_t i = 0; i < saved->keyspace_count; i++) {
        struct map_change *change = &trial->changes[trial->count];
        *change = (struct map_change){.kind = MAP_KEYSPACE};
        if (!choose(trial, map, &saved->keyspaces[i], &change->keyspace))
            return false;
        bool is_new = !is_in_force(map, &change->keyspace);
        changes |= is_new;
        trial->count += is_new || change->keyspace.centres.count == 0;
    }
    trial->count = changes ? trial->count : 0;
    return true;
}

/* --- the result ------------------------------------------------------------------------------- */

struct cluster_map *restore_trial_plan(const struct cluster_map *map, const void *trial,
                                       struct buffer *problem) {
    const struct restore_trial *chosen = trial;
    if (cluster_map_contents(map)->staged_count == 0)
        return cluster_map_set_plan(map, chosen->changes, chosen->count, problem);
    text_append(problem, HAS_PLAN);
    return NULL;
}

struct cluster_map *restore_trial_commit(const struct cluster_map *map, const void *unused,
                                         struct buffer *problem) {
    (void)unused;
    return cluster_map_contents(map)->staged_count == 0 ? NULL : cluster_map_commit(map, problem);
}

static void warn_of_weaker_keyspace(const struct keyspace_config *from,
                                    const struct keyspace_config *to, struct buffer *said) {
    struct buffer what = {0};
    text_append(&what, "gets keys of the backup's keyspace ");
    text_append_quoted(&what, from->name, MAP_TEXT_MAX);
    text_append(&what, ", and is weaker in");
    buffer_put_u8(&what, 0);
    (void)warn_if_weaker(from, to, (const char *)what.data, said);
    buffer_deinit(&what);
}

/* choose() has told of the keyspaces that the restore sets. */
static bool may_store(struct restore_trial *trial, const struct map_contents *saved,
                      const struct map_contents *then) {
    uint32_t count;
    const struct keyspace_config *own = map_target_keyspaces(then, &count);
    for (uint32_t i = 0; i < saved->keyspace_count; i++) {
        const struct keyspace_config *from = &saved->keyspaces[i];
        for (const struct keyspace_config *to = own; to < own + count; to++) {
            bool is_set = (trial->flags & RESTORE_KEEPS) == 0 && keyspace_compare(from, to) == 0;
            if (!is_set && restore_keyspaces_meet(saved, from, then, to))
                warn_of_weaker_keyspace(from, to, &trial->said);
        }
    }
    return restore_centres_are_allowed(saved, then, (trial->flags & RESTORE_ELSEWHERE) != 0,
                                       &trial->said);
}

static bool may_change(struct restore_trial *trial, const struct map_contents *saved,
                       const struct cluster_map *map) {
    struct cluster_map *planned = restore_trial_plan(map, trial, &trial->said);
    struct cluster_map *then =
        planned == NULL ? NULL : restore_trial_commit(planned, NULL, &trial->said);
    if (then == NULL)
        text_append(&trial->said, "\n");
    bool may = then != NULL && may_store(trial, saved, cluster_map_contents(then));
    cluster_map_destroy(then);
    cluster_map_destroy(planned);
    return may;
}

static void tell_changes(struct restore_trial *trial, const struct map_contents *map) {
    for (uint32_t i = 0; i < trial->count; i++) {
        if (is_in_force(map, &trial->changes[i].keyspace))
            continue;
        text_append(&trial->said, "restoring keyspace ");
        map_describe_keyspace(&trial->changes[i].keyspace, &trial->said);
        text_append(&trial->said, "\n");
    }
}

bool restore_trial_run(struct restore_trial *trial, const struct map_contents *saved,
                       const struct cluster_map *map) {
    const struct map_contents *now = cluster_map_contents(map);
    if ((trial->flags & RESTORE_KEEPS) != 0)
        return may_store(trial, saved, now);
    if (now->staged_count > 0) {
        text_append(&trial->said, HAS_PLAN);
        text_append(&trial->said, "\n");
        return false;
    }
    if (!choose_all(trial, now, saved) ||
        !(trial->count == 0 ? may_store(trial, saved, now) : may_change(trial, saved, map)))
        return false;
    tell_changes(trial, now);
    return true;
}
