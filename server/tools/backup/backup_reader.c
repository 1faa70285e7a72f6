#include "server/tools/backup/backup_reader.h"

#include "engine/data/backup_merge.h"
#include "engine/data/entry_key.h"
#include "engine/data/generation.h"
#include "server/tools/store/store_view.h"
#include "server/tools/store/subcommand_store.h"

struct source {
    struct backup_path path;
    struct stopped_store stopped;
    struct store_view *view;
    struct timestamp *known; /* by tree; null when its absent keys prove nothing */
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
    struct source *sources; /* room for every checkpoint */
    uint32_t source_count;
    LIST_OF(struct stream) streams;
    struct backup_merge merge;
    struct bytes values[OBJECT_SIBLINGS_MAX];
    uint64_t deadlines[OBJECT_SIBLINGS_MAX];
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
    struct store_damage damage;
    if (store_next_damage(store_view_store(source->view), 0, &damage)) {
        (void)transfer_say("warning: %s: the node had keys in quarantine, which only other "
                           "replicas can supply",
                           source->path.text);
        return true;
    }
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

static bool open_source(struct backup_reader *reader, struct backup_path path) {
    struct source *source = &reader->sources[reader->source_count];
    struct buffer problem = {0};
    *source = (struct source){.path = path};
    if (stopped_store_open(&source->stopped, source->path.text, false, &problem)) {
        reader->source_count++;
        source->view = store_view_open(&source->stopped, &problem);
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

struct backup_reader *backup_reader_open(const struct backup_index *index,
                                         const char *const *without, uint32_t without_count) {
    struct backup_reader *reader = memory_allocate_zeroed(1, sizeof *reader);
    reader->map = cluster_map_contents(index->map);
    reader->sources = memory_allocate_zeroed(index->checkpoints.count, sizeof *reader->sources);
    struct transfer progress = transfer_begin("checked", TRANSFER_BYTES, backup_index_bytes(index));
    bool is_sound = true;
    for (uint32_t i = 0; i < index->checkpoints.count; i++) {
        const struct backup_checkpoint *checkpoint = &index->checkpoints.items[i];
        if (!is_left_out(checkpoint, without, without_count) &&
            !(backup_check_files(index, checkpoint, &progress) &&
              open_source(reader, backup_path_of(index->path.text, checkpoint->folder))))
            is_sound = false;
    }
    transfer_end(&progress);
    if (is_sound)
        return reader;
    (void)transfer_say("%s is damaged: %s", index->path.text, ADVICE);
    backup_reader_close(reader);
    return NULL;
}

void backup_reader_close(struct backup_reader *reader) {
    for (uint32_t i = 0; i < reader->streams.count; i++) {
        store_cursor_close(reader->streams.items[i].cursor);
        buffer_deinit(&reader->streams.items[i].place);
        buffer_deinit(&reader->streams.items[i].value);
    }
    for (uint32_t i = 0; i < reader->source_count; i++) {
        struct source *source = &reader->sources[i];
        store_view_close(source->view);
        stopped_store_close(&source->stopped);
        memory_release(source->known);
    }
    LIST_DEINIT(&reader->streams);
    backup_merge_deinit(&reader->merge);
    memory_release(reader->sources);
    memory_release(reader);
}

/* --- merging ---------------------------------------------------------------------------------- */

static bool complain(const struct stream *stream, const char *what) {
    return transfer_say("%s is damaged (%s): %s", stream->source->path.text, what, ADVICE);
}

static bool advance(struct stream *stream) {
    struct store_entry entry;
    enum store_status status = store_view_step(stream->source->view, stream->cursor, &entry);
    stream->is_taken = false;
    stream->has_ended = status != STORE_OK;
    if (stream->has_ended)
        return status == STORE_ABSENT || complain(stream, "a table cannot be read");
    if (entry.key.size < stream->prefix_size + PLACE_KEY_AT)
        return complain(stream, "an entry is not a node's");
    buffer_clear(&stream->place);
    buffer_append(&stream->place, bytes_slice(entry.key, stream->prefix_size,
                                              entry.key.size - stream->prefix_size));
    buffer_clear(&stream->value);
    buffer_append(&stream->value, entry.value);
    return true;
}

static bool merge_copies(struct backup_reader *reader, struct bytes place, struct bytes key) {
    const struct map_contents *map = reader->map;
    uint32_t partition = (uint32_t)(place.data[0] << 8 | place.data[1]) % map->partition_count;
    uint32_t key_class = map_keyspace_of(map->keyspaces, map->keyspace_count, key)->key_class;
    backup_merge_begin(&reader->merge);
    for (uint32_t i = 0; i < reader->streams.count; i++) {
        struct stream *stream = &reader->streams.items[i];
        struct timestamp known = {0};
        if (stream->is_data && stream->source->known != NULL)
            known = stream->source->known[key_class * map->partition_count + partition];
        stream->is_taken = !stream->has_ended && bytes_equal(buffer_bytes(&stream->place), place);
        struct bytes copy = stream->is_taken ? buffer_bytes(&stream->value) : (struct bytes){0};
        if (!backup_merge_add(&reader->merge, copy, known))
            return complain(stream, "an object cannot be merged");
    }
    backup_merge_end(&reader->merge);
    return true;
}

/* In the order in which GET would show them, from last to first. */
static uint32_t take_values(struct backup_reader *reader) {
    struct object *object = &reader->merge.object;
    object_present(object, store_wall(), &reader->merge.bodies);
    uint32_t count = object_live_count(object);
    for (uint32_t i = count; i-- > 0;) {
        const struct sibling *winner = object_winner(object);
        reader->values[i] = winner->value;
        reader->deadlines[i] = winner->expires_at_milliseconds;
        object->siblings[winner - object->siblings].flags |= SIBLING_TOMBSTONE;
    }
    return count;
}

enum backup_step backup_reader_next(struct backup_reader *reader, struct backup_key *key) {
    *key = (struct backup_key){.values = reader->values, .deadlines = reader->deadlines};
    while (key->value_count == 0) {
        struct bytes least = {0};
        for (uint32_t i = 0; i < reader->streams.count; i++) {
            struct stream *stream = &reader->streams.items[i];
            if (stream->is_taken && !advance(stream))
                return BACKUP_FAILED;
            struct bytes place = buffer_bytes(&stream->place);
            if (!stream->has_ended && (least.size == 0 || bytes_compare(place, least) < 0))
                least = place;
        }
        if (least.size == 0)
            return BACKUP_END;
        key->key = bytes_slice(least, PLACE_KEY_AT, least.size - PLACE_KEY_AT);
        if (!merge_copies(reader, least, key->key))
            return BACKUP_FAILED;
        key->value_count = take_values(reader);
    }
    return BACKUP_KEY;
}
