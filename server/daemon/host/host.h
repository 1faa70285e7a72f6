/* host: one node on real sockets and files, on a libuv loop.
 *
 *     one turn of the loop:
 *
 *     input of links, timers ---> node_step() --> effects --> sends: gathered by link
 *                                     ^                       writes: done at once
 *                                     |                       reads, syncs: to thread pools
 *                                     '--- outcomes ------------------'
 *     at its end: outcomes go to the node, what was gathered goes to the sockets
 *
 * Gathering is what makes the server fast: with many clients, one turn of the loop takes requests
 * from all of them, and then makes one log write, one send per peer and one send per client.
 *
 * The sockets are read and written in server/daemon/wire/, on this loop or by I/O threads.
 *
 *     struct host *host = host_create(&options, &problem);   // null: with a sentence
 *     int code = host_run(host);                             // until SIGTERM, SIGINT or a failure
 *     host_destroy(host);
 */
#ifndef DUNLIN_SERVER_HOST_H
#define DUNLIN_SERVER_HOST_H

#include "engine/node/node.h"

struct monitor;
struct server_config;
struct server_overrides;

/* What a reload reads again, and compares with. All of it must outlive the host. */
struct host_source {
    const char *path; /* null: there is no file */
    const struct server_overrides *overrides;
    const struct server_config *started;
};

struct host_options {
    struct host_source source;
    const struct node_config *node;
    const char *directory;      /* created when it does not exist */
    const char *client_address; /* "host:port" to listen on for clients */
    const char *peer_address;   /* "host:port" to listen on for peers */
    struct monitor *monitor;    /* may be null; it outlives the host */
    const char *record_path;    /* null: the node is not recorded */
    uint64_t record_bytes_max;
    uint32_t io_threads, read_threads;
    uint32_t loop_descriptors; /* of the I/O threads and the monitor */
    uint32_t files_max;        /* of the store, open at once */
};

struct host;

/* A SIGHUP that comes while reloads are held waits. The host ends that when it is created. */
void host_hold_reloads(bool holds);
struct host *host_create(const struct host_options *options, struct buffer *problem);
/* 0 after a graceful stop, 1 when the node halted for another reason. */
int host_run(struct host *host);
void host_destroy(struct host *host);

#endif
