#include "harness/programs/command_shape.h"

#include "engine/base/text.h"
#include "harness/scenario/name_set.h"
#include "server/text/quoting.h"

#include <ctype.h>
#include <openssl/sha.h>
#include <stdio.h>

enum { HEX_WORD_MIN = 4, RANDOM_WORD_MIN = 16 };

void command_shape_digest(struct bytes script, char digest[SCRIPT_DIGEST_SIZE]) {
    uint8_t bytes[SHA_DIGEST_LENGTH];
    (void)SHA1(script.data, script.size, bytes);
    for (size_t i = 0; i < sizeof bytes; i++)
        (void)snprintf(digest + 2 * i, sizeof "ff", "%02x", bytes[i]);
}

static void append_script(const struct call *call, struct buffer *to) {
    struct bytes script = call->words[1];
    char digest[SCRIPT_DIGEST_SIZE];
    text_append(to, "script ");
    if (strstr(call->command->name, "SHA") == NULL) {
        command_shape_digest(script, digest);
        script = bytes_of_text(digest);
    }
    for (size_t i = 0; i < script.size && i < SCRIPT_DIGITS_SHOWN && isxdigit(script.data[i]); i++)
        buffer_put_u8(to, (uint8_t)tolower(script.data[i]));
}

void command_shape_add_name(const struct call *call, char name[SHAPE_TEXT_MAX]) {
    static const char *const CONDITIONS[] = {"NX", "XX", "IFEQ"};
    struct buffer own = {0};
    size_t used = strlen(name);
    if ((call->command->flags & COMMAND_SCRIPT) && call->count > 1)
        append_script(call, &own);
    else
        text_append(&own, call->command->name);
    for (uint32_t i = 3; call->command->place == PLACE_OF_SET && i < call->count; i++) {
        for (size_t j = 0; j < sizeof CONDITIONS / sizeof CONDITIONS[0]; j++) {
            if (text_equal_ignoring_case(call->words[i], CONDITIONS[j]))
                append_format(&own, " %s", CONDITIONS[j]);
        }
    }
    buffer_put_u8(&own, 0);
    if (!name_set_has_term(name, (const char *)own.data))
        (void)snprintf(name + used, SHAPE_TEXT_MAX - used, "%s%s", used > 0 ? " " : "",
                       (const char *)own.data);
    buffer_deinit(&own);
}

/* A number, a time, a hash or a random token. */
static bool varies(struct bytes word) {
    bool is_hex = word.size >= HEX_WORD_MIN;
    for (size_t i = 0; i < word.size; i++) {
        if (!isalpha(word.data[i]))
            return true;
        is_hex &= isxdigit(word.data[i]) != 0;
    }
    return is_hex || word.size >= RANDOM_WORD_MIN;
}

/* Random bytes hold punctuation and letters by chance, so only the prefix before them counts. */
static struct bytes readable_part(struct bytes key) {
    size_t prefix = 0;
    if (is_utf8(key))
        return key;
    for (size_t i = 0; i < key.size && isprint(key.data[i]); i++)
        prefix = key.data[i] == ':' ? i + 1 : prefix;
    return bytes_slice(key, 0, prefix);
}

void command_shape_pattern(struct bytes key, char pattern[SHAPE_TEXT_MAX]) {
    struct buffer text = {0};
    const char *rest = is_utf8(key) ? "" : "*";
    key = readable_part(key);
    for (size_t at = 0, end = 0; at < key.size; at = ++end) {
        while (end < key.size && !ispunct(key.data[end]) && key.data[end] != ' ')
            end++;
        struct bytes word = bytes_slice(key, at, end - at);
        if (!varies(word))
            buffer_append(&text, word);
        else if (text.size >= 2 && text.data[text.size - 2] == '*')
            text.size--;
        else
            text_append(&text, "*");
        buffer_append(&text, bytes_slice(key, end, end < key.size));
    }
    text_append(&text, rest);
    buffer_put_u8(&text, 0);
    (void)snprintf(pattern, SHAPE_TEXT_MAX, "%s", (const char *)text.data);
    buffer_deinit(&text);
}
