/* wires_internal: one link's socket and TLS, for the files of this folder. */
#ifndef DUNLIN_SERVER_WIRES_INTERNAL_H
#define DUNLIN_SERVER_WIRES_INTERNAL_H

#include "server/daemon/wire/wires.h"
#include "server/tls/tls_session.h"

enum wire_phase {
    WIRE_IS_DIALLING,
    WIRE_IS_UNUSABLE, /* the socket could not be opened, which is still to be reported */
    WIRE_IS_OPEN,
    WIRE_IS_LOST, /* the wire has reported WIRE_GONE */
    WIRE_IS_CLOSED,
};

struct wire {
    uv_tcp_t socket; /* first: its address is the wire's */
    struct wires *wires;
    struct link_id id;
    enum wire_phase phase;
    bool is_client, is_dialled;
    uv_connect_t connect;

    uint64_t received, allowed; /* bytes of plain text */
    bool is_reading, input_has_ended;
    uint64_t unwatched_at_poll; /* wires->polls when it last sent, or was not being read */

    struct buffer output;  /* gathered in this turn */
    struct buffer writing; /* what libuv is still writing, a slice at a time */
    size_t written, slice; /* bytes of `writing` that are done; that libuv has now */
    uv_write_t write;
    uint64_t sent;      /* bytes of all WIRE_SEND */
    uint64_t undrained; /* bytes of `sent` not yet reported as drained */
    bool is_dirty;      /* in the list of wires to flush */
    bool is_writing, is_finishing;
    bool owes_progress;       /* a report of draining, which waits for the next turn */
    uint64_t drained_at_poll; /* wires->polls at the last such report */

    struct tls_session *tls; /* null: plain text, so far */
    bool is_secured;         /* the handshake has succeeded */
    bool is_lined_up;        /* queued for handshakes, and not read until its turn */
    bool is_sniffed;         /* the first bytes have shown whether the wire has TLS */
    uint8_t sniffed;         /* until then: bytes that were held back */
    size_t answer_bytes;     /* of the output: what TLS has answered by itself */
    uint64_t active_at;      /* uv_now() when plain text last passed TLS, in either direction */
};

static inline bool wire_is_open(const struct wire *wire) {
    return wire->phase == WIRE_IS_OPEN;
}

/* --- wires.c */
/* The wire may be closed afterwards. Its memory stays until the loop's turn ends. */
void wire_report(struct wire *wire, enum wire_report report, uint64_t number, struct bytes bytes);
/* `cause` is empty unless TLS has failed. */
void wire_lose(struct wire *wire, struct bytes cause);
void wire_close(struct wire *wire);
/* The wire must be closed, and not dirty. */
void wire_release(struct wire *wire);
/* In the next turn, the wire reports that it is unusable or has drained, or delivers the input in
 * its TLS session. */
void wire_defer(struct wire *wire);
/* Marks the socket as unusable. The wire is reported as lost in the next turn. */
void wire_give_up_socket(struct wire *wire);
/* The loop's next turn comes at once. */
void wires_stay_awake(struct wires *wires);
int wire_descriptor(const struct wire *wire);

/* --- wire_read.c */
/* How many bytes of plain text the wire may pass on at once. */
size_t wire_room(const struct wire *wire);
/* Reads on, if there is room. */
void wire_resume(struct wire *wire);
void wire_pause(struct wire *wire);
/* Reads the socket once, without asking the loop. */
void wire_read_now(struct wire *wire);
void wire_pass_on(struct wire *wire, struct bytes plain);
void wire_end_input(struct wire *wire, struct duration silence);

/* --- wire_write.c */
void wire_send(struct wire *wire, struct bytes plain);
/* Schedules the wire to be flushed at the end of the turn. */
void wire_mark_dirty(struct wire *wire);
void wire_report_progress(struct wire *wire);

/* --- wire_handshakes.c */
/* Whether the wire's next bytes may belong to a handshake. */
bool wire_may_shake(const struct wire *wire);
/* Queues the wire for a handshake. The wire is not read until its turn comes. */
void wire_line_up(struct wire *wire);
/* Like wire_line_up(), for a wire that was just accepted. Reports nothing. */
void wire_line_up_new(struct wire *wire);
/* Call this once in each turn of the loop. False when no queued wire can be served now. */
bool wires_serve_handshakes(struct wires *wires);

/* --- wire_tls.c */
/* Takes the first bytes of any wire, and all later bytes of a wire with TLS. */
void wire_tls_receive(struct wire *wire, struct bytes bytes);
/* Passes on as much of the received plain text as there is room for, and pauses if more is left. */
void wire_tls_deliver(struct wire *wire);
/* Begins TLS on a dialled wire that has connected. False if the wire stays in plain text. */
bool wire_tls_dial(struct wire *wire);
/* Encrypts what was gathered. False while the wire's output must wait. */
bool wire_tls_flush(struct wire *wire);

#endif
