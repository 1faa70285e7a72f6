/* What the files behind programs.h share. Times are virtual nanoseconds. */
#ifndef DUNLIN_HARNESS_PROGRAMS_INTERNAL_H
#define DUNLIN_HARNESS_PROGRAMS_INTERNAL_H

#include "engine/base/id_map.h"
#include "engine/node/client/protocol/command.h"
#include "engine/node/client/protocol/resp_parser.h"
#include "harness/clients/simulated_connection.h"
#include "harness/programs/live_program.h"
#include "harness/programs/private_server.h"
#include "harness/programs/program_probe.h"
#include "harness/programs/programs.h"
#include "harness/programs/written_keys.h"

#include <limits.h>

#define NO_TIME UINT64_MAX

/* A command that waits for its reply. */
struct sent_command {
    struct sent_command *next;
    const struct command *command; /* null: Dunlin knows none of this name */
    unsigned flags; /* COMMAND_READS or COMMAND_WRITES; EXEC has those of its queue */
    bool places[COMMAND_PLACES + 1]; /* of the commands that it makes the node run */
    uint64_t digest, at;
    struct buffer key;
    uint32_t event; /* Index into log.events, plus 1; 0 if not logged. */
    bool has_met_triggers;
    uint32_t first_access, access_count; /* among those of the probe */
    uint32_t tracking_commands; /* How many turn tracking on again behind its inspections. */
};

/* gateway.c has the table of transitions. */
enum gateway_phase {
    GATEWAY_UNCONNECTED, /* no command has reached the node yet */
    GATEWAY_OPEN,
    GATEWAY_HOLDING, /* a trigger has hit: the first reply waits until its faults are performed */
    GATEWAY_LOSING,  /* one of those faults loses the reply, and others may follow in this step */
    GATEWAY_SILENT,  /* nothing passes, and the connection breaks at `breaks_at` */
};

struct program_connection {
    enum gateway_phase phase;
    uint64_t number;
    uint32_t node;
    struct simulated_connection link; /* dialled for the first command */
    uint64_t dialled_at;
    uint64_t server_link; /* With a private server, this connection fills the input of `link`. */
    struct resp_parser parser;
    struct buffer unread, unsent;
    struct sent_command *first, *last;
    uint32_t waiting;
    uint8_t database, database_before_multi;
    enum { REPLIES_ON, REPLIES_SKIP_NEXT, REPLIES_OFF } replies; /* as CLIENT REPLY has set */
    bool is_in_multi, has_used_channels;
    bool has_channels, has_shard_channels; /* as the latest confirmations have counted them */
    struct sent_command queued;            /* all since MULTI, as one */
    uint64_t breaks_at;
    bool is_garbled, is_closed_by_program; /* the program can do both in any phase */
    bool is_closed_by_server;

    /* For the probe: the name and keys of the command or transaction that is being sent. */
    char probed_name[SHAPE_TEXT_MAX];
    struct buffer probed_keys;
    struct written_keys written;
    uint64_t probed_digest;
    bool probes_script, speaks_resp3;
    struct buffer tracking; /* Each CLIENT TRACKING ON since tracking was last off. */
    uint32_t tracking_commands;
    bool tracks_prefixes; /* Whether the first of them has BCAST, so that reads do not matter. */
    bool is_cut; /* the connection will break at its last command, so no later one goes out */
};

struct program_client {
    struct programs *all;
    struct client_setup *setup;
    uint32_t host;
    const char *name;
    enum { PROGRAM_WAITS, PROGRAM_RUNS, PROGRAM_ENDED } phase;
    bool is_paused, is_down, must_die; /* by faults */
    bool has_news;
    bool has_virtual_time, has_terminal;
    struct live_program *live; /* null in a replay */
    struct prng prng;
    uint64_t zero, wakes_at, due;
    uint64_t resumes_at;   /* after the probe's pause; 0: there is none */
    uint64_t lag_at_pause; /* of the world behind the machine */
    LIST_OF(struct program_connection) connections;
    uint64_t connections_made, links_made, answers;
    struct id_map doubts; /* digest of a write -> when it was sent */
    /* The assertions that the program's output names as failed. */
    char assertions[VIOLATION_DETAIL_MAX];
    struct buffer complaint; /* the line of its output that best says what went wrong */
    bool has_complained;
    struct buffer last_output;
    struct buffer name_server; /* the address of a name server that the program asked in vain */
};

/* A fault that waits for a command. */
struct command_trigger {
    const struct scenario_fault *fault;
    struct host_set nodes, clients;
    uint64_t from, busy_until;
    uint32_t matches;
    struct prng prng;
};

struct programs {
    struct program_options options;
    const struct scenario *scenario;
    struct history *history;
    struct world *world;
    struct schedule *schedule;
    struct program_client clients[SCENARIO_CLIENTS_MAX];
    uint32_t count;
    char directory[PATH_MAX], temporary[2 * PATH_MAX];
    struct private_server *server; /* Null unless the options name one. */
    uint64_t turn;
    size_t position;    /* in the recording */
    uint64_t wall_zero; /* the machine's clock at virtual time 0 */
    uint64_t deadline;  /* NO_TIME while faults go on */
    bool is_last_due;
    LIST_OF(struct command_trigger) triggers;
    LIST_OF(struct placed_fault { struct scenario *scenario; }) placed;
    LIST_OF(uint32_t) lasting; /* instances of faults that have an effect now */
    bool is_disturbed;         /* there has been such a fault since the first command */
    bool has_met_fault;        /* ... and a command has ended since */
    struct program_log log;
    unsigned notes; /* a bit for each enum program_note */
    struct buffer refusal;
};

static inline uint64_t programs_now(const struct programs *programs) {
    return world_now(programs->world).nanoseconds;
}

/* gateway.c */
void gateway_take(struct program_client *client, const struct recorded_entry *entry);
/* Call the first before the program's turn, and the second after it. */
void gateway_receive(struct program_client *client, const struct event *event,
                     struct effects *effects);
void gateway_forward(struct program_client *client, struct effects *effects);
/* Lets the private server run the connection's unsent commands now. The program gets their replies
 * at the usual time. */
void gateway_run_at_once(struct program_client *client, struct program_connection *connection);
/* Does nothing unless a trigger has just hit the connection's first reply. */
void gateway_lose_reply(struct program_connection *connection, uint64_t breaks_at);
void gateway_deinit(struct program_client *client);

/* program_commands.c */
/* Ends the run without a verdict. */
void program_refuse(struct program_client *client, struct bytes why);
/* Null unless the log is kept. */
struct program_event *program_tell(struct program_client *client, enum program_event_kind kind,
                                   struct bytes text);
/* Adds the command to those that wait for a reply. */
struct sent_command *sent_begin(struct program_client *client,
                                struct program_connection *connection, const struct call *call);
/* Ends the first waiting command: with its reply, or else with the reason why there is none. */
void sent_end(struct program_client *client, struct program_connection *connection,
              struct bytes reply, const char *failure);
void sent_forget(struct program_connection *connection);

/* program_probe.c, probe_requests.c */
struct probed_key {
    struct key_content state, former;
    struct buffer name, value, former_value; /* The values are as key_contents.h takes them. */
    uint64_t last_name;
    uint32_t last_access; /* its index plus 1 */
    uint8_t database;
    bool holds_token;
};

/* Returns the access of this command that a fault is aimed at, or null. */
struct key_access *probe_target_of(const struct fault_injection *probe,
                                   const struct sent_command *sent);
/* Takes what the program's test runner has reported in this turn. */
void probe_follow_tests(struct programs *programs);
/* The connection's last command has just been put into `unsent`, from `begin` on. */
void probe_request(struct program_client *client, struct program_connection *connection,
                   const struct call *call, size_t begin);
/* Takes the reply to the first command, and those to the probe's own commands behind it. `replies`
 * gets the first and the inspections, and `pushes` what has come between them. False, and nothing
 * is taken, if some are still missing. */
bool probe_sort_replies(const struct program_connection *connection, struct reader *input,
                        struct buffer *replies, struct buffer *pushes);
/* Takes those replies, and fills `reply`. Returns why the program gets no reply, or null. */
const char *probe_reply(struct program_client *client, const struct program_connection *connection,
                        struct reader *input, struct buffer *reply);

/* program_faults.c */
void triggers_add(struct programs *programs, const struct scenario_fault *fault);
/* True if a fault hits. The world then stands still after this step. */
bool triggers_hit(struct program_client *client, uint32_t node, const struct sent_command *sent,
                  bool is_at_request);
/* Answers DSIM. */
void program_place_fault(struct program_client *client, const struct call *call,
                         struct buffer *reply);
/* In wall time, waits until the process's clock leads the world by `lag`. Returns the lead. */
uint64_t program_keep_pace(const struct program_client *client, uint64_t lag);
void program_pause(struct program_client *client, bool is_paused);
/* Call this between two steps: the program gets a step at once. */
void program_wake(struct program_client *client);

#endif
