#include "harness/explain/recording.h"

#include "engine/base/text.h"
#include "engine/data/slot.h"

#include <stdlib.h>

uint32_t recording_add(struct recording *recording, const struct fact *fact) {
    if (recording->count == recording->capacity) {
        recording->capacity = recording->capacity * 2 + 1024;
        recording->facts =
            realloc(recording->facts, recording->capacity * sizeof *recording->facts);
        CHECK(recording->facts != NULL);
    }
    recording->facts[recording->count] = *fact;
    recording->facts[recording->count].order = recording->count;
    return recording->count++;
}

uint32_t recording_add_about(struct recording *recording, const struct fact *fact,
                             const uint32_t *ids, uint32_t count) {
    if (recording->id_count + count > recording->id_capacity) {
        recording->id_capacity = recording->id_capacity * 2 + count + 1024;
        recording->ids = realloc(recording->ids, recording->id_capacity * sizeof *recording->ids);
        CHECK(recording->ids != NULL);
    }
    uint32_t place = recording_add(recording, fact);
    recording->facts[place].ids_from = recording->id_count;
    recording->facts[place].id_count = count;
    for (uint32_t i = 0; i < count; i++)
        recording->ids[recording->id_count++] = ids[i];
    return place;
}

const char *recording_text(struct recording *recording, struct bytes text) {
    char *copy = arena_allocate(&recording->texts, text.size + 1);
    if (text.size > 0)
        memcpy(copy, text.data, text.size);
    copy[text.size] = 0;
    return copy;
}

static int compare(const void *left, const void *right) {
    const struct fact *a = left, *b = right;
    if (a->at != b->at)
        return a->at < b->at ? -1 : 1;
    return (a->order > b->order) - (a->order < b->order);
}

void recording_sort(struct recording *recording) {
    if (recording->count > 1)
        qsort(recording->facts, recording->count, sizeof *recording->facts, compare);
}

void recording_deinit(struct recording *recording) {
    free(recording->facts);
    free(recording->ids);
    LIST_DEINIT(&recording->program_keys);
    id_map_deinit(&recording->program_key_numbers);
    id_map_deinit(&recording->clocks);
    arena_deinit(&recording->texts);
    *recording = (struct recording){0};
}

bool fact_has_id(const struct recording *recording, const struct fact *fact, uint32_t id) {
    for (uint32_t i = 0; i < fact->id_count; i++) {
        if (recording->ids[fact->ids_from + i] == id)
            return true;
    }
    return false;
}

void fact_append_message(const struct fact *fact, struct buffer *to) {
    static const char *const NAMES[][2] = {{"put", "forwarded write"},
                                           {"update", "forwarded update"}};
    const char *rest = fact->text;
    for (size_t i = 0; i < sizeof NAMES / sizeof NAMES[0]; i++) {
        if (strncmp(fact->text, NAMES[i][0], strlen(NAMES[i][0])) == 0) {
            text_append(to, NAMES[i][1]);
            rest += strlen(NAMES[i][0]);
        }
    }
    text_append(to, rest);
}

uint32_t recording_partition(const struct recording *recording, uint32_t key) {
    struct buffer name = {0};
    if (key == KEY_NONE)
        return 0;
    history_full_key(recording->history, key, &name);
    uint16_t slot = slot_of_key(buffer_bytes(&name));
    buffer_deinit(&name);
    return partition_of_slot(slot, recording->scenario->cluster.node.partition_count) + 1u;
}
