#include "harness/programs/script_names.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/programs/command_shape.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <limits.h>
#include <unistd.h>

enum { SCRIPT_BYTES_MAX = 1 << 20, LINE_BYTES_TOLD = 60, FILES_MAX = 200000, TAIL_BYTES_MIN = 80 };

static const char *path_of(const char *directory, const char *digest) {
    static char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/script-%.*s", directory, SCRIPT_DIGITS_SHOWN, digest);
    return path;
}

void script_names_note(const char *directory, const struct call *call) {
    char digest[SCRIPT_DIGEST_SIZE];
    bool loads = call->count == 3 && text_equal_ignoring_case(call->words[0], "SCRIPT") &&
                 text_equal_ignoring_case(call->words[1], "LOAD");
    if (!loads && (call->count < 2 || !(call->command->flags & COMMAND_SCRIPT) ||
                   strstr(call->command->name, "SHA") != NULL))
        return;
    struct bytes text = call->words[1 + loads];
    command_shape_digest(text, digest);
    FILE *file = fopen(path_of(directory, digest), "wxe");
    if (file != NULL) {
        (void)fwrite(text.data, 1, text.size, file);
        (void)fclose(file);
    }
}

/* Loaders strip comments and blanks, so only the lines of code are read. */
static void read_code(const char *path, struct buffer *code) {
    struct buffer text = {0};
    int file = open(path, O_RDONLY | O_CLOEXEC);
    buffer_clear(code);
    if (file < 0)
        return;
    output_read_back(file, SCRIPT_BYTES_MAX, &text);
    close(file);
    buffer_put_u8(&text, 0);
    for (const char *at = (const char *)text.data; *(at += strspn(at, " \t\r\n")) != 0;) {
        const char *block_end = strncmp(at, "--[[", strlen("--[[")) == 0 ? strstr(at, "]]") : NULL;
        size_t size = strcspn(at, "\r\n");
        while (size > 1 && isblank((unsigned char)at[size - 1]))
            size--;
        if (strncmp(at, "--", 2) != 0 && strncmp(at, "#!", 2) != 0)
            append_format(code, "%.*s\n", (int)size, at);
        at = block_end != NULL ? block_end + strlen("]]") : at + size;
    }
    buffer_deinit(&text);
}

/* A loader may put included files before a script's own code. */
static bool is_source(struct bytes source, struct bytes code) {
    return source.size <= code.size &&
           (source.size == code.size || source.size >= TAIL_BYTES_MIN) &&
           bytes_equal(source, bytes_slice(code, code.size - source.size, source.size));
}

/* Of equal copies, the one with the shortest path is most likely the original. */
static void find_file(struct bytes code, struct buffer *found) {
    char here[] = ".";
    struct buffer source = {0};
    size_t best = 0;
    FTS *walk = fts_open((char *[]){here, NULL}, FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
    if (walk == NULL)
        return;
    const FTSENT *entry;
    for (int files = 0; files < FILES_MAX && (entry = fts_read(walk)) != NULL; files++) {
        if (entry->fts_info != FTS_F || fnmatch("*.lua", entry->fts_name, 0) != 0)
            continue;
        struct bytes path = bytes_of_text(entry->fts_path + strlen("./"));
        read_code(entry->fts_path, &source);
        if (is_source(buffer_bytes(&source), code) &&
            (source.size > best || (source.size == best && path.size < found->size))) {
            best = source.size;
            buffer_clear(found);
            append_one_line(found, path);
        }
    }
    fts_close(walk);
    buffer_deinit(&source);
}

/* False if the script's text was never seen. */
static bool append_script(const char *directory, const char *digest, struct buffer *to) {
    struct buffer code = {0}, file = {0};
    read_code(path_of(directory, digest), &code);
    if (code.size == 0)
        return false;
    find_file(buffer_bytes(&code), &file);
    buffer_append(to, buffer_bytes(&file));
    if (file.size == 0) {
        buffer_put_u8(&code, 0);
        text_append(to, "\"");
        text_append_quoted(to, bytes_of(code.data, strcspn((const char *)code.data, "\n")),
                           LINE_BYTES_TOLD);
        text_append(to, "\"");
    }
    buffer_deinit(&code);
    buffer_deinit(&file);
    return true;
}

void script_names_append(const char *directory, const char *name, struct buffer *to) {
    static const char WORD[] = "script ";
    for (const char *word; (word = strstr(name, WORD)) != NULL;) {
        const char *digest = word + strlen(WORD);
        buffer_append(to, bytes_of(name, (size_t)(digest - name)));
        name = digest + (append_script(directory, digest, to) ? strcspn(digest, " ") : 0);
    }
    text_append(to, name);
}
