/* subscriptions: the channels and patterns that one connection listens to. The only messages are
 * the events of sentinel_events.h.
 *
 *     subscriptions_add(&all, SUBSCRIBED_PATTERN, bytes_of_text("[-+]sdown"));
 *     subscriptions_put_message(&all, RESP_2, "+sdown", text, out);      // appends a pmessage
 */
#ifndef DUNLIN_NODE_SUBSCRIPTIONS_H
#define DUNLIN_NODE_SUBSCRIPTIONS_H

#include "engine/redis/resp.h"

enum { SUBSCRIPTIONS_MAX = 64, SUBSCRIPTION_BYTES_MAX = 64 };

enum subscription_kind { SUBSCRIBED_CHANNEL, SUBSCRIBED_PATTERN };

struct subscription {
    enum subscription_kind kind;
    struct buffer name;
};

/* The zero value has none. */
struct subscriptions {
    struct subscription *items;
    uint32_t count, capacity;
};

void subscriptions_deinit(struct subscriptions *all);
bool subscriptions_have(const struct subscriptions *all, enum subscription_kind kind,
                        struct bytes name);
/* Each does nothing if it is so already. The caller keeps the two limits. */
void subscriptions_add(struct subscriptions *all, enum subscription_kind kind, struct bytes name);
void subscriptions_remove(struct subscriptions *all, enum subscription_kind kind,
                          struct bytes name);
bool subscription_matches(enum subscription_kind kind, struct bytes name, const char *channel);
/* Appends the message once for each subscription that matches. */
void subscriptions_put_message(const struct subscriptions *all, enum resp_version protocol,
                               const char *channel, struct bytes text, struct buffer *out);

#endif
