#include "harness/explain/key_places.h"

#include "engine/base/text.h"
#include "engine/data/entry_key.h"
#include "harness/run/run_report.h"

#include <stdlib.h>

enum { KEYS_NAMED_MAX = 5 };

void key_places_init(struct key_places *places, uint32_t nodes, uint32_t keys) {
    places->keys = keys;
    places->partitions = calloc((size_t)nodes * keys + 1, sizeof *places->partitions);
    CHECK(places->partitions != NULL);
}

void key_places_deinit(struct key_places *places) {
    free(places->partitions);
    *places = (struct key_places){0};
}

static uint32_t *partitions_of(struct key_places *places, uint32_t node) {
    return &places->partitions[(size_t)node * places->keys];
}

void key_places_note(struct key_places *places, uint32_t node, uint32_t key, uint16_t partition) {
    partitions_of(places, node)[key] = partition + 1u;
}

void key_places_forget(struct key_places *places, uint32_t node) {
    memset(partitions_of(places, node), 0, places->keys * sizeof *places->partitions);
}

bool key_places_read_partition(struct bytes name, uint16_t *partition) {
    struct buffer prefix = {0};
    if (name.size < sizeof *partition)
        return false;
    *partition = (uint16_t)(name.data[name.size - 2] << 8 | name.data[name.size - 1]);
    entry_key_partition_prefix(*partition, &prefix);
    bool is_whole = bytes_equal(name, buffer_bytes(&prefix));
    buffer_deinit(&prefix);
    return is_whole;
}

/* The node has none of its keys there any more. Appends their names, and says how many they are. */
static uint32_t drop_keys(struct key_places *places, struct recording *recording, struct fact fact,
                          uint16_t partition, struct buffer *text) {
    uint32_t count = 0;
    for (fact.key = 0; fact.key < places->keys; fact.key++) {
        uint32_t *held_in = &partitions_of(places, fact.host)[fact.key];
        if (*held_in != partition + 1u)
            continue;
        *held_in = 0;
        recording_add(recording, &fact);
        if (count++ >= KEYS_NAMED_MAX)
            continue;
        text_append(text, count == 1 ? " with " : ", ");
        history_key_text(recording->history, fact.key, text);
    }
    if (count > KEYS_NAMED_MAX)
        append_format(text, " and %u more", count - KEYS_NAMED_MAX);
    return count;
}

void key_places_drop(struct key_places *places, struct recording *recording, struct instant at,
                     uint32_t node, uint16_t partition) {
    struct buffer text = {0};
    append_format(&text, "drops partition %u", partition);
    struct fact fact = {.at = at.nanoseconds,
                        .until = NOT_YET,
                        .kind = FACT_HOLDS,
                        .host = node,
                        .other = HOST_NONE,
                        .text = recording_text(recording, buffer_bytes(&text))};
    uint32_t count = drop_keys(places, recording, fact, partition, &text);
    fact.kind = FACT_NOTE;
    fact.level = NOTE_INFO;
    fact.key = KEY_NONE;
    fact.text = recording_text(recording, buffer_bytes(&text));
    if (count > 0)
        recording_add(recording, &fact);
    buffer_deinit(&text);
}
