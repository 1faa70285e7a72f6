#include "harness/faults/backup_copy.h"

#include "engine/data/backup_merge.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/node_record.h"
#include "engine/data/object/body.h"
#include "engine/data/object/update.h"
#include "engine/data/slot.h"
#include "engine/node/replica/loss/only_copy.h"
#include "engine/store/store.h"
#include "harness/judge/oracles/oracle.h"
#include "harness/judge/oracles/oracle_backup_risk.h"
#include "harness/judge/oracles/oracle_commands.h"
#include "harness/judge/oracles/oracle_updates.h"
#include "harness/judge/record/written_value.h"
#include "harness/judge/truth/truth_notes.h"

/* A checkpoint as a store. What it writes goes nowhere. */
struct opened {
    const struct copied_checkpoint *checkpoint;
    struct store *store;
    struct effects effects;
    struct timestamp *known; /* by tree */
    bool has_quarantine;
};

struct judging {
    const struct map_contents *map;
    struct opened *opened;
    uint32_t count;
    struct arena values; /* of the key that is being merged */
    struct buffer key, entry;
    struct backup_merge merge;
    struct id_set live;
    const struct opened *last; /* that was read */
    struct node_set salvaged;  /* whose checkpoints have the present key in quarantine */
    struct node_set absent;    /* members of which the backup has no checkpoint */
};

void backup_copy_deinit(struct backup_copy *copy) {
    for (uint32_t i = 0; i < copy->checkpoints.count; i++) {
        struct copied_checkpoint *checkpoint = &copy->checkpoints.items[i];
        for (uint32_t j = 0; j < checkpoint->contents.count; j++)
            buffer_deinit(&checkpoint->contents.items[j]);
        LIST_DEINIT(&checkpoint->contents);
        LIST_DEINIT(&checkpoint->files);
        buffer_deinit(&checkpoint->knowledge);
    }
    LIST_DEINIT(&copy->checkpoints);
}

/* --- a store in memory ------------------------------------------------------------------------ */

static struct disk_done perform(const struct copied_checkpoint *checkpoint,
                                const struct effect *effect) {
    struct disk_done done = {.ticket = effect->ticket};
    if (effect->kind == EFFECT_LIST) {
        done.files = checkpoint->files.items;
        done.file_count = checkpoint->files.count;
    }
    for (uint32_t i = 0; effect->kind == EFFECT_READ && i < checkpoint->files.count; i++) {
        struct bytes all = buffer_bytes(&checkpoint->contents.items[i]);
        if (!file_equal(checkpoint->files.items[i].file, effect->file) || effect->offset > all.size)
            continue;
        uint64_t left = all.size - effect->offset;
        done.bytes = bytes_slice(all, effect->offset, effect->size < left ? effect->size : left);
    }
    return done;
}

/* Completions append further effects, so this goes on until the store asks for nothing. */
static void perform_all(struct opened *opened) {
    uint64_t waiter;
    for (size_t i = 0; i < opened->effects.count; i++) {
        struct disk_done done = perform(opened->checkpoint, &opened->effects.items[i]);
        if (done.ticket != 0)
            (void)store_on_disk(opened->store, &done, (struct instant){0}, &opened->effects);
    }
    effects_clear(&opened->effects);
    while (store_next_ready(opened->store, &waiter))
        continue;
}

static bool open_checkpoint(struct opened *opened, uint32_t trees) {
    struct store_config config = store_config_default();
    struct store_damage damage;
    config.tally_count = trees * STORE_TALLIES_PER_PAGE;
    config.salvages = true;
    opened->store = store_create(&config);
    opened->known = memory_allocate_zeroed(trees, sizeof *opened->known);
    store_start(opened->store, (struct instant){0}, &opened->effects);
    perform_all(opened);
    while (store_phase(opened->store) == STORE_PHASE_RECOVERING &&
           store_deadline(opened->store).nanoseconds != INSTANT_NEVER.nanoseconds) {
        store_pump(opened->store, store_deadline(opened->store), &opened->effects);
        perform_all(opened);
    }
    if (store_phase(opened->store) != STORE_PHASE_SERVING)
        return false;
    opened->has_quarantine = store_next_damage(opened->store, 0, &damage);
    return opened->has_quarantine ||
           backup_knowledge_decode(buffer_bytes(&opened->checkpoint->knowledge), opened->known,
                                   trees);
}

static void close_checkpoint(struct opened *opened) {
    store_destroy(opened->store);
    effects_deinit(&opened->effects);
    memory_release(opened->known);
}

bool backup_copy_has_quarantine(const struct backup_copy *copy,
                                const struct copied_checkpoint *checkpoint) {
    struct opened opened = {.checkpoint = checkpoint};
    (void)open_checkpoint(&opened,
                          MAP_CLASSES_MAX * cluster_map_contents(copy->map)->partition_count);
    close_checkpoint(&opened);
    return opened.has_quarantine;
}

/* --- keys ------------------------------------------------------------------------------------- */

static bool merge_entry(struct judging *judging, struct opened *opened,
                        const struct entry_key *entry, struct timestamp known) {
    struct bytes value = {0};
    enum store_status status;
    buffer_clear(&judging->entry);
    entry_key_encode(entry, &judging->entry);
    /* A store that waits without asking for anything has met a damaged block. */
    while ((status = store_get(opened->store, buffer_bytes(&judging->entry), 1, &value,
                               &opened->effects)) == STORE_NEED_BLOCK &&
           opened->effects.count > 0)
        perform_all(opened);
    bool is_salvaged = status == STORE_CORRUPT && opened->has_quarantine;
    if (is_salvaged)
        node_set_add(&judging->salvaged, opened->checkpoint->node);
    if (status == STORE_ABSENT)
        value = (struct bytes){0};
    else if (status != STORE_OK && !is_salvaged)
        return false;
    return backup_merge_add(&judging->merge, arena_copy(&judging->values, value), known);
}

/* The tool takes no knowledge from a Merkle leaf that claims other keys than the store has. */
static bool leaf_is_wrong(struct judging *judging, struct opened *opened,
                          const struct entry_key *place) {
    uint64_t claimed = 0, held = 0;
    for (uint32_t i = 0; i < MAP_CLASSES_MAX; i++) {
        uint32_t tree = i * judging->map->partition_count + place->partition;
        const uint64_t *digests = store_tally_digests(opened->store, tree);
        claimed ^= digests == NULL ? 0 : digests[place->leaf];
    }
    buffer_clear(&judging->entry);
    entry_key_leaf_prefix(place->partition, place->leaf, &judging->entry);
    struct store_range range = {.prefix = buffer_bytes(&judging->entry)};
    struct store_cursor *cursor = store_cursor_open(opened->store, &range, NULL);
    for (;;) {
        struct store_entry entry;
        struct entry_key name;
        struct object object;
        enum store_status status = store_cursor_next(cursor, 1, &entry, &opened->effects);
        if (status == STORE_NEED_BLOCK && opened->effects.count > 0)
            perform_all(opened);
        else if (status == STORE_OK && entry_key_decode(entry.key, &name) &&
                 object_decode(entry.value, &object))
            held ^= object_digest(&object, name.key);
        else
            break;
    }
    store_cursor_close(cursor);
    return claimed != held;
}

static bool merge_key(struct judging *judging, struct bytes key) {
    const struct map_contents *map = judging->map;
    uint16_t partition = partition_of_slot(slot_of_key(key), map->partition_count);
    uint32_t key_class = map_class_of(map, key);
    bool is_sound = true;
    judging->salvaged = (struct node_set){0};
    arena_clear(&judging->values);
    backup_merge_begin(&judging->merge);
    for (uint32_t i = 0; is_sound && i < judging->count; i++) {
        struct opened *opened = &judging->opened[i];
        judging->last = opened;
        struct entry_key entry = {.space = ENTRY_DATA,
                                  .partition = partition,
                                  .leaf = merkle_leaf_of_key(key),
                                  .key = key};
        struct timestamp known = opened->known[key_class * map->partition_count + partition];
        if (known.value != 0 && leaf_is_wrong(judging, opened, &entry))
            known = (struct timestamp){0};
        is_sound = merge_entry(judging, opened, &entry, known);
        entry.space = ENTRY_HINT;
        for (uint32_t member = 0; is_sound && member < map->member_count; member++) {
            entry.target = map->members[member].id;
            is_sound = merge_entry(judging, opened, &entry, (struct timestamp){0});
        }
    }
    backup_merge_end(&judging->merge);
    return is_sound;
}

static void take_live(struct judging *judging, struct history *history, uint32_t key,
                      struct instant now) {
    const struct object *object = &judging->merge.object;
    judging->live.count = 0;
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        bool is_shed = (sibling->flags & SIBLING_SHED) != 0;
        uint32_t id = is_shed ? generations_shed_write(history, key, sibling->dot) : 0;
        if ((sibling->flags & SIBLING_TOMBSTONE) != 0 ||
            body_of(sibling->body).type == BODY_COUNTER ||
            (!is_shed && is_plain_counter(history, key, written_value_within(sibling->value))))
            continue;
        if ((id != 0 || history_decode(history, written_value_within(sibling->value), key, &id)) &&
            id < history->write_count && history->writes[id].outcome != WRITE_NOT_WRITTEN)
            (void)id_set_add(&judging->live, id);
        else
            history_saw_phantom(history, key, sibling->value, now);
    }
}

/* Harm to disks has taken as many copies as a write needs, perhaps before their nodes have noticed.
 * The tool calls such a backup damaged. Or it has taken those that other faults had left, and the
 * cluster has lost the write too. */
static bool is_damaged(const struct judging *judging, const struct history *history, uint32_t key,
                       struct span span) {
    const struct map_contents *map = judging->map;
    struct node_set harmed = {0};
    for (uint32_t node = 0; node_set_next(judging->salvaged, &node); node++) {
        if (truth_disk_was_harmed(history, node))
            node_set_add(&harmed, node);
    }
    uint32_t lost = node_set_count(harmed);
    return lost >= judging->count ||
           lost >= map_keyspace_of(map->keyspaces, map->keyspace_count, buffer_bytes(&judging->key))
                       ->w ||
           (lost > 0 && truth_have_last_copies(history, key, harmed, span));
}

/* By what the backup holds, and not by what its command says. */
static struct node_set find_absent(const struct backup_copy *copy, const struct history *history) {
    const struct map_contents *map = cluster_map_contents(copy->map);
    struct node_set absent = {0};
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (!map_member_is_absent(&map->members[i]))
            node_set_add(&absent, truth_node_of(history, map->members[i].id));
    }
    for (uint32_t i = 0; i < copy->checkpoints.count; i++)
        node_set_put(&absent, copy->checkpoints.items[i].node, false);
    return absent;
}

/* Faulty nodes have lost the maps that name those who joined. */
static bool has_forgotten_members(const struct judging *judging, const struct history *history,
                                  struct span span) {
    const struct scenario_cluster *cluster = &history->scenario->cluster;
    uint32_t started = 0;
    for (uint32_t i = 0; i < judging->map->member_count; i++)
        started += !map_member_is_absent(&judging->map->members[i]);
    return cluster->node_count > cluster->founder_count && started <= cluster->founder_count &&
           truth_had_old_map(history, node_set_first(cluster->founder_count), UINT64_MAX, span);
}

/* The backup promises nothing of a partition that it marks, and oracle_backup_risk.h checks that it
 * has cause. Whether it is right about the others, the oracles decide by what clients were told. */
static bool is_promised(const struct judging *judging, const struct backup_copy *copy,
                        const struct history *history, uint32_t key, struct span span) {
    const struct map_contents *map = judging->map;
    struct bytes text = buffer_bytes(&judging->key);
    if (has_forgotten_members(judging, history, span))
        return false;
    if (node_set_is_empty(judging->absent))
        return true;
    return (copy->marked == NULL ||
            !copy->marked[partition_of_slot(slot_of_key(text), map->partition_count)]) &&
           !truth_backup_cannot_know(history, key,
                                     map_keyspace_of(map->keyspaces, map->keyspace_count, text),
                                     node_set_count(judging->absent), span);
}

static struct shown shown_by(const struct judging *judging, const struct history *history,
                             uint32_t key) {
    struct key_state state = key_state_of(&judging->merge.object, (struct wall_time){0}, false);
    struct shown shown = {0};
    if (state.exists)
        (void)shown_of_value(history, key, written_value_within(key_state_value(&state)), &shown);
    return shown;
}

static bool merge_all(struct judging *judging, const struct backup_copy *copy,
                      struct history *history, struct instant now, bool judges) {
    struct span span = {copy->began.nanoseconds, now.nanoseconds};
    for (uint32_t key = 0; key < history->key_count; key++) {
        if (!history_was_written(history, key))
            continue;
        buffer_clear(&judging->key);
        history_full_key(history, key, &judging->key);
        if (!merge_key(judging, buffer_bytes(&judging->key)))
            return false;
        if (!judges || history_excuses(history, EXCUSE_BACKUP_DAMAGED,
                                       is_damaged(judging, history, key, span)))
            continue;
        take_live(judging, history, key, now);
        if (history_excuses(history, EXCUSE_BACKUP_WITHOUT_MEMBERS,
                            !is_promised(judging, copy, history, key, span)))
            continue;
        oracle_check_backup(history, key, &judging->live, copy->began, now);
        oracle_check_backed_up_updates(history, key, &judging->merge.object, copy->began, now);
        oracle_check_backed_up_counter(history, key, shown_by(judging, history, key), copy->began,
                                       now);
    }
    return true;
}

/* The tool calls a backup damaged if each checkpoint has the cluster map in quarantine. That
 * excuses it only if the cluster does have a newer map. */
static bool lacks_members(const struct judging *judging, const struct history *history) {
    struct buffer key = {0};
    bool lacks = history->newest_map > judging->map->version;
    node_record_key(NODE_RECORD_MAP, &key);
    for (uint32_t i = 0; lacks && i < judging->count; i++) {
        struct store_damage damage = {0};
        lacks = false;
        while (store_next_damage(judging->opened[i].store, damage.id, &damage))
            lacks |= damage_meets_prefix(&damage, buffer_bytes(&key));
    }
    buffer_deinit(&key);
    return lacks;
}

static void blame_unreadable(struct history *history, uint32_t node, struct instant now) {
    if (!truth_disk_was_harmed(history, node))
        history_fail(history, VIOLATION(ORACLE_LOST_WRITES, now, .node = named(node)),
                     "the backup of %s cannot be read, although its disk has damaged nothing",
                     history->scenario->cluster.nodes[node].name);
}

bool backup_copy_judge(const struct backup_copy *copy, struct history *history,
                       struct instant now) {
    struct judging *judging = memory_allocate_zeroed(1, sizeof *judging);
    judging->map = cluster_map_contents(copy->map);
    judging->opened = memory_allocate_zeroed(copy->checkpoints.count, sizeof *judging->opened);
    bool is_sound = true;
    while (is_sound && judging->count < copy->checkpoints.count) {
        struct opened *opened = &judging->opened[judging->count];
        opened->checkpoint = &copy->checkpoints.items[judging->count++];
        judging->last = opened;
        is_sound = open_checkpoint(opened, MAP_CLASSES_MAX * judging->map->partition_count);
    }
    judging->absent = find_absent(copy, history);
    if (is_sound && copy->marked != NULL)
        oracle_check_backup_risk(history, judging->map, judging->absent, copy->marked,
                                 (struct span){copy->began.nanoseconds, now.nanoseconds});
    /* As an operator does: verify first, and rely only on what has passed. */
    is_sound = is_sound &&
               !history_excuses(history, EXCUSE_BACKUP_DAMAGED, lacks_members(judging, history)) &&
               merge_all(judging, copy, history, now, false) &&
               merge_all(judging, copy, history, now, true);
    if (!is_sound)
        blame_unreadable(history, judging->last->checkpoint->node, now);
    history->figures[FIGURE_BACKUPS_WITHOUT_MEMBERS] +=
        is_sound && !node_set_is_empty(judging->absent);
    history->figures[FIGURE_BACKUPS_AT_RISK] += is_sound && copy->marked != NULL;
    for (uint32_t i = 0; i < judging->count; i++)
        close_checkpoint(&judging->opened[i]);
    arena_deinit(&judging->values);
    backup_merge_deinit(&judging->merge);
    buffer_deinit(&judging->key);
    buffer_deinit(&judging->entry);
    memory_release(judging->opened);
    memory_release(judging);
    return is_sound;
}
