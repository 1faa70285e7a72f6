#include "server/daemon/config/config_changes.h"

#include "server/daemon/config/daemon_rows.h"
#include "server/text/quoting.h"
#include "server/yaml/config_file.h"

static const char *const RELOADED[] = {"log_level", "databases", "clients"};

static void name_if(bool differs, const char *group, const char *key, struct buffer *keys) {
    if (differs)
        append_format(keys, "%s%s%s", keys->size > 0 ? ", " : "", group, key);
}

static bool texts_differ(const char *left, const char *right) {
    return left == NULL || right == NULL ? left != right : strcmp(left, right) != 0;
}

static bool row_differs(const struct setting_row *row, const void *left, const void *right) {
    const void *one = (const char *)left + row->at, *other = (const char *)right + row->at;
    if (row->kind == SETTING_IS_TEXT)
        return !bytes_equal(*(const struct bytes *)one, *(const struct bytes *)other);
    return memcmp(one, other, row->size) != 0;
}

static void compare_table(const char *group, const struct setting_table *table, const void *left,
                          const void *right, struct buffer *keys) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct setting_row *row = &table->rows[i];
        bool is_reloaded = false;
        for (size_t j = 0; j < sizeof RELOADED / sizeof RELOADED[0]; j++)
            is_reloaded |= strcmp(row->key, RELOADED[j]) == 0;
        name_if(!is_reloaded && row_differs(row, left, right), group, row->key, keys);
    }
}

static bool members_differ(const struct node_config *left, const struct node_config *right) {
    bool differ = left->member_count != right->member_count;
    for (uint32_t i = 0; i < left->member_count && !differ; i++) {
        const struct member_config *one = &left->members[i], *other = &right->members[i];
        differ = !bytes_equal(one->name, other->name) ||
                 !bytes_equal(one->address, other->address) ||
                 !bytes_equal(one->client_address, other->client_address) ||
                 !bytes_equal(one->host, other->host) || !bytes_equal(one->rack, other->rack) ||
                 !bytes_equal(one->datacentre, other->datacentre) || one->weight != other->weight;
    }
    return differ;
}

/* By their texts, since `n`, `r` and `w` may be more than a number. */
static bool keyspaces_differ(const struct config_file *left, const struct config_file *right) {
    bool differ = left->keyspaces_count != right->keyspaces_count;
    for (uint32_t i = 0; i < left->keyspaces_count && !differ; i++) {
#define TEXT_DIFFERS(group, key, ...)                                                              \
    differ |= texts_differ(left->keyspaces[i].key, right->keyspaces[i].key);
        KEYSPACE_SETTINGS(TEXT_DIFFERS)
    }
    return differ;
}

void config_changes_append(const struct server_config *started, const struct server_config *now,
                           struct buffer *keys) {
    struct node_config wanted = now->node;
    const struct node_config *left = &started->node, *right = &wanted;
    if (started->map.size > 0) { /* a node that has joined takes these from the cluster */
        wanted.cluster = left->cluster;
        wanted.partition_count = left->partition_count;
    }
    name_if(!bytes_equal(left->cluster, right->cluster), "", "cluster", keys);
    for (const struct daemon_row *row = DAEMON_ROWS; row < DAEMON_ROWS + DAEMON_ROW_COUNT; row++)
        name_if((row->traits & DAEMON_RELOADED) == 0 && daemon_row_differs(row, started, now), "",
                row->setting.key, keys);
    bool lists_members = started->file->members_count > 0 || now->file->members_count > 0;
    name_if(lists_members && members_differ(left, right), "", "members", keys);
    name_if(keyspaces_differ(started->file, now->file), "", "keyspaces", keys);
    compare_table("", &GENERAL_TABLE, left, right, keys);
    compare_table("timing.", &TIMING_TABLE, left, right, keys);
    compare_table("limits.", &LIMITS_TABLE, left, right, keys);
    compare_table("store.", &STORE_TABLE, &left->store, &right->store, keys);
}
