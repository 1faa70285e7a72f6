/* SUBSCRIBE, PSUBSCRIBE and their opposites, for the events of a Sentinel only. An application that
 * subscribes to a channel of its own would wait for ever, so it is refused. */
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/failover/sentinel.h"

/* Those that libraries listen to. Most never happen here. */
static const char *const EVENTS[] = {
    "+switch-master",
    "+sdown",
    "-sdown",
    "+odown",
    "-odown",
    "+sentinel",
    "+slave",
    "+reboot",
    "+reset-master",
    "+slave-reconf-done",
    "+replica-reconf-done",
    "+convert-to-slave",
    "+role-change",
    "+elected-leader",
    "+failover-end",
    "+try-failover",
    "+new-epoch",
};

static enum subscription_kind kind_of(const struct call *call) {
    uint32_t place = call->command->place;
    return place == PLACE_OF_PSUBSCRIBE || place == PLACE_OF_PUNSUBSCRIBE ? SUBSCRIBED_PATTERN
                                                                          : SUBSCRIBED_CHANNEL;
}

/* One is enough: node-redis and Lettuce also ask for names that no Sentinel has. */
static bool names_an_event(const struct call *call) {
    for (uint32_t word = 1; word < call->count && word <= SUBSCRIPTIONS_MAX; word++) {
        for (size_t i = 0; i < sizeof EVENTS / sizeof EVENTS[0]; i++) {
            if (subscription_matches(kind_of(call), call->words[word], EVENTS[i]))
                return true;
        }
    }
    return false;
}

bool command_wants_other_channels(const struct session *session, const struct call *call) {
    return call->count > 1 && session->subscriptions.count == 0 && !names_an_event(call);
}

void command_put_no_channels(const struct session *session, const struct command *command,
                             struct buffer *out) {
    struct buffer sentence = {0};
    text_append(&sentence, command->name);
    text_append(&sentence, " is not offered: " NO_CHANNELS ", except a Sentinel's");
    buffer_put_u8(&sentence, 0);
    command_put_lack(session, command, (const char *)sentence.data, out);
    buffer_deinit(&sentence);
}

bool command_suits_subscriber(const struct call *call, struct buffer *problem) {
    uint32_t place = call->command->place;
    if (command_is_about_channels(call->command) || place == PLACE_OF_PING ||
        place == PLACE_OF_QUIT || place == PLACE_OF_RESET)
        return true;
    resp_open_error(problem, "ERR Can't execute '");
    text_append(problem, call->command->name);
    text_append(problem, "': a connection with subscriptions can only subscribe, unsubscribe, "
                         "PING, QUIT and RESET, unless it speaks RESP3");
    resp_close_error(problem);
    return false;
}

/* The number of subscriptions must follow. `name` may be null. */
static void begin_confirmation(const struct session *session, const struct call *call,
                               const struct bytes *name, struct buffer *out) {
    static const char *const VERBS[2][2] = {{"subscribe", "unsubscribe"},
                                            {"psubscribe", "punsubscribe"}};
    resp_put_push(out, session->protocol, 3);
    resp_put_text(out, VERBS[kind_of(call)][call->command->answer == command_unsubscribe]);
    if (name != NULL)
        resp_put_bulk(out, *name);
    else
        resp_put_null(out, session->protocol);
}

static bool fits_limits(const struct subscriptions *all, const struct call *call) {
    uint32_t count = all->count;
    for (uint32_t i = 1; i < call->count; i++) {
        count += !subscriptions_have(all, kind_of(call), call->words[i]);
        if (count > SUBSCRIPTIONS_MAX || call->words[i].size > SUBSCRIPTION_BYTES_MAX)
            return false;
    }
    return true;
}

void command_subscribe(struct session *session, const struct call *call, struct buffer *out) {
    if (!fits_limits(&session->subscriptions, call)) {
        resp_open_error(out, "REFUSED nothing was done: a connection can have ");
        text_append_u64(out, SUBSCRIPTIONS_MAX);
        text_append(out, " subscriptions, with names of up to ");
        text_append_u64(out, SUBSCRIPTION_BYTES_MAX);
        text_append(out, " bytes");
        resp_close_error(out);
        return;
    }
    (void)sentinel_master(session, (struct bytes){0}); /* it begins to watch */
    for (uint32_t i = 1; i < call->count; i++) {
        subscriptions_add(&session->subscriptions, kind_of(call), call->words[i]);
        begin_confirmation(session, call, &call->words[i], out);
        resp_put_integer(out, session->subscriptions.count);
    }
}

static void unsubscribe(struct session *session, const struct call *call, struct bytes name,
                        struct buffer *out) {
    begin_confirmation(session, call, &name, out);
    subscriptions_remove(&session->subscriptions, kind_of(call), name);
    resp_put_integer(out, session->subscriptions.count);
}

void command_unsubscribe(struct session *session, const struct call *call, struct buffer *out) {
    const struct subscriptions *all = &session->subscriptions;
    for (uint32_t i = 1; i < call->count; i++)
        unsubscribe(session, call, call->words[i], out);
    if (call->count > 1)
        return;
    uint32_t before = all->count;
    for (uint32_t i = before; i-- > 0;) {
        if (all->items[i].kind == kind_of(call))
            unsubscribe(session, call, buffer_bytes(&all->items[i].name), out);
    }
    if (all->count == before) {
        begin_confirmation(session, call, NULL, out);
        resp_put_integer(out, all->count);
    }
}
