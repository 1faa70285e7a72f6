#include "engine/redis/script_source.h"

#include "engine/redis/key_call.h"

#include <nettle/sha1.h>

enum { SHOWN_WORD_BYTES = 128, SHOWN_ERROR_BYTES = 4096 };

struct script_digest script_digest_of(struct bytes text) {
    static const char DIGITS[] = "0123456789abcdef";
    struct sha1_ctx context;
    uint8_t sum[SHA1_DIGEST_SIZE];
    sha1_init(&context);
    if (text.size > 0)
        sha1_update(&context, text.size, text.data);
    sha1_digest(&context, sizeof sum, sum);
    struct script_digest digest;
    for (size_t i = 0; i < sizeof sum; i++) {
        digest.digits[2 * i] = (uint8_t)DIGITS[sum[i] >> 4];
        digest.digits[2 * i + 1] = (uint8_t)DIGITS[sum[i] & 15];
    }
    return digest;
}

const char *script_count_keys(struct words words, uint32_t *count) {
    int64_t number;
    *count = 0;
    if (!counter_parse(words.items[SCRIPT_COUNT_WORD], &number))
        return COMMAND_NOT_INTEGER;
    if (number > words.count - SCRIPT_FIRST_KEY_WORD)
        return "ERR Number of keys can't be greater than number of args";
    if (number < 0)
        return "ERR Number of keys can't be negative";
    *count = (uint32_t)number;
    return NULL;
}

/* --- the first line --------------------------------------------------------------------------- */

/* Takes the text up to the separator off its front, and the separator. */
static struct bytes take_until(struct bytes *text, uint8_t separator) {
    size_t size = 0;
    while (size < text->size && text->data[size] != separator)
        size++;
    struct bytes part = bytes_slice(*text, 0, size);
    size += size < text->size;
    *text = bytes_slice(*text, size, text->size - size);
    return part;
}

static bool reject_word(struct buffer *problem, const char *begin, struct bytes word) {
    resp_open_error(problem, begin);
    resp_append_clean(problem, word, SHOWN_WORD_BYTES);
    resp_close_error(problem);
    return false;
}

/* Those that are about Redis's memory, replicas and slots mean nothing here. */
static bool is_ignored_flag(struct bytes flag) {
    static const char *const NAMES[] = {"allow-oom", "allow-stale", "no-cluster",
                                        "allow-cross-slot-keys"};
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++) {
        if (bytes_equal(flag, bytes_of_text(NAMES[i])))
            return true;
    }
    return false;
}

static bool take_option(struct bytes option, struct script_source *script, struct buffer *problem) {
    struct bytes flags = option;
    if (!bytes_start_with(option, bytes_of_text("flags=")))
        return reject_word(problem, "ERR Unknown lua shebang option: ", option);
    (void)take_until(&flags, '=');
    while (flags.size > 0) {
        struct bytes flag = take_until(&flags, ',');
        if (bytes_equal(flag, bytes_of_text("no-writes")))
            script->only_reads = true;
        else if (!is_ignored_flag(flag))
            return reject_word(problem, "ERR Unexpected flag in script shebang: ", flag);
    }
    return true;
}

static bool take_header(struct bytes line, struct script_source *script, struct buffer *problem) {
    line = take_until(&line, '\r');
    struct bytes engine = take_until(&line, ' ');
    if (!bytes_equal(engine, bytes_of_text("#!lua")))
        return reject_word(problem, "ERR Unexpected engine in script shebang: ", engine);
    while (line.size > 0) {
        struct bytes option = take_until(&line, ' ');
        if (option.size > 0 && !take_option(option, script, problem))
            return false;
    }
    return true;
}

/* Lua's compiler chains the jumps of these words, and walks the chain for each. Nothing can
 * interrupt it. Words in comments and strings count too. */
static uint64_t count_jumps(struct bytes text) {
    static const char *const WORDS[] = {"or", "and", "if", "elseif", "break"};
    uint64_t count = 0;
    for (size_t end = 0, from = 0; end <= text.size; end++) {
        if (end < text.size && text.data[end] >= 'a' && text.data[end] <= 'z')
            continue;
        for (size_t i = 0; end > from && i < sizeof WORDS / sizeof WORDS[0]; i++)
            count += text.data[from] == (uint8_t)WORDS[i][0] &&
                     bytes_equal(bytes_slice(text, from, end - from), bytes_of_text(WORDS[i]));
        from = end + 1;
    }
    return count;
}

static bool fits_compiler(struct script_source *script, struct buffer *problem) {
    static_assert(SCRIPT_JUMPS_MAX == 2000, "the error names the number");
    if (script->body.size > SCRIPT_BYTES_MAX) {
        command_put_too_large(problem, "script", SCRIPT_BYTES_MAX);
        return false;
    }
    uint64_t jumps = count_jumps(script->body);
    script->steps_to_compile = 2 * script->body.size + jumps * jumps / 2;
    return jumps <= SCRIPT_JUMPS_MAX ||
           command_reject(problem, "REFUSED nothing was done: a script has at most 2000 of the "
                                   "words `and`, `or`, `if`, `elseif` and `break`");
}

bool script_source_read(struct bytes text, struct script_source *script, struct buffer *problem) {
    *script = (struct script_source){.body = text,
                                     .has_header = bytes_start_with(text, bytes_of_text("#!"))};
    script->is_too_large = !fits_compiler(script, problem);
    if (script->is_too_large)
        return false;
    if (!script->has_header)
        return true;
    struct bytes rest = text, line = take_until(&rest, '\n');
    if (line.size == text.size)
        return command_reject(problem, "ERR Invalid script shebang");
    script->body = bytes_slice(text, line.size, text.size - line.size);
    return take_header(line, script, problem);
}

/* --- failures --------------------------------------------------------------------------------- */

bool script_source_compiles(const struct script_source *script, struct buffer *problem) {
    struct buffer message = {0};
    struct script_run run = {.source = script->body,
                             .only_compiles = true,
                             .steps_max = UINT32_MAX,
                             .memory_bytes_max = SCRIPT_MEMORY_MIN,
                             .out = &message};
    enum script_end end = host_script_run(&run);
    if (end != SCRIPT_RETURNED)
        script_put_failure(end, &run, script->body, problem);
    buffer_deinit(&message);
    return end == SCRIPT_RETURNED;
}

static void append_message(struct buffer *out, const struct buffer *message) {
    size_t size = message->size < SHOWN_ERROR_BYTES ? message->size : SHOWN_ERROR_BYTES;
    buffer_append(out, bytes_of(message->data, size));
}

static void append_limit(struct buffer *out, uint64_t limit, const char *unit) {
    text_append(out, "ERR the script was stopped and wrote nothing: it needs more than ");
    text_append_u64(out, limit);
    text_append(out, unit);
}

void script_put_failure(enum script_end end, const struct script_run *run, struct bytes text,
                        struct buffer *out) {
    struct script_digest digest;
    resp_open_error(out, "");
    switch (end) {
    case SCRIPT_RAISED:
        digest = script_digest_of(text);
        append_message(out, run->out);
        text_append(out, " script: ");
        buffer_append(out, script_digest_bytes(&digest));
        text_append(out, ", on @user_script:");
        text_append_u64(out, run->line);
        text_append(out, ".");
        break;
    case SCRIPT_INVALID:
        text_append(out, "ERR Error compiling script (new function): ");
        append_message(out, run->out);
        break;
    case SCRIPT_OUT_OF_STEPS:
        append_limit(out, run->steps_max, " steps (limits.script_steps)");
        break;
    case SCRIPT_OUT_OF_MEMORY:
        append_limit(out, run->memory_bytes_max, " bytes of memory");
        break;
    case SCRIPT_REPLY_TOO_LARGE:
        text_append(out, CALL_REPLY_TOO_LARGE ", so the script wrote nothing");
        break;
    case SCRIPT_NO_HEAP:
        text_append(out, "BUSY nothing was written: the system has no memory for scripts");
        break;
    case SCRIPT_REFUSED:
    case SCRIPT_RETURNED:
        CHECK_UNREACHABLE("a refusal has its own error, and a success none");
    }
    resp_close_error(out);
}
