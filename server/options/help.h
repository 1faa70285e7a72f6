/* help: prints a command's text, with its options or subcommands in place of OPTIONS_HERE.
 *
 * `--help` is for people. `--help=rows` prints the same items as lines of fields between tabs, from
 * which server/packaging/from_help.pl makes the man pages and the completions:
 *
 *     text      A LINE OF THE TEXT
 *     heading   TITLE                    of the rows that follow
 *     shared    TITLE                    the same, for options that many commands have
 *     command   NAME       SUMMARY
 *     option    FORM       HELP
 *     hidden    FORM                     another spelling, or an option of a sibling command
 */
#ifndef DUNLIN_SERVER_HELP_H
#define DUNLIN_SERVER_HELP_H

#include <stdio.h>

enum help_kind { HELP_HEADING, HELP_SHARED, HELP_COMMAND, HELP_OPTION, HELP_HIDDEN };
enum { HELP_ITEMS_MAX = 80 };

struct help {
    const char *text;
    int count;
    struct help_item {
        enum help_kind kind;
        const char *term, *meaning; /* Only commands and options have a meaning. */
    } items[HELP_ITEMS_MAX];
};

void help_add(struct help *help, enum help_kind kind, const char *term, const char *meaning);
void help_print(const struct help *help, FILE *stream);
void help_print_rows(const struct help *help);

#endif
