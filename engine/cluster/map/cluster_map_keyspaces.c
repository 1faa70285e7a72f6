#include "engine/cluster/map/cluster_map_keyspaces.h"

#include "engine/base/text.h"
#include "engine/placement/key_places.h"

/* --- setting ---------------------------------------------------------------------------------- */

static void set_next(struct map_contents *draft, const struct keyspace_config *keyspace) {
    uint32_t count = draft->next_keyspace_count;
    uint8_t key_class =
        map_keyspace_at(draft->next_keyspaces, count, keyspace_scope(keyspace))->key_class;
    uint32_t at = 0;
    while (at < count && keyspace_compare(&draft->next_keyspaces[at], keyspace) != 0)
        at++;
    draft->next_keyspaces[at] = *keyspace;
    draft->next_keyspaces[at].key_class = key_class;
    draft->next_keyspace_count += at == count;
}

/* Whether the keyspace needs an entry of its own for one database. Each entry moves from one set of
 * promises to another, and a new prefix may take keys from that database's keyspace too. The entry
 * has the keyspace's name, and from then on changes with it. */
static bool needs_entry(const struct map_contents *draft, struct key_scope all,
                        enum scope_database database) {
    struct key_scope one = {all.prefix, database};
    const struct keyspace_config *next =
        map_keyspace_at(draft->next_keyspaces, draft->next_keyspace_count, one);
    const struct keyspace_config *whole =
        map_keyspace_at(draft->next_keyspaces, draft->next_keyspace_count, all);
    if (key_scope_compare(keyspace_scope(next), one) == 0)
        return bytes_equal(whole->prefix, all.prefix) && bytes_equal(next->name, whole->name);
    const struct keyspace_config *there =
        map_keyspace_at(draft->keyspaces, draft->keyspace_count, one);
    const struct keyspace_config *elsewhere =
        map_keyspace_at(draft->keyspaces, draft->keyspace_count, all);
    return there->key_class != elsewhere->key_class ||
           !keyspace_promises_are_equal(there, elsewhere);
}

void map_draft_begin_next_keyspaces(struct map_contents *draft) {
    if (draft->next_keyspace_count > 0)
        return;
    draft->next_keyspace_count = draft->keyspace_count;
    memcpy(draft->next_keyspaces, draft->keyspaces,
           draft->keyspace_count * sizeof *draft->keyspaces);
}

void map_draft_set_keyspace(struct map_contents *draft, const struct keyspace_config *keyspace) {
    map_draft_begin_next_keyspaces(draft);
    bool spans_databases = keyspace->database == SCOPE_ALL_DATABASES && keyspace->prefix.size > 0;
    struct keyspace_config entry = *keyspace;
    for (entry.database = SCOPE_DATABASE_0; entry.database < SCOPE_DATABASES_END;
         entry.database++) {
        /* One entry too many is enough for the map to be refused. */
        if (spans_databases && draft->next_keyspace_count <= MAP_KEYSPACES_MAX &&
            needs_entry(draft, keyspace_scope(keyspace), entry.database))
            set_next(draft, &entry);
    }
    set_next(draft, keyspace);
}

/* --- classes ---------------------------------------------------------------------------------- */

struct copy_places {
    uint16_t now, next;
};

static struct copy_places places_of(const struct map_contents *draft,
                                    const struct keyspace_config *next) {
    const struct keyspace_config *now =
        map_keyspace_at(draft->keyspaces, draft->keyspace_count, keyspace_scope(next));
    return (struct copy_places){key_places(now), key_places(next)};
}

static bool are_equal(struct copy_places left, struct copy_places right) {
    return left.now == right.now && left.next == right.next;
}

/* Whether all keys of each class still have the same owners. */
static bool classes_hold(const struct map_contents *draft) {
    struct copy_places classes[MAP_CLASSES_MAX] = {0};
    for (uint32_t i = 0; i < draft->next_keyspace_count; i++) {
        const struct keyspace_config *next = &draft->next_keyspaces[i];
        struct copy_places places = places_of(draft, next);
        struct copy_places *known = &classes[next->key_class];
        if (known->now != 0 && !are_equal(*known, places))
            return false;
        *known = places;
    }
    return true;
}

static bool file_anew(struct map_contents *draft) {
    struct copy_places classes[MAP_CLASSES_MAX];
    uint8_t count = 0, chosen[MAP_KEYSPACES_MAX];
    for (uint32_t i = 0; i < draft->next_keyspace_count; i++) {
        struct copy_places places = places_of(draft, &draft->next_keyspaces[i]);
        uint8_t at = 0;
        while (at < count && !are_equal(classes[at], places))
            at++;
        if (at == MAP_CLASSES_MAX)
            return false;
        classes[at] = places;
        count = at == count ? (uint8_t)(count + 1) : count;
        chosen[i] = at;
    }
    for (uint32_t i = 0; i < draft->next_keyspace_count; i++)
        draft->next_keyspaces[i].key_class = chosen[i];
    draft->filed = draft->version;
    return true;
}

/* --- settling --------------------------------------------------------------------------------- */

static bool any_promise_changes(const struct map_contents *draft) {
    for (uint32_t i = 0; i < draft->next_keyspace_count; i++) {
        const struct keyspace_config *next = &draft->next_keyspaces[i];
        if (!keyspace_promises_are_equal(
                map_keyspace_at(draft->keyspaces, draft->keyspace_count, keyspace_scope(next)),
                next))
            return true;
    }
    return false;
}

static void arrange(struct keyspace_config *keyspaces, uint32_t count) {
    for (uint32_t i = 1; i < count; i++) {
        struct keyspace_config keyspace = keyspaces[i];
        uint32_t at = i;
        for (; at > 0 && keyspace_compare(&keyspaces[at - 1], &keyspace) > 0; at--)
            keyspaces[at] = keyspaces[at - 1];
        keyspaces[at] = keyspace;
    }
}

void map_draft_take_next_keyspaces(struct map_contents *draft) {
    if (draft->next_keyspace_count == 0)
        return;
    memcpy(draft->keyspaces, draft->next_keyspaces,
           draft->next_keyspace_count * sizeof *draft->keyspaces);
    draft->keyspace_count = draft->next_keyspace_count;
    draft->next_keyspace_count = 0;
}

bool map_draft_settle_keyspaces(struct map_contents *draft, struct buffer *problem) {
    /* Too many are left to the rules of the map. */
    if (draft->next_keyspace_count == 0 || draft->next_keyspace_count > MAP_KEYSPACES_MAX)
        return true;
    arrange(draft->next_keyspaces, draft->next_keyspace_count);
    key_places_give(draft->next_keyspaces, draft->next_keyspace_count);
    if (!classes_hold(draft) && !file_anew(draft)) {
        text_append(problem, "keyspaces would have too many different n, before and after the "
                             "change: change some of them later");
        return false;
    }
    if (!any_promise_changes(draft))
        map_draft_take_next_keyspaces(draft);
    return true;
}
