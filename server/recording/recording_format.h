/* recording_format: the bytes of a recording, which holds one life of one node.
 *
 *     "dunlin recording\n"  the build, as a line
 *     blocks:   stored size | size | checksum of the rest | checksum of these three | LZ4
 *     in them:  CONFIG  EVENT EFFECTS  EVENT EFFECTS ...        a record never spans two blocks
 *
 * Only the build that wrote a recording can replay it, so the format has no versions. One
 * description of each struct both encodes and decodes it.
 *
 *     struct recording_codec codec = {.to = &block};
 *     recording_put_event(&codec, &event);
 */
#ifndef DUNLIN_SERVER_RECORDING_FORMAT_H
#define DUNLIN_SERVER_RECORDING_FORMAT_H

#include "engine/base/host_report.h"
#include "engine/node/core/node_config.h"

#define RECORDING_MAGIC "dunlin recording\n"

enum { RECORDING_BLOCK_HEAD_SIZE = 16, RECORDING_BUILD_MAX = 200 };
enum recording_record { RECORDED_CONFIG = 1, RECORDED_EVENT, RECORDED_EFFECTS };

/* The zero value, with `to` or `from` set, is ready for the first record. */
struct recording_codec {
    struct buffer *to; /* null: the codec decodes */
    struct reader from;
    struct arena arena; /* the arrays of what was decoded; its bytes point into `from` */
    /* Values of the last event. Times are stored as differences, the report only on a change. */
    struct instant now;
    struct wall_time wall;
    struct host_report report;
};

/* "0.3.0+25aaa1f60c1e lz4 1.9.4 zstd 1.5.4": what the node's effects depend on. */
void recording_append_build(struct buffer *to);
/* Leaves notes out, which are for people. */
uint64_t recording_hash_effects(const struct effects *effects);

void recording_put_config(struct recording_codec *codec, const struct node_config *config);
void recording_put_event(struct recording_codec *codec, const struct event *event);
/* False when the bytes do not decode, or the result is not valid input for a node. */
MUST_USE bool recording_take_config(struct recording_codec *codec, struct node_config *config);
MUST_USE bool recording_take_event(struct recording_codec *codec, struct event *event);

#endif
