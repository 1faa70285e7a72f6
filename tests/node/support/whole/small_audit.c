#include "tests/node/support/whole/small_cluster_parts.h"

#include "engine/base/hash.h"
#include "engine/data/entry_key.h"
#include "engine/node/replica/replica_state.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
/* cmocka wants these before it. */
#include <cmocka.h>

enum { WAITER = 1 /* of the kind NUMBER_NOBODY */, READS_MAX = 1000 };

/* The first entry after this key. Blocks are read meanwhile, and time does not pass. */
static enum store_status next_entry(struct small_cluster *cluster, uint32_t index,
                                    struct bytes after, struct store_entry *entry) {
    for (uint32_t reads = 0; reads < READS_MAX; reads++) {
        struct effects effects = {0};
        enum store_status status = store_scan(cluster->nodes[index].node->store, (struct bytes){0},
                                              after, after.size > 0, WAITER, entry, &effects);
        for (size_t i = 0; i < effects.count; i++) {
            if (effects.items[i].kind != EFFECT_NOTE)
                small_disk_perform(cluster, index, &effects.items[i]);
        }
        effects_deinit(&effects);
        if (status != STORE_NEED_BLOCK)
            return status;
        small_cluster_run_events(cluster, UINT32_MAX);
    }
    return STORE_NEED_BLOCK;
}

bool small_cluster_scan(struct small_cluster *cluster, uint32_t index, small_cluster_see see,
                        void *context) {
    struct buffer last = {0};
    struct store_entry entry;
    enum store_status status;
    while ((status = next_entry(cluster, index, buffer_bytes(&last), &entry)) == STORE_OK) {
        see(context, &entry);
        buffer_clear(&last);
        buffer_append(&last, entry.key);
    }
    buffer_deinit(&last);
    return status == STORE_ABSENT;
}

/* --- what the store holds --------------------------------------------------------------------- */

struct tombstone {
    uint64_t key; /* its hash */
    struct timestamp at;
    bool has_grave;
};

struct audit {
    const struct node *node;
    struct small_stock stock;
    struct tally_change *tallies; /* by number */
    int64_t (*subtotals)[STORE_SUBTOTALS]; /* by page */
    struct hints_of_member hints[SMALL_CLUSTER_NODES_MAX];
    LIST_OF(struct tombstone) tombstones;
    uint64_t graves_behind;  /* the reaper, which does not look back */
    uint64_t writes_unnoted; /* in hints, and older than the node believes the oldest to be */
    uint64_t unindexed;      /* cancels out if objects and the index of deadlines agree */
    struct object object;
};

static void see_object(struct audit *audit, struct bytes key) {
    struct placement place = placement_of(audit->node, key);
    struct tally_change *tally = &audit->tallies[tally_of(audit->node, &place)];
    struct timestamp deleted = reaper_newest_tombstone(&audit->object);
    tally->digest ^= object_digest(&audit->object, key);
    tally->count += object_live_count(&audit->object) > 0;
    audit->subtotals[tally_of(audit->node, &place) / STORE_TALLIES_PER_PAGE]
                    [full_key_split(key).database] += object_live_count(&audit->object) > 0;
    audit->stock.keys += object_live_count(&audit->object) > 0;
    if (expiry_due(&audit->object) != 0)
        audit->unindexed ^= hash64_seeded(key, expiry_due(&audit->object));
    if (deleted.value != 0)
        *LIST_ADD(&audit->tombstones) = (struct tombstone){.key = hash64(key), .at = deleted};
}

/* Graves come after all objects. */
static void see_grave(struct audit *audit, const struct entry_key *grave, struct bytes entry) {
    const struct reaper *reaper = &audit->node->replica->reaper;
    uint64_t key = hash64(grave->key);
    for (uint32_t i = 0; i < audit->tombstones.count; i++) {
        struct tombstone *tombstone = &audit->tombstones.items[i];
        tombstone->has_grave |= tombstone->key == key && tombstone->at.value <= grave->at;
    }
    audit->stock.graves++;
    bool is_behind = bytes_compare(entry, buffer_bytes(&reaper->walk.cursor)) <= 0;
    for (uint32_t i = 0; i < INDEX_VISITS_MAX; i++) {
        const struct index_visit *visit = &reaper->walk.visits[i];
        is_behind &= visit->state == VISIT_FREE || !bytes_equal(entry, buffer_bytes(&visit->name));
    }
    audit->graves_behind += is_behind;
}

static void see_hint(struct audit *audit, uint32_t member, const struct store_entry *entry) {
    struct timestamp oldest = audit->node->replica->hints.members[member].oldest;
    audit->stock.hints++;
    audit->hints[member].count++;
    audit->hints[member].bytes += entry->key.size + entry->value.size;
    for (uint32_t i = 0; i < audit->object.sibling_count; i++)
        audit->writes_unnoted += audit->object.siblings[i].at.value < oldest.value;
}

static void see_entry(void *context, const struct store_entry *entry) {
    struct audit *audit = context;
    struct entry_key key;
    if (!entry_key_decode(entry->key, &key) || key.space == ENTRY_META)
        return;
    if (key.space == ENTRY_DEADLINE) {
        audit->unindexed ^= hash64_seeded(key.key, key.at);
        assert_true(key.at >= audit->node->replica->expiry.first_due);
        return;
    }
    if (key.space == ENTRY_GRAVE) {
        see_grave(audit, &key, entry->key);
        return;
    }
    assert_true(object_decode(entry->value, &audit->object));
    if (key.space == ENTRY_DATA)
        see_object(audit, key.key);
    else if (member_of_id(audit->node, key.target) < SMALL_CLUSTER_NODES_MAX)
        see_hint(audit, member_of_id(audit->node, key.target), entry);
}

/* --- what the books say ----------------------------------------------------------------------- */

static void compare_trees(const struct audit *audit, uint32_t pages) {
    for (uint32_t page = 0; page < pages; page++) {
        const uint64_t *digests = store_tally_digests(audit->node->store, page);
        const int64_t *subtotals = store_subtotals(audit->node->store, page);
        if (subtotals != NULL)
            assert_memory_equal(subtotals, audit->subtotals[page], sizeof *audit->subtotals);
        for (uint32_t leaf = 0; leaf < STORE_TALLIES_PER_PAGE; leaf++) {
            uint32_t at = page * STORE_TALLIES_PER_PAGE + leaf;
            if ((digests == NULL ? 0 : digests[leaf]) != audit->tallies[at].digest ||
                store_tally_count(audit->node->store, at) != audit->tallies[at].count)
                fail_msg("leaf %u of tree %u does not sum up what lies there", leaf, page);
        }
    }
}

static void compare_hints_and_graves(const struct audit *audit) {
    const struct replica *replica = audit->node->replica;
    for (uint32_t member = 0; members_next(audit->node, &member); member++) {
        assert_int_equal(replica->hints.members[member].count, audit->hints[member].count);
        assert_int_equal(replica->hints.members[member].bytes, audit->hints[member].bytes);
    }
    assert_int_equal(audit->writes_unnoted, 0);
    assert_int_equal(audit->unindexed, 0);
    for (uint32_t i = 0; i < audit->tombstones.count; i++)
        assert_true(audit->tombstones.items[i].has_grave);
    if (replica->reaper.is_counted) {
        assert_int_equal(audit->graves_behind, 0);
        /* It counts twice what is dug twice: after a write that had to wait, or a damage. */
        assert_true(replica->reaper.graves >= audit->stock.graves);
    }
}

struct small_stock small_cluster_audit(struct small_cluster *cluster, uint32_t index) {
    const struct node *node = cluster->nodes[index].node;
    uint32_t pages = KEY_CLASSES * node->config.partition_count;
    small_cluster_run(cluster, (struct duration){0});
    uint64_t sequence = store_next_sequence(node->store);
    struct audit *audit = calloc(1, sizeof *audit);
    assert_non_null(audit);
    audit->node = node;
    audit->tallies = calloc((size_t)pages * STORE_TALLIES_PER_PAGE, sizeof *audit->tallies);
    audit->subtotals = calloc(pages, sizeof *audit->subtotals);
    assert_true(audit->tallies != NULL && audit->subtotals != NULL);
    assert_true(small_cluster_scan(cluster, index, see_entry, audit));
    /* The blocks that were read have let the node go on with something. */
    bool has_changed = store_next_sequence(node->store) != sequence;
    if (!has_changed && node->replica->recount.left == 0) {
        compare_trees(audit, pages);
        compare_hints_and_graves(audit);
    }
    struct small_stock stock = audit->stock;
    stock.tombstones = audit->tombstones.count;
    LIST_DEINIT(&audit->tombstones);
    free(audit->tallies);
    free(audit->subtotals);
    free(audit);
    return stock;
}
