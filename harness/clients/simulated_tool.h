/* simulated_tool: runs an operator's procedure (server/procedures/core/tool.h) on simulated links.
 * It is the simulator's counterpart of socket_driver.h, and a part of its host's program.
 *
 *     struct simulated_tool *run = simulated_tool_create(&setup);
 *     simulated_tool_start(run, &(struct tool_command){.job = health, .context = context});
 *     simulated_tool_step(run, event, effects);       // for every event of the host
 *     return instant_earlier(own_deadline, simulated_tool_deadline(run));
 *
 * A machine without power refuses a connection at once, as it does on a network that has noticed.
 * A node that stands still or starts takes the connection, and costs the procedure its timeout. But
 * without `patient_operator`, only the node of the command line does: others refuse at once.
 */
#ifndef DUNLIN_HARNESS_SIMULATED_TOOL_H
#define DUNLIN_HARNESS_SIMULATED_TOOL_H

#include "harness/scenario/name_set.h"
#include "server/procedures/core/node_client.h"

struct simulated_tool;

/* Each runs one command at a time. The administrators have the first numbers. */
enum { TOOL_OF_LOSSES = ADMINISTRATORS, TOOL_OF_HEALTH, TOOL_OF_BACKUPS, TOOLS };
enum { EXCHANGE_WORDS = 3 };

/* A request as it passes on a link. It is told when it is sent, and again when it has ended. */
struct tool_exchange {
    uint32_t tool, node;
    struct bytes words[EXCHANGE_WORDS]; /* its first ones */
    bool has_printed;                   /* The command has written to standard output before. */
    bool has_ended;
    const redisReply *reply; /* null: none has come */
};

struct tool_watch {
    void *context;
    void (*hear)(void *context, const struct tool_exchange *exchange);
    /* Asked after each request, of the procedure itself or of one of its jobs. */
    bool (*kills)(void *context, bool is_of_job);
    /* False for a node that is down, starts or stands still. */
    bool (*serves)(void *context, uint32_t node);
};

struct tool_setup {
    const struct scenario *scenario;
    struct world *world;
    uint32_t number;
    uint64_t *links_made; /* of the host */
    struct tool_watch watch;
};

struct tool_command {
    tool_job *job; /* It also runs to its end when it is killed, and then sees `is_killed`. */
    void *context;
    uint32_t node; /* that the command line names */
    /* The operator runs it at the side of that node, and reaches only what the node reaches. */
    bool is_beside_node;
    /* Its first output blocks it until so long after its start, as a slow terminal does. */
    struct duration reading_time;
};

struct simulated_tool *simulated_tool_create(const struct tool_setup *setup);
/* Kills the command. Neither the world nor the watch need exist any more. */
void simulated_tool_destroy(struct simulated_tool *run);
/* Both take effect in the next call of simulated_tool_step(). */
void simulated_tool_start(struct simulated_tool *run, const struct tool_command *command);
void simulated_tool_kill(struct simulated_tool *run);
bool simulated_tool_is_running(const struct simulated_tool *run);
/* Adds to the effects. */
void simulated_tool_step(struct simulated_tool *run, const struct event *event,
                         struct effects *effects);
struct instant simulated_tool_deadline(const struct simulated_tool *run);
/* The last line that the last command has written to standard error, without "dunlin: ". */
struct bytes simulated_tool_complaint(const struct simulated_tool *run);

/* `address` is room for the node's address, which `options` borrows. */
void tool_options_for(const struct scenario *scenario, uint32_t node,
                      char address[CLIENT_ADDRESS_SIZE], struct cluster_options *options);
bool tool_exchange_is(const struct tool_exchange *exchange, const char *command,
                      const char *subcommand);

#endif
