#include "reports/plot.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum { PATH_SIZE = 4096, MESSAGES_SIZE = 4096 };
extern const char PLOT_BEGIN[];

/* Gnuplot's files are named relative to the directory, so that they can be drawn again anywhere. */
static bool run_gnuplot(const char *directory, const char *script, int messages) {
    pid_t process = fork();
    if (process == 0) {
        (void)signal(SIGINT, SIG_IGN); /* Ctrl-C leaves no half picture */
        if (dup2(messages, STDERR_FILENO) >= 0 && chdir(directory) == 0)
            execlp("gnuplot", "gnuplot", script, (char *)NULL);
        fprintf(stderr, "dunlin-sim: cannot run gnuplot: %s\n", strerror(errno));
        _exit(127);
    }
    int status = -1;
    while (process > 0 && waitpid(process, &status, 0) < 0 && errno == EINTR)
        continue;
    return process > 0 && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

/* It warns of curves without points, as short runs have them: what it says is shown only when it
 * fails. */
static bool draw(const char *directory, const char *script) {
    struct buffer told = {0};
    int messages = memfd_create("gnuplot", MFD_CLOEXEC);
    bool is_drawn = messages >= 0 && run_gnuplot(directory, script, messages);
    if (messages >= 0 && !is_drawn)
        output_read_back(messages, MESSAGES_SIZE, &told);
    if (told.size > 0)
        fwrite(told.data, 1, told.size, stderr);
    buffer_deinit(&told);
    if (messages >= 0)
        close(messages);
    return is_drawn;
}

static bool continues_character(uint8_t byte) {
    return (byte & 0xc0) == 0x80;
}

/* gnuplot's SVG leaves "&#x" and "]]>" as they are, which XML takes for syntax. */
static bool completes_markup(struct bytes words, size_t at) {
    return (at >= 1 && memcmp(words.data + at - 1, "&#", 2) == 0) ||
           (at >= 2 && memcmp(words.data + at - 2, "]]>", 3) == 0);
}

static void append_label_byte(struct bytes words, size_t at, bool is_unicode, struct buffer *to) {
    static const char WORD_JOINER[] = "\xe2\x81\xa0"; /* It has no width. */
    uint8_t byte = words.data[at];
    if (completes_markup(words, at))
        text_append(to, WORD_JOINER);
    if (byte < ' ' || (byte >= 128 && !is_unicode))
        buffer_put_u8(to, ' ');
    else
        append_format(to, strchr(",\"\\", byte) != NULL ? "\\%03o" : "%c", byte);
}

uint32_t plot_append_label(struct bytes words, const char *line_break, struct buffer *to) {
    enum { LINE = 26, LABEL_MAX = 110 };
    uint32_t lines = 1;
    bool is_unicode = is_utf8(words);
    for (size_t at = 0, line = 0; at < words.size; at++) {
        uint8_t byte = words.data[at];
        if (at >= LABEL_MAX && !(is_unicode && continues_character(byte)))
            break;
        const uint8_t *next = memchr(words.data + at + 1, ' ', words.size - at - 1);
        if (byte == ' ' &&
            (next == NULL ? words.size : (size_t)(next - words.data)) - line > LINE + 1) {
            text_append(to, line_break);
            line = at;
            lines++;
        } else {
            append_label_byte(words, at, is_unicode, to);
        }
    }
    return lines;
}

/* Between double quotes, gnuplot reads an octal escape after it has looked for backquotes and
 * macros. */
void plot_append_string(const char *text, struct buffer *to) {
    struct buffer line = {0};
    append_one_line(&line, bytes_of_text(text));
    text_append(to, "\"");
    for (size_t i = 0; i < line.size; i++) {
        uint8_t byte = line.data[i];
        append_format(to, isalpha(byte) || strchr(" ._-()", byte) != NULL ? "%c" : "\\%03o", byte);
    }
    text_append(to, "\"");
    buffer_deinit(&line);
}

void plot_remove(const char *directory, const char *name) {
    static const char *const KINDS[] = {".svg", ".png", "_narrow.svg"};
    char path[PATH_SIZE];
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++) {
        (void)snprintf(path, sizeof path, "%s/%s%s", directory, name, KINDS[i]);
        (void)unlink(path);
    }
}

bool plot_draw(const char *directory, const char *name, const char *script,
               const struct template_value *values, uint32_t count) {
    char path[PATH_SIZE];
    struct buffer text = {0};
    snprintf(path, sizeof path, "%s/%s.gnuplot", directory, name);
    struct buffer title = {0};
    CHECK(count > 0 && strcmp(values[0].name, "TITLE") == 0);
    plot_append_string(values[0].value, &title);
    buffer_put_u8(&title, 0);
    template_fill(PLOT_BEGIN, &(struct template_value){"TITLE", (const char *)title.data}, 1,
                  &text);
    buffer_deinit(&title);
    template_fill(script, values, count, &text);
    FILE *file = output_file_open(path);
    bool is_written = file != NULL && output_file_close(file, path, &text);
    buffer_deinit(&text);
    if (!is_written || draw(directory, strrchr(path, '/') + 1))
        return is_written;
    fprintf(stderr, "dunlin-sim: gnuplot could not draw %s; the CSV files are there\n", path);
    plot_remove(directory, name);
    return false;
}

void plot_append_picture(const char *directory, const char *name, struct buffer *to) {
    char path[PATH_SIZE], part[4096];
    struct buffer text = {0};
    snprintf(path, sizeof path, "%s/%s.svg", directory, name);
    FILE *file = fopen(path, "r");
    if (file == NULL) {
        text_append(to, "<p>gnuplot could not draw this plot. Its data is in the CSV files.</p>");
        return;
    }
    for (size_t size; (size = fread(part, 1, sizeof part, file)) > 0;)
        buffer_append(&text, bytes_of(part, size));
    fclose(file);
    buffer_put_u8(&text, 0);
    const char *begin = strstr((const char *)text.data, "<svg");
    if (begin != NULL)
        text_append(to, begin);
    buffer_deinit(&text);
}
