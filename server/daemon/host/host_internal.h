/* host_internal: what the parts of the host share: the loop, the node, its links and its files. */
#ifndef DUNLIN_SERVER_HOST_INTERNAL_H
#define DUNLIN_SERVER_HOST_INTERNAL_H

#include "engine/base/host_report.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "server/daemon/host/host.h"
#include "server/daemon/host/host_tls.h"
#include "server/daemon/system/resolver.h"
#include "server/files/store_directory.h"

#include <uv.h>

enum {
    HOST_READ_BYTES = 1 << 16,         /* taken from a socket at once, and 32 times in a turn */
    HOST_KEPT_BYTES = 1 << 20,         /* an empty buffer of a link that is larger is given back, */
    HOST_KEPT_CLIENT_BYTES = 16 << 10, /* a client's much sooner: there are thousands */
    HOST_WRITE_BYTES = 1 << 20, /* given to a slow socket at once, so that the node hears of its
                                  * progress */
    HOST_SETTLE_NANOSECONDS = 250000, /* for completions that lead to further ones */
    HOST_DRAINED_BYTES =
        1 << 16, /* the node is told when so many bytes have left: more often would cost more than
                  * it helps */
    HOST_LOST_PER_TURN_MAX = 64, /* links that are ended: their sockets take the kernel some time */
    HOST_LONG_WRITE_BYTES = 128 << 10,       /* made by another thread, while the node goes on */
    HOST_LOG_AHEAD_BYTES = 128 << 10,        /* in the page cache ahead of the log, at least */
    HOST_WRITE_WAITED_NANOSECONDS = 1000000, /* a write that took longer has waited for the disk */
    HOST_BUSY_DISK_NANOSECONDS = 100000000,  /* how long the next ones are expected to wait, too */
    HOST_SPACE_MILLISECONDS = 1000,          /* between two looks at the free space */
    HOST_CLIENTS_NANOSECONDS_MIN = 10000000, /* of one turn, for reading clients */
    HOST_CLIENTS_NANOSECONDS_MAX = 100000000,
    HOST_POOL_THREADS = 4,                   /* libuv's default */
    HOST_SIGNALS = 6,
    HOST_LISTENERS = 2 * ADDRESS_RESULTS_MAX, /* for each role, one for each result of a name */
};

struct pool_operation; /* host_files.c */

/* A disk completion that waits for the end of the turn. */
struct host_completion {
    uint64_t ticket;
    enum disk_status status;
    struct buffer bytes; /* of a read */
    bool is_list;
};

/* The results of a name, which a link tries one after the other. */
struct host_attempts {
    char host[ADDRESS_TEXT_SIZE];
    struct address_list addresses;
    uint32_t first, tried;
};

struct host_link {
    uv_tcp_t socket; /* first: its address is the link's */
    struct host *host;
    struct link_id id;
    struct buffer output;  /* gathered in this turn */
    struct buffer writing; /* what libuv is still writing, a slice at a time */
    size_t kept;           /* bytes of buffers that stay while they are empty */
    size_t written, slice; /* bytes of that which are gone; which libuv has now */
    uv_write_t write;
    uv_connect_t connect;
    struct host_attempts *attempts; /* null unless it was dialled by name */
    struct link_tls *tls;           /* null: plain text, so far */
    bool is_secured;                /* its TLS handshake has succeeded */
    bool is_sniffed;                /* its first bytes have shown whether it has TLS */
    uint8_t sniffed;                /* until then: bytes that were held back */
    bool has_heard;                 /* the node has got bytes from it */
    bool input_has_ended;
    bool is_client, is_dialled;
    bool connected;
    bool is_dirty; /* in the host's list of links to flush */
    bool is_writing;
    bool close_after_output;
    bool is_overdue;            /* has been closing for as long as a request may take */
    uint64_t undrained;         /* bytes sent of which the node was not told that they are gone */
    uint64_t unwatched_at_poll; /* host->polls when it last sent, or was not being read */
    bool is_paused;             /* not read: the node has enough of it for now */
    struct instant lined_up;    /* a client that waits to be read; zero: it does not */
    bool is_lost;               /* the other side is gone: in the host's list of such links */
    bool is_closed;             /* uv_close() was called */
};

struct host_listener {
    struct host *host; /* null until it listens */
    enum link_role role;
    int descriptor; /* -1 when it has stopped */
    uv_poll_t poll;
    uv_timer_t pause;
    bool is_troubled; /* and has said so */
};

struct host {
    uv_loop_t loop;
    struct node *node;
    struct effects effects;
    struct recording_writer *recording; /* null: none */
    struct store_directory directory;

    struct host_listener listeners[HOST_LISTENERS];
    uint32_t listener_count;
    uv_idle_t at_once; /* runs while the node's deadline has passed */
    uv_poll_t alarm;   /* for a later deadline */
    int alarm_descriptor;
    uv_timer_t sweep; /* for links whose last output is not taken */
    uint64_t patience_milliseconds;
    struct duration keepalive;
    uv_prepare_t prepare;
    uv_check_t check;
    uv_signal_t signals[HOST_SIGNALS];
    struct resolver *resolver;
    struct host_source source;
    struct host_tls tls;
    struct monitor *monitor;
    struct host_report report;
    struct instant report_is_due;

    struct id_map links;
    uint64_t links_accepted;
    uint64_t polls, poll_began_milliseconds; /* of the loop so far; when the last one began */
    LIST_OF(struct host_link *) dirty;
    LIST_OF(struct link_id) paused, lost;
    LIST_OF(struct link_id) resumed; /* no longer paused, with input left in their TLS sessions */
    LIST_OF(struct link_id) line;    /* clients with input that an earlier turn had no time for */
    struct instant clients_until;    /* in this turn; zero: none has been read yet */
    struct instant line_waits_since; /* the end of its last turn, or its beginning */
    uint8_t *read_buffer;

    LIST_OF(struct pool_operation *) writes; /* in the thread pool, or waiting for it; in order */
    uint32_t in_pool;                        /* operations in the thread pool */
    uint32_t syncs;                          /* of files, in the thread pool */
    uint64_t disk_is_busy_until;             /* uv_hrtime() */
    uint64_t space_is_known_until;           /* uv_now() */
    struct host_completions {
        struct host_completion *items;
        uint32_t count, capacity;
    } completions;

    struct instant alarm_due;
    enum node_phase reported; /* to systemd */
    bool halted;
    int exit_code;
};

/* Gives one event to the node, with the time filled in, and performs its effects. */
void host_step(struct host *host, struct event *event);

/* --- host_measure.c */
/* Brings the report up to date, and says when that is due again. */
void host_measure(struct host *host, struct instant now);

/* --- host_signals.c */
void host_take_signals(struct host *host);

/* --- host_reload.c */
void host_reload(struct host *host);

/* --- host_accept.c */
MUST_USE bool host_listen(struct host *host, enum link_role role, const char *address,
                          struct buffer *problem);
void host_stop_listening(struct host *host);

/* --- host_socket.c */
/* An interval of 0 changes nothing. */
void host_socket_keep_alive(int descriptor, struct duration interval);
/* The other side has closed its sending side: for how long no data had passed before that. */
struct duration host_socket_silence_before_end(int descriptor);
/* Since the last data has arrived. */
uint32_t host_socket_milliseconds_since_data(int descriptor);

/* --- host_dial.c */
void host_connect(struct host *host, struct link_id id, struct bytes address);
void host_on_resolved(void *context, const struct resolver_answer *answer);

/* --- host_read.c */
/* Its socket is connected: reads from now on. */
void host_begin_link(struct host_link *link);
size_t host_wanted_bytes(const struct host_link *link);
void host_give_bytes(struct host_link *link, struct bytes bytes);
void host_end_input(struct host_link *link, struct duration silence);
void host_pause_link(struct host_link *link);
/* Reads on from links of which the node wants bytes again. */
void host_resume_links(struct host *host);
/* Begins a turn with the input that no socket announces: in TLS sessions, and of the line. */
void host_read_resumed_links(struct host *host);

/* --- host_links.c */
struct host_link *host_create_link(struct host *host, struct link_id id);
/* The other side is gone. The node hears of it in one of the next turns, never within this call. */
void host_lose_link(struct host_link *link);
/* Closes some of the links that were lost, and tells the node, unless it closed them itself. */
void host_end_lost_links(struct host *host);
void host_forget_link(struct host_link *link);
/* It is to be flushed at the end of the turn. */
void host_mark_dirty(struct host_link *link);
void host_send(struct host *host, struct link_id id, struct bytes bytes);
/* After what was sent has left; with `drops` at once. */
void host_close_link(struct host *host, struct link_id id, bool drops);
void host_flush_links(struct host *host);
void host_close_all_links(struct host *host);

/* --- host_files.c */
void host_perform_disk(struct host *host, const struct effect *effect);
/* Delivers the completions that are waiting; false when there were none. */
bool host_deliver_completions(struct host *host);
/* The free bytes of the disk; 0 when it has looked a moment ago. */
uint64_t host_look_at_space(struct host *host);
void host_close_files(struct host *host);

/* --- host_timer.c */
/* The node's clock. It goes on while the machine is suspended. */
struct instant host_now(void);
void host_open_timer(struct host *host);
/* At the end of a turn: the loop is to wake at the node's deadline. */
void host_set_timer(struct host *host);

#endif
