/* live_program: one process of the user's, with its ports on loopback. Each turn adds to the
 * recording what that process has done.
 *
 *     struct live_program *live = live_program_start(&setup);
 *     live_program_turn(live, now);
 *     live_program_send(live, connection, reply);
 *     live_program_end(live);
 */
#ifndef DUNLIN_HARNESS_LIVE_PROGRAM_H
#define DUNLIN_HARNESS_LIVE_PROGRAM_H

#include "harness/clients/simulated_client.h"
#include "harness/programs/program_recording.h"
#include "harness/programs/tracer/private_files.h"

struct live_setup {
    const struct client_setup *client;
    struct program_recording *recording;
    const char *const *words; /* These are needed only for the start. */
    const char *name;
    const char *directory; /* The run's own directory, which has the shared one in it. */
    struct private_files files;
    uint32_t home; /* the node of REDIS_URL; the number of nodes: any of them */
    uint64_t seed;
    bool has_virtual_time, has_terminal;
    /* Unless null, this is called now and then during a long turn. True ends the turn. */
    bool (*gives_up)(void *context);
    void *context;
};

struct live_program;

/* If the process cannot start, the recording gets a refusal. */
struct live_program *live_program_start(const struct live_setup *setup);
/* Kills the process, and puts the rest of its output in the recording. */
void live_program_end(struct live_program *live);
/* In virtual time, the process runs until it waits. */
void live_program_turn(struct live_program *live, uint64_t now);
/* Says whether the results of tests are read from the output (program_output.h). */
void live_program_expect_results(struct live_program *live, bool is_in_output);
void live_program_pause(struct live_program *live, bool is_paused);
/* Takes over a socket that is connected to the process, and returns the connection's number. */
uint64_t live_program_adopt(struct live_program *live, int socket);
/* Both take effect in the next turn. */
void live_program_send(struct live_program *live, uint64_t connection, struct bytes bytes);
void live_program_close(struct live_program *live, uint64_t connection);
/* The ports, indexed by node. */
const uint16_t *live_program_ports(const struct live_program *live);

#endif
