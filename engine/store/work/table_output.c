#include "engine/store/work/table_output.h"

#include "engine/store/cache/cache.h"
#include "engine/store/work/level_targets.h"
#include "engine/store/work/work.h"

void table_output_init(struct table_output *output, struct store *store, uint32_t level,
                       struct table_context *context, enum trouble_kind trouble,
                       disk_completion *complete) {
    bool holds_values = level == VERSION_VALUES;
    *output = (struct table_output){
        .store = store,
        .trouble = trouble,
        .options =
            {
                .block_bytes = store->config.block_bytes,
                .filter_bits_per_key = store->config.filter_bits_per_key,
                .compression = store->config.compression[holds_values ? LEVEL_LAST : level],
                .holds_values = holds_values,
                .context = context,
                .partition_above = store->config.partition_above,
            },
        .table_bytes = level_table_bytes(store->config.table_bytes, store->live->version, level),
        .write_bytes = TABLE_OUTPUT_WRITE_MIN,
        .file = {.kind = FILE_TABLE},
        .write_wait = {.complete = complete, .owner = output},
        .sync_wait = {.complete = complete, .owner = output},
        .directory_wait = {.complete = complete, .owner = output},
    };
}

void table_output_deinit(struct table_output *output) {
    if (output->builder != NULL)
        table_builder_destroy(output->builder);
    for (uint32_t i = 0; i < output->made.count; i++) {
        if (table_file_release(output->made.items[i]))
            table_file_destroy(output->made.items[i]);
    }
    table_list_deinit(&output->made);
    removed_ranges_deinit(&output->ranges);
    buffer_deinit(&output->last);
    buffer_deinit(&output->tail);
    *output = (struct table_output){0};
}

static struct bytes pending(const struct table_output *output, uint64_t *offset) {
    return table_builder_output(output->builder, offset);
}

static bool table_is_full(const struct table_output *output) {
    return output->builder != NULL &&
           (output->is_cut || table_builder_size(output->builder) >= output->table_bytes);
}

void table_output_cut(struct table_output *output) {
    output->is_cut = output->builder != NULL;
    output->room_seen_at = UINT64_MAX;
}

bool table_output_has_room(struct table_output *output) {
    if (output->failed || output->ended || output->finishing || table_output_waits(output))
        return false;
    if (output->builder == NULL)
        return true;
    uint64_t offset;
    size_t size = pending(output, &offset).size;
    /* This is asked for each entry, and the answer changes only where a block ends. */
    if (output->room_seen_at != offset + size) {
        output->room_seen_at = offset + size;
        output->room_seen = !table_is_full(output) && size < output->write_bytes;
    }
    return output->room_seen;
}

void table_output_draw_ahead(struct table_output *output) {
    if (output->builder == NULL && output->next_number == 0)
        output->next_number = live_draw_number(output->store);
}

static void begin_table(struct table_output *output) {
    table_output_draw_ahead(output);
    output->file.number = output->next_number;
    output->next_number = 0;
    if (output->run == 0)
        output->run = output->file.number;
    output->options.number = output->file.number;
    output->builder = table_builder_create(&output->options);
    output->room_seen_at = UINT64_MAX;
}

static void add_entry(struct table_builder *builder, const struct table_entry *entry) {
    if (entry->is_reference)
        table_builder_add_reference(builder, entry->key, entry->value, entry->expires);
    else if (entry->expires.milliseconds != 0)
        table_builder_add_expiring(builder, entry->key, entry->value, entry->expires);
    else
        table_builder_add(builder, entry->key, entry->value, entry->removed);
}

void table_output_add(struct table_output *output, const struct table_entry *entry) {
    CHECK(table_output_has_room(output));
    if (output->builder == NULL)
        begin_table(output);
    add_entry(output->builder, entry);
    if (output->ranges.count == 0)
        return;
    buffer_clear(&output->last);
    buffer_append(&output->last, entry->key);
}

struct value_reference table_output_add_value(struct table_output *output, struct bytes key,
                                              struct bytes value) {
    CHECK(table_output_has_room(output));
    if (output->builder == NULL)
        begin_table(output);
    return (struct value_reference){output->file.number,
                                    table_builder_add_value(output->builder, key, value)};
}

void table_output_remove(struct table_output *output, struct bytes from, struct bytes to) {
    CHECK(output->made.count == 0 && output->builder == NULL);
    removed_ranges_add(&output->ranges, from, to);
}

/* Ranges are cut right behind the last key, so that tables do not overlap. The last table takes all
 * that is left. */
static void hand_over_ranges(struct table_output *output) {
    if (output->ranges.count == 0)
        return;
    struct removed_ranges front = {0};
    if (output->ended) {
        front = output->ranges;
        output->ranges = (struct removed_ranges){0};
    } else {
        buffer_put_u8(&output->last, 0);
        removed_ranges_split(&output->ranges, buffer_bytes(&output->last), &front);
    }
    table_builder_remove(output->builder, &front);
    removed_ranges_deinit(&front);
}

static void finish(struct table_output *output) {
    uint64_t offset;
    hand_over_ranges(output);
    table_builder_finish(output->builder);
    buffer_clear(&output->tail);
    buffer_append(&output->tail, pending(output, &offset));
    output->finishing = true;
}

static uint64_t draw(struct table_output *output, struct disk_wait *wait) {
    return tickets_draw(&output->store->tickets, wait);
}

static void start_write(struct table_output *output, struct bytes bytes, uint64_t offset,
                        struct effects *effects) {
    output->writing = bytes.size;
    output->write_began = output->store->now;
    output->bytes_written += bytes.size;
    effects_write(effects, draw(output, &output->write_wait), output->file, offset, bytes);
}

static void pump_table(struct table_output *output, struct effects *effects) {
    if (!output->finishing && (output->ended || table_is_full(output)))
        finish(output);
    uint64_t offset;
    struct bytes bytes = pending(output, &offset);
    if (bytes.size >= output->write_bytes || (output->finishing && bytes.size > 0))
        start_write(output, bytes, offset, effects);
    else if (output->finishing)
        effects_sync(effects, draw(output, &output->sync_wait), output->file);
}

void table_output_pump(struct table_output *output, struct effects *effects) {
    if (output->done || output->failed || table_output_waits(output))
        return;
    if (output->builder == NULL && output->ended && output->ranges.count > 0)
        begin_table(output);
    if (output->builder != NULL)
        pump_table(output, effects);
    else if (output->ended && output->made.count > 0 && !output->options.holds_values)
        effects_sync_directory(effects, draw(output, &output->directory_wait));
    else if (output->ended)
        output->done = true;
}

/* The reader is opened from the very bytes that were written: nothing is read back. */
static void complete_table(struct table_output *output) {
    struct table_summary summary = table_builder_summary(output->builder);
    struct table_file *file = table_file_create(output->file.number);
    file->run = output->run;
    file->size = summary.properties.file_size;
    file->entry_count = summary.properties.entry_count;
    file->removed_count = summary.properties.removed_count;
    file->range_count = summary.properties.range_count;
    buffer_append(&file->smallest, summary.smallest);
    buffer_append(&file->largest, summary.largest);
    file->largest_excluded = summary.largest_excluded;

    struct bytes tail = buffer_bytes(&output->tail);
    struct bytes footer = bytes_slice(tail, tail.size - TABLE_FOOTER_SIZE, TABLE_FOOTER_SIZE);
    struct block_handle metadata;
    enum table_status status = table_footer_decode(footer, file->size, &metadata);
    CHECK(status == TABLE_OK);
    file->tail_size = file->size - metadata.offset;
    CHECK(file->tail_size <= tail.size);
    size_t data = tail.size - (size_t)file->tail_size;
    status = table_file_open(file, bytes_slice(tail, data, (size_t)file->tail_size),
                             &output->store->cache->tables);
    CHECK(status == TABLE_OK);
    table_list_add(&output->made, file);
    table_builder_destroy(output->builder);
    output->builder = NULL;
    output->finishing = output->is_cut = false;
}

static void end_write(struct table_output *output) {
    struct store *store = output->store;
    table_builder_drained(output->builder, output->writing);
    log_priority_note_write(&store->work->log_priority, output->writing,
                            duration_between(output->write_began, store->now));
}

void table_output_on_done(struct disk_wait *wait, enum disk_status status,
                          struct effects *effects) {
    struct table_output *output = wait->owner;
    if (status != DISK_OK) {
        trouble_note(output->store, output->trouble, wait == &output->write_wait ? "write" : "sync",
                     output->file, status, effects);
        output->failed = true;
        return;
    }
    if (wait == &output->write_wait)
        end_write(output);
    else if (wait == &output->sync_wait)
        complete_table(output);
    else
        output->done = true;
}

void table_output_drop(struct table_output *output) {
    for (uint32_t i = 0; i < output->made.count; i++)
        live_remove_file(output->store, table_file_id(output->made.items[i]));
    if (output->builder != NULL)
        live_remove_file(output->store, output->file);
    table_output_deinit(output);
}
