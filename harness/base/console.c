#include "harness/base/console.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

enum { LABEL_COLUMNS_MAX = 36, COLUMNS_MIN = 40, COLUMNS_USUAL = 100, NARROW_INDENT = 10 };

struct wrapper {
    FILE *inner;
    struct buffer line; /* that has not ended yet */
    bool is_quoted;     /* Whether a command's quoted word goes on in the next line. */
};

static struct {
    bool is_pretty, is_verbose, has_colours;
    pid_t process;
    struct wrapper output, errors;
} console;

/* --- wrapping --------------------------------------------------------------------------------- */

/* Asked for each line, because a window may be resized during a sweep. */
size_t console_columns(void) {
    struct winsize window;
    if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &window) != 0 || window.ws_col == 0)
        return COLUMNS_USUAL;
    return window.ws_col < COLUMNS_MIN ? COLUMNS_MIN : window.ws_col;
}

/* Colours take no room, and nor do the later bytes of a character. */
static size_t columns_of(struct bytes text) {
    size_t columns = 0;
    bool is_in_colour = false;
    for (size_t i = 0; i < text.size; i++) {
        is_in_colour |= text.data[i] == '\033';
        columns += !is_in_colour && (text.data[i] & 0xC0U) != 0x80;
        is_in_colour &= text.data[i] != 'm';
    }
    return columns;
}

static size_t skip_blanks(struct bytes line, size_t at) {
    while (at < line.size && line.data[at] == ' ')
        at++;
    return at;
}

/* Further lines begin behind a label that two blanks follow, or behind a time in brackets. */
static size_t indent_of(struct bytes line) {
    size_t start = skip_blanks(line, 0);
    const char *end = start < line.size && line.data[start] == '[' ? "] " : "  ";
    for (size_t at = start; at + 2 < line.size && at < LABEL_COLUMNS_MAX; at++) {
        if (memcmp(line.data + at, end, 2) == 0)
            return columns_of(bytes_slice(line, 0, skip_blanks(line, at + 1)));
    }
    return start == 0 ? 0 : start + 2;
}

/* Error messages also begin with the program's name, but a colon follows the subcommand. */
static bool begins_command(struct bytes text) {
    struct buffer own = {0};
    append_shell_word(&own, program_invocation_name);
    const struct bytes programs[] = {buffer_bytes(&own), bytes_of_text("dunlin"),
                                     bytes_of_text("dunlin-sim")};
    bool is_command = false;
    for (size_t i = 0; i < sizeof programs / sizeof programs[0]; i++) {
        size_t end = programs[i].size;
        if (!bytes_start_with(text, programs[i]) || end == text.size || text.data[end] != ' ')
            continue;
        while (end + 1 < text.size && text.data[end + 1] != ' ')
            end++;
        is_command |= text.data[end] != ':';
    }
    buffer_deinit(&own);
    return is_command;
}

/* Returns where the line's command begins, or the line's size if it has none. */
static size_t find_command(struct bytes line) {
    for (size_t at = 0; at < line.size; at++) {
        bool follows_label = at >= 2 && memcmp(line.data + at - 2, "  ", 2) == 0;
        if ((at == 0 || follows_label) && begins_command(bytes_slice(line, at, line.size - at)))
            return at;
    }
    return line.size;
}

static size_t end_of_shell_word(struct bytes line, size_t at, bool *is_quoted) {
    for (; at < line.size && (*is_quoted || line.data[at] != ' '); at++) {
        if (!*is_quoted && line.data[at] == '\\' && at + 1 < line.size)
            at++;
        else if (line.data[at] == '\'')
            *is_quoted = !*is_quoted;
    }
    return at;
}

static size_t end_of_prose_word(struct bytes line, size_t at) {
    for (; at < line.size && line.data[at] != ' '; at++) {
        const uint8_t *closing =
            line.data[at] == '`' ? memchr(line.data + at + 1, '`', line.size - at - 1) : NULL;
        at = closing != NULL ? (size_t)(closing - line.data) : at;
    }
    return at;
}

static void append_wrapped(struct buffer *to, struct bytes line, bool *is_quoted) {
    size_t columns = console_columns(), margin = skip_blanks(line, 0);
    bool is_comment = !*is_quoted && bytes_start_with(bytes_slice(line, margin, line.size - margin),
                                                      bytes_of_text("# "));
    size_t command = *is_quoted ? 0 : is_comment ? line.size : find_command(line);
    bool has_command = command < line.size;
    const char *ending = has_command && columns_of(line) > columns ? " \\" : "";
    const char *opening = is_comment ? "# " : "";
    size_t indent = is_comment ? margin : indent_of(line), column = 0;
    indent = indent > columns / 2 ? NARROW_INDENT : indent;
    for (size_t at = 0, end; at < line.size; at = end) {
        size_t start = *is_quoted ? at : skip_blanks(line, at);
        end = start >= command ? end_of_shell_word(line, start, is_quoted)
                               : end_of_prose_word(line, start);
        if (column > indent + strlen(opening) && (!has_command || start > command) &&
            column + columns_of(bytes_slice(line, at, end - at)) > columns - strlen(ending)) {
            append_format(to, "%s\n%*s%s", ending, (int)indent, "", opening);
            column = indent + strlen(opening);
            at = start;
        }
        buffer_append(to, bytes_slice(line, at, end - at));
        column += columns_of(bytes_slice(line, at, end - at));
    }
}

/* --- the streams ------------------------------------------------------------------------------ */

static void take_text(struct wrapper *wrapper, struct bytes text, struct buffer *to) {
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] != '\n') {
            buffer_put_u8(&wrapper->line, text.data[i]);
            continue;
        }
        append_wrapped(to, buffer_bytes(&wrapper->line), &wrapper->is_quoted);
        text_append(to, "\n");
        buffer_clear(&wrapper->line);
    }
}

/* A progress bar has no end of line. What a child says goes into its report as it is. */
static ssize_t write_wrapped(void *cookie, const char *data, size_t size) {
    struct wrapper *wrapper = cookie;
    struct bytes text = bytes_of(data, size);
    struct buffer wrapped = {0};
    if (getpid() == console.process && !bytes_start_with(text, bytes_of_text("\r"))) {
        take_text(wrapper, text, &wrapped);
        text = buffer_bytes(&wrapped);
    }
    bool is_written = text.size == 0 || (fwrite(text.data, text.size, 1, wrapper->inner) == 1 &&
                                         fflush(wrapper->inner) == 0);
    buffer_deinit(&wrapped);
    return is_written ? (ssize_t)size : 0;
}

static FILE *wrap(struct wrapper *wrapper, FILE *inner) {
    FILE *outer = fopencookie(wrapper, "w", (cookie_io_functions_t){.write = write_wrapped});
    CHECK(outer != NULL);
    wrapper->inner = inner;
    (void)setvbuf(outer, NULL, _IONBF, 0);
    return outer;
}

void console_begin(const struct console_options *options) {
    const char *no_colour = getenv("NO_COLOR"), *terminal = getenv("TERM");
    if (!options->pretty && !isatty(STDOUT_FILENO))
        return;
    console.is_pretty = true;
    console.is_verbose = options->verbose;
    console.has_colours = (no_colour == NULL || no_colour[0] == 0) &&
                          (terminal == NULL || strcmp(terminal, "dumb") != 0);
    console.process = getpid();
    /* The GNU C library lets a program assign to these. */
#ifndef __EMSCRIPTEN__
    stdout = wrap(&console.output, stdout);
    stderr = wrap(&console.errors, stderr);
#endif
}

bool console_is_pretty(void) {
    return console.is_pretty;
}

bool console_wants_details(void) {
    return !console.is_pretty || console.is_verbose;
}

void console_append_coloured(struct buffer *to, enum colour colour, const char *text) {
    static const char *const CODES[] = {
        [COLOUR_GOOD] = "32", [COLOUR_BAD] = "1;31", [COLOUR_DOUBT] = "33"};
    if (console.has_colours)
        append_format(to, "\033[%sm%s\033[0m", CODES[colour], text);
    else
        text_append(to, text);
}
