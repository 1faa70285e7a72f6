/* programs: the user's own programs as clients of a simulated cluster.
 *
 *     process <--sockets--> live_program --> recording --> gateway <--simulated links--> nodes
 *     \_________ the real machine ________/               \__ fixed by seed and recording __/
 *
 * All that a process does reaches the run through the recording. So a replay is the same code
 * without the left half, and starts nothing.
 *
 *     programs.c          turns, starts and ends, and the verdict
 *     gateway.c           connections: commands go out, and replies come back
 *     program_commands.c  what a command is, how it counts, and how it is told
 *     program_faults.c    faults that wait for a command, hit a program, or are placed by one
 *     program_launch.c    the environment of a process, and how this system can serve it
 *     program_probe.c     the effect of each write, and the faults of `dunlin-sim test`
 *     probe_requests.c    the keys of each command, for the probe
 *     private_server.c    a real server in place of the cluster, for that command
 *     tracer/             virtual time
 *     preload/            libraries: the tracer's clock, and virtual time without a tracer
 *
 *     struct programs *programs = programs_create(&options, history, world, &schedule);
 *     struct program program = programs_add(programs, &setup);        // for world_add_host()
 */
#ifndef DUNLIN_HARNESS_PROGRAMS_H
#define DUNLIN_HARNESS_PROGRAMS_H

#include "harness/clients/simulated_client.h"
#include "harness/faults/schedule.h"
#include "harness/programs/failed_tests.h"
#include "harness/programs/program_recording.h"

struct program_options {
    struct program_recording *recording;
    /* An absolute path, below which the processes get their directory. Null: none is started, and
     * the recording is played. */
    const char *scratch;
    struct fault_injection *probe; /* may be null. A probe needs the log, and only one program */
    /* The rest needs a probe. */
    const char *server;             /* This program answers in place of the cluster, unless null. */
    const char *layer, *base_layer; /* See private_files.h. */
    bool keeps_files;
};

/* Something that a program did. Its texts are printable. */
struct program_event {
    enum program_event_kind { PROGRAM_READ, PROGRAM_WRITE, PROGRAM_OUTPUT, PROGRAM_LIFE } kind;
    uint64_t at, until;
    uint32_t client, node;
    const char *text;
    struct bytes key;
    bool has_failed;
    bool is_harmless; /* a write and its repetition have had the same reply */
    uint64_t repeats; /* when the same write, which is in doubt, was sent before; 0: never */
};

/* A fault of the scenario has hit this one of the commands that it waits for. */
struct program_hit {
    uint32_t fault, occurrence;
    uint64_t lasting;
};

struct program_log {
    LIST_OF(struct program_event) events; /* only if the history keeps its requests */
    LIST_OF(struct program_hit) hits;
    struct named failed; /* the client that has ended the run */
    int exit_status;     /* as from waitpid(), of the last program to exit; -1: none has */
    struct failed_tests failed_tests;
    struct arena texts;
};

struct programs;

/* Null if the scenario has no program. */
struct programs *programs_create(const struct program_options *options, struct history *history,
                                 struct world *world, struct schedule *schedule);
/* Ends the processes of all programs. */
void programs_destroy(struct programs *programs);
struct program programs_add(struct programs *programs, struct client_setup *setup);

/* Call this before the injector performs the action. */
void programs_perform(struct programs *programs, const struct action *action, bool has_effect);
/* Whether every client is a program that has ended. */
bool programs_end_workload(const struct programs *programs);
/* Faults are over, and programs have `converge_within` to end. `last` starts `expect.program`. */
void programs_finish(struct programs *programs, bool last);
bool programs_are_running(const struct programs *programs);

/* Why a program could not be served; null: all were. */
const char *programs_refusal(const struct programs *programs);
/* What the result must say about how the programs were served; it may be empty. */
void programs_name_notes(const struct programs *programs, char *to, size_t size);
/* Whether a run in which nothing has failed proves nothing, and why. */
bool programs_obstacle(const struct programs *programs, char *why, size_t size);
/* Whether a bound on this figure says anything about programs. */
bool programs_measure(enum figure figure);
uint64_t programs_turns(const struct programs *programs);
const struct program_log *programs_log(const struct programs *programs);

#endif
