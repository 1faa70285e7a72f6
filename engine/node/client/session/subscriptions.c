#include "engine/node/client/session/subscriptions.h"

#include "engine/base/list.h"
#include "engine/redis/glob.h"

void subscriptions_deinit(struct subscriptions *all) {
    for (uint32_t i = 0; i < all->count; i++)
        buffer_deinit(&all->items[i].name);
    LIST_DEINIT(all);
}

/* The count when there is none. */
static uint32_t find(const struct subscriptions *all, enum subscription_kind kind,
                     struct bytes name) {
    uint32_t i = 0;
    while (i < all->count &&
           (all->items[i].kind != kind || !bytes_equal(buffer_bytes(&all->items[i].name), name)))
        i++;
    return i;
}

bool subscriptions_have(const struct subscriptions *all, enum subscription_kind kind,
                        struct bytes name) {
    return find(all, kind, name) < all->count;
}

void subscriptions_add(struct subscriptions *all, enum subscription_kind kind, struct bytes name) {
    if (subscriptions_have(all, kind, name))
        return;
    CHECK(all->count < SUBSCRIPTIONS_MAX && name.size <= SUBSCRIPTION_BYTES_MAX);
    struct subscription added = {.kind = kind};
    buffer_append(&added.name, name);
    *LIST_ADD(all) = added;
}

void subscriptions_remove(struct subscriptions *all, enum subscription_kind kind,
                          struct bytes name) {
    uint32_t place = find(all, kind, name);
    if (place == all->count)
        return;
    buffer_deinit(&all->items[place].name);
    all->items[place] = all->items[--all->count];
}

bool subscription_matches(enum subscription_kind kind, struct bytes name, const char *channel) {
    return kind == SUBSCRIBED_PATTERN ? glob_matches(name, bytes_of_text(channel), false)
                                      : bytes_equal(name, bytes_of_text(channel));
}

void subscriptions_put_message(const struct subscriptions *all, enum resp_version protocol,
                               const char *channel, struct bytes text, struct buffer *out) {
    for (uint32_t i = 0; i < all->count; i++) {
        const struct subscription *one = &all->items[i];
        bool is_pattern = one->kind == SUBSCRIBED_PATTERN;
        if (!subscription_matches(one->kind, buffer_bytes(&one->name), channel))
            continue;
        resp_put_push(out, protocol, is_pattern ? 4 : 3);
        resp_put_text(out, is_pattern ? "pmessage" : "message");
        if (is_pattern)
            resp_put_bulk(out, buffer_bytes(&one->name));
        resp_put_text(out, channel);
        resp_put_bulk(out, text);
    }
}
