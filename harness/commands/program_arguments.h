/* program_arguments: what `run` and `shrink` take for the user's programs.
 *
 *     count = program_arguments_split(&consent, count, arguments);
 *     ... options_read() with PROGRAM_OPTIONS(&consent) ...
 *     if (!program_arguments_allow(&consent, files)) return EXIT_USAGE;
 */
#ifndef DUNLIN_HARNESS_PROGRAM_ARGUMENTS_H
#define DUNLIN_HARNESS_PROGRAM_ARGUMENTS_H

#include "harness/scenario/scenario_programs.h"
#include "server/options/options.h"

#define PROGRAM_PORT_OPTION(consent)                                                               \
    option_repeatable(                                                                             \
        option_call("--map-port PORT", program_arguments_map_port, consent,                        \
                    "this TCP port also leads programs to the cluster, as 6379 does; repeatable"))
#define PROGRAM_OPTIONS(consent)                                                                   \
    option_flag("--programs", &(consent)->in_files,                                                \
                "let scenario files start the programs that they name, with your rights"),         \
        option_flag("--virtual-time", &(consent)->has_virtual_time,                                \
                    "for the program after --: sleeps and timeouts take no real time"),            \
        PROGRAM_PORT_OPTION(consent),                                                              \
        option_flag("--allow-real-redis", &(consent)->allows_real_redis,                           \
                    "leave port 6379 alone, so that programs can reach a real Redis there")

bool program_arguments_map_port(const struct option_value *value);
/* Takes the words after `--`, and returns how many come before. */
int program_arguments_split(struct program_consent *consent, int count, char **arguments);
/* Lets scenarios start the programs that the user has allowed. Returns false after a message. */
MUST_USE bool program_arguments_allow(struct program_consent *consent, struct operands files);
/* Returns 0 if `words` can be run. Otherwise prints why not, and returns an exit code. */
int program_arguments_check(char *const *words);
/* Whether the words after `--` are a shell without arguments. */
bool program_arguments_are_shell(const struct program_consent *consent);

#endif
