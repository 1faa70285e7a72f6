/* scenario_programs: the user's programs in a scenario, and who may start them.
 *
 * Scenarios are passed around, so a file that names a program is refused unless the command line
 * has allowed that. The consent holds for this process, whichever command reads the file.
 *
 *     scenario_allow_programs(&(struct program_consent){.app = words});    // ... -- pytest -x
 *     struct scenario *scenario = scenario_load("faults.yaml", 1, &problem);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_PROGRAMS_H
#define DUNLIN_HARNESS_SCENARIO_PROGRAMS_H

#include "harness/scenario/scenario_units.h"

enum { MAPPED_PORTS_MAX = 32 };

struct program_consent {
    bool in_files;         /* --programs */
    char **app;            /* the words after `--`, and null: the program of the group `app` */
    bool has_virtual_time; /* for the program in `app` */
    bool allows_real_redis;
    uint16_t mapped_ports[MAPPED_PORTS_MAX];
    uint32_t mapped_port_count;
};

void scenario_allow_programs(const struct program_consent *given);
/* The consent as words of a command line, each after a space. */
void scenario_append_program_options(struct buffer *to);
/* Appends only the options that concern ports. */
void scenario_append_port_options(struct buffer *to);
/* The ports that lead programs to the cluster, each after a space. */
void scenario_append_mapped_ports(struct buffer *to);
/* As scenario_read_on(), with the program of the command line written into the text. */
struct scenario *scenario_read_with_app(struct bytes text, const char *path, const char *node_file,
                                        struct config_problem *problem);
bool scenario_programs_are_allowed(const struct scenario *scenario, struct config_problem *problem);

bool scenario_has_programs(const struct scenario *scenario);
bool scenario_has_wall_time(const struct scenario *scenario);
/* Appends the path of the directory in which the program runs, and a zero. */
void scenario_program_directory(const struct scenario *scenario,
                                const struct scenario_program *program, struct buffer *to);
/* Whether a fault of this kind acts on the programs among its `nodes`. */
bool fault_hits_programs(enum fault_kind kind);
/* Whether such a fault acts on any client among `hosts`. Built-in clients can only be paused. */
bool fault_hits_clients(const struct scenario *scenario, enum fault_kind kind,
                        const struct host_set *hosts);
/* A copy of the scenario with one more fault, its last. Null: `text` is no such fault. */
struct scenario *scenario_with_fault(const struct scenario *scenario, struct bytes text,
                                     struct config_problem *problem);
/* Whether `when.command` names one of these commands, which are marked by their places, or the
 * class that these flags of commands stand for. */
bool trigger_names_command(const struct scenario_trigger *when, const bool *places, unsigned flags);

/* The loader calls the first after the rest of a group, the second after all groups, the third for
 * a `when`, and the fourth after a fault's `when`. */
void scenario_load_program(struct loader *loader, const struct client_file *file,
                           struct client_group *group);
void scenario_check_programs(struct loader *loader);
void loader_command_trigger(struct loader *loader, const struct trigger_file *file,
                            struct scenario_trigger *to);
void loader_check_lost_reply(struct loader *loader, const struct scenario_fault *fault);

#endif
