#include "server/tools/backup/restore_needs.h"

#include "engine/base/min_max.h"
#include "engine/data/object/full_key.h"
#include "server/tools/backup/key_loader.h"

#include <inttypes.h>

struct needs {
    const struct backup_options *options;
    const struct map_contents *saved;
    const struct cluster_map *present;
    uint64_t databases, key_bytes, value_bytes;
    uint64_t misplaced_collections; /* in keyspaces that do not offer them */
};

static bool will_offer_collections(const struct needs *needs, struct key_scope key) {
    uint32_t count;
    const struct keyspace_config *keyspaces =
        map_target_keyspaces(cluster_map_contents(needs->present), &count);
    const struct keyspace_config *own = map_keyspace_at(keyspaces, count, key);
    const struct keyspace_config *saved =
        map_keyspace_at(needs->saved->keyspaces, needs->saved->keyspace_count, key);
    if (needs->options->keeps_keyspaces ||
        key_scope_rank(keyspace_scope(own)) > key_scope_rank(keyspace_scope(saved)))
        return key_loader_offers_collections(needs->present, own);
    return key_loader_offers_collections(needs->present, saved) ||
           (own->linearizable && !needs->options->weakens_keyspaces);
}

static void add_key(struct needs *needs, const struct backup_key *key) {
    struct key_name parts = full_key_split(key->key);
    needs->databases = max_u64(needs->databases, parts.database + 1U);
    needs->key_bytes = max_u64(needs->key_bytes, parts.name.size);
    for (uint32_t i = 0; i < key->value_count; i++)
        needs->value_bytes = max_u64(needs->value_bytes, key->values[i].size);
    needs->misplaced_collections +=
        key->type != VALUE_STRING && !will_offer_collections(needs, key_scope_of(parts));
}

static bool add_keys(struct needs *needs, struct backup_reader *reader) {
    struct transfer progress = transfer_begin("checked", TRANSFER_KEYS, 0);
    struct backup_key key;
    enum backup_step step;
    while ((step = backup_reader_next(reader, &key)) == BACKUP_KEY) {
        add_key(needs, &key);
        transfer_advance(&progress, 1);
    }
    transfer_end(&progress);
    backup_reader_rewind(reader);
    return step == BACKUP_END;
}

/* Each member has its own file, and any of them may coordinate a write. */
static bool all_allow(struct member_links *links, const char *parameter, const char *setting,
                      uint64_t needed) {
    for (struct member_link *link = links->items; link < links->items + links->count; link++) {
        uint64_t limit = link->is_absent ? needed : key_loader_ask_limit(&link->node, parameter);
        if (limit < needed)
            return transfer_say("the backup needs `%s` of at least %" PRIu64 " on every node, but "
                                "%s has %" PRIu64,
                                setting, needed, link->name, limit);
    }
    return true;
}

static bool are_met(const struct needs *needs, struct member_links *links) {
    bool fits = all_allow(links, "databases", "databases", needs->databases);
    fits &= all_allow(links, "key-bytes-max", "limits.key", needs->key_bytes);
    fits &= all_allow(links, "value-bytes-max", "limits.value", needs->value_bytes);
    if (needs->misplaced_collections > 0)
        fits = transfer_say("%" PRIu64 " hashes, sets or sorted sets " KEY_LOADER_COLLECTIONS_NEED,
                            needs->misplaced_collections);
    return fits || transfer_say("nothing was restored. --partial leaves out the keys that the "
                                "cluster cannot take, and names them");
}

bool restore_needs_are_met(const struct backup_options *options, const struct map_contents *saved,
                           struct backup_reader *reader) {
    struct member_links links;
    bool fits = DRIVE(member_links_open(tool, &links, &options->common.access));
    if (fits) {
        struct needs needs = {.options = options, .saved = saved, .present = links.client.map};
        fits = add_keys(&needs, reader) && DRIVE(member_links_connect_all(tool, &links)) &&
               are_met(&needs, &links);
    }
    member_links_close(&links);
    return fits;
}
