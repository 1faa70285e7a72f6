#include "harness/explain/wire.h"

#include "engine/base/hash.h"
#include "engine/base/id_map.h"
#include "sim/world_traffic.h"

#include <stdlib.h>

enum { REQUESTS_KNOWN = 1024 };

/* A message whose last byte is not there yet. */
struct under_way {
    struct under_way *next;
    uint64_t ends_at; /* among the bytes of its link */
    uint32_t number;
};

/* One host's side of a link. */
struct side {
    struct side *next;
    struct side *other; /* null: the other node has not accepted the link yet */
    uint32_t host, other_host;
    struct link_id link;
    uint64_t sent, received; /* bytes */
    struct buffer pending;   /* of a frame that is not sent wholly yet */
    bool is_garbled;         /* what is sent here is no message: a node lies */
    bool is_closed;          /* by its host: it is kept only for messages under way */
    struct under_way *first, *last;
};

struct known_request {
    uint64_t number;
    struct buffer key;
    uint32_t told_as; /* the listener's number */
    uint32_t flags;
};

struct wire {
    const struct world *world;
    struct wire_listener listener;
    uint32_t nodes, hosts;
    struct side **sides; /* [host]: a list */
    struct id_map side_index; /* by host and link: a node under load has thousands */
    /* The latest requests with a key, by their number: [asking node][number % REQUESTS_KNOWN]. */
    struct known_request *requests;
};

struct wire *wire_create(const struct world *world, uint32_t nodes, uint32_t clients,
                         const struct wire_listener *listener) {
    struct wire *wire = calloc(1, sizeof *wire);
    CHECK(wire != NULL);
    *wire = (struct wire){.world = world, .listener = *listener, .nodes = nodes};
    wire->hosts = nodes + clients;
    wire->sides = calloc(wire->hosts, sizeof *wire->sides);
    wire->requests = calloc((size_t)nodes * REQUESTS_KNOWN, sizeof *wire->requests);
    CHECK(wire->sides != NULL && wire->requests != NULL);
    return wire;
}

static void forget_side(struct wire *wire, struct side *side) {
    struct side **place = &wire->sides[side->host];
    while (*place != side)
        place = &(*place)->next;
    *place = side->next;
    (void)id_map_remove(&wire->side_index, hash_mix(side->host, side->link.value));
    if (side->other != NULL)
        side->other->other = NULL;
    while (side->first != NULL) {
        struct under_way *message = side->first;
        side->first = message->next;
        free(message);
    }
    buffer_deinit(&side->pending);
    free(side);
}

/* Nodes that refuse each other dial thousands of times, and every search passes the kept sides. */
static void forget_link(struct wire *wire, struct side *side) {
    if (side->other != NULL && side->other->is_closed)
        forget_side(wire, side->other);
    forget_side(wire, side);
}

void wire_destroy(struct wire *wire) {
    for (uint32_t i = 0; i < wire->hosts; i++) {
        while (wire->sides[i] != NULL)
            forget_side(wire, wire->sides[i]);
    }
    for (size_t i = 0; i < (size_t)wire->nodes * REQUESTS_KNOWN; i++)
        buffer_deinit(&wire->requests[i].key);
    free(wire->requests);
    free(wire->sides);
    id_map_deinit(&wire->side_index);
    free(wire);
}

/* --- links ------------------------------------------------------------------------------------ */

static struct side *find_side(const struct wire *wire, uint32_t host, struct link_id link) {
    return id_map_get(&wire->side_index, hash_mix(host, link.value));
}

static struct side *add_side(struct wire *wire, uint32_t host, struct link_id link,
                             uint32_t other_host) {
    struct side *side = calloc(1, sizeof *side);
    CHECK(side != NULL);
    side->next = wire->sides[host];
    side->host = host;
    side->link = link;
    side->other_host = other_host;
    wire->sides[host] = side;
    id_map_put(&wire->side_index, hash_mix(host, link.value), side);
    return side;
}

/* The node that an address names; nodes whose name is the beginning of another's differ by the
 * colon. */
static uint32_t node_at(const struct wire *wire, struct bytes address) {
    for (uint32_t i = 0; i < wire->nodes; i++) {
        struct bytes name = bytes_of_text(world_host_name(wire->world, i));
        if (bytes_start_with(address, name) && address.size > name.size &&
            address.data[name.size] == ':')
            return i;
    }
    return wire->nodes;
}

/* The side that dialled knows whom; the accepted side is found when its first bytes pass. */
static struct side *find_or_accept(struct wire *wire, uint32_t host, struct link_id link) {
    struct side *side = find_side(wire, host, link);
    /* The world forgets a closed link. Only then are the links of all hosts searched. */
    uint32_t beyond = side != NULL ? WORLD_NO_HOST : world_host_beyond(wire->world, host, link);
    for (uint32_t i = 0; i < wire->hosts && side == NULL; i++) {
        if (beyond != WORLD_NO_HOST && i != beyond)
            continue;
        for (struct side *dialled = wire->sides[i]; dialled != NULL; dialled = dialled->next) {
            if (dialled->other_host != host || dialled->other != NULL ||
                world_link_beyond(wire->world, i, dialled->link).value != link.value)
                continue;
            side = add_side(wire, host, link, i);
            side->other = dialled;
            dialled->other = side;
            break;
        }
    }
    return side;
}

/* --- messages --------------------------------------------------------------------------------- */

static struct known_request *request_of(struct wire *wire, uint32_t host, uint64_t number) {
    return &wire->requests[(size_t)host * REQUESTS_KNOWN + number % REQUESTS_KNOWN];
}

/* A reply's number is that of the node which asked. */
static struct wire_topic topic_of(struct wire *wire, const struct side *side,
                                  const struct peer_message *message) {
    struct wire_topic topic = {.key = message->key, .question = WIRE_NO_QUESTION};
    if (message->key.size > 0 || message->request == 0)
        return topic;
    const struct known_request *known = request_of(wire, side->other_host, message->request);
    if (known->number != message->request)
        return topic;
    return (struct wire_topic){.key = buffer_bytes(&known->key),
                               .question = known->told_as,
                               .question_flags = known->flags};
}

static void remember_request(struct wire *wire, const struct side *side,
                             const struct peer_message *message, uint32_t told_as) {
    if (message->key.size == 0 || message->request == 0)
        return;
    struct known_request *known = request_of(wire, side->host, message->request);
    known->number = message->request;
    known->told_as = told_as;
    known->flags = message->flags;
    buffer_clear(&known->key);
    buffer_append(&known->key, message->key);
}

/* The listener calls what has just been sent wholly by this number. */
static void add_under_way(struct side *side, uint32_t number) {
    struct under_way *under_way = calloc(1, sizeof *under_way);
    CHECK(under_way != NULL);
    under_way->ends_at = side->sent;
    under_way->number = number;
    if (side->first == NULL)
        side->first = under_way;
    else
        side->last->next = under_way;
    side->last = under_way;
}

static void on_sent(struct wire *wire, struct side *side, struct instant at, struct bytes bytes) {
    struct peer_message message;
    size_t used;
    if (side->host >= wire->nodes || side->other_host >= wire->nodes) {
        side->sent += bytes.size;
        const struct side *client = side->host >= wire->nodes ? side : side->other;
        struct link_id link = client != NULL ? client->link : (struct link_id){UINT64_MAX};
        add_under_way(side, wire->listener.talked(wire->listener.context, at, side->host,
                                                  side->other_host, link, bytes));
        return;
    }
    buffer_append(&side->pending, bytes);
    while (!side->is_garbled && side->pending.size > 0) {
        enum peer_frame_status status =
            peer_message_decode(buffer_bytes(&side->pending), &used, &message);
        if (status == PEER_FRAME_PARTIAL)
            break;
        side->is_garbled = status != PEER_FRAME_OK;
        if (side->is_garbled)
            break;
        side->sent += used;
        struct wire_topic topic = topic_of(wire, side, &message);
        topic.size = used;
        uint32_t number = wire->listener.sent(wire->listener.context, at, side->host,
                                              side->other_host, &message, &topic);
        remember_request(wire, side, &message, number);
        add_under_way(side, number);
        buffer_consume(&side->pending, used);
    }
}

static void on_received(struct wire *wire, struct side *side, struct instant at, size_t size) {
    side->received += size;
    struct side *sender = side->other;
    while (sender != NULL && sender->first != NULL && sender->first->ends_at <= side->received) {
        struct under_way *message = sender->first;
        sender->first = message->next;
        wire->listener.arrived(wire->listener.context, at, message->number);
        free(message);
    }
}

/* --- listening -------------------------------------------------------------------------------- */

void wire_on_effect(struct wire *wire, struct instant at, uint32_t host,
                    const struct effect *effect) {
    if (host >= wire->hosts || effect->kind > EFFECT_CLOSE)
        return;
    if (effect->kind == EFFECT_CONNECT) {
        uint32_t other = node_at(wire, effect->bytes);
        if (other < wire->nodes)
            (void)add_side(wire, host, effect->link, other);
        return;
    }
    struct side *side = find_or_accept(wire, host, effect->link);
    if (side != NULL && effect->kind == EFFECT_SEND)
        on_sent(wire, side, at, effect->bytes);
    if (side == NULL || effect->kind != EFFECT_CLOSE)
        return;
    side->is_closed = true;
    if (side->first == NULL || (side->other != NULL && side->other->is_closed))
        forget_link(wire, side);
}

void wire_on_event(struct wire *wire, struct instant at, uint32_t host, const struct event *event) {
    if (host >= wire->hosts)
        return;
    if (event->kind == EVENT_START) {
        while (wire->sides[host] != NULL)
            forget_link(wire, wire->sides[host]);
    } else if (event->kind == EVENT_LINK_BYTES && !event->ends_input) {
        struct side *side = find_or_accept(wire, host, event->link);
        if (side != NULL)
            on_received(wire, side, at, event->bytes.size);
    } else if (event->kind == EVENT_LINK_CLOSED) {
        struct side *side = find_side(wire, host, event->link);
        if (side != NULL)
            forget_link(wire, side);
    }
}
