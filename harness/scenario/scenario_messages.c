/* Messages between nodes that have a latency of their own, by their kind.
 *
 *     messages: [{kinds: write, latency: {...}}, {kinds: write_reply read_reply, latency: {...}}]
 *
 * Only requests and their answers can have one. All others need their order: a link begins with
 * greetings, and the pages of an exchange follow each other. No message overtakes one that sets the
 * link up or announces the cluster's version. */
#include "engine/cluster/peer_message.h"
#include "harness/scenario/scenario_units.h"
#include "harness/scenario/scenario_words.h"

#include <stdio.h>

/* In the order of MESSAGE_WORDS. */
static const enum peer_message_kind KINDS[] = {PEER_PUT,         PEER_PUT_REPLY, PEER_WRITE,
                                               PEER_WRITE_REPLY, PEER_READ,      PEER_READ_REPLY};
enum { KIND_COUNT = sizeof KINDS / sizeof KINDS[0] };

/* What the world asks of bytes between nodes. */
static uint32_t next_message(struct bytes sent, size_t *size) {
    struct peer_message message;
    size_t used;
    if (peer_message_decode(sent, &used, &message) != PEER_FRAME_OK)
        return 0;
    *size = used;
    bool sets_link_up = message.kind == PEER_HELLO || message.kind == PEER_WELCOME ||
                        message.kind == PEER_PROOF || message.kind == PEER_INTRODUCTION;
    return sets_link_up ? MESSAGE_BARRIER : (uint32_t)message.kind;
}

static void add_message(struct loader *loader, const char *key, enum peer_message_kind kind,
                        const struct distribution *latency, struct message_latency *messages,
                        uint32_t *count) {
    for (uint32_t i = 0; i < *count; i++) {
        if (messages[i].kind == (uint32_t)kind)
            loader_refuse(loader, key, "'%s' has two latencies", peer_message_name(kind));
    }
    if (!loader->failed)
        messages[(*count)++] = (struct message_latency){.kind = kind, .latency = *latency};
}

/* One latency for all the kinds that the entry names. */
static void load_entry(struct loader *loader, const char *key, const struct message_file *file,
                       struct message_latency *messages, uint32_t *count) {
    struct distribution latency = {0};
    char path[128];
    if (file->kinds == NULL || file->latency == NULL) {
        loader_refuse(loader, key, "needs kinds and latency");
        return;
    }
    snprintf(path, sizeof path, "%.100s.latency", key);
    loader_distribution(loader, path, file->latency, &latency);
    snprintf(path, sizeof path, "%.100s.kinds", key);
    if (file->kinds[strspn(file->kinds, " ")] == 0)
        loader_refuse(loader, path, "names no kind of message");
    for (const char *at = file->kinds + strspn(file->kinds, " "); *at != 0 && !loader->failed;) {
        char word[32];
        size_t size = strcspn(at, " ");
        snprintf(word, sizeof word, "%.*s", (int)size, at);
        unsigned kind = loader_choice(loader, path, word, MESSAGE_WORDS, 0);
        add_message(loader, path, KINDS[kind], &latency, messages, count);
        at += size + strspn(at + size, " ");
    }
}

void loader_messages(struct loader *loader, const char *key, const struct link_file *file,
                     struct link_settings *to) {
    if (file->messages_count == 0)
        return;
    struct message_latency *messages =
        scenario_keep(loader->scenario, KIND_COUNT, sizeof *messages);
    uint32_t count = 0;
    for (uint32_t i = 0; i < file->messages_count && !loader->failed; i++) {
        char path[128];
        snprintf(path, sizeof path, "%.100s[%u]", key, i);
        load_entry(loader, path, &file->messages[i], messages, &count);
    }
    to->messages = messages;
    to->message_count = count;
    loader->scenario->world.next_message = next_message;
}
