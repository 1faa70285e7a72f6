/* options: a command's options as a table, from which both their parsing and their help come.
 *
 *     static const char HELP[] = "usage: dunlin wait FILE [OPTIONS]\n\n" OPTIONS_HERE "\n...";
 *
 *     const struct option_row rows[] = {
 *         option_flag("-q, --quiet", &is_quiet, "no progress"),
 *         option_number("--jobs J", &jobs, 1, 256, "so many at once"),
 *         OPTIONS_END,
 *     };
 *     struct operands files = options_read("dunlin wait", HELP, rows, argc, argv);
 *     if (files.count != 1)
 *         return options_refuse("which file?");
 *
 * A row begins with the option as the help shows it. A word after the name means that it takes a
 * value, and one in brackets that it may. A row whose help is null is accepted, but not shown.
 * Every command has -h and --help. Names must be written out. A second, different value
 * is refused, unless the row is option_repeatable().
 *
 * Sibling commands can share a table. A row then names the commands that it is for, and only their
 * help, man page and completion have it:
 *
 *     option_of("put del", option_text("--context TOKEN", ...))
 */
#ifndef DUNLIN_SERVER_OPTIONS_H
#define DUNLIN_SERVER_OPTIONS_H

#include "engine/base/bytes.h"

/* Where a help lists the rows. */
#define OPTIONS_HERE "\v"
#define OPTIONS_END ((struct option_row){0})

enum { OPTIONS_COMMAND_SIZE = 64 };

/* One use of an option. */
struct option_value {
    const char *name; /* "jobs" */
    const char *text; /* null: the option has no value */
    void *to;
    uint64_t least, most;
    struct buffer *why; /* takes a sentence when the text is refused */
};

struct option_row {
    const char *form, *help;
    bool (*take)(const struct option_value *value);
    void *to;
    uint64_t least, most;
    /* The row stands for these rows, none of which is a group. If it has a `help`, that is the
     * heading of shared options, which come last and are in the man page only once. */
    const struct option_row *group;
    /* The last words of the commands with this option, between spaces. Null: all commands. */
    const char *commands;
    bool is_repeatable;
};

/* The arguments that are not options, in their order, followed by a null pointer. */
struct operands {
    char **items;
    int count;
};

struct option_row option_flag(const char *form, bool *to, const char *help);
struct option_row option_text(const char *form, const char **to, const char *help);
struct option_row option_number(const char *form, uint64_t *to, uint64_t least, uint64_t most,
                                const char *help);
struct option_row option_int(const char *form, int *to, int least, int most, const char *help);
/* For any other kind of value. */
struct option_row option_call(const char *form, bool (*take)(const struct option_value *), void *to,
                              const char *help);
/* A title for the rows that follow. */
struct option_row option_heading(const char *title);
/* Other commands refuse the option. */
struct option_row option_of(const char *commands, struct option_row row);
/* Its function is called for each value, and keeps them all. */
struct option_row option_repeatable(struct option_row row);
/* Says "--NAME takes WHAT, not 'TEXT'", and returns false. */
bool option_wants(const struct option_value *value, const char *what);

/* Ends the process after --help, with 0, and after a mistake, with 2. */
struct operands options_read(const char *command, const char *help, const struct option_row *rows,
                             int argc, char **argv);
/* Like options_read(), but puts the first mistake in `problem`, and takes the other options. */
struct operands options_try_to_read(const char *command, const char *help,
                                    const struct option_row *rows, int argc, char **argv,
                                    struct buffer *problem);
/* The place of the first argument that is neither one of these options nor its value. */
int options_skip(const struct option_row *rows, int argc, char **argv);
/* Reports wrong usage of the command whose options were read, and returns 2. */
__attribute__((format(printf, 1, 2))) int options_refuse(const char *format, ...);

#endif
