/* host_internal: what the parts of the host share: the loop, the node, its links and its files. */
#ifndef DUNLIN_SERVER_HOST_INTERNAL_H
#define DUNLIN_SERVER_HOST_INTERNAL_H

#include "engine/base/host_report.h"
#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "server/daemon/host/accept_queue.h"
#include "server/daemon/host/host.h"
#include "server/daemon/host/host_tls.h"
#include "server/daemon/host/read_pool.h"
#include "server/daemon/join/founding_watch.h"
#include "server/daemon/join/keyspace_edits.h"
#include "server/daemon/join/map_copy.h"
#include "server/daemon/system/heap_trim.h"
#include "server/daemon/system/resolver.h"
#include "server/daemon/wire/io_threads.h"
#include "server/files/store_directory.h"

#include <uv.h>

enum {
    HOST_SETTLE_NANOSECONDS = 250000,   /* for completions that lead to further ones */
    HOST_WINDOWS_MEMORY_SHARE = 32,     /* the part of limits.memory for clients' windows */
    HOST_WIDE_WINDOWS_TIMES = 8,        /* factor on that part for the windows of large senders */
    HOST_LOST_PER_TURN_MAX = 64,        /* lost links closed per turn: closing a socket is slow */
    HOST_LONG_WRITE_BYTES = 128 << 10,  /* a write this long goes to another thread */
    HOST_LOG_AHEAD_BYTES = 128 << 10,   /* in the page cache ahead of the log, at least */
    HOST_LOG_FILL_BYTES_MIN = 32 << 10, /* zeros written ahead of a log that is synced often */
    HOST_LOG_FILL_BYTES_MAX = 256 << 10,
    HOST_LOG_FILL_NANOSECONDS = 100000000,    /* for which they should last */
    HOST_WRITES_PER_SYNC_MAX = 8,             /* "often" means a sync within this many writes */
    HOST_WRITE_WAITED_NANOSECONDS = 1000000,  /* a write that took longer has waited for the disk */
    HOST_PLAIN_SYNC_NANOSECONDS = 5000000,    /* a sync that takes longer is late */
    HOST_BUSY_DISK_NANOSECONDS = 100000000,   /* how long later writes are expected to wait, too */
    HOST_SPACE_MILLISECONDS = 1000,           /* between two looks at the free space */
    HOST_CLIENTS_NANOSECONDS_MIN = 10000000,  /* of one turn, for reading clients */
    HOST_HANDSHAKES_WAITING = 4,              /* for each thread; further connections are queued */
    HOST_READ_TRIES_MAX = 3,                  /* on the loop, before a thread waits for the disk */
    HOST_POOL_THREADS = 4,                    /* libuv's default */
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

/* The addresses that a name resolved to, which a link tries in turn. */
struct host_attempts {
    char host[ADDRESS_TEXT_SIZE];
    struct address_list addresses;
    uint32_t first, tried;
};

/* A link's socket and TLS session are in its wire (server/daemon/wire/wire_message.h). */
struct host_link {
    struct host *host;
    struct link_id id;
    uint32_t lane; /* the I/O thread of the link's wire */
    bool is_client, is_dialled;
    bool connected;
    char remote[ADDRESS_NUMERIC_SIZE];
    struct host_attempts *attempts; /* null unless it was dialled by name */
    struct link_tls tls;
    bool awaits_handshake; /* the wire is queued for its handshake */

    uint64_t received, allowed; /* bytes that the wire has read so far; its limit */
    size_t window;              /* `allowed` minus `received` when `allowed` was last raised */
    uint64_t untaken;           /* of a client: bytes that were allowed, and are not in the node */
    struct buffer held;         /* received, and not yet given to the node */
    bool has_heard;             /* the link has received something */
    bool is_paused;             /* in the host's list of links that wait for the node */
    struct instant lined_up;    /* when a client's held bytes were queued; zero: not queued */
    bool input_has_ended;       /* the input ends after the held bytes */
    struct duration silence;    /* how long the link was silent before its input ended */

    uint64_t sent;
    bool close_after_output;
    bool is_overdue;               /* has been closing for as long as a request may take */
    bool is_lost;                  /* the other side is gone: in the host's list of such links */
    enum close_reason dropped_for; /* why the host dropped the link, if it did */
    bool is_closed;                /* its memory stays until the links are flushed */
};

struct host_listener {
    struct host *host; /* null until the listener is open */
    enum link_role role;
    int descriptor; /* -1 when the listener has stopped */
    uv_poll_t poll;
    uv_timer_t pause;
    bool is_troubled;  /* accept() has failed, and that was logged */
    bool is_held_back; /* accepts nothing until fewer handshakes wait */
};

struct host {
    uv_loop_t loop;
    struct node *node;
    struct effects effects;
    struct recording_writer *recording; /* null: none */
    struct store_directory directory;

    struct host_listener listeners[HOST_LISTENERS];
    uint32_t listener_count;
    uint32_t handshakes_waiting[2]; /* of peers, and of clients */
    uint32_t handshakes_waiting_max;
    struct accept_queue queued; /* client sockets that wait for their handshake */
    uv_idle_t admission;        /* runs when a queued socket can be admitted */
    uint32_t clients_max;       /* as the node has it */
    uint32_t loop_descriptors;  /* of the I/O threads and the monitor */
    uv_idle_t at_once;          /* runs while the node's deadline has passed */
    uv_poll_t alarm;            /* for a later deadline */
    int alarm_descriptor;
    uv_timer_t sweep; /* for links whose last output is not taken */
    uint64_t patience_milliseconds;
    uv_prepare_t prepare;
    uv_check_t check;
    uv_async_t signals;
    struct resolver *resolver;
    struct host_source source;
    struct founding_watch founding;
    struct map_copy map_copy;
    bool remembers_keyspaces;
    struct host_tls tls;
    struct monitor *monitor;
    struct host_report report;
    struct instant report_is_due;
    struct heap_trim trim;

    struct io_threads *io;
    struct id_map links;
    uint64_t links_accepted;
    uint32_t client_count;
    uint32_t closes;        /* closes ordered since the I/O threads last caught up */
    uint64_t windows_bytes; /* for all clients together */
    uint64_t untaken;       /* the sum over all links */
    LIST_OF(struct host_link *) forgotten;
    LIST_OF(struct link_id) paused, lost;
    LIST_OF(struct link_id) line;    /* clients with input that an earlier turn had no time for */
    struct instant clients_until;    /* in this turn; zero: none has been read yet */
    struct instant line_waits_since; /* when `line` was last served, or became non-empty */

    struct read_pool reads;
    LIST_OF(struct host_read *) begun_reads; /* by the kernel; no thread waits for them yet */
    LIST_OF(struct pool_operation *) writes; /* in the thread pool, or waiting for it; in order */
    uint32_t in_pool;                        /* operations in the thread pool */
    uint32_t syncs;                          /* of files, in the thread pool */
    bool overwrites_freely;                  /* store_file_overwrites_freely() */
    uint64_t plain_sync_late_at;   /* when a running sync outside `syncs` is late; 0: none */
    uint64_t disk_is_busy_until;   /* uv_hrtime() */
    uint64_t space_is_known_until; /* uv_now() */
    LIST_OF(struct host_completion) completions;

    struct wall_time wall; /* of the last step */
    struct instant alarm_due;
    enum node_phase reported; /* to systemd */
    uv_timer_t watchdog;
    bool halted;
    int exit_code;
};

/* Gives one event to the node, with the time filled in, and performs its effects. */
void host_step(struct host *host, struct event *event);

/* --- host_measure.c */
/* Updates host->report, and sets when the next update is due. */
void host_measure(struct host *host, struct instant now);

/* --- host_signals.c */
void host_take_signals(struct host *host);
/* Ignores signals from now on, because the process is about to end. */
void host_ignore_signals(void);

/* --- host_reload.c */
void host_reload(struct host *host);

/* --- host_accept.c */
MUST_USE bool host_listen(struct host *host, enum link_role role, const char *address,
                          struct buffer *problem);
void host_stop_listening(struct host *host);
/* Records that the link's wire has joined or left the queue for handshakes. */
void host_count_waiting(struct host_link *link, bool waits);

/* --- host_dial.c */
void host_connect(struct host *host, struct link_id id, struct bytes address);
void host_on_resolved(void *context, const struct resolver_answer *answer);
/* After a failed attempt: dials the link's next address, or treats the link as lost. */
void host_dial_next(struct host_link *link);
void host_take_connected(struct host_link *link);

/* --- host_read.c */
void host_begin_reading(struct host_link *link);
void host_take_bytes(struct host_link *link, struct bytes bytes);
void host_take_end(struct host_link *link, struct duration silence);
/* Resumes the paused links from which the node wants bytes again. */
void host_resume_links(struct host *host);
/* Serves the clients in host->line. Call this once in each turn. */
void host_serve_line(struct host *host);

/* --- host_links.c */
struct host_link *host_create_link(struct host *host, struct link_id id, bool is_client);
void host_order(struct host_link *link, enum wire_order order, uint64_t number, struct bytes bytes);
/* A struct wire_receiver for the host. */
void host_take_report(void *context, const struct wire_message *report);
/* The other side is gone. The node hears of it in one of the next turns, never within this call. */
void host_lose_link(struct host_link *link);
/* Like host_lose_link(), but by the host's own decision. The reason is counted. */
void host_drop_link(struct host_link *link, enum close_reason reason);
/* Closes some of the links that were lost, and tells the node, unless it closed them itself. */
void host_end_lost_links(struct host *host);
void host_send(struct host *host, struct link_id id, struct bytes bytes);
/* Closes the link once its output has left, or at once with `drops`. */
void host_close_link(struct host *host, struct link_id id, bool drops);
void host_flush_links(struct host *host);
/* Call this after the links' wires are closed. */
void host_destroy_links(struct host *host);

/* --- host_files.c */
void host_perform_disk(struct host *host, const struct effect *effect);
void host_perform_job(struct host *host, const struct effect *effect);
read_pool_done host_end_read;
/* Once in each turn: ends the begun reads that have arrived, and gives late ones to a thread. */
void host_collect_reads(struct host *host);
/* Delivers the completions that are waiting; false when there were none. */
bool host_deliver_completions(struct host *host);
/* Returns the free bytes of the disk, or 0 if the last call that measured them was too recent. */
uint64_t host_look_at_space(struct host *host);
void host_close_files(struct host *host);

/* --- host_timer.c */
/* The node's clock. It goes on while the machine is suspended. */
struct instant host_now(void);
void host_open_timer(struct host *host);
/* At the end of a turn: the loop is to wake at the node's deadline. */
void host_set_timer(struct host *host);

#endif
