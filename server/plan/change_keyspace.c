#include "server/plan/change_keyspace.h"

#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_text.h"
#include "server/plan/keyspace_strength.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <string.h>

/* --- from words ------------------------------------------------------------------------------- */

bool change_keyspace_is_setting(const char *word) {
    return strchr(word, '=') != NULL;
}

static bool refuse(struct buffer *problem, const char *word, const char *why) {
    text_append(problem, "'");
    text_append(problem, word);
    text_append(problem, why);
    return false;
}

/* "n=5" into the texts that a file would have. */
static bool take_setting(const char *word, struct keyspace_texts *texts, struct buffer *problem) {
    const char *value = strchr(word, '=');
    if (value == NULL)
        return refuse(problem, word, "' is no setting: write for instance n=5");
    size_t size = (size_t)(value - word);
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        const struct setting_row *row = &KEYSPACE_TABLE.rows[i];
        if (strlen(row->key) != size || memcmp(row->key, word, size) != 0)
            continue;
        const char *text = value + 1;
        memcpy((char *)texts + row->text_at, &text, sizeof text);
        return true;
    }
    return refuse(problem, word, "': a keyspace has no such setting");
}

static bool is_named(const struct keyspace_config *keyspace, const char *name) {
    return name == NULL ? keyspace_is_default(keyspace)
                        : bytes_equal(keyspace->name, bytes_of_text(name));
}

static const struct keyspace_config *find_target(const struct map_contents *map, const char *name) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(map, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (is_named(&keyspaces[i], name))
            return &keyspaces[i];
    }
    return NULL;
}

/* The change may give the keyspace another name. */
bool change_keyspace_concerns(const struct map_contents *map, const struct map_change *change,
                              const char *name) {
    const struct keyspace_config *target = find_target(map, name);
    return change->kind == MAP_KEYSPACE &&
           (is_named(&change->keyspace, name) ||
            (target != NULL && keyspace_compare(target, &change->keyspace) == 0));
}

/* As it is planned, else as it is to become, or is; null: there is none. */
static const struct keyspace_config *find(const struct map_contents *map, const char *name) {
    const struct keyspace_config *found = find_target(map, name);
    for (uint32_t i = 0; i < map->staged_count; i++) {
        if (change_keyspace_concerns(map, &map->staged[i], name))
            found = &map->staged[i].keyspace;
    }
    return found;
}

/* Takes the problem over. Returns false. */
static bool tell(struct setting_problem *wrong, struct buffer *problem) {
    text_append(problem, wrong->key);
    text_append(problem, ": ");
    buffer_append(problem, buffer_bytes(&wrong->why));
    buffer_deinit(&wrong->why);
    return false;
}

static bool apply(const struct keyspace_texts *texts, struct keyspace_config *config,
                  struct buffer *problem) {
    struct setting_problem wrong = {0};
    config->key_class = 0; /* the commit gives it */
    /* What release 0.9 has stored does not stand in the way of other changes. */
    bool must_be_sound = keyspace_strict_is_sound(config, &wrong) || texts->strict != NULL;
    buffer_deinit(&wrong.why);
    wrong = (struct setting_problem){0};
    return (keyspace_config_change(config, texts, &wrong) &&
            (!must_be_sound || keyspace_strict_is_sound(config, &wrong))) ||
           tell(&wrong, problem);
}

bool change_keyspace_may_add(const struct keyspace_config *keyspace, struct buffer *problem) {
    struct setting_problem wrong = {0};
    return keyspace_prefix_is_plain(keyspace, &wrong) || tell(&wrong, problem);
}

/* The keyspace that has these keys once the plan is carried out. */
static const struct keyspace_config *find_planned_at(const struct map_contents *map,
                                                     struct key_scope keys) {
    uint32_t count;
    const struct keyspace_config *targets = map_target_keyspaces(map, &count);
    const struct keyspace_config *found = map_keyspace_at(targets, count, keys);
    for (uint32_t i = 0; i < map->staged_count; i++) {
        struct key_scope scope = keyspace_scope(&map->staged[i].keyspace);
        if (map->staged[i].kind == MAP_KEYSPACE && key_scope_covers(scope, keys) &&
            key_scope_rank(scope) >= key_scope_rank(keyspace_scope(found)))
            found = &map->staged[i].keyspace;
    }
    return found;
}

static bool derive(const struct keyspace_config *parent, const struct keyspace_config *identity,
                   const struct keyspace_texts *texts, struct keyspace_config *config,
                   struct buffer *problem) {
    *config = *parent;
    config->name = identity->name;
    config->prefix = identity->prefix;
    config->database = identity->database;
    config->new_clusters_only = false;
    if (apply(texts, config, problem))
        return true;
    if (parent->linearizable && texts->linearizable == NULL)
        append_format(problem,
                      ". It takes keys from the linearizable keyspace '%.*s', and begins as that "
                      "one. To give that up for them, add linearizable=false",
                      (int)parent->name.size, (const char *)parent->name.data);
    return false;
}

/* A new keyspace begins as the one that has its keys, so that they lose nothing unasked. Keys of
 * different databases may come from different keyspaces, and then the result must be the same. */
static bool read_new(const struct map_contents *map, const char *name,
                     const struct keyspace_texts *texts, struct keyspace_config *config,
                     struct buffer *problem) {
    struct keyspace_config identity = keyspace_config_default(), other;
    identity.name = bytes_of_text(name);
    if (!apply(&(struct keyspace_texts){.prefix = texts->prefix, .database = texts->database},
               &identity, problem))
        return false;
    if (!change_keyspace_may_add(&identity, problem))
        return false;
    struct key_scope scope = keyspace_scope(&identity);
    const struct keyspace_config *parent = find_planned_at(map, scope);
    if (!derive(parent, &identity, texts, config, problem))
        return false;
    for (uint8_t i = 0; scope.database == SCOPE_ALL_DATABASES && i < DATABASES_MAX; i++) {
        const struct keyspace_config *rival =
            find_planned_at(map, key_scope_of((struct key_name){scope.prefix, i}));
        if (key_scope_rank(keyspace_scope(rival)) > key_scope_rank(scope))
            continue;
        if (!derive(rival, &identity, texts, &other, problem))
            return false;
        if (keyspace_configs_are_equal(config, &other))
            continue;
        append_format(problem, "'%s' would take keys from two keyspaces (", name);
        map_describe_keyspace(parent, problem);
        text_append(problem, "; ");
        map_describe_keyspace(rival, problem);
        text_append(problem, "): give each setting in which they differ, or a `database`");
        return false;
    }
    return true;
}

bool change_keyspace_read(const struct map_contents *map, const char *name, char **settings,
                          int count, struct map_change *change, struct buffer *problem) {
    struct keyspace_texts texts = {0};
    for (int i = 0; i < count; i++) {
        if (!take_setting(settings[i], &texts, problem))
            return false;
    }
    const struct keyspace_config *present = find(map, name);
    if (present == NULL && texts.prefix == NULL &&
        (texts.database == NULL || strcmp(texts.database, "all") == 0))
        return refuse(
            problem, name,
            "' is no keyspace yet: say which keys it has, for instance prefix=cart: or database=1");
    if (present != NULL && texts.prefix != NULL &&
        !bytes_equal(present->prefix, bytes_of_text(texts.prefix)))
        return refuse(problem, texts.prefix, "': a keyspace keeps its prefix. Make another one");
    const struct keyspace_config *namesake = texts.name == NULL ? NULL : find(map, texts.name);
    if (namesake != NULL && namesake != present)
        return refuse(problem, texts.name, "' is the name of another keyspace");
    *change = (struct map_change){.kind = MAP_KEYSPACE};
    if (present == NULL)
        return read_new(map, name, &texts, &change->keyspace, problem);
    change->keyspace = *present;
    if (!apply(&texts, &change->keyspace, problem))
        return false;
    return change->keyspace.database == present->database ||
           refuse(problem, texts.database, "': a keyspace keeps its database. Make another one");
}

/* --- as a command ----------------------------------------------------------------------------- */

static bool is_one_of(const char *key, const char *list) {
    char word[32];
    (void)snprintf(word, sizeof word, " %s ", key);
    return strstr(list, word) != NULL;
}

static bool values_differ(const struct setting_row *row, const struct keyspace_config *left,
                          const struct keyspace_config *right) {
    struct buffer values[2] = {{0}};
    keyspace_append_value(&values[0], row, left);
    keyspace_append_value(&values[1], row, right);
    bool differ = !bytes_equal(buffer_bytes(&values[0]), buffer_bytes(&values[1]));
    buffer_deinit(&values[0]);
    buffer_deinit(&values[1]);
    return differ;
}

/* Another `n` resets the quorums, and `linearizable` sets or brings back several settings. */
static bool must_be_named(const struct setting_row *row, const struct keyspace_config *present,
                          const struct keyspace_config *wanted) {
    bool is_implied = is_one_of(row->key, " r w dw pr pw sloppy strict siblings ");
    if (is_implied && (present->linearizable || wanted->linearizable))
        return !wanted->linearizable;
    bool has_other_n =
        present->n != wanted->n || !centres_equal(&present->centres, &wanted->centres);
    if (strcmp(row->key, "name") == 0 && keyspace_compare(present, wanted) != 0)
        return false;
    return values_differ(row, present, wanted) || (has_other_n && is_one_of(row->key, " r w "));
}

static void append_word(struct buffer *to, struct buffer *word) {
    buffer_put_u8(word, 0);
    text_append(to, " ");
    append_shell_word(to, (const char *)word->data);
    buffer_clear(word);
}

void change_keyspace_append_command(const struct keyspace_config *present,
                                    const struct keyspace_config *wanted, struct buffer *to) {
    struct buffer word = {0};
    text_append(to, "dunlin cluster keyspace");
    buffer_append(&word, keyspace_compare(present, wanted) == 0 ? present->name : wanted->name);
    append_word(to, &word);
    for (const struct setting_row *row = KEYSPACE_TABLE.rows;
         row < KEYSPACE_TABLE.rows + KEYSPACE_TABLE.count; row++) {
        bool is_scope =
            keyspace_compare(present, wanted) != 0 &&
            (strcmp(row->key, "prefix") == 0 ||
             (strcmp(row->key, "database") == 0 && wanted->database != SCOPE_ALL_DATABASES));
        if (!is_scope && !must_be_named(row, present, wanted))
            continue;
        append_format(&word, "%s=", row->key);
        keyspace_append_value(&word, row, wanted);
        append_word(to, &word);
    }
    text_append(to, " --now --wait");
    buffer_deinit(&word);
}

/* --- for people ------------------------------------------------------------------------------- */

void change_keyspace_describe_changes(const struct map_contents *map, struct buffer *to) {
    for (uint32_t i = 0; i < map->next_keyspace_count; i++) {
        struct buffer now = {0}, next = {0};
        const struct keyspace_config *keyspace = &map->next_keyspaces[i];
        map_describe_keyspace(
            map_keyspace_at(map->keyspaces, map->keyspace_count, keyspace_scope(keyspace)), &now);
        map_describe_keyspace(keyspace, &next);
        if (!bytes_equal(buffer_bytes(&now), buffer_bytes(&next))) {
            text_append(to, "keyspace ");
            buffer_append(to, buffer_bytes(&next));
            text_append(to, "\n");
        }
        buffer_deinit(&now);
        buffer_deinit(&next);
    }
}

void change_keyspace_append_name(struct buffer *to, const struct keyspace_config *keyspace) {
    text_append(to, "keyspace ");
    text_append_quoted(to, keyspace->name, MAP_TEXT_MAX);
    if (keyspace->database != SCOPE_ALL_DATABASES) {
        text_append(to, " in database ");
        text_append_u64(to, keyspace->database - SCOPE_DATABASE_0);
    }
}

void change_keyspace_warn_of_one_copy(const struct keyspace_config *keyspace, uint32_t hosts,
                                      struct buffer *to) {
    if (keyspace->n > 1 || hosts < 2)
        return;
    change_keyspace_append_name(to, keyspace);
    text_append(to, " keeps one copy of each key, so one lost disk loses data. For more, run "
                    "`dunlin cluster keyspace ");
    text_append_quoted(to, keyspace->name, MAP_TEXT_MAX);
    text_append(to, hosts == 2 ? " n=2" : keyspace->linearizable ? " n=3" : " n=3 r=2 w=2");
    text_append(to, "` and commit\n");
}

static bool needs_all(const struct keyspace_config *keyspace) {
    return !keyspace->sloppy && keyspace->n > 1 &&
           (keyspace->w == keyspace->n || keyspace->r == keyspace->n);
}

static void warn_of_other_centres(const struct keyspace_config *before,
                                  const struct keyspace_config *next, struct buffer *to) {
    change_keyspace_append_name(to, next);
    text_append(to, next->centres.count == 0 ? " may be stored in any data centre from then on"
                                             : " will be stored in ");
    if (next->centres.count > 0)
        centres_append(to, &next->centres);
    text_append(to, ", but its keys were allowed only in ");
    centres_append(to, &before->centres);
    text_append(to, "\n");
}

/* The commit names a keyspace's data centres if other keyspaces would move it. */
static void warn_if_kept(const struct map_contents *now, const struct keyspace_config *next,
                         struct buffer *to) {
    if (next->centres.count == 0 || find_planned_at(now, keyspace_scope(next))->centres.count > 0)
        return;
    change_keyspace_append_name(to, next);
    text_append(to, " stays in its data centres, so its n becomes ");
    centres_append(to, &next->centres);
    text_append(to, "\n");
}

void change_keyspace_warn(const struct map_contents *now, const struct map_contents *then,
                          struct buffer *to) {
    uint32_t count;
    const struct keyspace_config *keyspaces = map_target_keyspaces(then, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct keyspace_config *next = &keyspaces[i];
        const struct keyspace_config *before =
            map_keyspace_at(now->keyspaces, now->keyspace_count, keyspace_scope(next));
        warn_if_kept(now, next, to);
        if (keyspace_spreads_further(before, next))
            warn_of_other_centres(before, next, to);
        if (keyspace_reads_see_all_writes(before) && !keyspace_reads_see_all_writes(next)) {
            change_keyspace_append_name(to, next);
            text_append(to, ": a read may miss the last write from then on, because r + w is not "
                            "more than n\n");
        }
        if (before->dw > 0 && next->dw == 0) {
            change_keyspace_append_name(to, next);
            text_append(to, ": a power loss can take acknowledged writes from then on\n");
        }
        if (!needs_all(before) && needs_all(next)) {
            change_keyspace_append_name(to, next);
            text_append(to, ": one node that is down will stop reads or writes of its keys\n");
        }
        if (before->n > 1 && next->n == 1) {
            change_keyspace_append_name(to, next);
            text_append(to, " keeps one copy of each key: what a disk loses is gone\n");
        }
        if (!before->linearizable && next->linearizable) {
            change_keyspace_append_name(to, next);
            text_append(to, " becomes linearizable: DSET and DDEL will be refused, a key with "
                            "siblings keeps the one that GET shows, and a key is served only while "
                            "most of its replicas are up\n");
        }
        if (before->linearizable && !next->linearizable) {
            change_keyspace_append_name(to, next);
            text_append(to, " will not be linearizable: WATCH will be refused, and a plain write "
                            "may replace a concurrent one. Below cluster version 14, locks are "
                            "safe no longer, and hashes and sets will be refused\n");
        }
    }
}
