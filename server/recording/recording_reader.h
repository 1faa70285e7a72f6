/* recording_reader: the steps of a recording, one after the other.
 *
 *     struct recording_reader reader = {.file = file};
 *     if (recording_reader_begin(&reader, &config, &problem)) node = node_create(&config);
 *     while (recording_reader_next_event(&reader, &event, &problem)) {
 *         node_step(node, &event, &effects);
 *         if (recording_reader_next_effects(&reader, &hash, &problem)) ...
 *     }
 *     recording_reader_deinit(&reader);
 *
 * False with an empty `problem` means the end of the recording. A truncated last block, which a
 * kill leaves, also counts as the end. Results are valid until the next call.
 */
#ifndef DUNLIN_SERVER_RECORDING_READER_H
#define DUNLIN_SERVER_RECORDING_READER_H

#include "server/recording/recording_format.h"

#include <stdio.h>

struct recording_reader {
    FILE *file;
    uint64_t block_at, next_block_at; /* bytes from the start of the file */
    struct buffer stored, records;
    struct recording_codec codec;
};

/* Looks only at a regular file, so that it takes nothing from a pipe. */
bool recording_is_at(const char *path);
MUST_USE bool recording_reader_begin(struct recording_reader *reader, struct node_config *config,
                                     struct buffer *problem);
MUST_USE bool recording_reader_next_event(struct recording_reader *reader, struct event *event,
                                          struct buffer *problem);
/* `hash` gets the lower half of recording_hash_effects(). */
MUST_USE bool recording_reader_next_effects(struct recording_reader *reader, uint32_t *hash,
                                            struct buffer *problem);
void recording_reader_deinit(struct recording_reader *reader);

#endif
