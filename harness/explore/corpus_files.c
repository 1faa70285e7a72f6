#include "harness/explore/corpus_files.h"

#include "engine/base/hash.h"
#include "harness/base/output.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

static const char KEY[] = "name: ";
enum { KEY_SIZE = sizeof KEY - 1, NAME_SIZE = 17, LINE_SIZE = KEY_SIZE + NAME_SIZE + 1 };

void corpus_text_make(struct bytes body, struct buffer *to) {
    append_format(to, "%se%016" PRIx64 "\n", KEY, hash64(body));
    buffer_append(to, body);
}

bool corpus_text_is_whole(struct bytes text) {
    if (text.size <= LINE_SIZE)
        return false;
    struct buffer right = {0};
    corpus_text_make(bytes_slice(text, LINE_SIZE, text.size - LINE_SIZE), &right);
    bool is_whole = bytes_equal(buffer_bytes(&right), text);
    buffer_deinit(&right);
    return is_whole;
}

bool corpus_file_is_entry(const char *name) {
    return name[0] == 'e' && strspn(name, "0123456789abcdef") == NAME_SIZE &&
           strcmp(name + NAME_SIZE, ".yaml") == 0;
}

static void name_file(const char *directory, struct bytes text, const char *ending,
                      char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/%.*s.%s", directory, NAME_SIZE,
                   (const char *)text.data + KEY_SIZE, ending);
}

bool corpus_file_has(const char *directory, const char *path, struct bytes text) {
    char own[PATH_MAX];
    name_file(directory, text, "yaml", own);
    return strcmp(own, path) == 0;
}

bool corpus_file_save(const char *directory, struct bytes text) {
    char path[PATH_MAX], unfinished[PATH_MAX];
    name_file(directory, text, "yaml", path);
    name_file(directory, text, "new", unfinished);
    FILE *file = output_file_open(unfinished);
    if (file == NULL)
        return false;
    (void)fwrite(text.data, 1, text.size, file); /* output_file_end() sees an error */
    if (!output_file_end(file, unfinished)) {
        (void)remove(unfinished);
        return false;
    }
    bool is_renamed = rename(unfinished, path) == 0;
    if (!is_renamed)
        perror(path);
    return is_renamed;
}

void corpus_file_remove(const char *directory, struct bytes text) {
    char path[PATH_MAX];
    name_file(directory, text, "yaml", path);
    (void)remove(path);
}
