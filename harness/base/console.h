/* console: output for people. It is short, fits the terminal's width, and has colours.
 *
 *     console_begin(&options);           // on a terminal, or with --pretty
 *     if (console_is_pretty())
 *         console_append_coloured(&line, COLOUR_BAD, "FAIL");
 *
 * From then on, long lines on this process's stdout and stderr are wrapped, whoever writes them.
 * Files are not affected, nor is output that is piped without --pretty: programs parse that.
 *
 * Lines are broken only at blanks, and what a user may paste still works:
 *
 *     a command   It begins with one of our programs, at the start of a line or behind two blanks.
 *                 It is continued with backslashes, and its quoted words stay as they are.
 *     `a span`    It stays on one line. A command inside a sentence needs these backticks.
 *     # comment   Each of its lines begins with the sign.
 */
#ifndef DUNLIN_HARNESS_CONSOLE_H
#define DUNLIN_HARNESS_CONSOLE_H

#include "engine/base/bytes.h"

struct console_options {
    bool pretty, verbose;
};

#define CONSOLE_OPTIONS(options)                                                                   \
    option_flag("--pretty", &(options)->pretty,                                                    \
                "short lines for people, as on a terminal; in colour unless NO_COLOR is set"),     \
        option_flag("--verbose", &(options)->verbose, "add the details that those leave out")

enum colour { COLOUR_GOOD, COLOUR_BAD, COLOUR_DOUBT };

void console_begin(const struct console_options *options);
bool console_is_pretty(void);
/* The terminal's width; 100 without a terminal. */
size_t console_columns(void);
/* True with --verbose, and for output that is not pretty. */
bool console_wants_details(void);
/* Plain text where colours are not wanted. */
void console_append_coloured(struct buffer *to, enum colour colour, const char *text);

#endif
