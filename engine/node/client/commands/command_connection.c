/* Commands about the connection itself: PING ECHO AUTH HELLO RESET QUIT, and those that
 * change nothing here. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/failover/sentinel.h"

enum { HELLO_FIELDS = 7 };

bool command_name_is_valid(struct bytes name) {
    if (name.size > SESSION_NAME_MAX)
        return false;
    for (size_t i = 0; i < name.size; i++) {
        if (name.data[i] <= ' ' || name.data[i] > '~')
            return false;
    }
    return true;
}

static void put_pong_message(const struct call *call, struct buffer *out) {
    resp_put_array(out, 2);
    resp_put_text(out, "pong");
    resp_put_bulk(out, call->count == 2 ? call->words[1] : (struct bytes){0});
}

void command_ping(struct session *session, const struct call *call, struct buffer *out) {
    if (call->count > 2)
        command_put_arity_error(out, call);
    else if (session_only_listens(session))
        put_pong_message(call, out);
    else if (call->count == 2)
        resp_put_bulk(out, call->words[1]);
    else
        resp_put_status(out, "PONG");
}

void command_echo(struct session *session, const struct call *call, struct buffer *out) {
    (void)session;
    resp_put_bulk(out, call->words[1]);
}

void command_nothing(struct session *session, const struct call *call, struct buffer *out) {
    (void)session, (void)call;
    resp_put_status(out, "OK");
}

void command_quit(struct session *session, const struct call *call, struct buffer *out) {
    (void)call;
    session_close_soon(session, CLOSE_NO_REASON);
    resp_put_status(out, "OK");
}

bool command_logs_in(const struct call *call) {
    if (call->command->answer != command_hello)
        return call->command->answer == command_auth;
    for (uint32_t i = 2; i < call->count; i++) {
        if (command_word_is(call->words[i], "AUTH"))
            return true;
    }
    return false;
}

/* Null, or the error. After a failure the connection keeps the user that it had, as in Redis. */
static const char *authenticate(struct session *session, struct bytes name, struct bytes password) {
    const struct user_config *user = users_log_in(node_users(session->node), name, password);
    if (user == NULL) {
        node_login_failed(session->node, buffer_bytes(&session->remote), name);
        session->refused.user = session->user != NULL && session->user->passwords.count == 0;
        return "WRONGPASS invalid username-password pair or user is disabled.";
    }
    session->user = user;
    session->refused.user = false;
    node_client_is_known(session->node, session->link, true);
    return command_place_login(session);
}

void command_auth(struct session *session, const struct call *call, struct buffer *out) {
    if (call->count > 3) {
        resp_put_error(out, "ERR syntax error");
        return;
    }
    if (call->count == 2 && users_anonymous(node_users(session->node)) != NULL) {
        resp_put_error(out, "ERR AUTH <password> called without any password configured for the "
                            "default user. Are you sure your configuration is correct?");
        return;
    }
    struct bytes user = call->count == 3 ? call->words[1] : bytes_of_text(USER_DEFAULT);
    const char *error = authenticate(session, user, call->words[call->count - 1]);
    if (error != NULL)
        resp_put_error(out, error);
    else
        resp_put_status(out, "OK");
}

static void put_server(struct session *session, struct buffer *out) {
    resp_put_map(out, session->protocol, HELLO_FIELDS);
    resp_put_text(out, "server");
    resp_put_text(out, "redis");
    resp_put_text(out, "version");
    resp_put_text(out, "7.0.0");
    resp_put_text(out, "proto");
    resp_put_integer(out, session->protocol);
    resp_put_text(out, "id");
    resp_put_integer(out, (int64_t)session->link.value);
    resp_put_text(out, "mode");
    resp_put_text(out, redis_mode_name(session->config->redis_mode));
    resp_put_text(out, "role");
    resp_put_text(out, sentinel_role(session) == node_self(session->node) ? "master" : "replica");
    resp_put_text(out, "modules");
    resp_put_array(out, 0);
}

struct hello {
    enum resp_version protocol;
    bool has_name;
    struct bytes name;
    bool has_password;
    struct bytes user, password;
};

/* HELLO [version [AUTH user password] [SETNAME name]]. Null, or the error. */
static const char *read_hello(const struct session *session, const struct call *call,
                              struct hello *hello) {
    *hello = (struct hello){.protocol = session->protocol};
    if (call->count == 1)
        return NULL;
    uint64_t version;
    if (!text_parse_u64(call->words[1], &version))
        return "ERR Protocol version is not an integer or out of range";
    if (version != RESP_2 && version != RESP_3)
        return "NOPROTO unsupported protocol version";
    hello->protocol = (enum resp_version)version;
    for (uint32_t i = 2; i < call->count;) {
        uint32_t left = call->count - i - 1;
        if (command_word_is(call->words[i], "AUTH") && left >= 2) {
            hello->has_password = true;
            hello->user = call->words[i + 1];
            hello->password = call->words[i + 2];
            i += 3;
        } else if (command_word_is(call->words[i], "SETNAME") && left >= 1) {
            hello->has_name = true;
            hello->name = call->words[i + 1];
            i += 2;
        } else {
            return "ERR Syntax error in HELLO";
        }
    }
    if (hello->has_name && !command_name_is_valid(hello->name))
        return "ERR Client names cannot contain spaces, newlines or special characters.";
    return NULL;
}

void command_hello(struct session *session, const struct call *call, struct buffer *out) {
    struct hello hello;
    const char *error = read_hello(session, call, &hello);
    if (error == NULL && hello.has_password)
        error = authenticate(session, hello.user, hello.password);
    if (error == NULL && session->user == NULL)
        error = "NOAUTH HELLO must be called with the client already authenticated, otherwise the "
                "HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client "
                "and select the RESP protocol version at the same time";
    if (error != NULL) {
        resp_put_error(out, error);
        return;
    }
    session->protocol = hello.protocol;
    if (hello.has_name) {
        buffer_clear(&session->name);
        buffer_append(&session->name, hello.name);
    }
    put_server(session, out);
}

void command_reset(struct session *session, const struct call *call, struct buffer *out) {
    session->protocol = RESP_2;
    session->user = users_anonymous(node_users(session->node));
    session->is_established = session->is_operator = false;
    node_client_is_known(session->node, session->link, session->user != NULL);
    /* Replies come again, this one included. */
    if (session->replies_off)
        call->slot->is_silent = false;
    session->replies_off = false;
    command_end_transaction(session);
    command_end_watch(session);
    subscriptions_deinit(&session->subscriptions);
    session->refused = (struct refused_wishes){0};
    session->database = 0;
    buffer_clear(&session->name);
    resp_put_status(out, "RESET");
}
