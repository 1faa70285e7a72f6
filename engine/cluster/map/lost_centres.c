#include "engine/cluster/map/lost_centres.h"

#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/cluster/map/cluster_map_keyspaces.h"
#include "engine/cluster/map/cluster_map_rules.h"
#include "engine/placement/key_places.h"

static struct centres centres_left(const struct map_contents *draft,
                                   const struct keyspace_config *keyspace, struct bytes heir) {
    struct centres left = {0};
    for (uint32_t i = 0; i < keyspace->centres.count; i++) {
        if (map_hosts_in(draft, keyspace->centres.list[i].name) > 0)
            left.list[left.count++] = keyspace->centres.list[i];
    }
    uint32_t hosts = heir.size == 0 ? 0 : map_hosts_in(draft, heir);
    if (left.count == 0 && keyspace->centres.count > 0 && hosts > 0)
        left.list[left.count++] = (struct centre){heir, (uint8_t)min_u32(keyspace->n, hosts)};
    return left;
}

static bool complain(struct buffer *problem, const struct keyspace_config *keyspace) {
    text_append(problem, "keyspace ");
    text_append_quoted(problem, keyspace->name, MAP_NAME_MAX);
    text_append(problem, " would have no replica left. Name a data centre in which it begins "
                         "again, empty: --move-to NAME");
    return false;
}

/* A forced map cannot wait for a lower n or for a new host, so the refusal names other ways. */
static bool has_hosts(const struct map_contents *draft, const struct keyspace_config *keyspace,
                      const struct centres *left, struct buffer *problem) {
    for (const struct centre *centre = left->list; centre < left->list + left->count; centre++) {
        uint32_t hosts = map_hosts_in(draft, centre->name);
        if (centre->n <= hosts)
            continue;
        text_append(problem, "keyspace ");
        text_append_quoted(problem, keyspace->name, MAP_NAME_MAX);
        text_append(problem, ": ");
        centres_complain(problem, centre, hosts);
        text_append(problem, ". Start a lost node there again, if need be on an empty disk, and "
                             "leave its name out; or stop the rest of that data centre, and give "
                             "it up with --datacentre");
        return false;
    }
    return true;
}

/* Keyspaces of one class that name data centres name the same ones, and so stay together. Only a
 * plain n can part from them, and needs a class of its own then. False when none does. */
static bool keep_one_in_its_class(struct map_contents *draft) {
    const struct keyspace_config *all = draft->next_keyspaces;
    const struct keyspace_config *end = all + draft->next_keyspace_count;
    for (const struct keyspace_config *plain = all; plain < end; plain++) {
        for (const struct keyspace_config *named = all; named < end; named++) {
            if (plain->centres.count > 0 || named->centres.count == 0 ||
                plain->key_class != named->key_class || key_places(plain) == key_places(named))
                continue;
            struct keyspace_config keyspace = *plain;
            keyspace_config_shrink(&keyspace, &named->centres);
            map_draft_set_keyspace(draft, &keyspace);
            return true;
        }
    }
    return false;
}

/* The operator cannot change keyspaces first, so a lack of classes must not refuse the map. */
static bool settle(struct map_contents *draft, struct buffer *problem) {
    size_t before = problem->size;
    while (!map_draft_settle_keyspaces(draft, problem)) {
        if (!keep_one_in_its_class(draft))
            return false;
        problem->size = before;
    }
    return true;
}

bool lost_centres_drop(struct map_contents *draft, struct bytes heir, bool *has_dropped,
                       struct buffer *problem) {
    uint32_t count;
    /* An entry that setting a keyspace adds to the targets has the new replicas already. */
    const struct keyspace_config *targets = map_target_keyspaces(draft, &count);
    *has_dropped = false;
    for (uint32_t i = 0; i < count; i++) {
        struct keyspace_config keyspace = targets[i];
        struct centres left = centres_left(draft, &keyspace, heir);
        if (!has_hosts(draft, &keyspace, &left, problem))
            return false;
        if (centres_equal(&left, &keyspace.centres))
            continue;
        if (left.count == 0)
            return complain(problem, &keyspace);
        keyspace_config_shrink(&keyspace, &left);
        map_draft_set_keyspace(draft, &keyspace);
        *has_dropped = true;
    }
    return !*has_dropped || settle(draft, problem);
}
