/* CLIENT: ID, SETNAME, GETNAME, SETINFO, REPLY, and an honest answer to what smart clients try.
 * LIST, INFO and KILL are in command_client_list.c. */
#include "engine/node/client/commands/command_internal.h"

static void set_text(struct buffer *to, struct bytes text, struct buffer *out) {
    if (!command_name_is_valid(text)) {
        resp_put_error(out, "ERR Client names cannot contain spaces, newlines or special "
                            "characters, and have at most 64 of them.");
        return;
    }
    buffer_clear(to);
    buffer_append(to, text);
    resp_put_status(out, "OK");
}

static void set_info(struct session *session, const struct call *call, struct buffer *out) {
    if (command_word_is(call->words[2], "LIB-NAME"))
        set_text(&session->library_name, call->words[3], out);
    else if (command_word_is(call->words[2], "LIB-VER"))
        set_text(&session->library_version, call->words[3], out);
    else
        resp_put_error(out, "ERR Unrecognized option of CLIENT SETINFO");
}

/* OFF and SKIP have no reply themselves. */
static void set_reply(struct session *session, const struct call *call, struct buffer *out) {
    struct bytes mode = call->words[2];
    if (command_word_is(mode, "ON")) {
        session->replies_off = false;
        call->slot->is_silent = false;
        resp_put_status(out, "OK");
    } else if (command_word_is(mode, "OFF")) {
        session->replies_off = true;
    } else if (command_word_is(mode, "SKIP")) {
        session->skips_next = !session->replies_off;
    } else {
        resp_put_error(out, "ERR syntax error");
    }
}

void command_client(struct session *session, const struct call *call, struct buffer *out) {
    struct bytes what = call->words[1];
    if (command_word_is(what, "ID") && call->count == 2) {
        resp_put_integer(out, (int64_t)session->link.value);
    } else if (command_word_is(what, "SETNAME") && call->count == 3) {
        set_text(&session->name, call->words[2], out);
    } else if (command_word_is(what, "GETNAME") && call->count == 2) {
        if (session->name.size == 0)
            resp_put_null(out, session->protocol);
        else
            resp_put_bulk(out, buffer_bytes(&session->name));
    } else if (command_word_is(what, "SETINFO") && call->count == 4) {
        set_info(session, call, out);
    } else if (command_word_is(what, "LIST")) {
        command_client_list(session, call, out);
    } else if (command_word_is(what, "KILL") && call->count > 2) {
        command_client_kill(session, call, out);
    } else if (command_word_is(what, "INFO") && call->count == 2) {
        command_client_info(session, out);
    } else if (command_word_is(what, "REPLY") && call->count == 3) {
        set_reply(session, call, out);
    } else if (command_word_is(what, "TRACKING") || command_word_is(what, "CACHING")) {
        command_put_lack(session, call->command,
                         "CLIENT TRACKING is not offered: a write may reach replicas that no node "
                         "tells of it",
                         out);
    } else {
        command_put_unknown_subcommand(out, call);
    }
}
