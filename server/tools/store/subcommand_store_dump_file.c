/* dunlin store dump --file: one table, log or manifest as it lies there, for people who debug
 * formats. */
#include "server/tools/store/subcommand_store.h"

#include "server/subcommand.h"
#include "server/tools/store/table_check.h"

#include "engine/store/log/log_batch.h"
#include "engine/store/log/log_reader.h"
#include "engine/store/log/log_removal.h"
#include "server/text/json_values.h"

#include <inttypes.h>

static void print_range(struct bytes from, struct bytes to, const struct store_options *options) {
    if (options->json) {
        json_t *range = json_object();
        json_set_data(range, "removed_from", from);
        json_set_data(range, "to_before", to);
        json_print(range);
        return;
    }
    fputs("removed range from ", stdout);
    store_print_bytes(from, options);
    fputs(" to before ", stdout);
    store_print_bytes(to, options);
    putchar('\n');
}

static void print_ranges(const struct removed_ranges *ranges, const struct store_options *options) {
    for (uint32_t i = 0; i < ranges->count; i++)
        print_range(buffer_bytes(&ranges->items[i].from), buffer_bytes(&ranges->items[i].to),
                    options);
}

static void print_expiries(const struct expiries *expiries, const struct store_options *options) {
    for (uint32_t i = 0; !options->json && i < expiries->count; i++) {
        fputs("expiring until ", stdout);
        store_print_expiry(expiries->steps[i].to);
        printf(": %" PRIu64 "\n", expiries->steps[i].count);
    }
}

static void print_entry(const struct block_cursor *cursor, const struct store_options *options) {
    if (cursor->is_reference)
        store_print_reference(cursor->key, cursor->value, options);
    else
        store_print_entry(&(struct store_entry){.key = cursor->key,
                                                .value = cursor->value,
                                                .removed = cursor->removed,
                                                .expires = cursor->expires},
                          options);
}

static int dump_block(const struct stopped_store *stopped, const struct table_file *file,
                      const struct block_handle *handle, uint32_t position,
                      const struct store_options *options) {
    struct buffer raw = {0}, contents = {0};
    struct block_cursor cursor = {0};
    int code = EXIT_FAILED;
    if (!options->json)
        printf("block %" PRIu32 " at %" PRIu64 ", %" PRIu64 " bytes, checksum %08" PRIx32 "\n",
               position, handle->offset, handle->size, handle->checksum);
    if (stopped_store_read(stopped, table_file_id(file), handle->offset, handle->size, &raw) &&
        raw.size == handle->size &&
        table_block_unpack(file->table, handle, buffer_bytes(&raw), &contents) == TABLE_OK &&
        block_cursor_open(&cursor, buffer_bytes(&contents)) == TABLE_OK) {
        for (block_cursor_first(&cursor); cursor.valid; block_cursor_next(&cursor))
            print_entry(&cursor, options);
        code = cursor.corrupt ? EXIT_FAILED : EXIT_DONE;
    }
    if (code != EXIT_DONE)
        fprintf(stderr, "dunlin: block at offset %" PRIu64 " is damaged\n", handle->offset);
    block_cursor_deinit(&cursor);
    buffer_deinit(&raw);
    buffer_deinit(&contents);
    return code;
}

/* Fetches a partition of the index, so that its blocks can be found. */
static bool fetch_index(const struct stopped_store *stopped, const struct table_file *file,
                        const struct block_handle *handle, struct buffer *index,
                        struct table_window *window) {
    struct buffer raw = {0};
    buffer_clear(index);
    bool fetched =
        stopped_store_read(stopped, table_file_id(file), handle->offset, handle->size, &raw) &&
        raw.size == handle->size &&
        table_block_unpack(file->table, handle, buffer_bytes(&raw), index) == TABLE_OK;
    if (fetched)
        table_window_set(window, file->table, handle, buffer_bytes(index));
    else
        fprintf(stderr, "dunlin: the index at offset %" PRIu64 " is damaged\n", handle->offset);
    buffer_deinit(&raw);
    return fetched;
}

static int dump_blocks(const struct stopped_store *stopped, const struct table_file *file,
                       const struct store_options *options) {
    struct table_window window = {0};
    struct buffer index = {0};
    struct block_handle handle;
    int code = EXIT_DONE;
    enum table_answer answer;
    for (uint32_t position = 0;
         (answer = table_block_at(file->table, &window, position, &handle)) != TABLE_NO_BLOCK;) {
        if (answer == TABLE_HAS_BLOCK) {
            if (dump_block(stopped, file, &handle, position++, options) != EXIT_DONE)
                code = EXIT_FAILED;
        } else if (!fetch_index(stopped, file, &handle, &index, &window)) {
            position = table_partition_end(file->table, &handle);
            code = EXIT_FAILED;
        }
    }
    buffer_deinit(&index);
    return code;
}

static int dump_table(const struct stopped_store *stopped, const struct file_entry *entry,
                      const struct store_options *options) {
    struct table_context context = {.pinned_bytes_max = UINT64_MAX};
    const char *what;
    uint64_t offset;
    struct table_file *file = table_check_open(stopped, entry, &context, &what, &offset);
    if (file == NULL) {
        fprintf(stderr, "dunlin: %s at offset %" PRIu64 ": %s\n", options->file, offset, what);
        return EXIT_FAILED;
    }
    const struct table_properties *told = table_properties(file->table);
    if (!options->json)
        printf("table %" PRIu64 ", version %" PRIu32 ", %" PRIu64 " bytes, %" PRIu64
               " entries, %" PRIu64 " removed, %" PRIu64 " blocks, keys %" PRIu64
               " and values %" PRIu64 " bytes, %" PRIu32 " partitions\n",
               told->number, told->format_version, told->file_size, told->entry_count,
               told->removed_count, told->block_count, told->key_bytes, told->value_bytes,
               table_partition_count(file->table));
    print_ranges(table_ranges(file->table), options);
    print_expiries(table_expiries(file->table), options);
    int code = dump_blocks(stopped, file, options);
    table_file_destroy(file);
    block_codec_deinit(&context.codec);
    return code;
}

static void print_batch(const struct store_batch *batch, struct subtotal_change subtotal,
                        const struct store_options *options) {
    if (batch->has_tally && !options->json)
        printf("    tally %" PRIu32 " digest %016" PRIx64 " count %+" PRIi64 "\n",
               batch->tally.tally, batch->tally.digest, batch->tally.count);
    if (subtotal.how != SUBTOTAL_UNNAMED && !options->json)
        printf("    %s subtotal %u\n", subtotal.how == SUBTOTAL_IS_SET ? "sets only" : "changes",
               subtotal.kind);
    for (uint32_t i = 0; i < batch->count; i++) {
        if (!options->json)
            fputs("    ", stdout);
        store_print_entry(&batch->entries[i], options);
    }
}

static void print_removal(struct bytes prefix, const struct store_options *options) {
    if (options->json) {
        json_t *removal = json_object();
        json_set_data(removal, "removed_prefix", prefix);
        json_print(removal);
        return;
    }
    fputs("    removes all that begins with ", stdout);
    store_print_bytes(prefix, options);
    putchar('\n');
}

static void print_batches(const struct record *record, const struct store_options *options) {
    struct reader reader = reader_of(record->payload);
    struct store_batch batch;
    struct subtotal_change subtotal;
    struct log_removal removal;
    for (uint32_t i = 0; i < record->count; i++) {
        if (!options->json)
            printf("  batch %" PRIu64 "\n", record->sequence + i);
        if (log_removal_is_next(&reader) && log_removal_decode(&reader, &removal)) {
            print_removal(removal.prefix, options);
        } else if (log_batch_decode(&reader, &batch, &subtotal)) {
            print_batch(&batch, subtotal, options);
        } else {
            fputs("    makes no sense\n", stdout);
            return;
        }
    }
}

static void print_table(const struct manifest_table *table, const struct store_options *options) {
    const struct table_file *file = table->file;
    printf("    level %" PRIu32 " table %" PRIu64 " run %" PRIu64 ", %" PRIu64 " bytes, %" PRIu64
           " entries, %" PRIu64 " removed, %" PRIu64 " ranges, from ",
           table->level, file->number, file->run, file->size, file->entry_count,
           file->removed_count, file->range_count);
    store_print_bytes(table_file_smallest(file), options);
    fputs(file->largest_excluded ? " to before " : " to ", stdout);
    store_print_bytes(table_file_largest(file), options);
    putchar('\n');
}

static void print_json_state(const struct manifest_state *state) {
    const struct manifest_facts *facts = &state->facts;
    json_t *tables = json_array();
    for (uint32_t i = 0; i < state->table_count; i++) {
        const struct table_file *file = state->tables[i].file;
        json_add(tables, JSON_OBJECT_OF({"level", json_of_count(state->tables[i].level)},
                                        {"number", json_of_count(file->number)},
                                        {"bytes", json_of_count(file->size)},
                                        {"entries", json_of_count(file->entry_count)}));
    }
    json_print(JSON_OBJECT_OF({"next_file", json_of_count(facts->next_file)},
                              {"flushed", json_of_count(facts->flushed_sequence)},
                              {"log_first", json_of_count(facts->log_first)},
                              {"open_from", json_of_count(facts->open_from)},
                              {"closed", json_boolean(facts->closed)},
                              {"rolled_back", json_boolean(facts->rolled_back)}, {"tables", tables},
                              {"damages", json_of_count(state->damages.count)}));
}

static void print_state(const struct manifest_state *state, const struct store_options *options) {
    const struct manifest_facts *facts = &state->facts;
    if (options->json) {
        print_json_state(state);
        return;
    }
    printf("  next file %" PRIu64 ", flushed up to %" PRIu64 ", logs from %" PRIu64
           ", open from %" PRIu64 "%s%s\n",
           facts->next_file, facts->flushed_sequence, facts->log_first, facts->open_from,
           facts->closed ? ", closed" : "", facts->rolled_back ? ", rolled back" : "");
    for (uint32_t i = 0; i < facts->sealed_count; i++)
        printf("    sealed log %" PRIu64 " up to %" PRIu64 ", batch %" PRIu64 "\n",
               facts->sealed[i].number, facts->sealed[i].end, facts->sealed[i].last_sequence);
    for (uint32_t i = 0; i < state->table_count; i++)
        print_table(&state->tables[i], options);
    for (uint32_t i = 0; i < state->damages.count; i++)
        printf("    damage %" PRIu64 " of file %" PRIu64 " at offset %" PRIu64 "\n",
               state->damages.items[i].id, state->damages.items[i].file.number,
               state->damages.items[i].offset);
}

/* The whole file in one piece: logs have segments of a bounded size, manifests are small. */
static int dump_records(const struct stopped_store *stopped, const struct file_entry *entry,
                        const struct store_options *options) {
    struct log_reader reader = {0};
    struct record record;
    struct manifest_state state = {0};
    enum log_reader_result result;
    log_reader_open(&reader, entry->file, entry->size);
    for (;;) {
        uint64_t at = reader.at;
        result = log_reader_next(&reader, &record);
        if (result == LOG_READER_MORE) {
            if (!stopped_store_feed(stopped, &reader))
                break;
            continue;
        }
        if (result != LOG_READER_RECORD)
            break;
        if (!options->json)
            printf("record at %" PRIu64 ", sequence %" PRIu64 ", count %" PRIu32
                   ", synced up to %" PRIu64 ", %zu bytes\n",
                   at, record.sequence, record.count, record.synced, record.payload.size);
        if (record.kind == RECORD_BATCHES)
            print_batches(&record, options);
        else if (manifest_state_apply(&state, record.payload))
            print_state(&state, options);
        else
            fputs("  contradicts what was before\n", stdout);
    }
    if (result != LOG_READER_END && !options->json)
        printf("no valid record at %" PRIu64 " of %" PRIu64 "\n", reader.at, entry->size);
    manifest_state_deinit(&state);
    log_reader_close(&reader);
    return EXIT_DONE;
}

int store_dump_file(const struct stopped_store *stopped, const struct store_options *options) {
    struct file_id file;
    const struct file_entry *entry = NULL;
    if (file_parse(options->file, &file))
        entry = stopped_store_find(stopped, file);
    if (entry == NULL) {
        fprintf(stderr, "dunlin: %s has no file %s; a name is such as 000012.table\n",
                stopped->path, options->file);
        return EXIT_FAILED;
    }
    if (file.kind == FILE_TABLE)
        return dump_table(stopped, entry, options);
    if (file.kind == FILE_LOG || file.kind == FILE_MANIFEST)
        return dump_records(stopped, entry, options);
    fprintf(stderr, "dunlin: %s was set aside because it is damaged: rename it to dump it\n",
            options->file);
    return EXIT_FAILED;
}
