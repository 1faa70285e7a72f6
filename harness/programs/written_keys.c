#include "harness/programs/written_keys.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/text.h"
#include "harness/programs/command_shape.h"
#include "harness/programs/reply_text.h"

#include <stdio.h>
#include <stdlib.h>

enum { FIELDS_MAX = 64, FIELD_BYTES_MAX = 1024, HEAD_WORDS_MAX = 5, HEXADECIMAL = 16 };

extern const char INSPECT_KEY_SCRIPT[];
static const char WHOLE_DATABASE[] = "the whole database"; /* This stands in for a key. */

static bool is_new(struct written_keys *written, uint64_t id) {
    size_t count = written->seen.count;
    id_map_put(&written->seen, id, written);
    return written->seen.count > count;
}

static void add_key(struct written_keys *written, struct bytes key, uint64_t database) {
    if (!is_new(written, hash_mix(hash64(key), database)))
        return;
    buffer_put_u8(&written->keys, (uint8_t)database);
    buffer_put_bytes(&written->keys, key);
}

/* Key specifications cannot express the destinations of SORT, COPY, MOVE and SWAPDB. */
void written_keys_add_call(struct written_keys *written, const struct call *call,
                           uint8_t database) {
    const char *name = call->command->name;
    const struct bytes *words = call->words;
    for (uint32_t i = 2; i < call->count && !(call->command->flags & COMMAND_SCRIPT); i++) {
        uint64_t number;
        bool is_number = text_parse_u64(words[i], &number);
        if (words[i].size <= FIELD_BYTES_MAX && is_new(written, hash64(words[i])))
            buffer_put_bytes(&written->fields, words[i]);
        if (strcmp(name, "SORT") == 0 && text_equal_ignoring_case(words[i - 1], "STORE"))
            add_key(written, words[i], database);
        else if (is_number && strcmp(name, "COPY") == 0 && i > 3)
            add_key(written, words[2], number);
        else if (is_number && strcmp(name, "MOVE") == 0)
            add_key(written, words[1], number);
        else if (is_number && strcmp(name, "SWAPDB") == 0)
            add_key(written, bytes_of_text(WHOLE_DATABASE), number);
    }
}

static void add_call_of_script(struct written_keys *written, const struct call *call,
                               uint8_t database) {
    struct buffer keys = {0};
    written_keys_add_call(written, call, database);
    server_command_put_keys(call, &keys);
    for (struct reader left = reader_of(buffer_bytes(&keys)); left.left > 0;) {
        struct bytes key = reader_bytes(&left);
        char pattern[SHAPE_TEXT_MAX];
        command_shape_pattern(key, pattern);
        uint64_t use =
            hash_mix(hash64(bytes_of_text(call->command->name)), hash64(bytes_of_text(pattern)));
        written->branch += is_new(written, use) ? use : 0;
        add_key(written, key, database);
    }
    buffer_deinit(&keys);
}

static uint8_t take_escape(struct reader *line) {
    static const char LETTERS[] = "nrtab", MEANINGS[] = "\n\r\t\a\b";
    uint8_t letter = reader_u8(line);
    const char *known = strchr(LETTERS, letter);
    char digits[3] = "";
    if (letter != 'x')
        return known != NULL ? (uint8_t)MEANINGS[known - LETTERS] : letter;
    digits[0] = (char)reader_u8(line);
    digits[1] = (char)reader_u8(line);
    return (uint8_t)strtoul(digits, NULL, HEXADECIMAL);
}

static void add_line(struct written_keys *written, const struct server_commands *commands,
                     struct reader line) {
    LIST_OF(struct bytes) words = {0};
    uint8_t *text = memory_allocate_zeroed(line.left, 1), *end = text, database = 0;
    while (line.left > 0) {
        uint8_t byte = reader_u8(&line), *word = end;
        if (byte == '[')
            database = (uint8_t)strtoul((const char *)line.data, NULL, 10);
        if (byte != '"')
            continue;
        while (line.left > 0 && (byte = reader_u8(&line)) != '"')
            *end++ = byte == '\\' ? take_escape(&line) : byte;
        *LIST_ADD(&words) = bytes_of(word, (size_t)(end - word));
    }
    struct call call = {.words = words.items, .count = words.count};
    call.command = server_commands_find(commands, &call);
    if (call.command != NULL && (call.command->flags & COMMAND_WRITES))
        add_call_of_script(written, &call, database);
    LIST_DEINIT(&words);
    memory_release(text);
}

void written_keys_add_monitored(struct written_keys *written,
                                const struct server_commands *commands, struct bytes lines) {
    for (struct reader left = reader_of(lines); left.left > 0 && !left.failed;)
        add_line(written, commands, reader_of(reply_take(&left)));
}

void written_keys_put_inspection(const struct written_keys *written, struct bytes key,
                                 uint8_t database, bool is_loaded, struct buffer *to) {
    static char digest[SCRIPT_DIGEST_SIZE];
    bool has_key = !bytes_equal(key, bytes_of_text(WHOLE_DATABASE));
    char number[sizeof "255"];
    if (digest[0] == 0)
        command_shape_digest(bytes_of_text(INSPECT_KEY_SCRIPT), digest);
    (void)snprintf(number, sizeof number, "%u", database);
    struct bytes words[HEAD_WORDS_MAX + FIELDS_MAX] = {
        bytes_of_text(is_loaded ? "EVALSHA_RO" : "EVAL_RO"),
        bytes_of_text(is_loaded ? digest : INSPECT_KEY_SCRIPT), bytes_of_text(has_key ? "1" : "0")};
    uint32_t count = 3;
    if (has_key)
        words[count++] = key;
    words[count++] = bytes_of_text(number);
    for (struct reader left = reader_of(buffer_bytes(&written->fields));
         left.left > 0 && count < HEAD_WORDS_MAX + FIELDS_MAX;)
        words[count++] = reader_bytes(&left);
    reply_put_command(to, words, count);
}

void written_keys_deinit(struct written_keys *written) {
    buffer_deinit(&written->keys);
    buffer_deinit(&written->fields);
    id_map_deinit(&written->seen);
    *written = (struct written_keys){0};
}
