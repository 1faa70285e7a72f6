/* For any bytes: the reader of recordings refuses them, or gives settings that are valid and events
 * whose time does not go back.
 *
 * Checksums keep random bytes out of a file's blocks, so the input is also decoded as a record.
 */
#include "engine/base/text.h"
#include "server/recording/recording_reader.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void read_as_file(struct bytes blocks) {
    struct buffer file = {0}, problem = {0};
    struct node_config config;
    text_append(&file, RECORDING_MAGIC);
    recording_append_build(&file);
    text_append(&file, "\n");
    buffer_append(&file, blocks);
    struct recording_reader reader = {.file = fmemopen(file.data, file.size, "rb")};
    CHECK(reader.file != NULL);
    CHECK(recording_reader_begin(&reader, &config, &problem) || problem.size > 0);
    (void)fclose(reader.file);
    recording_reader_deinit(&reader);
    buffer_deinit(&file);
    buffer_deinit(&problem);
}

static void read_as_records(struct bytes input) {
    struct recording_codec codec = {.from = reader_of(input)};
    struct node_config config;
    struct event event;
    if (recording_take_config(&codec, &config))
        CHECK(config.member_count > 0 && config.keyspace_count > 0);
    codec.from = reader_of(input);
    for (struct instant last = {0}; recording_take_event(&codec, &event); last = event.now)
        CHECK(!instant_before(event.now, last));
    arena_deinit(&codec.arena);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    read_as_file(bytes_of(data, size));
    read_as_records(bytes_of(data, size));
    return 0;
}
