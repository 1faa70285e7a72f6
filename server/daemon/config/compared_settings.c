#include "server/daemon/config/compared_settings.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "engine/node/core/setting_list.h"
#include "engine/node/peers/peer_proof.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <stdlib.h>

enum { PREFIX_SHOWN_MAX = 64 };

static const char *const NOT_COMPARED[] = {
    /* A node that joins takes these from the cluster. */
    "partitions", "vnodes", "placement",
    /* These follow the size of the machine, and what its operator looks into. */
    "limits.memory", "limits.clients", "limits.client_output", "limits.peer_output",
    "limits.disk_reserve", "limits.repair_rate", "store.memtable", "store.cache",
    "store.compaction_rate", "timing.scrub_interval", "timing.clock_bound", "limits.scrub_rate",
    "timing.set_aside_for", "limits.set_aside", "limits.hints", "log_level"};

static bool is_compared(const char *name) {
    for (size_t i = 0; i < sizeof NOT_COMPARED / sizeof NOT_COMPARED[0]; i++) {
        if (strcmp(name, NOT_COMPARED[i]) == 0)
            return false;
    }
    return true;
}

/* --- the tables ------------------------------------------------------------------------------- */

/* The number does not say whether a quorum is `local` or `each`. */
static void append_place(struct buffer *to, const char *key, const struct keyspace_config *config) {
    enum quorum_place place = strcmp(key, "r") == 0   ? config->r_place
                              : strcmp(key, "w") == 0 ? config->w_place
                                                      : QUORUM_ANYWHERE;
    text_append(to, place == QUORUM_LOCAL ? " (local)" : place == QUORUM_EACH ? " (each)" : "");
}

/* The rows that are texts name a file or a keyspace. */
static void add_table(struct buffer *list, const char *group, const struct setting_table *table,
                      const void *config) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct setting_row *row = &table->rows[i];
        char name[SETTING_LIST_TEXT_MAX];
        (void)snprintf(name, sizeof name, "%s%s", group, row->key);
        if (row->kind == SETTING_IS_TEXT || !is_compared(name))
            continue;
        /* The node adds the default that its cluster has. */
        if (strcmp(name, "scripts") == 0 && ((const struct node_config *)config)->omits_scripts)
            continue;
        struct buffer value = {0};
        setting_append_value(&value, row, config);
        if (table == &KEYSPACE_TABLE)
            append_place(&value, row->key, config);
        setting_list_add(list, name, buffer_bytes(&value));
        buffer_deinit(&value);
    }
}

static void add_keyspace(struct buffer *list, const struct keyspace_config *keyspace) {
    struct buffer group = {0};
    text_append(&group, SETTING_LIST_KEYSPACES);
    text_append_quoted(&group, keyspace->prefix, PREFIX_SHOWN_MAX);
    text_append(&group, "*");
    if (keyspace->database != SCOPE_ALL_DATABASES) {
        text_append(&group, "@");
        text_append_u64(&group, keyspace->database - SCOPE_DATABASE_0);
    }
    text_append(&group, "].");
    buffer_put_u8(&group, 0);
    /* Members of release 0.9 compare these values too. */
    struct keyspace_config old = keyspace_config_of_old_cluster(keyspace);
    add_table(list, (const char *)group.data, &KEYSPACE_TABLE, &old);
    buffer_deinit(&group);
}

/* --- users and secrets ------------------------------------------------------------------------ */

/* Which of two comes first changes nothing for those who log in. */
static void put_digests(struct buffer *to, const struct secrets *secrets) {
    const struct sha256 *digests = secrets->digests;
    bool swaps = secrets->count == 2 && memcmp(&digests[0], &digests[1], sizeof *digests) > 0;
    buffer_put_u32(to, secrets->count);
    for (uint32_t i = 0; i < secrets->count; i++)
        buffer_append(to, bytes_of(&digests[swaps ? 1 - i : i], sizeof *digests));
}

static void add_secrets(struct buffer *list, const char *name, struct bytes first,
                        struct bytes second, const struct secrets *keys) {
    static const char *const COUNTS[SECRETS_MAX + 1] = {"none", "one secret", "two secrets"};
    struct secrets secrets = {0};
    struct buffer digests = {0};
    secrets_add(&secrets, first);
    secrets_add(&secrets, second);
    put_digests(&digests, &secrets);
    CHECK(secrets.count <= SECRETS_MAX);
    setting_list_add_secret(list, name, bytes_of_text(COUNTS[secrets.count]),
                            buffer_bytes(&digests), secrets.count > 0 ? keys : &secrets);
    buffer_deinit(&digests);
}

static int compare_users(const void *left, const void *right) {
    return bytes_compare(((const struct user_config *)left)->name,
                         ((const struct user_config *)right)->name);
}

static int compare_patterns(const void *left, const void *right) {
    return bytes_compare(*(const struct bytes *)left, *(const struct bytes *)right);
}

static void put_user(struct buffer *to, const struct user_config *user) {
    struct bytes patterns[USER_PATTERNS_MAX];
    for (uint32_t i = 0; i < user->pattern_count; i++)
        patterns[i] = user->patterns[i];
    qsort(patterns, user->pattern_count, sizeof patterns[0], compare_patterns);
    buffer_put_bytes(to, user->name);
    put_digests(to, &user->passwords);
    buffer_put_u32(to, user->rights | user->denied_databases << DATABASES_MAX);
    buffer_put_u32(to, user->pattern_count);
    for (uint32_t i = 0; i < user->pattern_count; i++)
        buffer_put_bytes(to, patterns[i]);
}

/* The value has only their names. Their order in the file does not count. */
static void add_users(struct buffer *list, const struct node_config *config,
                      const struct secrets *keys) {
    if (config->user_count == 0) {
        setting_list_add(list, "users", bytes_of_text("none"));
        return;
    }
    struct user_config *users = memory_allocate(config->user_count * sizeof *users);
    memcpy(users, config->users, config->user_count * sizeof *users);
    qsort(users, config->user_count, sizeof *users, compare_users);
    struct buffer names = {0}, all = {0};
    for (uint32_t i = 0; i < config->user_count; i++) {
        text_append(&names, i > 0 ? " + " : "");
        buffer_append(&names, users[i].name);
        put_user(&all, &users[i]);
    }
    setting_list_add_secret(list, "users", buffer_bytes(&names), buffer_bytes(&all), keys);
    buffer_deinit(&names);
    buffer_deinit(&all);
    memory_release(users);
}

void compared_settings_append(struct buffer *list, const struct server_config *started,
                              const struct server_config *reloaded) {
    const struct node_config *node = &started->node, *now = &reloaded->node;
    const struct secrets keys = peer_proof_keys(now);
    add_users(list, now, &keys);
    add_secrets(list, "password", now->password, now->second_password, &keys);
    add_secrets(list, "peer_secret", now->peer_secret, now->second_peer_secret, &keys);
    setting_list_add(list, "tls", bytes_of_text(reloaded->tls.context != NULL ? "on" : "off"));
    if (reloaded->tls.context != NULL)
        add_table(list, "tls.", &TLS_TABLE, &reloaded->tls.settings);
    struct node_config general = *node;
    general.databases = now->databases;
    add_table(list, "", &GENERAL_TABLE, &general);
    add_table(list, "timing.", &TIMING_TABLE, node);
    add_table(list, "limits.", &LIMITS_TABLE, node);
    add_table(list, "store.", &STORE_TABLE, &node->store);
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        add_keyspace(list, &node->keyspaces[i]);
}
