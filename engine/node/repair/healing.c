#include "engine/node/repair/healing.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "engine/data/node_record.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/peers/peers.h"
#include "engine/node/repair/repair.h"
#include "engine/node/replica/replica.h"
#include "engine/node/shape/shape.h"

enum { LOOK_EVERY_MILLISECONDS = 100, NOTE_KEY_MAX = 40 };

void healing_init(struct node *node) {
    node->repair->healing = (struct healing){.task.timer.kind = TASK_HEALING};
}

static void schedule(struct node *node, struct duration after) {
    scheduler_wake_at(&node->scheduler, &node->repair->healing.task, GROUP_ANTI_ENTROPY,
                      instant_after(node->now, after));
}

/* --- what a damage concerns ------------------------------------------------------------------- */

static bool meets_space(const struct store_damage *damage, enum entry_space space) {
    uint8_t prefix = (uint8_t)space;
    return damage_meets_prefix(damage, bytes_of(&prefix, 1));
}

/* The store's own keys hold the pages of tallies: one per row and partition. */
static bool meets_own_keys(const struct store_damage *damage) {
    static const uint8_t PREFIX[] = {0};
    return damage_meets_prefix(damage, bytes_of(PREFIX, sizeof PREFIX));
}

/* Tallies and index entries of any partition may be lost: all are counted and indexed anew. */
static bool meets_all_partitions(const struct store_damage *damage) {
    return meets_own_keys(damage) || meets_space(damage, ENTRY_GRAVE) ||
           meets_space(damage, ENTRY_DEADLINE);
}

/* The log's tallies end where the log does: there the trees say what is there. Without a manifest,
 * `dunlin store repair` replays logs that tables may already have counted. */
static bool spoils_trees(const struct store_damage *damage) {
    return damage->kind == STORE_DAMAGE_BLOCK || damage->kind == STORE_DAMAGE_TABLE ||
           damage->kind == STORE_DAMAGE_MANIFEST;
}

/* --- taking note ------------------------------------------------------------------------------ */

/* What was compared so far says nothing of what is lost since. */
static void restart_exchanges(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (is_self(node, member))
            continue;
        if (node->repair->partners[member]->exchange.phase != EXCHANGE_IDLE)
            exchange_fail(node, member);
        exchange_at(node, member)->is_suspended = false;
    }
}

/* A change of the nodes' files has no phase that could wait, as a move does (only_copy.h). */
static void report_given_up(struct node *node, const struct store_damage *damage) {
    char name[FILE_NAME_SIZE];
    struct buffer range = {0};
    file_name(damage->file, name);
    text_append(&range, name);
    text_append(&range, " at offset ");
    text_append_u64(&range, damage->offset);
    if (damage->to.size > 0) {
        text_append(&range, ", keys from ");
        text_append_quoted(&range, damage->from, NOTE_KEY_MAX);
        text_append(&range, " to ");
        text_append_quoted(&range, damage->to, NOTE_KEY_MAX);
    }
    narrate_bytes(node, NOTE_ERROR,
                  "gives up lost keys that had one replica until its file was changed; unless "
                  "others have fetched them, they will read as absent or older",
                  buffer_bytes(&range));
    buffer_deinit(&range);
}

/* Trees are read at the start. Without them, no recount can tell whether they claimed keys that
 * were missing. */
static bool may_have_taken_trees(const struct node *node, const struct store_damage *damage) {
    return damage->id <= node->repair->healing.before_map && meets_own_keys(damage);
}

static void take_damage(struct node *node, const struct store_damage *damage) {
    node->repair->healing.last_taken = damage->id;
    MARK(node, DAMAGE_NOTICED);
    bool all = meets_all_partitions(damage), gives_up = false;
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        bool meets = damage_meets_partition(damage, partition);
        if (meets || may_have_taken_trees(node, damage))
            replica_note_loss(node, meets ? LOSS_BAD_RANGE : LOSS_DAMAGED_TREES,
                              (int32_t)partition);
        if (spoils_trees(damage) && (meets || all))
            recount_want(node, partition);
        gives_up |= meets && former_layout_had_only_copy(node, (uint16_t)partition);
    }
    if (gives_up)
        report_given_up(node, damage);
    if (meets_space(damage, ENTRY_META)) {
        MARK(node, OWN_RECORDS_DAMAGED);
        identity_changed(node);
        replica_save_again(node);
        set_aside_save(node);
        shape_save_again(node);
    }
    if (meets_space(damage, ENTRY_HINT)) {
        MARK(node, HINTS_DAMAGED);
        hints_were_damaged(node);
        replica_note_loss(node, LOSS_DAMAGED_HINTS, TRUST_NO_PARTITION);
        narrate(node, NOTE_WARNING, "may have lost hints that it kept for others");
    }
}

/* The scan that found a mismatch may have met a corrupt block, which is about to be taken. */
static bool has_new_damage(const struct node *node, uint16_t partition) {
    struct store_damage damage = {.id = node->repair->healing.last_taken};
    while (store_next_damage(node->store, damage.id, &damage)) {
        if (spoils_trees(&damage) && damage_meets_partition(&damage, partition))
            return true;
    }
    return false;
}

/* What the node knows is given up first, so the log has that before any correction of the tree. One
 * wrong tree makes others likely. */
static void take_mismatch(struct node *node, uint16_t partition) {
    MARK(node, TREE_MISMATCH, .partition = partition);
    node->figures.tree_mismatches++;
    struct buffer which = {0};
    text_append(&which, "partition ");
    text_append_u64(&which, partition);
    narrate_bytes(node, NOTE_WARNING, "rebuilds a Merkle tree that does not match its data",
                  buffer_bytes(&which));
    buffer_deinit(&which);
    replica_note_loss(node, LOSS_WRONG_TREE, partition);
    (void)replica_save_records(node);
    recount_want(node, partition);
    if (replica_scrub(node)->left == 0)
        scrub_all(node);
}

void healing_note_new_actor(struct node *node) {
    struct store_damage damage = {0};
    while (store_next_damage(node->store, damage.id, &damage))
        node->repair->healing.actor_covers = damage.id;
}

/* It has met a member, and has that one's map. */
static bool has_confirmed_map(const struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member) && write_floor_is_heard(node, member))
            return true;
    }
    return false;
}

static bool meets_map(const struct store_damage *damage) {
    struct buffer key = {0};
    node_record_key(NODE_RECORD_MAP, &key);
    bool meets = damage_meets_prefix(damage, buffer_bytes(&key));
    buffer_deinit(&key);
    return meets;
}

void healing_note_map_read(struct node *node) {
    struct store_damage damage = {0};
    while (store_next_damage(node->store, damage.id, &damage)) {
        node->repair->healing.before_map = damage.id;
        if (meets_map(&damage))
            map_doubt_set(node, true);
    }
}

bool healing_is_looking(const struct node *node) {
    const struct healing *healing = &node->repair->healing;
    return healing->awaits_members || healing->has_news || replica_scrub(node)->mismatch != 0 ||
           replica_leftovers(node)->wait || healing->changes != store_damage_changes(node->store) ||
           (node->phase != NODE_RECOVERING && replica_loss(node)->has_news);
}

static void kick_exchanges(struct node *node) {
    for (uint32_t member = 0; members_next(node, &member); member++) {
        if (!is_self(node, member))
            exchange_kick(node, member);
    }
}

static bool has_work_left(const struct node *node) {
    struct store_damage damage;
    return replica_incomplete(node)->count > 0 || node->repair->losses.bad_blocks > 0 ||
           store_next_damage(node->store, 0, &damage);
}

static void look_at_losses(struct node *node) {
    losses_look(node);
    if (replica_loss(node)->withholds_report)
        schedule(node, duration_between(node->now, replica_loss(node)->reports_from));
    if (replica_incomplete(node)->count > 0 || replica_loss(node)->lacks_unsynced)
        kick_exchanges(node);
}

enum healing_find healing_look(struct node *node) {
    struct healing *healing = &node->repair->healing;
    if (healing->awaits_members && has_confirmed_map(node)) {
        healing->awaits_members = false;
        schedule(node, (struct duration){0});
    }
    if (replica_loss(node)->has_news) {
        look_at_losses(node);
        if (has_work_left(node))
            schedule(node, (struct duration){0});
    }
    uint16_t partition;
    if (scrub_take_mismatch(replica_scrub_to_change(node), &partition) &&
        !has_new_damage(node, partition)) {
        take_mismatch(node, partition);
        healing->has_news = true;
        return HEALING_FINDS_DOTS;
    }
    uint64_t changes = store_damage_changes(node->store);
    if (changes == healing->changes && healing->last_taken > 0 && !healing->has_news)
        return HEALING_FINDS_NOTHING;
    struct store_damage damage;
    if (store_next_damage(node->store, healing->last_taken, &damage)) {
        take_damage(node, &damage);
        healing->has_news = true;
        bool may_lack_dots = meets_space(&damage, ENTRY_DATA) && damage.id > healing->actor_covers;
        return may_lack_dots ? HEALING_FINDS_DOTS : HEALING_FINDS_DAMAGE;
    }
    /* Tombstone GC and expiry have passed over the keys that are given up now. */
    if (changes != healing->changes && only_copy_last_given_up(node) > 0) {
        gc_on_rescan_end(node);
        expiry_revisit_all(node);
    }
    healing->changes = changes;
    if (healing->has_news) {
        restart_exchanges(node);
        schedule(node, (struct duration){0});
    }
    healing->has_news = false;
    return HEALING_FINDS_NOTHING;
}

/* --- recounting ------------------------------------------------------------------------------- */

void healing_recount_all(struct node *node) {
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++)
        recount_want(node, partition);
    schedule(node, (struct duration){0});
}

void healing_resume_recount(struct node *node) {
    recount_distrust_digests(replica_recount_to_change(node));
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        if (conversion_is_due(node) || filing_was_left(node, partition))
            recount_want(node, partition);
        if (node->map > 1 && recount_is_due(node, (uint16_t)partition))
            leftovers_note(node, (uint16_t)partition, filing_has_progress(node));
    }
    MARK_IF(node, replica_recount(node)->left < node->config.partition_count, RECOUNT_RESUMED);
    healing_kick(node);
}

void healing_kick(struct node *node) {
    if (replica_recount(node)->left > 0)
        schedule(node, (struct duration){0});
}

/* What is counted anew can be compared with others again. */
static void go_on_recounting(struct node *node) {
    enum store_status status = recount_advance(node);
    if (status == STORE_NEED_BLOCK)
        return;
    if (replica_recount(node)->left == 0)
        kick_exchanges(node);
    schedule(node, status == STORE_OK ? (struct duration){0} : duration_of_milliseconds(10));
}

/* --- healed ----------------------------------------------------------------------------------- */

bool healing_can_heal(const struct node *node, const struct store_damage *damage) {
    bool single = node->classes[KEYS_ALL].before == 1;
    return !single || !meets_space(damage, ENTRY_DATA) ||
           damage->id <= only_copy_last_given_up(node);
}

uint64_t healing_count_beyond(const struct node *node) {
    uint64_t count = 0;
    for (struct store_damage damage = {0}; store_next_damage(node->store, damage.id, &damage);)
        count += !healing_can_heal(node, &damage);
    return count;
}

/* A node that has lost its map goes by its first one, and saves that. Only the quarantine still
 * says that members may have joined since, so it stays until the node has heard one. */
static bool may_hide_members(const struct node *node, const struct store_damage *damage) {
    if (damage->id > node->repair->healing.before_map || has_confirmed_map(node) ||
        damage->id <= only_copy_last_given_up(node))
        return false;
    return meets_map(damage);
}

static void await_members(struct node *node) {
    if (!node->repair->healing.awaits_members)
        narrate(node, NOTE_WARNING,
                "may have lost its cluster map: that part of its disk stays in quarantine until it "
                "has met another member, or is given up");
    node->repair->healing.awaits_members = true;
    module_wake(node, MODULE_DAMAGE);
}

/* True when everything is here again, if only in memory. */
static bool is_complete(struct node *node, const struct store_damage *damage) {
    if (damage->id > node->repair->healing.last_taken || node->identity.is_unsaved ||
        replica_has_unsaved_records(node) || shape_is_unsaved(node))
        return false;
    bool all = meets_all_partitions(damage) && spoils_trees(damage);
    for (uint32_t partition = 0; partition < node->config.partition_count; partition++) {
        bool meets = damage_meets_partition(damage, partition);
        const struct incomplete_range *range = &replica_incomplete(node)->of[partition];
        if ((meets || all) && recount_is_due(node, (uint16_t)partition))
            return false;
        if (meets && (trust_is_out_of_sync(replica_trust(node), (uint16_t)partition) ||
                      (range->open[INCOMPLETE_IN_QUARANTINE] & ~range->dormant) != 0))
            return false;
    }
    return true;
}

static void note_beyond_healing(struct node *node, const struct store_damage *damage) {
    MARK(node, DAMAGE_BEYOND_REPAIR);
    narrate(node, NOTE_ERROR,
            "cannot heal what the disk has lost of keys with one replica: those that may be lost "
            "answer with an error until they are written anew, or given up");
    node->repair->healing.beyond_last = damage->id;
}

/* Not before everything that was written for it is durable: a loss of power must not leave the
 * store without the entries, and without the knowledge that they are missing. What clients write
 * after that need not be, or a busy node would never heal. */
static bool is_durable(struct node *node) {
    struct healing *healing = &node->repair->healing;
    struct store_damage damage = {0};
    uint64_t complete = replica_trust(node)->generation;
    while (store_next_damage(node->store, damage.id, &damage)) {
        if (is_complete(node, &damage))
            complete = hash_mix(complete, damage.id);
    }
    if (complete != healing->complete) {
        healing->complete = complete;
        healing->complete_sequence = replica_last_sequence(node);
    }
    return store_durable(node->store) >= healing->complete_sequence;
}

static bool look_for_healed(struct node *node) {
    struct store_damage damage = {0};
    bool waits = false, beyond_waits = false, durable = is_durable(node);
    while (store_next_damage(node->store, damage.id, &damage)) {
        bool heals = healing_can_heal(node, &damage);
        bool hides_members = may_hide_members(node, &damage);
        if (hides_members)
            await_members(node);
        if (heals ? hides_members : damage.id <= node->repair->healing.beyond_last)
            continue;
        /* Those beyond healing are told of in their order. */
        bool ready = durable && is_complete(node, &damage) && (heals || !beyond_waits);
        waits |= !ready;
        beyond_waits |= !heals && !ready;
        if (ready && heals) {
            MARK(node, DAMAGE_REPAIRED, .key = damage.from, .value = damage.to);
            narrate(node, NOTE_INFO, "has healed what the disk had lost");
            store_heal(node->store, damage.id);
        } else if (ready) {
            note_beyond_healing(node, &damage);
        }
    }
    if (waits)
        store_want_durable(node->store, node->repair->healing.complete_sequence);
    return waits;
}

void healing_continue(struct node *node) {
    if (node->phase != NODE_SERVING)
        return;
    /* No news comes when a recount ends, or when a replica is within reach again. */
    bool has_bad_blocks = node->repair->losses.bad_blocks > 0;
    if (replica_recount(node)->left == 0 || has_bad_blocks)
        look_at_losses(node);
    if (replica_recount(node)->left > 0)
        go_on_recounting(node);
    else if (look_for_healed(node) || has_bad_blocks)
        schedule(node, duration_of_milliseconds(LOOK_EVERY_MILLISECONDS));
}

void healing_wake(struct node *node) {
    if (node->phase == NODE_SERVING && replica_recount(node)->phase == RECOUNT_COUNTING)
        healing_kick(node);
}
