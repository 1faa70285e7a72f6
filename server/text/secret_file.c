#include "server/text/secret_file.h"

#include "engine/base/text.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

enum { FILE_BYTES_MAX = 4096 };

static bool is_blank(uint8_t byte) {
    return byte == ' ' || byte == '\t' || byte == '\r' || byte == '\n';
}

static struct bytes trim(struct bytes text) {
    struct bytes mark = bytes_of_text("\xef\xbb\xbf");
    if (bytes_start_with(text, mark))
        text = bytes_slice(text, mark.size, text.size - mark.size);
    while (text.size > 0 && is_blank(text.data[0]))
        text = bytes_slice(text, 1, text.size - 1);
    while (text.size > 0 && is_blank(text.data[text.size - 1]))
        text.size--;
    return text;
}

/* Null when the text is a secret. */
static const char *find_fault(struct bytes text) {
    if (text.size == 0)
        return "is empty";
    if (memchr(text.data, 0, text.size) != NULL)
        return "is binary or UTF-16: save it as text in UTF-8";
    if (memchr(text.data, '\n', text.size) != NULL || memchr(text.data, '\r', text.size) != NULL)
        return "has several lines: it must hold the secret and nothing else";
    return NULL;
}

static char *take(const char *source, struct bytes text, struct buffer *problem) {
    text = trim(text);
    const char *fault = find_fault(text);
    if (fault != NULL) {
        text_append(problem, source);
        text_append(problem, " ");
        text_append(problem, fault);
        return NULL;
    }
    char *secret = strndup((const char *)text.data, text.size);
    CHECK(secret != NULL);
    return secret;
}

char *secret_from_file(const char *path, struct buffer *problem) {
    uint8_t contents[FILE_BYTES_MAX + 1];
    FILE *file = fopen(path, "rbe");
    size_t size = file == NULL ? 0 : fread(contents, 1, sizeof contents, file);
    int error = file == NULL || ferror(file) != 0 ? errno : 0;
    if (file != NULL)
        (void)fclose(file);
    if (error == 0 && size <= FILE_BYTES_MAX)
        return take("the file", bytes_of(contents, size), problem);
    text_append(problem, "the file cannot be read: ");
    text_append(problem, error != 0 ? strerror(error) : "it is too long for a secret");
    return NULL;
}

char *secret_from_environment(const char *variable, struct buffer *problem) {
    const char *value = getenv(variable);
    if (value != NULL)
        return take("the environment variable", bytes_of_text(value), problem);
    text_append(problem, "the environment variable is not set");
    return NULL;
}
