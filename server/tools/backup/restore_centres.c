#include "server/tools/backup/restore_centres.h"

#include "engine/base/text.h"
#include "server/plan/keyspace_strength.h"
#include "server/tools/backup/transfer.h"

/* The keyspaces of the backup and of the cluster. */
struct sides {
    const struct map_contents *saved;
    const struct keyspace_config *own;
    uint32_t own_count;
};

/* Whether keys with this prefix belong to both keyspaces, in some database. */
static bool meet_at(const struct sides *sides, const struct keyspace_config *saved,
                    const struct keyspace_config *own, struct bytes prefix) {
    for (uint8_t database = 0; database < DATABASES_MAX; database++) {
        struct key_scope keys = key_scope_of((struct key_name){prefix, database});
        if (map_keyspace_at(sides->saved->keyspaces, sides->saved->keyspace_count, keys) == saved &&
            map_keyspace_at(sides->own, sides->own_count, keys) == own)
            return true;
    }
    return false;
}

static bool takes_keys_elsewhere(const struct sides *sides, const struct keyspace_config *saved,
                                 const struct keyspace_config *own) {
    return keyspace_spreads_further(saved, own) &&
           (meet_at(sides, saved, own, saved->prefix) || meet_at(sides, saved, own, own->prefix));
}

static void tell(const struct keyspace_config *saved, const struct keyspace_config *own,
                 bool is_warning) {
    struct buffer text = {0};
    text_append(&text,
                is_warning ? "warning: the backup keeps keyspace " : "the backup keeps keyspace ");
    text_append_quoted(&text, saved->name, MAP_TEXT_MAX);
    text_append(&text, " in ");
    centres_append(&text, &saved->centres);
    text_append(&text, ", but the cluster's keyspace ");
    text_append_quoted(&text, own->name, MAP_TEXT_MAX);
    text_append(&text, " stores such keys in ");
    if (own->centres.count > 0)
        centres_append(&text, &own->centres);
    else
        text_append(&text, "any data centre");
    (void)transfer_say("%.*s", (int)text.size, (const char *)text.data);
    buffer_deinit(&text);
}

static bool check(const struct sides *sides, bool is_allowed) {
    bool stay = true;
    for (uint32_t i = 0; i < sides->saved->keyspace_count; i++) {
        const struct keyspace_config *saved = &sides->saved->keyspaces[i];
        for (uint32_t j = 0; j < sides->own_count; j++) {
            if (!takes_keys_elsewhere(sides, saved, &sides->own[j]))
                continue;
            tell(saved, &sides->own[j], is_allowed);
            stay = false;
        }
    }
    return stay || is_allowed;
}

bool restore_centres_are_allowed(const struct backup_options *options,
                                 const struct map_contents *saved, const struct map_contents *map) {
    struct sides sides = {.saved = saved};
    sides.own = map_target_keyspaces(map, &sides.own_count);
    return check(&sides, options->allows_other_centres) ||
           transfer_say("no key was restored. Change those keyspaces with `dunlin cluster "
                        "keyspace`, or let --weaken-keyspaces replace the ones that the backup "
                        "has. To store the keys there all the same, add --other-datacentres");
}
