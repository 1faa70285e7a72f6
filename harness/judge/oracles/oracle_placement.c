/* Whether the copies of a key lie as far apart as the cluster allows: on distinct hosts always, and
 * on as many data centres and racks as there are. It counts names in the scenario, and asks nothing
 * of the ring. */
#include "harness/judge/oracles/oracle.h"

#include "harness/judge/truth/truth_notes.h"

/* Whether one accident can take both nodes. `level` 0: the same host; 1: the same rack; 2: the same
 * data centre. */
static bool are_together(const struct history *history, uint32_t one, uint32_t other,
                         uint32_t level) {
    const struct scenario_node *all = history->scenario->cluster.nodes;
    const struct scenario_node *left = &all[one], *right = &all[other];
    const char *left_host = left->host[0] != 0 ? left->host : left->name;
    const char *right_host = right->host[0] != 0 ? right->host : right->name;
    bool same_centre = strcmp(left->datacentre, right->datacentre) == 0;
    switch (level) {
    case 0:
        return strcmp(left_host, right_host) == 0;
    case 1:
        return same_centre &&
               strcmp(truth_rack_of(history, one), truth_rack_of(history, other)) == 0;
    default:
        return same_centre;
    }
}

/* How many hosts, racks or data centres these nodes stand in, up to `most`. */
static uint32_t count_places(const struct history *history, const uint16_t *nodes, uint32_t count,
                             uint32_t level, uint32_t most) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < count && places < most; i++) {
        bool is_new = true;
        for (uint32_t j = 0; is_new && j < i; j++)
            is_new = !are_together(history, nodes[i], nodes[j], level);
        places += is_new;
    }
    return places;
}

/* Those of the nodes that stand in this data centre. */
static uint32_t pick_inside(const struct history *history, struct bytes datacentre,
                            const uint16_t *nodes, uint32_t count, uint16_t *inside) {
    uint32_t found = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (bytes_equal(bytes_of_text(history->scenario->cluster.nodes[nodes[i]].datacentre),
                        datacentre))
            inside[found++] = nodes[i];
    }
    return found;
}

/* On how many places the copies can lie. Where the keyspace names data centres, each has a number
 * of its own. */
static uint32_t count_wanted(const struct history *history, const uint16_t *members,
                             uint32_t member_count, const struct keyspace_config *keyspace,
                             uint32_t level) {
    uint32_t wanted = 0;
    if (keyspace->centres.count == 0)
        return count_places(history, members, member_count, level, keyspace->n);
    for (uint32_t i = 0; i < keyspace->centres.count; i++) {
        const struct centre *centre = &keyspace->centres.list[i];
        uint16_t inside[SCENARIO_NODES_MAX];
        uint32_t count = pick_inside(history, centre->name, members, member_count, inside);
        wanted += count_places(history, inside, count, level, centre->n);
    }
    return wanted;
}

/* Places beyond the named ones go to the data centres that have the fewest. If they have reached as
 * many others as they could, this adds those. */
static void add_unnamed(const struct history *history, const uint16_t *members,
                        uint32_t member_count, const uint16_t *owners, uint32_t owner_count,
                        struct centres *placed) {
    struct centres all = *placed;
    uint32_t unnamed = 0;
    for (uint32_t i = 0; i < member_count; i++) {
        uint16_t inside[SCENARIO_NODES_MAX];
        struct bytes name = bytes_of_text(history->scenario->cluster.nodes[members[i]].datacentre);
        if (centres_n(placed, name) > 0 || pick_inside(history, name, members, i, inside) > 0)
            continue;
        unnamed++;
        uint8_t copies = (uint8_t)pick_inside(history, name, owners, owner_count, inside);
        if (copies > 0 && all.count < CENTRES_MAX)
            all.list[all.count++] = (struct centre){name, copies};
    }
    uint32_t reached = (uint32_t)all.count - placed->count;
    if (reached == unnamed || reached == owner_count - centres_total(placed))
        *placed = all;
}

/* The most copies that any keyspace names in each data centre. */
static struct centres find_named(const struct scenario_cluster *cluster) {
    struct centres all = {0};
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        const struct centres *named = &cluster->keyspaces[i].centres;
        for (const struct centre *centre = named->list; centre < named->list + named->count;
             centre++) {
            uint32_t at = 0;
            while (at < all.count && !bytes_equal(all.list[at].name, centre->name))
                at++;
            if (at < CENTRES_MAX && centre->n > all.list[at].n) {
                all.list[at] = *centre;
                all.count = at < all.count ? all.count : (uint8_t)(at + 1);
            }
        }
    }
    return all;
}

/* Where some keyspace names data centres, each place of the list belongs to one, and a plain n
 * takes the first places. So its copies can only be spread within their own data centres. */
static struct keyspace_config as_placed(const struct history *history,
                                        const struct scenario_cluster *cluster,
                                        const uint16_t *members, uint32_t member_count,
                                        const uint16_t *owners, uint32_t owner_count,
                                        const struct keyspace_config *keyspace) {
    struct keyspace_config placed = *keyspace;
    struct centres named = find_named(cluster);
    uint32_t most_named = centres_total(&named);
    if (keyspace->centres.count == 0)
        placed.centres = named;
    bool exceeds_named = placed.centres.count > 0 && owner_count > most_named;
    for (uint32_t i = 0; keyspace->centres.count == 0 && i < placed.centres.count; i++) {
        uint16_t inside[SCENARIO_NODES_MAX];
        struct centre *centre = &placed.centres.list[i];
        centre->n = (uint8_t)pick_inside(history, centre->name, owners, owner_count, inside);
    }
    if (exceeds_named && centres_total(&placed.centres) >= most_named)
        add_unnamed(history, members, member_count, owners, owner_count, &placed.centres);
    return centres_total(&placed.centres) == owner_count ? placed : *keyspace;
}

/* Each data centre has as many copies as the keyspace names for it, or as it has hosts. */
static void check_centres(struct history *history, uint32_t key, const uint16_t *owners,
                          uint32_t owner_count, const uint16_t *members, uint32_t member_count,
                          const struct centres *centres, struct instant now) {
    for (uint32_t i = 0; i < centres->count; i++) {
        const struct centre *centre = &centres->list[i];
        uint16_t inside[SCENARIO_NODES_MAX];
        uint32_t count = pick_inside(history, centre->name, members, member_count, inside);
        uint32_t wanted = count_places(history, inside, count, 0, centre->n);
        uint32_t copies = pick_inside(history, centre->name, owners, owner_count, inside);
        if (copies >= wanted)
            continue;
        struct buffer name = {0};
        history_key_text(history, key, &name);
        history_fail(history, VIOLATION(ORACLE_PLACEMENT, now, .key = named(key)),
                     "data centre %.*s has %u copies of %.*s, and is to have %u",
                     (int)centre->name.size, (const char *)centre->name.data, copies,
                     (int)name.size, (const char *)name.data, wanted);
        buffer_deinit(&name);
    }
}

void oracle_check_placement(struct history *history, uint32_t key, const uint16_t *owners,
                            uint32_t owner_count, const struct scenario_cluster *cluster,
                            struct instant now) {
    static const char *const LEVELS[] = {"hosts", "racks", "data centres"};
    uint16_t members[SCENARIO_NODES_MAX];
    uint32_t member_count = 0;
    for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++) {
        if (!node_set_has(history->strangers, i))
            members[member_count++] = (uint16_t)i;
    }
    struct buffer name = {0};
    history_full_key(history, key, &name);
    const struct keyspace_config *keyspace = scenario_keyspace_of(cluster, buffer_bytes(&name));
    buffer_clear(&name);
    history_key_text(history, key, &name);
    check_centres(history, key, owners, owner_count, members, member_count, &keyspace->centres,
                  now);
    struct keyspace_config placed =
        as_placed(history, cluster, members, member_count, owners, owner_count, keyspace);
    for (uint32_t level = 0; level < 3; level++) {
        uint32_t wanted =
            count_wanted(history, members, member_count, level == 0 ? keyspace : &placed, level);
        uint32_t used = count_places(history, owners, owner_count, level, owner_count);
        if (used == wanted)
            continue;
        history_fail(history, VIOLATION(ORACLE_PLACEMENT, now, .key = named(key)),
                     "the %u copies of %.*s lie on %u %s, and could lie on %u", owner_count,
                     (int)name.size, (const char *)name.data, used, LEVELS[level], wanted);
    }
    buffer_deinit(&name);
}

static bool allows(const struct keyspace_config *keyspace, struct bytes datacentre) {
    return keyspace->centres.count == 0 || centres_n(&keyspace->centres, datacentre) > 0;
}

void oracle_check_residency(struct history *history, const struct stored_value *stored,
                            struct instant now) {
    const struct scenario_node *node = &history->scenario->cluster.nodes[stored->node];
    struct bytes datacentre = bytes_of_text(node->datacentre);
    bool is_allowed = allows(stored->before, datacentre) || allows(stored->after, datacentre);
    for (uint32_t i = 0; !is_allowed && i < history->given.count; i++)
        is_allowed =
            allows(scenario_keyspace_of(history->given.items[i].cluster, stored->key), datacentre);
    if (is_allowed)
        return;
    struct bytes name = full_key_split(stored->key).name;
    history_fail(history,
                 VIOLATION(ORACLE_PLACEMENT, now, .node = named(stored->node),
                           .rule = "a value is stored outside its keyspace's data centres"),
                 "%s stores %s, of key %.*s, although keyspace %.*s has no replica in its data "
                 "centre",
                 node->name, stored->what, (int)name.size, (const char *)name.data,
                 (int)stored->after->name.size, (const char *)stored->after->name.data);
}
