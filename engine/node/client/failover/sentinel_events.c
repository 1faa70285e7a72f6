#include "engine/node/client/failover/sentinel_events.h"

#include "engine/base/text.h"
#include "engine/cluster/map/member_address.h"
#include "engine/node/client/session/session.h"

static void append_endpoint(struct buffer *text, struct bytes address) {
    struct endpoint endpoint = member_address_split(address);
    text_append(text, " ");
    buffer_append(text, endpoint.host);
    text_append(text, " ");
    text_append_u64(text, endpoint.port);
}

/* Returns its channel. */
static const char *spell(const struct sentinel_event *event, struct bytes name,
                         struct buffer *text) {
    switch (event->kind) {
    case SENTINEL_SWITCH:
        buffer_append(text, name);
        append_endpoint(text, event->address);
        append_endpoint(text, event->master);
        return "+switch-master";
    case SENTINEL_DOWN:
        text_append(text, "master ");
        buffer_append(text, name);
        append_endpoint(text, event->address);
        return "+sdown";
    case SENTINEL_UP:
        text_append(text, "sentinel ");
        buffer_append(text, event->address);
        append_endpoint(text, event->address);
        text_append(text, " @ ");
        buffer_append(text, name);
        append_endpoint(text, event->master);
        return "-sdown";
    }
    CHECK_UNREACHABLE("every event has its case");
}

static void tell(struct session *session, const struct sentinel_event *event,
                 const struct buffer *name) {
    struct buffer text = {0}, messages = {0};
    const char *channel = spell(event, buffer_bytes(name), &text);
    subscriptions_put_message(&session->subscriptions, session->protocol, channel,
                              buffer_bytes(&text), &messages);
    session_push(session, buffer_bytes(&messages));
    buffer_deinit(&text);
    buffer_deinit(&messages);
}

void sentinel_events_publish(struct session *session, const struct master_names *asked,
                             struct sentinel_event event) {
    if (member_address_split(event.address).host.size == 0 ||
        (event.kind != SENTINEL_DOWN && member_address_split(event.master).host.size == 0))
        return;
    if (session->sentinel.master_name.size > 0) {
        tell(session, &event, &session->sentinel.master_name);
        return;
    }
    struct master_names names = {0};
    master_names_add_configured(&names, session->config);
    for (uint32_t i = 0; i < asked->count; i++)
        master_names_add(&names, buffer_bytes(&asked->items[i]));
    for (uint32_t i = names.count; i-- > 0;)
        tell(session, &event, &names.items[i]);
    master_names_deinit(&names);
}
