/* A description: life u64, last damage u64, lost map u8, blocks bytes, partitions bytes, members
 *
 *     block       file number u64, offset u64
 *     partition   number varint, keyspaces u32
 *     member      digest u64, and as bytes: for each keyspace, the leaves that it lacks, as bytes
 */
#include "engine/node/repair/acceptance.h"

#include "engine/base/hash.h"
#include "engine/base/memory.h"
#include "engine/node/core/core.h"
#include "engine/node/repair/healing.h"
#include "engine/node/replica/replica.h"
#include "engine/store/store_unreadable.h"

/* --- what both sides compute ------------------------------------------------------------------ */

static uint32_t all_keyspaces(const struct node *node) {
    return (uint32_t)(((uint64_t)1 << node->keyspace_count) - 1);
}

/* The process, the meaning of its keyspaces' bits, and its losses that have no other name. */
static uint64_t life_of(const struct node *node) {
    uint64_t life = hash_mix(node->entropy, node->figures.tree_mismatches);
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace_config *config = &node->keyspaces[i].config;
        life = hash64_seeded(config->name, hash_mix(life, config->n));
    }
    return life;
}

/* A record's generation rises with each partition that it lists. Only of this node's other
 * directories is that news of a loss. */
static uint64_t digest_of(const struct node *node, uint32_t member) {
    const struct directories *known = &replica_incomplete(node)->directories;
    uint64_t id = node->member_ids[member];
    uint64_t digest = hash_mix(id, member_parting(node, member) == MEMBER_IS_LOST);
    uint32_t count;
    const struct directory *records = directories_of(known, id, &count);
    for (uint32_t i = 0; i < count; i++) {
        bool is_former = is_self(node, member) && records[i].id != known->own;
        digest = hash_mix(hash_mix(digest, records[i].id), is_former ? records[i].generation : 0);
    }
    return digest;
}

static struct bytes lacks_of(const struct node *node, uint32_t member, uint32_t keyspace) {
    return statement_leaves(&loss_peer_of(replica_loss(node), member)->latest.told,
                            keyspace_scope(&node->keyspaces[keyspace].config));
}

/* `status` shows an incomplete range as soon as it is hopeless. */
static uint32_t lost_in(const struct node *node, uint32_t partition) {
    struct keyspace_losses found = loss_of_member(node, node->self, (uint16_t)partition);
    return found.hopeless | found.lost;
}

/* --- describing ------------------------------------------------------------------------------- */

static void describe_blocks(const struct node *node, struct buffer *to, struct buffer *leaves) {
    for (uint32_t i = 0; i < store_unreadable_count(node->store); i++) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        if (!block.is_bad)
            continue;
        buffer_put_u64(to, block.range.file.number);
        buffer_put_u64(to, block.range.offset);
        leaf_ranges_add(leaves, leaf_range_of_entries(block.range.from, block.range.to));
    }
}

static void describe_partitions(const struct node *node, struct bytes bad, struct buffer *to) {
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        bool has_block = leaf_ranges_meet(bad, leaf_range_of_partition(i));
        uint32_t keyspaces = has_block ? all_keyspaces(node) : lost_in(node, i);
        if (keyspaces == 0)
            continue;
        buffer_put_varint(to, i);
        buffer_put_u32(to, keyspaces);
    }
}

static void put_part(struct buffer *to, struct buffer *part) {
    buffer_put_bytes(to, buffer_bytes(part));
    buffer_deinit(part);
    *part = (struct buffer){0};
}

void acceptance_describe(const struct node *node, struct buffer *to) {
    struct buffer part = {0}, bad = {0};
    struct store_damage damage = {0};
    uint64_t last_damage = 0;
    while (store_next_damage(node->store, last_damage, &damage))
        last_damage = damage.id;
    buffer_put_u64(to, life_of(node));
    buffer_put_u64(to, last_damage);
    buffer_put_u8(to, map_doubt_needs_operator(node));
    describe_blocks(node, &part, &bad);
    put_part(to, &part);
    describe_partitions(node, buffer_bytes(&bad), &part);
    put_part(to, &part);
    for (uint32_t member = 0; members_next(node, &member); member++) {
        buffer_put_u64(to, digest_of(node, member));
        for (uint32_t i = 0; i < node->keyspace_count; i++)
            buffer_put_bytes(&part, lacks_of(node, member, i));
        put_part(to, &part);
    }
    buffer_deinit(&bad);
}

/* --- reading ---------------------------------------------------------------------------------- */

bool acceptance_has_block(const struct acceptance *acceptance, const struct store_damage *block) {
    for (struct reader reader = reader_of(acceptance->blocks); reader.left > 0 && !reader.failed;) {
        uint64_t file = reader_u64(&reader), offset = reader_u64(&reader);
        if (file == block->file.number && offset == block->offset)
            return true;
    }
    return false;
}

static bool read_partitions(struct acceptance *acceptance, const struct node *node,
                            struct bytes partitions) {
    struct reader reader = reader_of(partitions);
    while (reader.left > 0 && !reader.failed) {
        uint64_t partition = reader_varint(&reader);
        if (partition >= node->config.partition_count)
            return false;
        acceptance->incomplete[partition] = reader_u32(&reader);
    }
    return !reader.failed;
}

/* The keyspaces in which the member lacks no more of the partition than it did then. */
static uint32_t keyspaces_as_before(const struct node *node, uint32_t member, uint32_t partition,
                                    struct bytes lacked) {
    struct reader reader = reader_of(lacked);
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        bool is = leaf_ranges_cover(reader_bytes(&reader), lacks_of(node, member, i),
                                    leaf_range_of_partition(partition));
        keyspaces |= (uint32_t)is << i;
    }
    return keyspaces;
}

static uint32_t keyspaces_on(const struct node *node, uint32_t member, uint32_t partition) {
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        uint32_t key_class = node->keyspaces[i].key_class;
        keyspaces |= (uint32_t)member_owns(node, (uint16_t)partition, key_class, member) << i;
    }
    return keyspaces;
}

static void check_member(struct acceptance *acceptance, const struct node *node, uint32_t member,
                         struct reader members) {
    uint64_t digest = digest_of(node, member);
    struct bytes lacked = {0};
    bool is_same = false;
    while (!is_same && members.left > 0 && !members.failed) {
        is_same = reader_u64(&members) == digest;
        lacked = reader_bytes(&members);
    }
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        uint32_t shared = acceptance->incomplete[i] == 0 ? 0 : keyspaces_on(node, member, i);
        if (shared != 0)
            acceptance->incomplete[i] &=
                ~shared | (is_same ? keyspaces_as_before(node, member, i, lacked) : 0);
    }
}

/* The keyspaces whose only copies the damage may have taken. */
static uint32_t only_copies_in(const struct node *node, const struct store_damage *damage) {
    uint32_t keyspaces = 0;
    for (uint32_t i = 0; i < node->config.partition_count; i++) {
        if (damage_meets_partition(damage, i))
            keyspaces |= loss_damaged_only_copies(node, (uint16_t)i);
    }
    return keyspaces;
}

/* Only copies are given up in the order of their damages. */
static void check_damages(struct acceptance *acceptance, const struct node *node, uint64_t last,
                          uint32_t keyspaces) {
    bool covers_earlier = true;
    for (struct store_damage damage = {0}; store_next_damage(node->store, damage.id, &damage);) {
        bool is_new = damage.id > last && !acceptance_has_block(acceptance, &damage);
        covers_earlier = covers_earlier && !is_new && !(only_copies_in(node, &damage) & ~keyspaces);
        acceptance->has_news |= is_new && !healing_can_heal(node, &damage);
        if (covers_earlier)
            acceptance->last_damage = damage.id;
        for (uint32_t i = 0; is_new && i < node->config.partition_count; i++) {
            if (damage_meets_partition(&damage, i))
                acceptance->incomplete[i] = 0;
        }
    }
}

static bool has_news(const struct acceptance *acceptance, const struct node *node) {
    bool has = map_doubt_needs_operator(node) && !acceptance->has_map;
    for (uint32_t i = 0; i < node->config.partition_count; i++)
        has |= (lost_in(node, i) & ~acceptance->incomplete[i]) != 0;
    for (uint32_t i = 0; i < store_unreadable_count(node->store); i++) {
        struct store_unreadable block = store_unreadable_at(node->store, i);
        has |= block.is_bad && !acceptance_has_block(acceptance, &block.range);
    }
    return has;
}

/* A block and the map concern all keyspaces. */
static void narrow(struct acceptance *acceptance, const struct node *node, uint32_t keyspaces) {
    if ((all_keyspaces(node) & ~keyspaces) == 0)
        return;
    acceptance->blocks = (struct bytes){0};
    acceptance->has_map = false;
    for (uint32_t i = 0; i < node->config.partition_count; i++)
        acceptance->incomplete[i] &= keyspaces;
}

bool acceptance_read(struct acceptance *acceptance, const struct node *node,
                     struct bytes description, uint32_t keyspaces) {
    struct reader reader = reader_of(description);
    bool is_own = reader_u64(&reader) == life_of(node);
    uint64_t last_damage = reader_u64(&reader);
    bool has_map = reader_u8(&reader) != 0;
    struct bytes blocks = reader_bytes(&reader), partitions = reader_bytes(&reader);
    *acceptance =
        (struct acceptance){.incomplete = memory_allocate_zeroed(node->config.partition_count,
                                                                 sizeof *acceptance->incomplete)};
    if (reader.failed || (is_own && !read_partitions(acceptance, node, partitions)))
        return false;
    if (is_own) {
        acceptance->blocks = blocks;
        acceptance->has_map = has_map;
        for (uint32_t member = 0; members_next(node, &member); member++)
            check_member(acceptance, node, member, reader);
        check_damages(acceptance, node, last_damage, keyspaces);
    }
    acceptance->has_news |= has_news(acceptance, node);
    narrow(acceptance, node, keyspaces);
    return true;
}

void acceptance_deinit(struct acceptance *acceptance) {
    memory_release(acceptance->incomplete);
}
