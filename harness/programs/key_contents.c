#include "harness/programs/key_contents.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"
#include "engine/base/text.h"
#include "harness/clients/reply_reader.h"
#include "server/text/quoting.h"

#include <inttypes.h>

enum { ELEMENTS_TOLD = 2, ELEMENT_BYTES_TOLD = 60 };

struct element {
    struct bytes name, value; /* Only hashes and sorted sets have values. */
    uint64_t hash;
    bool is_in_both;
};

/* This is a list (list.h). */
struct contents {
    struct element *items;
    uint32_t count, capacity;
    struct bytes kind; /* Empty for a string. */
    uint64_t size;
};

static bool is_kind(const struct contents *contents, const char *kind) {
    return bytes_equal(contents->kind, bytes_of_text(kind));
}

static struct contents parse(struct bytes value) {
    struct contents contents = {0};
    struct reader reader = reader_of(value);
    bool has_size = false, has_pairs = false;
    for (struct reply_part part;
         reader.left > 0 && reply_take_part(&reader, &part) == REPLY_WHOLE;) {
        struct reply_part second = {0};
        if (part.kind == ':') {
            has_size = text_parse_u64(part.text, &contents.size);
            continue;
        }
        if (part.is_head || has_pairs)
            (void)reply_take_part(&reader, &second);
        if (part.is_head) {
            contents.kind = second.text;
            has_pairs = is_kind(&contents, "hash") || is_kind(&contents, "zset");
        } else {
            *LIST_ADD(&contents) =
                (struct element){part.text, second.text,
                                 .hash = hash_mix(hash64(part.encoded), hash64(second.text))};
        }
    }
    contents.size = has_size ? contents.size : contents.count;
    return contents;
}

struct contents_summary contents_summarize(struct bytes value) {
    struct contents contents = parse(value);
    uint64_t hash = hash_mix(hash64(contents.kind), contents.size);
    bool is_ordered = is_kind(&contents, "list");
    for (uint32_t i = 0; i < contents.count; i++)
        hash = is_ordered ? hash_mix(hash, contents.items[i].hash) : hash + contents.items[i].hash;
    LIST_DEINIT(&contents);
    return (struct contents_summary){value.size > 0 ? hash | 1 : 0, contents.size};
}

static void match(struct contents *before, struct contents *after) {
    for (uint32_t i = 0; i < before->count; i++) {
        struct element *one = &before->items[i];
        for (uint32_t j = 0; j < after->count && !one->is_in_both; j++) {
            struct element *other = &after->items[(i + j) % after->count];
            if (!other->is_in_both && other->hash == one->hash)
                one->is_in_both = other->is_in_both = true;
        }
    }
}

static void append_element(const struct element *element, struct buffer *to) {
    text_append(to, "\"");
    text_append_quoted(to, element->name, ELEMENT_BYTES_TOLD);
    text_append(to, element->value.data != NULL ? "\" = \"" : "");
    text_append_quoted(to, element->value, ELEMENT_BYTES_TOLD);
    text_append(to, "\"");
}

/* Returns false if both sides have all of these elements. */
static bool append_unmatched(const struct contents *contents, const char *verb, struct buffer *to) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < contents->count; i++) {
        const struct element *element = &contents->items[i];
        bool has_copy = false;
        if (element->is_in_both || count++ >= ELEMENTS_TOLD)
            continue;
        for (uint32_t j = 0; j < contents->count; j++)
            has_copy |= contents->items[j].is_in_both && contents->items[j].hash == element->hash;
        append_format(to, "%s %s", count == 1 ? verb : ",", has_copy ? "another " : "");
        append_element(element, to);
    }
    if (count > ELEMENTS_TOLD)
        append_format(to, " and %u more", count - ELEMENTS_TOLD);
    return count > 0;
}

/* Two long texts are shown from shortly before their first difference. */
static void skip_common_start(struct bytes *one, struct bytes *other, struct buffer *to) {
    size_t same = 0;
    while (same < one->size && same < other->size && one->data[same] == other->data[same])
        same++;
    if (same < ELEMENT_BYTES_TOLD)
        return;
    same -= ELEMENT_BYTES_TOLD / 4;
    *one = bytes_slice(*one, same, one->size - same);
    *other = bytes_slice(*other, same, other->size - same);
    append_format(to, "from byte %zu ", same);
}

void contents_append_change(struct bytes before, struct bytes after, struct buffer *to) {
    struct contents old = parse(before), new = parse(after);
    match(&old, &new);
    if (old.count == 1 && new.count == 1 && new.kind.size == 0)
        skip_common_start(&old.items->name, &new.items->name, to);
    bool has_gained = append_unmatched(&new, "has", to);
    bool has_lost = !is_kind(&old, "sample") && !is_kind(&new, "sample") &&
                    append_unmatched(&old, has_gained ? " in place of" : "lacks", to);
    if (!has_gained && !has_lost)
        text_append(to, old.size == new.size ? "has another order" : "has another size");
    if (after.size == 0)
        text_append(to, ", and is gone");
    else if (new.kind.size > 0 && old.size != new.size)
        append_format(to, " (size %" PRIu64 ", was %" PRIu64 ")", new.size, old.size);
    LIST_DEINIT(&old);
    LIST_DEINIT(&new);
}
