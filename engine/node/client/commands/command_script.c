/* SCRIPT, and how EVAL and EVALSHA come by their scripts. The errors are those of Redis 7.0. */
#include "engine/data/stored_formats.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/session/script_cache.h"

enum { SHOWN_WORD_BYTES = 128 };

/* Null after an error has been appended. */
static const struct cached_script *load(struct session *session, struct bytes text,
                                        enum script_origin origin, struct buffer *problem) {
    struct script_cache *cache = node_scripts(session->node);
    struct script_source source;
    if (!script_source_read(text, &source, problem))
        return NULL;
    struct script_digest digest = script_digest_of(text);
    const struct cached_script *known = script_cache_find(cache, script_digest_bytes(&digest));
    if (known != NULL ? known->origin >= origin : !script_source_compiles(&source, problem))
        return known;
    return script_cache_add(cache, &digest, text, source.only_reads, origin);
}

static bool is_load(const struct call *call) {
    return call->command->place == PLACE_OF_SCRIPT && call->count == 3 &&
           command_word_is(call->words[1], "LOAD");
}

uint64_t command_load_early(struct session *session, const struct call *call) {
    uint16_t place = call->command->place;
    if (!is_load(call) && place != PLACE_OF_EVAL && place != PLACE_OF_EVAL_RO)
        return 0;
    struct bytes text = call->words[is_load(call) ? 2 : SCRIPT_WORD];
    struct script_source source;
    struct buffer ignored = {0};
    bool is_read = script_source_read(text, &source, &ignored);
    (void)load(session, text, is_load(call) ? SCRIPT_LOADED : SCRIPT_EVALUATED, &ignored);
    buffer_deinit(&ignored);
    return is_read ? source.steps_to_compile : 0;
}

struct found_script command_find_script(struct session *session, const struct call *call) {
    struct bytes word = call->words[SCRIPT_WORD];
    uint16_t place = call->command->place;
    const struct cached_script *script;
    if (place == PLACE_OF_EVALSHA || place == PLACE_OF_EVALSHA_RO) {
        script = script_cache_find(node_scripts(session->node), word);
        word = script != NULL ? buffer_bytes(&script->text) : word;
    } else {
        struct buffer ignored = {0};
        script = load(session, word, SCRIPT_EVALUATED, &ignored);
        buffer_deinit(&ignored);
    }
    return (struct found_script){word, script != NULL, script != NULL && script->only_reads};
}

static void put_load(struct session *session, const struct call *call, struct buffer *out) {
    const struct cached_script *script = load(session, call->words[2], SCRIPT_LOADED, out);
    if (script != NULL)
        resp_put_bulk(out, script_digest_bytes(&script->digest));
}

static void put_exists(struct session *session, const struct call *call, struct buffer *out) {
    resp_put_array(out, call->count - 2);
    for (uint32_t i = 2; i < call->count; i++)
        resp_put_integer(out,
                         script_cache_find(node_scripts(session->node), call->words[i]) != NULL);
}

static void put_flush(struct session *session, const struct call *call, struct buffer *out) {
    bool has_mode = call->count == 3 && (command_word_is(call->words[2], "ASYNC") ||
                                         command_word_is(call->words[2], "SYNC"));
    if (call->count > 2 && !has_mode) {
        resp_put_error(out, "ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        return;
    }
    script_cache_deinit(node_scripts(session->node));
    resp_put_status(out, "OK");
}

/* No command is read while a script runs. */
static void put_kill(struct session *session, const struct call *call, struct buffer *out) {
    (void)session, (void)call;
    resp_put_error(out, "NOTBUSY No scripts in execution right now.");
}

static void put_help(struct session *session, const struct call *call, struct buffer *out) {
    static const char *const LINES[] = {
        "SCRIPT LOAD script: gives it to all nodes, and returns its SHA-1",
        "SCRIPT EXISTS sha1...: 1 for each that this node keeps, else 0",
        "SCRIPT FLUSH [ASYNC|SYNC]: this node forgets all",
        "SCRIPT KILL: finds none, because limits.script_steps ends every script"};
    (void)session, (void)call;
    resp_put_array(out, sizeof LINES / sizeof LINES[0]);
    for (size_t i = 0; i < sizeof LINES / sizeof LINES[0]; i++)
        resp_put_status(out, LINES[i]);
}

void command_answer_script(struct session *session, const struct call *call, struct buffer *out) {
    static const struct {
        const char *name;
        int8_t arity;
        void (*put)(struct session *session, const struct call *call, struct buffer *out);
    } ROWS[] = {{"script|exists", -3, put_exists},
                {"script|flush", -2, put_flush},
                {"script|help", 2, put_help},
                {"script|kill", 2, put_kill},
                {"script|load", 3, put_load}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        if (!command_word_is(call->words[1], ROWS[i].name + strlen("script|")))
            continue;
        if (command_arity_allows(ROWS[i].arity, call->count))
            ROWS[i].put(session, call, out);
        else
            command_put_wrong_count(out, bytes_of_text(ROWS[i].name));
        return;
    }
    resp_open_error(out, "ERR unknown subcommand '");
    resp_append_clean(out, call->words[1], SHOWN_WORD_BYTES);
    text_append(out, "'. Try SCRIPT HELP.");
    resp_close_error(out);
}

/* The client's next command may reach any node, so the reply to a load waits in the slot until the
 * others have the script. */
void command_script(struct session *session, const struct call *call) {
    struct buffer *reply = &call->slot->key;
    command_answer_script(session, call, reply);
    if (is_load(call) && reply->data[0] != '-') {
        struct operation spread = session_operation(OPERATION_SPREAD_SCRIPT, (struct bytes){0});
        spread.value = call->words[2];
        session_submit(session, call->sequence, 0, &spread);
        return;
    }
    command_put_script(session, call, NULL, session_open_reply(session, call->slot));
    session_close_reply(session, call->slot);
}

void command_put_script(struct session *session, const struct call *call,
                        const struct operation_result *result, struct buffer *out) {
    (void)session, (void)result;
    buffer_append(out, buffer_bytes(&call->slot->key));
}
