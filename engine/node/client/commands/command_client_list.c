/* CLIENT INFO, LIST and KILL: the connections of this node, as Redis 7.0 shows and selects them. */
#include "engine/node/client/commands/command_internal.h"

enum { SECOND_NANOSECONDS = 1000000000 };

/* A connection is selected when it fits all that is given. */
struct client_filter {
    uint64_t id, age_min_seconds; /* 0: any */
    const struct bytes *remote, *local, *user;
    bool wants_other_type; /* masters or replicas: there are none */
    bool wants_subscribers, wants_normal;
    bool skips_caller;
};

static uint64_t seconds_since(const struct session *session, struct instant from) {
    return duration_between(from, node_now(session->node)).nanoseconds / SECOND_NANOSECONDS;
}

static struct bytes local_address(const struct session *session) {
    return member_client_address(node_member(session->node, node_self(session->node)));
}

/* Redis counts a client that has not logged in as the default user's. */
static struct bytes user_name(const struct session *session) {
    return session->user == NULL ? bytes_of_text(USER_DEFAULT) : session->user->name;
}

/* --- showing ---------------------------------------------------------------------------------- */

static void append_field(struct buffer *line, const char *name, struct bytes value) {
    text_append(line, name);
    buffer_append(line, value);
}

static void append_number(struct buffer *line, const char *name, uint64_t value) {
    text_append(line, name);
    text_append_u64(line, value);
}

static void append_lower_name(struct buffer *line, const struct command *command) {
    if (command == NULL) {
        text_append(line, "NULL");
        return;
    }
    for (const char *at = command->name; *at != 0; at++)
        buffer_put_u8(line, (uint8_t)(*at >= 'A' && *at <= 'Z' ? *at + ('a' - 'A') : *at));
}

/* Client libraries insist on fields that mean nothing here, so those have constant values. */
static void append_client(struct buffer *line, const struct session *session) {
    uint64_t owed = session->output_unsent + session->output_stored;
    append_number(line, "id=", session->link.value);
    append_field(line, " addr=", buffer_bytes(&session->remote));
    append_field(line, " laddr=", local_address(session));
    append_field(line, " fd=-1 name=", buffer_bytes(&session->name));
    append_number(line, " age=", seconds_since(session, session->connected_at));
    append_number(line, " idle=", seconds_since(session, session->active_at));
    const struct subscriptions *all = &session->subscriptions;
    uint32_t patterns = 0;
    for (uint32_t i = 0; i < all->count; i++)
        patterns += all->items[i].kind == SUBSCRIBED_PATTERN;
    text_append(line, " flags=");
    text_append(line, session->transaction != NULL ? "x" : all->count > 0 ? "P" : "N");
    append_number(line, " db=", session->database);
    append_number(line, " sub=", all->count - patterns);
    append_number(line, " psub=", patterns);
    if (session->transaction == NULL)
        text_append(line, " ssub=0 multi=-1");
    else
        append_number(line, " ssub=0 multi=", session->transaction->command_count);
    append_number(line, " qbuf=", session->input.size - session->input_from);
    append_number(line, " qbuf-free=", session->input.capacity - session->input.size);
    text_append(line, " argv-mem=0 multi-mem=0 rbs=0 rbp=0 obl=0");
    append_number(line, " oll=", reply_queue_count(&session->queue));
    append_number(line, " omem=", owed);
    append_number(line, " tot-mem=", sizeof *session + session->input.capacity + owed);
    text_append(line, " events=r cmd=");
    append_lower_name(line, session->last_command);
    append_field(line, " user=", user_name(session));
    text_append(line, " redir=-1");
    append_number(line, " resp=", session->protocol);
    append_field(line, " lib-name=", buffer_bytes(&session->library_name));
    append_field(line, " lib-ver=", buffer_bytes(&session->library_version));
    text_append(line, "\n");
}

void command_client_info(struct session *session, struct buffer *out) {
    buffer_clear(&session->scratch);
    append_client(&session->scratch, session);
    resp_put_verbatim(out, session->protocol, buffer_bytes(&session->scratch));
}

/* --- selecting: each function that returns false has put the error ---------------------------- */

static bool refuse_word(struct buffer *out, const char *error, struct bytes word) {
    resp_open_error(out, error);
    text_append(out, "'");
    resp_append_clean(out, word, SESSION_NAME_MAX);
    text_append(out, "'");
    resp_close_error(out);
    return false;
}

static bool read_type(struct client_filter *filter, struct bytes type, struct buffer *out) {
    filter->wants_other_type = command_word_is(type, "master") || command_word_is(type, "slave") ||
                               command_word_is(type, "replica");
    filter->wants_subscribers = command_word_is(type, "pubsub");
    filter->wants_normal = command_word_is(type, "normal");
    return filter->wants_other_type || filter->wants_subscribers || filter->wants_normal ||
           refuse_word(out, "ERR Unknown client type ", type);
}

static bool read_filter(struct client_filter *filter, const struct bytes *pair,
                        struct buffer *out) {
    struct bytes name = pair[0], value = pair[1];
    if (command_word_is(name, "ID"))
        return (text_parse_u64(value, &filter->id) && filter->id > 0) ||
               command_reject(out, "ERR client-id should be greater than 0");
    if (command_word_is(name, "MAXAGE"))
        return (text_parse_u64(value, &filter->age_min_seconds) && filter->age_min_seconds > 0) ||
               command_reject(out, "ERR maxage should be greater than 0");
    if (command_word_is(name, "TYPE"))
        return read_type(filter, value, out);
    if (command_word_is(name, "SKIPME")) {
        filter->skips_caller = command_word_is(value, "yes");
        return filter->skips_caller || command_word_is(value, "no") ||
               command_reject(out, "ERR syntax error");
    }
    if (command_word_is(name, "ADDR"))
        filter->remote = &pair[1];
    else if (command_word_is(name, "USER"))
        filter->user = &pair[1];
    else if (command_word_is(name, "LADDR"))
        filter->local = &pair[1];
    else
        return command_reject(out, "ERR syntax error");
    return true;
}

static bool fits(const struct client_filter *filter, const struct session *session) {
    return session->phase != SESSION_CLOSED && !filter->wants_other_type &&
           !(session->subscriptions.count > 0 ? filter->wants_normal : filter->wants_subscribers) &&
           (filter->id == 0 || filter->id == session->link.value) &&
           seconds_since(session, session->connected_at) >= filter->age_min_seconds &&
           (filter->user == NULL || bytes_equal(*filter->user, user_name(session))) &&
           (filter->remote == NULL ||
            bytes_equal(*filter->remote, buffer_bytes(&session->remote))) &&
           (filter->local == NULL || bytes_equal(*filter->local, local_address(session)));
}

/* --- LIST ------------------------------------------------------------------------------------- */

/* An id that is named twice is shown once, so the reply is never longer than the whole list. */
static bool is_repeated(const struct buffer *shown, uint64_t id) {
    for (size_t at = 0; at < shown->size; at += sizeof id) {
        if (memcmp(shown->data + at, &id, sizeof id) == 0)
            return true;
    }
    return false;
}

static bool list_by_id(struct session *session, const struct call *call, struct buffer *out) {
    struct buffer shown = {0};
    bool is_valid = true;
    for (uint32_t i = 3; is_valid && i < call->count; i++) {
        struct client_filter filter = {0};
        is_valid = text_parse_u64(call->words[i], &filter.id);
        if (!is_valid || filter.id == 0)
            continue;
        struct link_id link = {filter.id - 1};
        const struct session *other = node_next_session(session->node, &link);
        if (other == NULL || !fits(&filter, other) || is_repeated(&shown, filter.id))
            continue;
        buffer_append(&shown, bytes_of(&filter.id, sizeof filter.id));
        append_client(&session->scratch, other);
    }
    buffer_deinit(&shown);
    return is_valid || command_reject(out, "ERR Invalid client ID");
}

static bool list_by_type(struct session *session, const struct call *call, struct buffer *out) {
    struct client_filter filter = {0};
    if (call->count != 2 && !(call->count == 4 && command_word_is(call->words[2], "TYPE")))
        return command_reject(out, "ERR syntax error");
    if (call->count == 4 && !read_type(&filter, call->words[3], out))
        return false;
    struct link_id link = {0};
    const struct session *other;
    while ((other = node_next_session(session->node, &link)) != NULL) {
        if (fits(&filter, other))
            append_client(&session->scratch, other);
    }
    return true;
}

void command_client_list(struct session *session, const struct call *call, struct buffer *out) {
    buffer_clear(&session->scratch);
    bool by_id = call->count > 3 && command_word_is(call->words[2], "ID");
    if (by_id ? list_by_id(session, call, out) : list_by_type(session, call, out))
        resp_put_verbatim(out, session->protocol, buffer_bytes(&session->scratch));
}

/* --- KILL ------------------------------------------------------------------------------------- */

/* The caller gets its reply before its own connection is closed. */
static int64_t kill_selected(struct session *session, const struct client_filter *filter) {
    int64_t count = 0;
    struct link_id link = {0};
    struct session *other;
    while ((other = node_next_session(session->node, &link)) != NULL) {
        if (!fits(filter, other) || (other == session && filter->skips_caller))
            continue;
        if (other == session)
            session_close_soon(session, CLOSE_KILLED);
        else
            session_drop(other, CLOSE_KILLED);
        count++;
    }
    return count;
}

/* CLIENT KILL address, or CLIENT KILL filter value... */
void command_client_kill(struct session *session, const struct call *call, struct buffer *out) {
    if (call->count == 3) {
        if (kill_selected(session, &(struct client_filter){.remote = &call->words[2]}) > 0)
            resp_put_status(out, "OK");
        else
            resp_put_error(out, "ERR No such client");
        return;
    }
    if (call->count % 2 != 0) {
        resp_put_error(out, "ERR syntax error");
        return;
    }
    struct client_filter filter = {.skips_caller = true};
    for (uint32_t i = 2; i < call->count; i += 2) {
        if (!read_filter(&filter, &call->words[i], out))
            return;
    }
    if (filter.user != NULL && users_find(node_users(session->node), *filter.user) == NULL)
        (void)refuse_word(out, "ERR No such user ", *filter.user);
    else
        resp_put_integer(out, kill_selected(session, &filter));
}
