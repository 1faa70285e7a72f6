#include "harness/replay/node_story.h"

#include "engine/base/text.h"
#include "engine/cluster/peer_message.h"
#include "engine/data/entry_key.h"
#include "engine/data/object/full_key.h"
#include "engine/data/object/object.h"
#include "engine/node/client/commands/command_table.h"
#include "engine/node/client/protocol/resp_parser.h"
#include "harness/tables/mark_names.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

enum { SHOWN_BYTES_MAX = 200, ADDRESS_SIZE = 128 };

struct told_link {
    char address[ADDRESS_SIZE];
    bool is_peer, is_garbled;
    struct buffer input, output;
    struct resp_parser parser;
};

struct teller {
    struct node_story *story;
    struct told_step step;
    struct buffer *to;
};

/* --- lines ------------------------------------------------------------------------------------ */

static bool begin_any_line(const struct teller *teller) {
    if (teller->step.at.nanoseconds < teller->story->from.nanoseconds)
        return false;
    append_format(teller->to, "[%12.6f] step %" PRIu64 "  ",
                  (double)teller->step.at.nanoseconds / 1e9, teller->step.number);
    return true;
}

/* False when the story leaves out a detail about this key; an empty one stands for none. */
static bool begin_line(const struct teller *teller, struct bytes key) {
    const struct node_story *story = teller->story;
    return story->has_details && (!story->has_key || bytes_equal(key, story->key)) &&
           begin_any_line(teller);
}

static void append_word(const struct teller *teller, struct bytes word, bool is_public) {
    text_append(teller->to, " ");
    if (is_public || teller->story->shows_values)
        text_append_quoted(teller->to, word, SHOWN_BYTES_MAX);
    else
        append_format(teller->to, "(%zu bytes)", word.size);
}

static void append_key(const struct teller *teller, struct key_name key) {
    append_word(teller, key.name, true);
    if (key.database != 0)
        append_format(teller->to, " in database %u", key.database);
}

static struct key_name name_in(const struct peer_message *message) {
    return message->key_lacks_leaf ? (struct key_name){.name = message->key}
                                   : full_key_split(message->key);
}

/* --- links ------------------------------------------------------------------------------------ */

static void open_link(struct node_story *story, struct link_id id, struct bytes address,
                      bool is_peer) {
    struct told_link *link = calloc(1, sizeof *link);
    struct buffer text = {0};
    CHECK(link != NULL);
    text_append_quoted(&text, address, ADDRESS_SIZE);
    (void)snprintf(link->address, sizeof link->address, "%.*s", (int)text.size,
                   text.size == 0 ? "" : (const char *)text.data);
    buffer_deinit(&text);
    link->is_peer = is_peer;
    id_map_put(&story->links, id.value, link);
}

static void free_link(struct told_link *link) {
    buffer_deinit(&link->input);
    buffer_deinit(&link->output);
    resp_parser_deinit(&link->parser);
    free(link);
}

void node_story_deinit(struct node_story *story) {
    size_t position = 0;
    uint64_t id;
    for (struct told_link *link; (link = id_map_next(&story->links, &position, &id)) != NULL;)
        free_link(link);
    id_map_deinit(&story->links);
}

static void close_link(const struct teller *teller, struct link_id id, const char *how) {
    struct told_link *link = id_map_remove(&teller->story->links, id.value);
    if (link == NULL)
        return;
    if (begin_line(teller, (struct bytes){0}))
        append_format(teller->to, "%s %s\n", how, link->address);
    free_link(link);
}

static bool is_key(const struct call *call, uint32_t index) {
    if (call->command == NULL)
        return false;
    if ((call->command->flags & COMMAND_SCRIPT) == 0)
        return command_word_is_key(call->command, index, call->count);
    return index - call->command->first_key < command_key_count(call);
}

/* An unknown command may be a password that was typed in the wrong place. */
static void tell_command(const struct teller *teller, const struct told_link *link) {
    const struct bytes *words = link->parser.arguments;
    uint32_t count = link->parser.argument_count;
    const struct command *command = command_find(words[0]);
    struct call call = {.command = command, .words = words, .count = count};
    struct bytes key = {0};
    for (uint32_t i = 1; i < count; i++) {
        if (is_key(&call, i) && bytes_equal(words[i], teller->story->key))
            key = words[i];
    }
    if (!begin_line(teller, key))
        return;
    append_format(teller->to, "%s >", link->address);
    for (uint32_t i = 0; i < count; i++)
        append_word(teller, words[i], command != NULL && (i == 0 || is_key(&call, i)));
    text_append(teller->to, "\n");
}

static void tell_commands(const struct teller *teller, struct told_link *link) {
    static const struct resp_limits LIMITS = {RESP_ARGUMENTS_LIMIT, UINT64_MAX, UINT64_MAX};
    struct bytes input = buffer_bytes(&link->input);
    for (enum resp_status status = RESP_EMPTY; status != RESP_PARTIAL && !link->is_garbled;) {
        size_t consumed = 0;
        status = resp_parse(&link->parser, &LIMITS, input, &consumed);
        if (status == RESP_COMPLETE)
            tell_command(teller, link);
        link->is_garbled = status == RESP_MALFORMED;
        input = bytes_slice(input, consumed, input.size - consumed);
    }
    buffer_consume(&link->input, link->input.size - input.size);
}

static void tell_messages(const struct teller *teller, struct told_link *link, bool are_sent) {
    struct buffer *stream = are_sent ? &link->output : &link->input;
    struct bytes rest = buffer_bytes(stream);
    while (rest.size > 0 && !link->is_garbled) {
        struct peer_message message;
        size_t used = 0;
        enum peer_frame_status status = peer_message_decode(rest, &used, &message);
        link->is_garbled = status == PEER_FRAME_CORRUPT;
        if (status == PEER_FRAME_PARTIAL || link->is_garbled)
            break;
        rest = bytes_slice(rest, used, rest.size - used);
        if (status != PEER_FRAME_OK || !begin_line(teller, name_in(&message).name))
            continue;
        append_format(teller->to, are_sent ? "sends %s \"%s\"" : "%s > \"%s\"", link->address,
                      peer_message_name(message.kind));
        if (message.key.size > 0) {
            text_append(teller->to, " of");
            append_key(teller, name_in(&message));
        }
        text_append(teller->to, "\n");
    }
    buffer_consume(stream, stream->size - rest.size);
}

static void tell_bytes(const struct teller *teller, struct link_id id, struct bytes bytes,
                       bool are_sent) {
    struct told_link *link = id_map_get(&teller->story->links, id.value);
    if (link == NULL || link->is_garbled || bytes.size == 0)
        return;
    if (are_sent && !link->is_peer) {
        if (!begin_line(teller, (struct bytes){0}))
            return;
        append_format(teller->to, "answers %s", link->address);
        append_word(teller, bytes, false);
        text_append(teller->to, "\n");
        return;
    }
    buffer_append(are_sent ? &link->output : &link->input, bytes);
    if (link->is_peer)
        tell_messages(teller, link, are_sent);
    else
        tell_commands(teller, link);
}

void node_story_tell_event(struct node_story *story, struct told_step step,
                           const struct event *event, struct buffer *to) {
    struct teller teller = {story, step, to};
    if (event->kind == EVENT_RELOAD && begin_any_line(&teller))
        text_append(to, "reloads its configuration\n");
    if (event->kind == EVENT_STOP && begin_any_line(&teller))
        text_append(to, "is asked to stop\n");
    if (!story->has_details)
        return;
    if (event->kind == EVENT_LINK_ACCEPTED)
        open_link(story, event->link, event->remote, event->role == LINK_PEER);
    else if (event->kind == EVENT_LINK_BYTES)
        tell_bytes(&teller, event->link, event->bytes, false);
    else if (event->kind == EVENT_LINK_CLOSED)
        close_link(&teller, event->link, "has lost the link with");
}

/* --- what it does ----------------------------------------------------------------------------- */

/* A write is known by its dot. */
static void append_siblings(const struct teller *teller, struct bytes encoded) {
    struct object *object = calloc(1, sizeof *object);
    CHECK(object != NULL);
    if (!object_decode(encoded, object) || object->sibling_count == 0)
        text_append(teller->to, " nothing");
    for (uint32_t i = 0; i < object->sibling_count; i++) {
        const struct sibling *sibling = &object->siblings[i];
        append_format(teller->to, "%s %08" PRIx32 ":%" PRIu64, i == 0 ? "" : ",",
                      (uint32_t)sibling->dot.actor, sibling->dot.counter);
        if ((sibling->flags & SIBLING_TOMBSTONE) != 0)
            text_append(teller->to, " (a delete)");
        else if ((sibling->flags & SIBLING_SHED) != 0)
            text_append(teller->to, " (expired)");
        else
            append_word(teller, sibling->value, false);
    }
    free(object);
}

static void tell_mark(const struct teller *teller, const struct mark_hit *hit) {
    struct entry_key entry = {.key = hit->key};
    bool is_entry = hit->mark == MARK_ENTRY_STORED;
    if (is_entry && (!entry_key_decode(hit->key, &entry) ||
                     (entry.space != ENTRY_DATA && entry.space != ENTRY_HINT)))
        return;
    if (!begin_line(teller, full_key_split(entry.key).name))
        return;
    if (is_entry)
        text_append(teller->to, entry.space == ENTRY_DATA ? "stores" : "stores a hint of");
    else
        append_format(teller->to, "reaches %s%s", mark_name(hit->mark),
                      entry.key.size > 0 ? " with" : "");
    if (entry.key.size > 0)
        append_key(teller, full_key_split(entry.key));
    if (is_entry) {
        text_append(teller->to, ":");
        append_siblings(teller, hit->value);
    }
    text_append(teller->to, "\n");
}

void node_story_tell_effects(struct node_story *story, struct told_step step,
                             const struct mark_log *marks, const struct effects *effects,
                             struct buffer *to) {
    struct teller teller = {story, step, to};
    for (uint32_t i = 0; story->has_details && i < marks->count; i++)
        tell_mark(&teller, &marks->items[i]);
    for (size_t i = 0; i < effects->count; i++) {
        const struct effect *effect = &effects->items[i];
        bool is_said = effect->kind == EFFECT_HALT ||
                       (effect->kind == EFFECT_NOTE && effect->level != NOTE_ENTRY);
        if (is_said && begin_any_line(&teller)) {
            append_one_line(to, effect->bytes);
            text_append(to, "\n");
        }
        if (effect->kind == EFFECT_CONNECT && story->has_details)
            open_link(story, effect->link, effect->bytes, true);
        else if (effect->kind == EFFECT_SEND)
            tell_bytes(&teller, effect->link, effect->bytes, true);
        else if (effect->kind == EFFECT_CLOSE)
            close_link(&teller, effect->link, "closes the link with");
    }
}
