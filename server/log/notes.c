#include "server/log/notes.h"

#include "server/last_words.h"
#include "server/log/log_json.h"

#include <poll.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>
#include <unistd.h>

static enum note_level most = NOTE_DETAIL;
static struct log_style style;

void notes_set_level(enum note_level level) {
    most = level;
}

static const char *level_name(enum note_level level) {
    switch (level) {
    case NOTE_ERROR:
        return "error";
    case NOTE_WARNING:
        return "warning";
    case NOTE_INFO:
        return "info";
    case NOTE_DETAIL:
        return "detail";
    case NOTE_NONE:
    case NOTE_ENTRY:
        break;
    }
    return "";
}

static void write_line(enum note_level level, struct bytes sentence,
                       const struct note_field *fields) {
    struct timespec time;
    clock_gettime(CLOCK_REALTIME, &time);
    struct tm utc;
    gmtime_r(&time.tv_sec, &utc);
    char stamp[48], line[LOG_LINE_BYTES_MAX];
    size_t size = strftime(stamp, sizeof stamp, "%Y-%m-%dT%H:%M:%S", &utc);
    (void)snprintf(stamp + size, sizeof stamp - size, ".%03ldZ", time.tv_nsec / 1000000);
    if (style.is_json) {
        size = log_json_format(
            &(struct log_record){stamp, level_name(level), style.node, sentence, fields}, line);
    } else {
        size = (size_t)snprintf(line, sizeof line, "%s %s: %.*s\n", stamp, level_name(level),
                                (int)sentence.size, (const char *)sentence.data);
        size = size < sizeof line ? size : sizeof line;
        line[size - 1] = '\n';
    }
    /* A terminal that is gone takes nothing any more, and there is no other place to report
     * that. */
    ssize_t written = write(STDERR_FILENO, line, size);
    (void)written;
}

static bool print_line(enum note_level level, struct bytes sentence,
                       const struct note_field *fields) {
    struct pollfd output = {.fd = STDERR_FILENO, .events = POLLOUT};
    if (poll(&output, 1, 0) == 0)
        return false;
    write_line(level, sentence, fields);
    return true;
}

void note_print(enum note_level level, struct bytes sentence) {
    note_print_fields(level, sentence, NULL);
}

void note_print_fields(enum note_level level, struct bytes sentence,
                       const struct note_field *fields) {
    static unsigned left_out;
    if (level > most)
        return;
    if (left_out > 0) {
        char words[64];
        int size =
            snprintf(words, sizeof words, "%u notes were left out: nobody read them", left_out);
        if (print_line(NOTE_WARNING, bytes_of(words, (size_t)size), NULL))
            left_out = 0;
    }
    left_out += !print_line(level, sentence, fields);
}

__attribute__((format(printf, 3, 0))) static void report(enum note_level level,
                                                         const struct note_field *fields,
                                                         const char *format, va_list arguments) {
    char *sentence;
    CHECK(vasprintf(&sentence, format, arguments) >= 0);
    if (style.is_json)
        write_line(level, bytes_of_text(sentence), fields);
    else
        (void)fprintf(stderr, "dunlin: %s%s\n", level == NOTE_WARNING ? "warning: " : "", sentence);
    free(sentence);
}

void note_report(enum note_level level, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    report(level, NULL, format, arguments);
    va_end(arguments);
}

void note_report_fields(enum note_level level, const struct note_field *fields, const char *format,
                        ...) {
    va_list arguments;
    va_start(arguments, format);
    report(level, fields, format, arguments);
    va_end(arguments);
}

void note_report_warnings(const char *path, struct bytes lines) {
    for (size_t from = 0, at = 0; at < lines.size; at++) {
        if (lines.data[at] != '\n')
            continue;
        note_report(NOTE_WARNING, "%s%s%.*s", path != NULL ? path : "", path != NULL ? ": " : "",
                    (int)(at - from), (const char *)lines.data + from);
        from = at + 1;
    }
}

static void write_last_words(const char *message) {
    write_line(NOTE_ERROR, bytes_of_text(message), NULL);
}

void notes_set_style(const struct log_style *wanted) {
    style = *wanted;
    last_words_redirect(style.is_json ? write_last_words : NULL);
}
