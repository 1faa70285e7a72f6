#include "harness/explain/standing_watch.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"
#include "harness/run/run_report.h"

static void append_owners(const struct node *node, struct preference preference, uint32_t places,
                          struct buffer *to) {
    for (uint32_t i = 0; i < preference.owners; i++) {
        if ((places >> i & 1) == 0)
            continue;
        text_append(to, " ");
        buffer_append(to, node->members[preference.list[i]].name);
    }
}

/* Worked out here, because the node's own answer is what the story is to check. */
static bool is_in_quarantine(const struct node *node, uint16_t partition) {
    struct buffer first = {0}, end = {0};
    struct store_damage damage = {0};
    bool meets = false;
    entry_key_partition_prefix(partition, &first);
    entry_key_partition_prefix((uint16_t)(partition + 1), &end);
    while (!meets && store_next_damage(node->store, damage.id, &damage))
        meets = bytes_compare(damage.from, buffer_bytes(&end)) < 0 &&
                (damage.to.size == 0 || bytes_compare(damage.to, buffer_bytes(&first)) >= 0);
    buffer_deinit(&first);
    buffer_deinit(&end);
    return meets;
}

static const char *own_part(const struct node *node, uint16_t partition) {
    if (!member_owns(node, partition, KEYS_ANY, node->self))
        return "it is no replica";
    if (trust_is_out_of_sync(replica_trust(node), partition))
        return "it has yet to get it";
    if (trust_must_sync(replica_trust(node), partition))
        return "it has yet to compare it";
    return is_in_quarantine(node, partition) ? "its copy counts, though a part is in quarantine"
                                             : "its copy counts";
}

static void describe(const struct node *node, uint16_t partition, struct buffer *to) {
    const struct moving_list *moving = moving_list_of(&node->moving, partition, KEYS_ANY);
    struct preference preference = preference_of(node, partition, KEYS_ANY);
    append_format(to, "partition %u %s", partition, moving == NULL ? "belongs to" : "moves from");
    append_owners(node, preference, moving == NULL ? UINT32_MAX : moving->was, to);
    if (moving != NULL) {
        text_append(to, " to");
        append_owners(node, preference, moving->will, to);
        text_append(to, node->moving.phase == MOVING_JOINT ? " (joint)" : " (filling)");
    }
    append_format(to, "; %s", own_part(node, partition));
}

void standing_watch_look(struct standing_watch *watch, const struct node *node, struct fact like,
                         struct recording *recording) {
    uint64_t state = hash_mix(
        hash_mix(node->map, node->entropy),
        hash_mix(trust_count_to_sync(replica_trust(node)), store_damage_changes(node->store)));
    if (state == watch->states[like.host])
        return;
    watch->states[like.host] = state;
    struct buffer text = {0};
    for (uint16_t partition = 0; partition < node->config.partition_count; partition++) {
        uint64_t id = (uint64_t)like.host << 16 | partition;
        void *before = id_map_remove(&watch->sentences, id);
        bool begins = before == NULL && node->moving.phase == MOVING_NOT;
        if (begins && trust_is_out_of_sync(replica_trust(node), partition))
            continue;
        buffer_clear(&text);
        describe(node, partition, &text);
        void *now = (void *)(uintptr_t)(hash64(buffer_bytes(&text)) | 1);
        id_map_put(&watch->sentences, id, now);
        if (begins || now == before)
            continue;
        like.partition = partition + 1u;
        like.text = recording_text(recording, buffer_bytes(&text));
        recording_add(recording, &like);
    }
    buffer_deinit(&text);
}

void standing_watch_deinit(struct standing_watch *watch) {
    id_map_deinit(&watch->sentences);
}
