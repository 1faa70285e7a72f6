/* recording_writer: writes a node's events down while it serves.
 *
 * An event is added before its step, and what is not written yet is written when a signal ends the
 * process. So the recording of a failed check has the step that failed. Whatever goes wrong with
 * the file ends the recording, and nothing else.
 *
 *     writer = recording_writer_open("n1.rec", limit, &config, &problem);
 *     recording_writer_add_event(writer, &event);
 *     node_step(node, &event, &effects);
 *     recording_writer_add_effects(writer, &effects);
 *     if (!recording_writer_flush_soon(writer, now, &problem)) ...      // it has stopped
 */
#ifndef DUNLIN_SERVER_RECORDING_WRITER_H
#define DUNLIN_SERVER_RECORDING_WRITER_H

#include "engine/node/core/node_config.h"

struct recording_writer;

/* Never replaces a file: if `path` exists, the writer takes `path.1`, `path.2` and so on, so that a
 * restart keeps the recording of the crash. `bytes_max` limits all these files together. Null, with
 * a sentence, when no file can be made. A process has one writer at most. */
struct recording_writer *recording_writer_open(const char *path, uint64_t bytes_max,
                                               const struct node_config *config,
                                               struct buffer *problem);
/* `writer` may be null. */
void recording_writer_close(struct recording_writer *writer);
const char *recording_writer_path(const struct recording_writer *writer);

void recording_writer_add_event(struct recording_writer *writer, const struct event *event);
void recording_writer_add_effects(struct recording_writer *writer, const struct effects *effects);
/* Writes what has gathered, at most every few milliseconds. False, with a sentence, when the
 * recording has ended. */
MUST_USE bool recording_writer_flush_soon(struct recording_writer *writer, struct instant now,
                                          struct buffer *problem);

#endif
