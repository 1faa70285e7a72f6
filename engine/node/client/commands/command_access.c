/* What a user may run, by the rows of commands.h; and ACL, which shows it. */
#include "engine/node/client/commands/command_internal.h"

enum { LOGGED_WORDS_MAX = 8, LOGGED_WORD_BYTES_MAX = 64 };

static const char *const RIGHT_NAMES[] = USER_RIGHT_NAMES;

/* --- rights ----------------------------------------------------------------------------------- */

/* `list` has names with spaces between them. An empty first name is the command alone. */
static bool subcommand_is_in(const struct call *call, const char *list) {
    if (list == NULL || call->count == 1)
        return list != NULL && (list[0] == 0 || list[0] == ' ');
    struct bytes word = call->words[1];
    size_t matched = 0;
    for (const char *at = list;; at++) {
        bool ends = *at == ' ' || *at == 0;
        if (ends && matched == word.size && matched > 0)
            return true;
        if (*at == 0)
            return false;
        bool goes_on = matched < word.size && (word.data[matched] & 0xdf) == *at;
        matched = ends ? 0 : goes_on ? matched + 1 : SIZE_MAX;
    }
}

/* A comparison gives the value away too, to a client that tries. */
static bool is_set_that_reads(const struct call *call) {
    for (uint32_t i = 3; call->command->parse == command_set && i < call->count; i++) {
        if (command_word_is(call->words[i], "GET") || command_word_is(call->words[i], "IFEQ"))
            return true;
    }
    return false;
}

static uint32_t rights_needed(const struct call *call) {
    const struct command_class *class = &call->command->class;
    if (is_set_that_reads(call))
        return class->rights | RIGHT_READ;
    return subcommand_is_in(call, class->for_all) ? 0 : class->rights;
}

bool command_needs_admin(const struct call *call) {
    return (call->command->class.rights & RIGHT_ADMIN) != 0 && rights_needed(call) != 0;
}

static bool has_keys(const struct user_config *user, const struct call *call) {
    const struct command *command = call->command;
    if (user_has_every_key(user))
        return true;
    uint32_t keys = command_key_count(call);
    for (uint32_t i = 0; i < keys; i++) {
        if (!user_has_key(user,
                          full_key_split(call->words[command->first_key + i * command->key_step])))
            return false;
    }
    return !command->class.needs_every_key;
}

static bool lacks_database(const struct session *session, const struct call *call) {
    if (command_key_count(call) > 0)
        return !user_has_database(session->user,
                                  full_key_split(call->words[call->command->first_key]).database);
    return command_walks_keys(call->command) &&
           !user_has_database(session->user, command_database(session));
}

/* The errors begin as those of Redis 7.0, which client libraries know. */
bool command_is_permitted(const struct session *session, const struct call *call,
                          struct buffer *problem) {
    const struct user_config *user = session->user;
    if (user == NULL)
        return true; /* it is one of the commands that need no login */
    if ((call->command->class.rights & ~user->rights) == 0 && (user->rights & RIGHT_READ) != 0 &&
        user_has_every_key(user))
        return true;
    /* While scripts are off, that is the error for every user. */
    uint32_t lacking = rights_needed(call) & ~user->rights;
    if (lacking != 0 && (lacking != RIGHT_SCRIPTING || session->config->runs_scripts)) {
        resp_open_error(problem, "NOPERM this user has no permissions to run the '");
        command_append_lower(problem, bytes_of_text(call->command->name));
        text_append(problem, "' command: it lacks the right `");
        text_append(problem, RIGHT_NAMES[__builtin_ctz(lacking)]);
        text_append(problem, "`");
        resp_close_error(problem);
        return false;
    }
    if (user->denied_databases != 0 && lacks_database(session, call))
        return command_reject(problem, COMMAND_NO_DATABASE);
    if (lacking != 0 || has_keys(user, call))
        return true;
    resp_put_error(problem, call->command->class.needs_every_key
                                ? "NOPERM this user has no permissions to access every key"
                                : "NOPERM this user has no permissions to access one of the keys "
                                  "used as arguments");
    return false;
}

/* --- the log ---------------------------------------------------------------------------------- */

static void append_word(struct buffer *text, struct bytes word) {
    if (word.size > LOGGED_WORD_BYTES_MAX) {
        text_append(text, " (");
        text_append_u64(text, word.size);
        text_append(text, " bytes)");
        return;
    }
    text_append(text, " \"");
    for (size_t i = 0; i < word.size; i++) {
        if (word.data[i] == '"' || word.data[i] == '\\')
            text_append(text, "\\");
        text_append_quoted(text, bytes_slice(word, i, 1), 1);
    }
    text_append(text, "\"");
}

void command_log_administration(struct session *session, const struct call *call) {
    if (!command_needs_admin(call))
        return;
    uint32_t shown = command_public_words(call);
    shown = shown < LOGGED_WORDS_MAX ? shown : LOGGED_WORDS_MAX;
    struct buffer text = {0};
    text_append(&text, call->command->name);
    for (uint32_t i = 1; i < shown; i++)
        append_word(&text, call->words[i]);
    text_append(&text, shown < call->count ? " ..." : "");
    bool is_poll = subcommand_is_in(call, call->command->class.polled);
    node_log_administration(
        session->node,
        &(struct administration){.user = session->user->name,
                                 .remote = buffer_bytes(&session->remote),
                                 .text = buffer_bytes(&text),
                                 .poll = bytes_of_text(is_poll ? call->command->name : "")});
    buffer_deinit(&text);
}

/* --- ACL -------------------------------------------------------------------------------------- */

/* In the syntax of Redis' rules, without the digests that it shows. While scripts are off, nobody
 * lacks a command for want of their right. */
static void append_rules(struct buffer *line, const struct user_config *user, bool runs_scripts) {
    bool has_all = (user->rights | (runs_scripts ? 0 : RIGHT_SCRIPTING)) == RIGHTS_ALL;
    text_append(line, "user ");
    buffer_append(line, user->name);
    text_append(line, user->passwords.count == 0 ? " on nopass" : " on");
    for (uint32_t i = 0; i < user->pattern_count; i++) {
        text_append(line, " ~");
        buffer_append(line, user->patterns[i]);
    }
    const char *separator = " db=";
    for (uint32_t i = 0; user->denied_databases != 0 && i < DATABASES_MAX; i++) {
        if (!user_has_database(user, i))
            continue;
        text_append(line, separator);
        text_append_u64(line, i);
        separator = ",";
    }
    text_append(line, has_all ? " +@all" : " -@all");
    for (uint32_t i = 0; !has_all && i < USER_RIGHT_COUNT; i++) {
        if ((user->rights >> i & 1) != 0) {
            text_append(line, " +@");
            text_append(line, RIGHT_NAMES[i]);
        }
    }
}

static void put_users(struct session *session, bool with_rules, struct buffer *out) {
    const struct users *users = node_users(session->node);
    resp_put_array(out, users->count);
    for (uint32_t i = 0; i < users->count; i++) {
        buffer_clear(&session->scratch);
        append_rules(&session->scratch, &users->all[i], session->config->runs_scripts);
        resp_put_bulk(out, with_rules ? buffer_bytes(&session->scratch) : users->all[i].name);
    }
}

void command_acl(struct session *session, const struct call *call, struct buffer *out) {
    struct bytes what = call->count == 2 ? call->words[1] : (struct bytes){0};
    if (command_word_is(what, "WHOAMI"))
        resp_put_bulk(out, session->user->name);
    else if (command_word_is(what, "LIST") || command_word_is(what, "USERS"))
        put_users(session, command_word_is(what, "LIST"), out);
    else
        resp_put_error(out, "UNSUPPORTED ACL offers WHOAMI, LIST and USERS: users are set in the "
                            "configuration file of the node, which SIGHUP reloads");
}
