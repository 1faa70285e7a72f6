/* wires: the sockets of one libuv loop, with their TLS. They know no node and no thread.
 *
 *     wires_init(&wires, loop, keepalive, receiver);
 *     wires_take_order(&wires, &order);        // gathers; never reports within the call
 *     wires_flush(&wires);                     // one write for each link
 *     wires_begin_poll(&wires);                // last in each turn of the loop
 *
 * The receiver may give orders while it takes a report.
 */
#ifndef DUNLIN_SERVER_WIRES_H
#define DUNLIN_SERVER_WIRES_H

#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "server/daemon/config/tls_config.h"
#include "server/daemon/wire/wire_message.h"

#include <uv.h>

struct wire; /* wires_internal.h */

/* A queue of links, from index `first` on, in order of arrival. Some may be closed by now. */
struct wire_line {
    struct link_id *items;
    uint32_t first, count, capacity;
};

struct wires {
    uv_loop_t *loop;
    struct wire_receiver receiver;
    struct duration keepalive;
    struct tls_config tls;

    struct id_map by_id;
    LIST_OF(struct wire *) dirty;
    LIST_OF(struct link_id) deferred;     /* with work that no socket announces */
    struct wire_line begun, fresh, noisy; /* wire_handshakes.c */
    uint32_t line_turns;
    uint64_t lines_wait_since;  /* uv_hrtime() */
    uv_idle_t at_once;          /* runs while a link is deferred or queued */
    uint64_t polls, poll_began; /* polls of the loop so far; uv_hrtime() when the last began */
    uint64_t poll_began_milliseconds; /* `poll_began` by uv_now(), whose origin may differ */
    uint8_t *received, *decrypted;    /* WIRE_READ_BYTES each */
};

void wires_init(struct wires *wires, uv_loop_t *loop, struct duration keepalive,
                struct wire_receiver receiver);
/* After WIRE_CLOSE_ALL, when the loop has ended. */
void wires_deinit(struct wires *wires);
void wires_take_order(struct wires *wires, const struct wire_message *order);
void wires_flush(struct wires *wires);
void wires_begin_poll(struct wires *wires);

#endif
