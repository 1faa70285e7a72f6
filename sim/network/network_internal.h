/* network_internal: what the files of the network share. */
#ifndef DUNLIN_SIM_NETWORK_INTERNAL_H
#define DUNLIN_SIM_NETWORK_INTERNAL_H

#include "sim/network/network.h"

/* Frees the connection when no program can hear of it any more. */
void network_settle_connection(struct network *network, struct connection *connection);
/* Drops all segments of the stream, waiting or in flight. */
void network_drop_stream(struct network *network, struct byte_stream *stream);
/* Sends a segment without bytes, or lets it wait. A stream that has ended ignores the call. */
void network_put_segment(struct network *network, struct byte_stream *stream,
                         enum segment_kind kind, struct instant at);
/* Sends the segments that need not wait any more. */
void network_update_stream(struct network *network, struct byte_stream *stream, struct instant at);
/* Delivers an event to the end's program. Takes the segment's chunk, when there is one. */
void network_tell(struct network *network, struct link_end *end, enum event_kind kind,
                  struct segment *segment);
/* Detaches the end and tells its program. */
void network_end_died(struct network *network, struct link_end *end);
/* Gives the other end all that has arrived of the stream by now (network_receive.c). */
void network_receive(struct network *network, struct byte_stream *stream);

#endif
