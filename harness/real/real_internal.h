/* real_internal: what the parts of a real run share.
 *
 *     real_run.c        the cluster's start, the real clock, stalls, the result
 *     real_limits.c     what cannot be real, and what cannot be judged
 *     real_relay.c      a node's program in the world: carries bytes between links and sockets
 *     real_daemon.c     a node's process and its log
 *     real_node_file.c  its configuration
 *     real_disk.c       faults of its directory
 *     real_reports.c    asks each node for INFO and the map
 *     real_truth.c      tells the ground truth what can be known from outside
 *     real_operator.c   changes the cluster by `dunlin cluster`
 *     real_backups.c    `dunlin backup`, and what a restore makes of it
 */
#ifndef DUNLIN_HARNESS_REAL_INTERNAL_H
#define DUNLIN_HARNESS_REAL_INTERNAL_H

#include "harness/real/real_process.h"
#include "harness/real/real_run.h"
#include "harness/real/real_socket.h"
#include "harness/run/run_internal.h"

#include <limits.h>
#include <stdatomic.h>

enum { MILLISECOND = 1000000, REPORT_COUNTERS = 13, ADDRESS_SIZE = 24, SAID_SIZE = 320 };

/* From the last INFO of a node's present process. The zero value: there is none yet. */
struct node_report {
    uint64_t asked_at;
    bool serves, is_ready, awaits_mark;
    uint64_t hints, members_down, out_of_sync, lost_ranges, losses, map, life, cluster_version;
    uint64_t counters[REPORT_COUNTERS];
};

struct real_node {
    struct real *real;
    uint32_t index;
    const char *name;
    struct real_port clients, peers, proxy; /* other nodes know only `proxy` */
    struct real_socket listener;            /* on `proxy` */

    pid_t process;
    bool has_old_program, was_told_to_stop;
    bool is_paused, stands; /* what the faults want; whether the process is really stopped */
    bool has_lost_directory, gives_up; /* `gives_up`: give up the lost keys before the next start */
    struct instant lost_keys_since;
    unsigned long long waited; /* time waited for a processor, at the last look */
    off_t log_read;
    struct buffer log_lines; /* lines not yet passed to the world */
    char last_words[SAID_SIZE];

    bool has_exited; /* the process has exited, and the relay has yet to halt */
    LIST_OF(struct relay_link *) links;
    uint64_t links_made;
    struct instant clock_zero, due; /* `clock_zero` by the host's clock, `due` by the world's */

    struct real_socket asking;
    uint64_t asked_at, next_question; /* `asked_at` is UINT64_MAX while no answer is awaited */
    bool asks_for_map;
    struct node_report report;
};

/* A subcommand that runs beside the workload. */
struct real_tool {
    pid_t process;
    uint64_t began, ended;
    char log[SAID_SIZE];
};

/* A command line that is being put together. */
struct command_line {
    struct arena texts;
    LIST_OF(const char *) words;
};

struct real_operator {
    struct real_tool tool;
    struct administrator *ordered_by; /* null: the tool does something else */
    uint32_t turn;
};

struct real_backup {
    uint64_t began;
    char name[ADDRESS_SIZE];
};

struct guessed_deadline {
    uint64_t at; /* on the wall clock */
    uint32_t write;
};

struct real {
    struct scenario *scenario;
    struct real_settings settings;
    char directory[PATH_MAX / 2];
    struct real_nodes hooks;
    struct run *run;
    struct real_node nodes[SCENARIO_NODES_MAX];
    uv_loop_t *loop;
    struct tls_context *tls; /* null: plain text */
    struct prng prng;

    uint64_t zero; /* the machine's clock at the world's time 0; 0: the cluster still forms */
    uint64_t next_tending, next_load;
    pid_t disk_probe;
    atomic_ullong *last_sync; /* how long the probe's last sync took; 0: no news */
    char stall[SAID_SIZE];    /* how the machine has first been too slow; empty: it has not */
    uint64_t stalled;         /* nanoseconds, in all */
    bool is_cut;

    struct cluster_map *map; /* the newest that a node has shown; null: none was needed */
    struct hint_samples hints;
    uint64_t disturbed_at, next_inspection;
    bool is_inspected; /* since the last look at whether the cluster rests */
    uint32_t writes_seen;
    LIST_OF(struct guessed_deadline) deadlines;
    uint64_t next_deadline; /* no entry of `deadlines` is earlier */
    uint8_t *datings;       /* by key: enum key_dating */

    uint32_t tools_started;
    struct real_operator admin;
    struct real_tool backup_tool, loss_tool, health_tool;
    LIST_OF(struct real_backup) backups;
    struct buffer not_judged;
    const char *asked_in_vain; /* an oracle that the file names, and that cannot judge */
};

static inline struct instant real_world_now(const struct real *real) {
    return world_now(real->run->world);
}

/* --- real_limits.c */

/* True, with a sentence, when something in the scenario cannot be real. */
bool real_refuses(const struct scenario *scenario, uint64_t seed,
                  const struct real_settings *settings, struct buffer *why);
/* Takes what cannot be judged out of the scenario, and names it in `not_judged`. */
void real_drop_unjudged(struct real *real);
void real_name_unjudged(const struct real *real, struct run_result *result);
/* Whether a single delay can make a sound cluster fail this oracle. */
bool real_depends_on_speed(enum oracle oracle);

/* --- real_relay.c */

/* The machine's clock, as a time of the world. */
struct instant real_now(const struct real *real);
struct program relay_program(struct real_node *node);
/* Looks after a process that runs. */
void relay_tend(struct real_node *node);

/* --- real_daemon.c */

/* Ends the run without a verdict. */
__attribute__((format(printf, 2, 3))) void real_cut(struct real *real, const char *format, ...);

void daemon_init(struct real_node *node, struct real *real, uint32_t index);
void daemon_deinit(struct real_node *node);
/* "DIRECTORY/n1.log" */
void daemon_path(const struct real_node *node, const char *ending, char path[PATH_MAX]);
void daemon_start(struct real_node *node, const struct node_config *config);
/* Pauses or resumes the process, and reads its log. True on news, such as `has_exited`. */
bool daemon_tend(struct real_node *node);

/* --- real_node_file.c */

void real_address(struct real_port port, char address[ADDRESS_SIZE]);
void node_file_write(const struct real_node *node, const struct node_config *config);

/* --- real_disk.c */

bool disk_suffer(struct real_node *node, const struct host_fault *fault);

/* --- real_reports.c */

void reports_forget(struct real_node *node);
void reports_tend(struct real *real);
/* Whether all nodes that answer have answered after `since`, and the map is as new as theirs. */
bool reports_are_fresh(const struct real *real, uint64_t since);

/* --- real_truth.c */

void real_truth_begin(struct real *real);
void real_truth_note_report(struct real_node *node);
/* Takes ownership of the map. */
void real_truth_note_map(struct real *real, struct cluster_map *map);
/* Something has happened that may keep a replica out of reach. */
void real_truth_disturb(struct real *real);
/* Before the world goes on to this time. */
void real_truth_tend(struct real *real, struct instant until);
/* As real_nodes.rest. */
bool real_cluster_rests(void *context);

/* --- real_operator.c */

/* The program, and the words that follow up to a null. */
void command_begin(struct command_line *command, const struct real *real, ...);
__attribute__((format(printf, 2, 3))) void command_add(struct command_line *command,
                                                       const char *format, ...);
void command_add_address(struct command_line *command, const struct real_node *node);
/* Both consume the command. */
void tool_start(struct real *real, struct real_tool *tool, struct command_line *command);
bool tool_run(struct real *real, struct real_tool *tool, struct command_line *command);
/* Returns true once, when the tool has ended, and then sets `has_succeeded`. */
bool tool_has_ended(struct real *real, struct real_tool *tool, bool *has_succeeded);
/* Reads the last line that the tool wrote. */
void tool_read_end(const struct real *real, const struct real_tool *tool, char said[SAID_SIZE]);
void operator_tend(struct real *real);
bool operator_finds_health(void *context, uint64_t since);
/* For a node that waits for the founding mark. */
void operator_set_mark(const struct real_node *node);
/* Does nothing before the workload has ended. */
void operator_accept_losses(struct real *real);
/* After the faults, while a move or a hint waits. */
void operator_note_waiting(struct real *real);
/* For a node that is down and has `gives_up` set. */
void operator_give_up_keys(struct real_node *node);

/* --- real_backups.c */

void backups_begin(struct real *real, uint32_t node);
void backups_tend(struct real *real);
/* As real_nodes.judge. */
void backups_judge(void *context);

#endif
