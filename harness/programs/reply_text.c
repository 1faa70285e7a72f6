#include "harness/programs/reply_text.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/text.h"
#include "engine/redis/resp.h"
#include "server/text/quoting.h"

#include <stdio.h>

enum { VALUE_BYTES_TOLD = 32, REPLY_BYTES_TOLD = 90, NODE_ID_BYTES = 40 };
static const char LOOPBACK[] = "127.0.0.1";

enum reply_state reply_measure(struct bytes bytes, size_t *size) {
    struct reader reader = reader_of(bytes);
    struct reply_part part;
    for (uint64_t left = 1; left > 0; left += part.elements - 1) {
        enum reply_state state = reply_take_part(&reader, &part);
        if (state != REPLY_WHOLE)
            return state;
    }
    *size = bytes.size - reader.left;
    return REPLY_WHOLE;
}

struct bytes reply_take(struct reader *from) {
    size_t size = 0;
    from->failed |= reply_measure(bytes_of(from->data, from->left), &size) != REPLY_WHOLE;
    return reader_take(from, size);
}

/* Each level adds a bracket, so `limit` bounds the depth too. */
static void describe(struct reader *reader, size_t limit, struct buffer *to) {
    struct reply_part part;
    if (reply_take_part(reader, &part) != REPLY_WHOLE || part.is_null) {
        text_append(to, "nil");
    } else if (part.is_head) {
        uint64_t told = 0;
        text_append(to, "[");
        for (; told < part.elements && to->size < limit; told++) {
            text_append(to, told > 0 ? ", " : "");
            describe(reader, limit, to);
        }
        text_append(to, told < part.elements ? " ...]" : "]");
    } else if (part.is_bulk) {
        text_append(to, "\"");
        text_append_quoted(to, part.text, VALUE_BYTES_TOLD);
        text_append(to, "\"");
    } else {
        text_append(to, part.kind == '-' ? "-" : "");
        text_append_quoted(to, part.text, REPLY_BYTES_TOLD);
    }
}

void reply_describe(struct bytes reply, struct buffer *to) {
    struct reader reader = reader_of(reply);
    describe(&reader, to->size + REPLY_BYTES_TOLD, to);
}

/* --- addresses -------------------------------------------------------------------------------- */

/* Of the node whose id the text begins with; 0: none. */
static uint16_t port_of(struct bytes text, const struct scenario_cluster *cluster,
                        const uint16_t *ports) {
    struct buffer id = {0};
    uint16_t port = 0;
    for (uint32_t i = 0; text.size >= NODE_ID_BYTES && port == 0 && i < cluster->node_count; i++) {
        buffer_clear(&id);
        resp_append_node_id(&id, hash64(bytes_of_text(cluster->nodes[i].name)));
        port = bytes_start_with(text, buffer_bytes(&id)) ? ports[i] : 0;
    }
    buffer_deinit(&id);
    return port;
}

/* CLUSTER NODES has lines of "ID HOST:PORT@...". */
static void readdress_lines(const struct reply_part *part, const struct scenario_cluster *cluster,
                            const uint16_t *ports, struct buffer *to) {
    struct buffer text = {0};
    struct reader left = reader_of(part->text);
    (void)reader_take(&left, part->kind == '=' ? strlen("txt:") : 0);
    while (left.left > 0 && !left.failed) {
        const uint8_t *end = memchr(left.data, '\n', left.left);
        struct bytes line = reader_take(&left, end ? (size_t)(end - left.data) + 1 : left.left);
        const uint8_t *rest = line.size > 0 ? memchr(line.data, '@', line.size) : NULL;
        uint16_t port = port_of(line, cluster, ports);
        if (port != 0 && rest != NULL) {
            append_format(&text, "%.*s %s:%u", NODE_ID_BYTES, (const char *)line.data, LOOPBACK,
                          port);
            line = bytes_of(rest, line.size - (size_t)(rest - line.data));
        }
        buffer_append(&text, line);
    }
    resp_put_verbatim(to, part->kind == '=' ? RESP_3 : RESP_2, buffer_bytes(&text));
    buffer_deinit(&text);
}

static bool is_word(const struct reply_part *part, const char *word) {
    return bytes_equal(part->text, bytes_of_text(word));
}

/* CLUSTER SLOTS has "HOST PORT ID", and CLUSTER SHARDS "id ID port PORT ip HOST endpoint HOST". */
void reply_readdress(struct bytes reply, const struct scenario_cluster *cluster,
                     const uint16_t *ports, struct buffer *to) {
    struct reader reader = reader_of(reply);
    LIST_OF(struct reply_part) parts = {0};
    for (struct reply_part part; reply_take_part(&reader, &part) == REPLY_WHOLE;)
        *LIST_ADD(&parts) = part;
    for (uint32_t i = 0; i < parts.count; i++) {
        const struct reply_part *part = &parts.items[i];
        bool is_host = part->is_bulk && i + 2 < parts.count && part[1].kind == ':';
        uint16_t ahead = is_host ? port_of(part[2].text, cluster, ports) : 0;
        if (ahead != 0) {
            resp_put_text(to, LOOPBACK);
            resp_put_integer(to, ahead);
            i++;
        } else if (i >= 2 && is_word(part - 1, "port")) {
            resp_put_integer(to, port_of(part[-2].text, cluster, ports));
        } else if (i >= 1 && (is_word(part - 1, "ip") || is_word(part - 1, "endpoint"))) {
            resp_put_text(to, LOOPBACK);
        } else if (parts.count == 1 && part->is_bulk && !part->is_null) {
            readdress_lines(part, cluster, ports, to);
        } else {
            buffer_append(to, part->encoded);
        }
    }
    LIST_DEINIT(&parts);
}

/* --- Sentinels -------------------------------------------------------------------------------- */

enum push_kind reply_push_kind(struct bytes reply) {
    struct reader reader = reader_of(reply);
    struct reply_part head, first;
    enum push_kind other = bytes_start_with(reply, bytes_of_text(">")) ? PUSH_MESSAGE : PUSH_NONE;
    if (reply_take_part(&reader, &head) != REPLY_WHOLE ||
        reply_take_part(&reader, &first) != REPLY_WHOLE)
        return other;
    if (is_word(&first, "message") || is_word(&first, "pmessage") || is_word(&first, "smessage") ||
        is_word(&first, "invalidate"))
        return PUSH_MESSAGE;
    bool confirms = is_word(&first, "subscribe") || is_word(&first, "psubscribe") ||
                    is_word(&first, "unsubscribe") || is_word(&first, "punsubscribe") ||
                    is_word(&first, "ssubscribe") || is_word(&first, "sunsubscribe");
    (void)reply_take(&reader);
    return confirms && reader_u8(&reader) == ':' ? PUSH_CONFIRMATION : other;
}

struct confirmation reply_confirmation(struct bytes reply) {
    struct reader reader = reader_of(reply);
    struct reply_part parts[4];
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (reply_take_part(&reader, &parts[i]) != REPLY_WHOLE)
            return (struct confirmation){0};
    }
    return (struct confirmation){parts[1].text, !is_word(&parts[3], "0")};
}

/* The node whose name and client port the text begins with, with this between them. Returns their
 * size; 0: there is none. */
static size_t find_address(struct bytes text, const struct scenario_cluster *cluster,
                           const char *between, uint32_t *node) {
    for (*node = 0; *node < cluster->node_count; ++*node) {
        char address[SCENARIO_NAME_MAX + 32];
        (void)snprintf(address, sizeof address, "%s%s7000", cluster->nodes[*node].name, between);
        if (bytes_start_with(text, bytes_of_text(address)))
            return strlen(address);
    }
    return 0;
}

void reply_readdress_words(struct bytes words, const struct scenario_cluster *cluster,
                           const uint16_t *ports, struct buffer *to) {
    for (struct reader left = reader_of(words); left.left > 0;) {
        struct bytes rest = bytes_of(left.data, left.left);
        const uint8_t *space = memchr(rest.data, ' ', rest.size);
        uint32_t node;
        const char *between = find_address(rest, cluster, ":", &node) > 0 ? ":" : " ";
        if (reader_take(&left, find_address(rest, cluster, between, &node)).size > 0)
            append_format(to, "%s%s%u", LOOPBACK, between, ports[node]);
        else
            buffer_append(to,
                          reader_take(&left, space ? (size_t)(space - rest.data) + 1 : rest.size));
    }
}

/* Host and port may also be strings of their own, with or without the word "port" between them. */
void reply_readdress_sentinel(struct bytes reply, const struct scenario_cluster *cluster,
                              const uint16_t *ports, struct buffer *to) {
    struct reader reader = reader_of(reply);
    uint32_t node;
    uint16_t port = 0;
    for (struct reply_part part; reply_take_part(&reader, &part) == REPLY_WHOLE;) {
        struct bytes rest =
            bytes_of(part.text.data, (size_t)(reply.data + reply.size - part.text.data));
        if (!part.is_bulk || part.is_null || is_word(&part, "port")) {
            buffer_append(to, part.encoded);
        } else if (port != 0) {
            resp_put_number_text(to, port);
            port = 0;
        } else if (find_address(rest, cluster, "\r\n$4\r\n", &node) > 0 ||
                   find_address(rest, cluster, "\r\n$4\r\nport\r\n$4\r\n", &node) > 0) {
            resp_put_text(to, LOOPBACK);
            port = ports[node];
        } else {
            struct buffer text = {0};
            reply_readdress_words(part.text, cluster, ports, &text);
            resp_put_bulk(to, buffer_bytes(&text));
            buffer_deinit(&text);
        }
    }
}
