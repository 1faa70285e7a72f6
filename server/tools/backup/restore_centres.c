#include "server/tools/backup/restore_centres.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_rules.h"
#include "server/plan/keyspace_strength.h"

#include <stdio.h>

/* --- data centres that the cluster lacks ------------------------------------------------------ */

static bool has_hosts(const struct map_contents *map, const struct centres *centres) {
    for (uint32_t i = 0; i < centres->count; i++) {
        if (map_hosts_in(map, centres->list[i].name) < centres->list[i].n)
            return false;
    }
    return true;
}

/* The quorums follow as they do for `dunlin cluster keyspace n=...`. */
static void take_replicas(struct keyspace_config *keyspace, const struct keyspace_config *own) {
    if (own->centres.count > 0) {
        keyspace_config_shrink(keyspace, &own->centres);
        return;
    }
    char n[4];
    struct setting_problem problem = {0};
    (void)snprintf(n, sizeof n, "%u", own->n);
    keyspace->home = (struct bytes){0};
    keyspace->dw = (uint8_t)min_u32(keyspace->dw, own->n);
    keyspace->pr = (uint8_t)min_u32(keyspace->pr, own->n);
    keyspace->pw = (uint8_t)min_u32(keyspace->pw, own->n);
    CHECK(keyspace_config_read(keyspace, &(struct keyspace_texts){.n = n}, &problem));
}

struct keyspace_config restore_centres_fit(const struct map_contents *map,
                                           const struct keyspace_config *saved,
                                           const struct keyspace_config *own, struct buffer *said) {
    struct keyspace_config keyspace = *saved;
    if (has_hosts(map, &saved->centres))
        return keyspace;
    take_replicas(&keyspace, own);
    text_append(said, "warning: the cluster lacks hosts for n ");
    centres_append(said, &saved->centres);
    text_append(said, " of keyspace ");
    text_append_quoted(said, saved->name, MAP_TEXT_MAX);
    text_append(said, ", which takes the n of the cluster's keyspace ");
    text_append_quoted(said, own->name, MAP_TEXT_MAX);
    text_append(said, "\n");
    return keyspace;
}

/* --- keys that would leave their data centres ------------------------------------------------- */

bool restore_keyspaces_meet(const struct map_contents *saved, const struct keyspace_config *from,
                            const struct map_contents *map, const struct keyspace_config *to) {
    uint32_t count;
    const struct keyspace_config *own = map_target_keyspaces(map, &count);
    struct bytes prefix = from->prefix.size > to->prefix.size ? from->prefix : to->prefix;
    for (uint32_t database = 0; database < DATABASES_MAX; database++) {
        struct key_scope keys = key_scope_of((struct key_name){prefix, (uint8_t)database});
        if (map_keyspace_at(saved->keyspaces, saved->keyspace_count, keys) == from &&
            map_keyspace_at(own, count, keys) == to)
            return true;
    }
    return false;
}

static void tell(const struct keyspace_config *saved, const struct keyspace_config *own,
                 bool is_warning, struct buffer *said) {
    text_append(said,
                is_warning ? "warning: the backup keeps keyspace " : "the backup keeps keyspace ");
    text_append_quoted(said, saved->name, MAP_TEXT_MAX);
    text_append(said, " in ");
    centres_append(said, &saved->centres);
    text_append(said, ", but the cluster's keyspace ");
    text_append_quoted(said, own->name, MAP_TEXT_MAX);
    text_append(said, " stores such keys in ");
    if (own->centres.count > 0)
        centres_append(said, &own->centres);
    else
        text_append(said, "any data centre");
    text_append(said, "\n");
}

bool restore_centres_are_allowed(const struct map_contents *saved, const struct map_contents *map,
                                 bool is_allowed, struct buffer *said) {
    uint32_t count;
    const struct keyspace_config *own = map_target_keyspaces(map, &count);
    bool stay = true;
    for (uint32_t i = 0; i < saved->keyspace_count; i++) {
        const struct keyspace_config *from = &saved->keyspaces[i];
        for (uint32_t j = 0; j < count; j++) {
            if (!keyspace_spreads_further(from, &own[j]) ||
                !restore_keyspaces_meet(saved, from, map, &own[j]))
                continue;
            tell(from, &own[j], is_allowed, said);
            stay = false;
        }
    }
    return stay || is_allowed;
}
