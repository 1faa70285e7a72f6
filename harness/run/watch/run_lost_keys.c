/* A key whose only copy may be lost answers with an error until a client writes it or the operator
 * gives it up (docs/guarantees.md). Other replicas would answer "absent" or an older value, so its
 * reads must not go to them before that. */
#include "harness/run/watch/watchers.h"

#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "harness/judge/truth/truth_notes.h"

/* One of the keys whose only copy a running node may have lost. */
struct lost_key {
    bool exists;
    uint32_t key;
    uint64_t map; /* by which the node was last seen to be the key's only replica */
};

WATCHER_STATE(run_begin_lost_keys, lost_keys, run->scenario->cluster.node_count)

void run_forget_lost_key(struct run *run, uint32_t host) {
    run->lost_keys[host].exists = false;
}

static struct placement place_key(const struct run *run, const struct node *node, uint32_t key,
                                  struct buffer *text) {
    buffer_clear(text);
    history_full_key(run->history, key, text);
    return placement_of(node, buffer_bytes(text));
}

static bool is_quarantined(const struct node *node, const struct placement *place,
                           struct bytes key) {
    struct entry_key entry = {
        .space = ENTRY_DATA, .partition = place->partition, .leaf = place->leaf, .key = key};
    struct buffer name = {0};
    struct store_damage damage = {0};
    bool is_inside = false;
    entry_key_encode(&entry, &name);
    while (!is_inside && store_next_damage(node_store(node), damage.id, &damage))
        is_inside = bytes_compare(damage.from, buffer_bytes(&name)) < 0 &&
                    (damage.to.size == 0 || bytes_compare(buffer_bytes(&name), damage.to) <= 0);
    buffer_deinit(&name);
    return is_inside;
}

/* Once a move has begun, the next replicas may have got the key before the damage. */
void run_note_lost_keys(struct run *run, uint32_t host) {
    const struct node *node = run->nodes[host].node;
    struct lost_key *lost = &run->lost_keys[host];
    if (node_phase(node) != NODE_SERVING || node_map_version(node) < run->history->newest_map ||
        node->classes[KEYS_ALL].before != 1)
        return;
    struct buffer text = {0};
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        struct placement place = place_key(run, node, key, &text);
        /* One that has lost its layout may guess wrongly which keys are its own. */
        if (place.n != 1 || !place.self_is_owner ||
            !node_set_has(truth_replicas(run->history, key).was, host) ||
            !is_quarantined(node, &place, buffer_bytes(&text)))
            continue;
        *lost = (struct lost_key){.exists = true, .key = key, .map = node_map_version(node)};
        break;
    }
    buffer_deinit(&text);
}

/* A forced map and a member that is given up are the operator's word, too. */
void run_check_lost_keys(struct run *run, const struct watched_step *step) {
    uint32_t host = step->host;
    const struct node *node = run->nodes[host].node;
    struct lost_key *lost = &run->lost_keys[host];
    if (!lost->exists)
        return;
    lost->exists = !injector_node_gives_up(run->injector, host) &&
                   truth_follows_stores(&run->history->truth) &&
                   node_map_version(node) / MAP_FORCED_LEAP == lost->map / MAP_FORCED_LEAP &&
                   !node_set_has(truth_given_up(run->history), host) &&
                   !(run->roll != NULL && roll_has_lost(run->roll, host));
    if (!lost->exists || node_map_version(node) == lost->map)
        return;
    struct buffer text = {0};
    struct placement place = place_key(run, node, lost->key, &text);
    lost->map = node_map_version(node);
    if (place.replicas != 1 || !place.self_is_reader)
        history_fail(run->history,
                     VIOLATION(ORACLE_FALSE_ABSENCE, world_now(run->world), .key = named(lost->key),
                               .node = named(host)),
                     "%s may have lost the only copy of %.*s, and nobody gave it up, but by map "
                     "%llu other replicas answer for it",
                     run->scenario->cluster.nodes[host].name, (int)text.size,
                     (const char *)text.data, (unsigned long long)lost->map);
    buffer_deinit(&text);
}
