/* private_server: a real Redis or Valkey that takes the place of the simulated node for one run.
 *
 *     program <--> gateway, with its faults <--Unix socket--> server
 *
 * The server has no port, and its socket and files lie in the run's directory. It has a tracer of
 * its own, so it shares the virtual clock, but goes on while the program is paused.
 *
 *     struct private_server *server = private_server_start("redis-server", &setup);
 *     private_server_turn(server, now);
 *     while (private_server_next(server, &entry)) ...
 *     if (server->phase == SERVER_READY) private_server_send(server, &link, commands, now);
 */
#ifndef DUNLIN_HARNESS_PRIVATE_SERVER_H
#define DUNLIN_HARNESS_PRIVATE_SERVER_H

#include "harness/programs/live_program.h"
#include "harness/programs/server_commands.h"

struct private_server {
    enum { SERVER_STARTING, SERVER_ASKED, SERVER_READY, SERVER_FAILED } phase;
    struct server_commands commands;
    /* Why the server has failed, worded to continue a sentence about the program. */
    struct buffer problem;
    uint64_t wakes_at;          /* When the server's own timers need a turn. */
    uint64_t input_at;          /* When sent commands reach the server, or UINT64_MAX. */
    struct buffer script_calls; /* The lines of MONITOR about scripts, for the probe to take. */
    uint64_t
        busy_until; /* A long script that has run at once puts the server ahead of the world. */
    uint64_t pongs; /* How many calls of private_server_ping() were answered. */
    bool has_inspection_script;
    uint64_t scripts_flushed_at;

    const char *program;
    struct live_program *live;
    struct program_recording turn; /* What the server has done in its latest turn. */
    size_t position;
    int directory;
    struct buffer catalogue, last_line, monitored;
    uint64_t monitor; /* The link that has sent MONITOR. */
};

/* `of_program` is the setup of the program that will use the server. */
struct private_server *private_server_start(const char *program,
                                            const struct live_setup *of_program);
void private_server_end(struct private_server *server);
void private_server_turn(struct private_server *server, uint64_t now);
/* Gives the turn's RECORDED_BYTES and RECORDED_CLOSE. Call it until it returns false. */
bool private_server_next(struct private_server *server, struct recorded_entry *entry);
/* Connects first if `*link` is 0. */
void private_server_send(struct private_server *server, uint64_t *link, struct bytes commands,
                         uint64_t now);
/* The answer comes behind all that MONITOR has shown until then. */
void private_server_ping(struct private_server *server, uint64_t now);
void private_server_close(struct private_server *server, uint64_t link, uint64_t now);

#endif
