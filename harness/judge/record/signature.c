#include "harness/judge/record/signature.h"

#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>

/* Takes the text. With single blanks it can be pasted into YAML, however a terminal wrapped it. */
static void add_line(struct signature *signature, struct buffer *text) {
    struct buffer line = {0};
    size_t size = 0, used = strlen(signature->failures);
    append_one_line(&line, buffer_bytes(text));
    for (size_t i = 0; i < line.size; i++) {
        if (line.data[i] != ' ' || (i + 1 < line.size && line.data[i + 1] != ' '))
            line.data[size++] = line.data[i];
    }
    (void)snprintf(signature->failures + used, sizeof signature->failures - used, "%.*s\n",
                   (int)size, (const char *)line.data);
    buffer_deinit(&line);
    buffer_deinit(text);
}

/* The rule leaves out all that its sentence quotes. That is too much if it is the whole sentence,
 * or a node's error reply: -UNAVAILABLE and -INDOUBT are different failures. */
static void append_quoted(const char *rule, const char *sentence, struct buffer *to) {
    const char *reply = strstr(sentence, ": -");
    if (strcmp(rule, "…") == 0)
        violation_append_shape(bytes_of_text(sentence), to);
    else if (reply != NULL && isupper((unsigned char)reply[3]) && strstr(rule, ": -") == NULL)
        violation_append_shape(bytes_of_text(reply + 2), to);
}

void signature_add(struct signature *signature, const struct violation *violation,
                   const char *sentence) {
    const struct broken_limit *limit = &violation->limit;
    struct buffer text = {0};
    append_format(&text, "%s: %s", oracle_name(violation->oracle), violation->rule);
    append_quoted(violation->rule, sentence, &text);
    if (limit->clients[0] != 0)
        append_format(&text, " for %s", limit->clients);
    if (limit->bound == BOUND_AT_LEAST || limit->bound == BOUND_AT_MOST)
        append_format(&text, " (limit %" PRIu64 ")", limit->limit);
    if (violation->detail[0] != 0)
        append_format(&text, " (%s)", violation->detail);
    add_line(signature, &text);
}

static struct bytes take_line(struct bytes *text) {
    const uint8_t *end = memchr(text->data, '\n', text->size);
    size_t size = end == NULL ? text->size : (size_t)(end - text->data);
    struct bytes line = bytes_slice(*text, 0, size);
    size += end != NULL;
    *text = bytes_slice(*text, size, text->size - size);
    return line;
}

/* Each machine builds in another directory, so a file's path counts from the engine's on. */
static void append_place(struct bytes line, struct buffer *to) {
    size_t begin = 0, end = 0;
    for (size_t at = 0, bracket = 0; at < line.size; at++) {
        struct bytes rest = bytes_slice(line, at, line.size - at);
        if (bytes_start_with(rest, bytes_of_text("(/")) ||
            bytes_start_with(rest, bytes_of_text("(.")))
            bracket = at + 1;
        if (bracket > 0 && bytes_start_with(rest, bytes_of_text("/engine/"))) {
            begin = bracket;
            end = at + 1;
        }
    }
    buffer_append(to, bytes_slice(line, 0, begin));
    buffer_append(to, bytes_slice(line, end, line.size - end));
}

/* The line that names the place; without one, the shape of the first line. */
static void append_crash_shape(struct bytes crash, struct buffer *to) {
    static const char *const PLACES[] = {"check failed: ", "SUMMARY: "};
    struct bytes first = {0};
    while (crash.size > 0) {
        struct bytes line = take_line(&crash);
        first = first.size == 0 ? line : first;
        for (size_t i = 0; i < sizeof PLACES / sizeof PLACES[0]; i++) {
            if (bytes_start_with(line, bytes_of_text(PLACES[i]))) {
                text_append(to, " ");
                append_place(line, to);
                return;
            }
        }
    }
    violation_append_shape(first, to);
}

void signature_add_crash(struct signature *signature, const char *property, struct bytes crash) {
    struct buffer text = {0};
    append_format(&text, "%s:", property);
    append_crash_shape(crash, &text);
    add_line(signature, &text);
}

bool signature_next(const char **at, struct bytes *failure) {
    struct bytes left = bytes_of_text(*at);
    if (left.size == 0)
        return false;
    *failure = take_line(&left);
    *at += failure->size + ((*at)[failure->size] != 0);
    return true;
}

bool signature_is_assertion(const struct signature *signature) {
    return bytes_start_with(bytes_of_text(signature->failures),
                            bytes_of_text("check: check failed: "));
}

bool signature_is_whole(const struct signature *signature) {
    return strlen(signature->failures) < sizeof signature->failures - 1;
}
