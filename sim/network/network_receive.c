/* What arriving segments do to the end that they reach, and what its program hears of it. */
#include "sim/network/network_internal.h"

static bool outlives_close(const struct network *network, const struct link_end *end) {
    return end->side == 1 && end->connection->role == LINK_CLIENT &&
           network->ports[end->host].serves_half_closed;
}

/* Answers a segment of a connection that this host does not know. A sender that is gone itself
 * needs no answer. */
static void answer_with_reset(struct network *network, struct connection *connection,
                              uint32_t side) {
    const struct link_end *sender = &connection->ends[1 - side];
    if (!sender->attached)
        return;
    /* A close has not told this sender that nobody reads any more. */
    if (outlives_close(network, sender))
        connection->streams[side].ended = false;
    network_put_segment(network, &connection->streams[side], SEGMENT_RESET, network->timeline->now);
}

/* While the way back is blocked, the sender waits for an acknowledgement that does not come. */
static void acknowledge(struct network *network, struct byte_stream *stream) {
    if (!stream->connection->streams[1 - stream->side].path->settings.blocked)
        return;
    stream->unacknowledged = true;
    network_update_stream(network, stream, network->timeline->now);
}

static void receive_connect(struct network *network, struct connection *connection) {
    struct link_end *end = &connection->ends[1];
    struct network_port *port = &network->ports[end->host];
    if (!port->listening) {
        answer_with_reset(network, connection, 1);
        return;
    }
    end->link = (struct link_id){++port->accepted * 2};
    end->attached = end->known = true;
    id_map_put(&port->links, end->link.value, end);
    network_tell(network, end, EVENT_LINK_ACCEPTED, NULL);
    acknowledge(network, &connection->streams[0]);
    network_put_segment(network, &connection->streams[1], SEGMENT_ACCEPT, network->timeline->now);
}

static void receive_accept(struct network *network, struct connection *connection) {
    if (!connection->ends[0].attached) {
        answer_with_reset(network, connection, 0);
        return;
    }
    connection->opened = true;
    network_tell(network, &connection->ends[0], EVENT_LINK_OPENED, NULL);
    network_update_stream(network, &connection->streams[0], network->timeline->now);
}

static void receive_close(struct network *network, struct link_end *end) {
    if (!end->attached || !outlives_close(network, end)) {
        network_end_died(network, end);
        return;
    }
    if (end->input_has_ended)
        return;
    end->input_has_ended = true;
    *delivery_queue_add(&network->timeline->deliveries) =
        (struct delivery){.kind = EVENT_LINK_BYTES,
                          .host = end->host,
                          .end = end,
                          .generation = end->connection->generation,
                          .silence = duration_between(end->active_at, network->timeline->now)};
}

static void receive_segment(struct network *network, struct byte_stream *stream,
                            struct segment *segment) {
    struct connection *connection = stream->connection;
    struct link_end *end = &connection->ends[1 - stream->side];
    switch (segment->kind) {
    case SEGMENT_CONNECT:
        receive_connect(network, connection);
        break;
    case SEGMENT_ACCEPT:
        receive_accept(network, connection);
        break;
    case SEGMENT_BYTES:
        if (!end->attached) {
            answer_with_reset(network, connection, end->side);
            break;
        }
        end->active_at = network->timeline->now;
        network_tell(network, end, EVENT_LINK_BYTES, segment);
        acknowledge(network, stream);
        break;
    case SEGMENT_CLOSE:
        receive_close(network, end);
        break;
    case SEGMENT_RESET:
        network_end_died(network, end);
        break;
    }
    if (segment->chunk != NULL)
        chunk_release(&network->timeline->chunks, segment->chunk);
    object_pool_give(&network->segments, segment);
}

void network_receive(struct network *network, struct byte_stream *stream) {
    struct timeline *timeline = network->timeline;
    for (struct segment *segment =
             byte_stream_arrived(stream, timeline->now, &network->segments, &timeline->chunks);
         segment != NULL; segment = byte_stream_arrived(stream, timeline->now, &network->segments,
                                                        &timeline->chunks))
        receive_segment(network, stream, segment);
}

bool network_knows_link(const struct network *network, uint32_t host, struct link_id link) {
    return id_map_get(&network->ports[host].links, link.value) != NULL;
}

bool network_has_news_of_end(const struct network *network, uint32_t host, struct link_id link) {
    const struct link_end *end = id_map_get(&network->ports[host].links, link.value);
    return end != NULL && (!end->attached || end->input_has_ended);
}

bool network_take(struct network *network, const struct delivery *delivery, struct event *event) {
    struct link_end *end = delivery->end;
    struct connection *connection = end->connection;
    if (connection->generation != delivery->generation || !end->known)
        return false;
    event->link = end->link;
    event->role = connection->role;
    if (delivery->kind == EVENT_LINK_CLOSED) {
        end->known = false;
        (void)id_map_remove(&network->ports[end->host].links, end->link.value);
        network_settle_connection(network, connection);
    }
    return true;
}
