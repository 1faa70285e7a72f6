#include "server/tools/backup/backup_reader.h"

#include "engine/data/backup_merge.h"
#include "engine/data/entry_key.h"
#include "engine/data/object/generation.h"
#include "server/offline/stored_leaf.h"
#include "server/tools/backup/backup_survey.h"

struct source {
    uint32_t checkpoint;  /* its place in the index */
    uint64_t last_damage; /* of the store's, that was compared with the gaps */
    struct backup_path path;
    struct stopped_store stopped;
    struct store_view *view;
    struct timestamp *known; /* by tree */
    uint32_t checked_leaf;   /* the last one: (partition << 8 | leaf) + 1 */
    bool leaf_matches, has_wrong_tree;
};

/* A checkpoint's data, or its hints for one member. */
struct stream {
    struct source *source;
    struct store_cursor *cursor;
    size_t prefix_size;
    bool is_data, has_ended;
    bool is_taken;              /* its entry belongs to the key that was given out last */
    struct buffer place, value; /* of its entry; the place is partition, leaf and key */
};

struct backup_reader {
    const struct map_contents *map;
    struct wall_time now;
    struct source *sources; /* room for every checkpoint */
    uint32_t source_count;
    LIST_OF(struct stream) streams;
    struct backup_gaps gaps;
    bool lacks_keys, has_changed;
    struct buffer entry_key; /* of the key that is being merged */
    struct backup_merge merge;
    struct backup_values room;
};

enum { PLACE_KEY_AT = ENTRY_LEAF_PREFIX_SIZE - 1 };

static const char ADVICE[] = "`dunlin backup restore --without NAME` uses the other replicas";

/* --- opening ---------------------------------------------------------------------------------- */

static void add_stream(struct backup_reader *reader, struct source *source, struct bytes prefix) {
    *LIST_ADD(&reader->streams) =
        (struct stream){.source = source,
                        .cursor = store_cursor_open(store_view_store(source->view),
                                                    &(struct store_range){.prefix = prefix}, NULL),
                        .prefix_size = prefix.size,
                        .is_data = prefix.data[0] == ENTRY_DATA,
                        .is_taken = true};
}

/* Hints for a former member are of no use: its partitions were compared before it left. */
static void add_streams(struct backup_reader *reader, struct source *source) {
    static const uint8_t DATA = ENTRY_DATA;
    add_stream(reader, source, bytes_of(&DATA, 1));
    for (uint32_t i = 0; i < reader->map->member_count; i++) {
        struct buffer prefix = {0};
        struct store_entry entry;
        entry_key_hint_prefix(reader->map->members[i].id, &prefix);
        store_view_rewind(source->view);
        if (store_view_next(source->view, buffer_bytes(&prefix), &entry) != STORE_ABSENT)
            add_stream(reader, source, buffer_bytes(&prefix));
        buffer_deinit(&prefix);
    }
}

static bool read_knowledge(const struct backup_reader *reader, struct source *source) {
    uint32_t trees = MAP_CLASSES_MAX * reader->map->partition_count;
    struct backup_path path = backup_path_of(source->path.text, BACKUP_KNOWLEDGE);
    struct buffer bytes = {0};
    source->known = memory_allocate_zeroed(trees, sizeof *source->known);
    bool is_read = backup_read_whole(path.text, &bytes) &&
                   (backup_knowledge_decode(buffer_bytes(&bytes), source->known, trees) ||
                    transfer_say("%s is damaged", path.text));
    buffer_deinit(&bytes);
    return is_read;
}

static bool open_source(struct backup_reader *reader, const struct backup_index *index,
                        uint32_t place, struct transfer *progress) {
    struct backup_path path =
        backup_path_of(index->path.text, index->checkpoints.items[place].folder);
    struct source *source = &reader->sources[reader->source_count];
    struct buffer problem = {0};
    if (!backup_survey_all(index, place, &reader->gaps, progress, &reader->has_changed))
        return false;
    *source = (struct source){.checkpoint = place, .path = path};
    if (stopped_store_open(&source->stopped, source->path.text, false, &problem)) {
        reader->source_count++;
        source->view = store_view_salvage(&source->stopped, &problem);
    }
    if (source->view == NULL) {
        (void)transfer_say("%s: %.*s", path.text, (int)problem.size, (const char *)problem.data);
        buffer_deinit(&problem);
        return false;
    }
    add_streams(reader, source);
    return read_knowledge(reader, source);
}

static bool is_left_out(const struct backup_checkpoint *checkpoint, const char *const *without,
                        uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        char folder[BACKUP_FOLDER_SIZE];
        backup_folder_of(bytes_of_text(without[i]), folder);
        size_t size = strcspn(checkpoint->folder, ".");
        if (size == strlen(folder) && memcmp(folder, checkpoint->folder, size) == 0)
            return true;
    }
    return false;
}

struct backup_reader *backup_reader_open(const struct backup_index *index, struct wall_time now,
                                         const char *const *without, uint32_t without_count) {
    struct backup_reader *reader = memory_allocate_zeroed(1, sizeof *reader);
    reader->map = cluster_map_contents(index->map);
    reader->now = now;
    reader->sources = memory_allocate_zeroed(index->checkpoints.count, sizeof *reader->sources);
    struct transfer progress = transfer_begin("checked", TRANSFER_BYTES, backup_index_bytes(index));
    bool is_sound = true;
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        if (is_left_out(&index->checkpoints.items[i], without, without_count))
            backup_gaps_add(&reader->gaps, i, &(struct store_damage){0}, index->absent.count > 0);
        else if (!open_source(reader, index, i, &progress))
            is_sound = false;
    }
    transfer_end(&progress);
    if (is_sound) {
        reader->lacks_keys = backup_gaps_report(&reader->gaps, index) > 0;
        return reader;
    }
    (void)transfer_say("%s is damaged: %s", index->path.text, ADVICE);
    backup_reader_close(reader);
    return NULL;
}

bool backup_reader_has_all_keys(const struct backup_reader *reader) {
    return !reader->lacks_keys;
}

bool backup_reader_is_unchanged(const struct backup_reader *reader) {
    return !reader->has_changed;
}

static void close_streams(struct backup_reader *reader) {
    for (uint32_t i = 0; i < reader->streams.count; i++) {
        store_cursor_close(reader->streams.items[i].cursor);
        buffer_deinit(&reader->streams.items[i].place);
        buffer_deinit(&reader->streams.items[i].value);
    }
    reader->streams.count = 0;
}

void backup_reader_rewind(struct backup_reader *reader) {
    close_streams(reader);
    for (uint32_t i = 0; i < reader->source_count; i++)
        add_streams(reader, &reader->sources[i]);
}

void backup_reader_close(struct backup_reader *reader) {
    close_streams(reader);
    for (uint32_t i = 0; i < reader->source_count; i++) {
        struct source *source = &reader->sources[i];
        store_view_close(source->view);
        stopped_store_close(&source->stopped);
        memory_release(source->known);
    }
    LIST_DEINIT(&reader->streams);
    backup_gaps_deinit(&reader->gaps);
    buffer_deinit(&reader->entry_key);
    backup_merge_deinit(&reader->merge);
    memory_release(reader->sources);
    memory_release(reader);
}

/* --- merging ---------------------------------------------------------------------------------- */

static bool complain(const struct stream *stream, const char *what) {
    return transfer_say("%s is damaged (%s): %s", stream->source->path.text, what, ADVICE);
}

/* The store passes over what it cannot read. That must not be more than the survey found. */
static bool has_only_known_damage(const struct backup_reader *reader, struct source *source) {
    struct store_damage damage;
    while (store_next_damage(store_view_store(source->view), source->last_damage, &damage)) {
        if (!backup_gaps_name_file(&reader->gaps, source->checkpoint, damage.file))
            return false;
        source->last_damage = damage.id;
    }
    return true;
}

static bool advance(const struct backup_reader *reader, struct stream *stream) {
    struct store_entry entry;
    enum store_status status = store_view_step(stream->source->view, stream->cursor, &entry);
    stream->is_taken = false;
    stream->has_ended = status != STORE_OK;
    if ((stream->has_ended && status != STORE_ABSENT) ||
        !has_only_known_damage(reader, stream->source))
        return complain(stream, "a table cannot be read");
    if (stream->has_ended)
        return true;
    if (entry.key.size < stream->prefix_size + PLACE_KEY_AT)
        return complain(stream, "an entry is not a node's");
    buffer_clear(&stream->place);
    buffer_append(&stream->place, bytes_slice(entry.key, stream->prefix_size,
                                              entry.key.size - stream->prefix_size));
    buffer_clear(&stream->value);
    buffer_append(&stream->value, entry.value);
    return true;
}

static bool differs_from_a_copy(const struct backup_reader *reader, const struct stream *stream) {
    bool differs = !stream->is_taken;
    for (uint32_t i = 0; !differs && i < reader->streams.count; i++) {
        const struct stream *other = &reader->streams.items[i];
        differs = other->is_taken &&
                  !bytes_equal(buffer_bytes(&other->value), buffer_bytes(&stream->value));
    }
    return differs;
}

/* Keys come leaf by leaf, so each leaf is read at most once. */
static bool leaf_matches(const struct backup_reader *reader, struct source *source,
                         uint32_t partition, uint8_t leaf) {
    uint32_t position = (partition << 8 | leaf) + 1;
    if (source->checked_leaf == position)
        return source->leaf_matches;
    source->checked_leaf = position;
    source->leaf_matches =
        stored_leaf_matches(source->view, reader->map->partition_count, (uint16_t)partition, leaf);
    if (!source->leaf_matches && !source->has_wrong_tree)
        (void)transfer_say("warning: %s has a Merkle tree that does not match its data: the keys "
                           "that it lacks there are taken from other replicas",
                           source->path.text);
    source->has_wrong_tree |= !source->leaf_matches;
    return source->leaf_matches;
}

static bool merge_copies(struct backup_reader *reader, struct bytes place, struct bytes key) {
    const struct map_contents *map = reader->map;
    uint32_t partition = (uint32_t)(place.data[0] << 8 | place.data[1]) % map->partition_count;
    uint32_t key_class = map_class_of(map, key);
    buffer_clear(&reader->entry_key);
    buffer_put_u8(&reader->entry_key, ENTRY_DATA);
    buffer_append(&reader->entry_key, place);
    for (uint32_t i = 0; i < reader->streams.count; i++) {
        struct stream *stream = &reader->streams.items[i];
        stream->is_taken = !stream->has_ended && bytes_equal(buffer_bytes(&stream->place), place);
    }
    backup_merge_begin(&reader->merge);
    for (uint32_t i = 0; i < reader->streams.count; i++) {
        struct stream *stream = &reader->streams.items[i];
        struct timestamp known = {0};
        /* In a gap, an absent key proves no delete. */
        if (stream->is_data && !backup_gaps_cover(&reader->gaps, stream->source->checkpoint,
                                                  buffer_bytes(&reader->entry_key)))
            known = stream->source->known[key_class * map->partition_count + partition];
        /* Nor does it in a wrong leaf, from which the node's knowledge was derived. */
        if (known.value != 0 && differs_from_a_copy(reader, stream) &&
            !leaf_matches(reader, stream->source, partition, place.data[PLACE_KEY_AT - 1]))
            known = (struct timestamp){0};
        struct bytes copy = stream->is_taken ? buffer_bytes(&stream->value) : (struct bytes){0};
        if (!backup_merge_add(&reader->merge, copy, known))
            return complain(stream, "an object cannot be merged");
    }
    backup_merge_end(&reader->merge);
    return true;
}

/* In the order in which GET would show them, from last to first. A collection has siblings only
 * after its keyspace was changed, and no command could write it beside them again. */
void backup_key_take_values(struct backup_key *key, struct object *object, struct wall_time now,
                            struct arena *bodies, struct backup_values *room) {
    object_present(object, now, bodies);
    uint32_t end = object_live_count(object), first = end;
    key->type = end > 0 ? sibling_type(object_winner(object)) : VALUE_STRING;
    for (uint32_t i = 0; i < end; i++) {
        const struct sibling *winner = object_winner(object);
        if (i == 0 || (key->type == VALUE_STRING && sibling_type(winner) == VALUE_STRING)) {
            room->values[--first] = winner->value;
            room->deadlines[first] = winner->expires_at_milliseconds;
        }
        object->siblings[winner - object->siblings].flags |= SIBLING_TOMBSTONE;
    }
    key->values = room->values + first;
    key->deadlines = room->deadlines + first;
    key->value_count = end - first;
}

enum backup_step backup_reader_next(struct backup_reader *reader, struct backup_key *key) {
    *key = (struct backup_key){0};
    while (key->value_count == 0) {
        struct bytes least = {0};
        for (uint32_t i = 0; i < reader->streams.count; i++) {
            struct stream *stream = &reader->streams.items[i];
            if (stream->is_taken && !advance(reader, stream))
                return BACKUP_FAILED;
            struct bytes place = buffer_bytes(&stream->place);
            if (!stream->has_ended && (least.size == 0 || bytes_compare(place, least) < 0))
                least = place;
        }
        if (least.size == 0)
            return BACKUP_END;
        key->key =
            full_key_in_leaf(bytes_slice(least, PLACE_KEY_AT - 1, least.size - (PLACE_KEY_AT - 1)));
        if (!merge_copies(reader, least, key->key))
            return BACKUP_FAILED;
        backup_key_take_values(key, &reader->merge.object, reader->now, &reader->merge.bodies,
                               &reader->room);
    }
    return BACKUP_KEY;
}
