/* Hints that are still undelivered when a run is judged. A hint counts towards w, so after a disk
 * has lost data it may be the only copy of an acknowledged write or delete. It is then judged like
 * one more replica. The replicas alone must have a write that has lost no copy, or that only
 * replicas could acknowledge and that one of them has kept. */
#include "harness/run/run_internal.h"

#include "engine/base/hash.h"
#include "engine/data/entry_key.h"
#include "engine/data/object/object.h"
#include "harness/judge/record/written_value.h"
#include "harness/run/cluster/survey.h"

static void note_hint(void *context, struct instant at, uint32_t host, struct bytes name,
                      struct bytes value) {
    struct left_hints *left = &((struct run *)context)->left_hints;
    struct entry_key entry;
    struct object object;
    (void)at;
    if (!entry_key_decode(name, &entry) || entry.space != ENTRY_HINT ||
        !object_decode(value, &object))
        return;
    struct left_hint hint = {.key_hash = hash64(entry.key),
                             .first_id = left->ids.count,
                             .is_delayed =
                                 truth_data_lost_at(((struct run *)context)->history, host) != 0};
    for (uint32_t i = 0; i < object.sibling_count; i++) {
        uint32_t id = written_value_claimed_id(written_value_within(object.siblings[i].value));
        if (id != 0 && (object.siblings[i].flags & SIBLING_SHED) == 0)
            *LIST_ADD(&left->ids) = history_write_of(((struct run *)context)->history, id);
    }
    hint.id_count = left->ids.count - hint.first_id;
    *LIST_ADD(&left->hints) = hint;
}

void run_note_left_hints(struct run *run) {
    run->left_hints.hints.count = run->left_hints.ids.count = 0;
    if (truth_last_loss(run->history) == 0)
        return;
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        bool is_needed = run->roll == NULL || roll_needs(run->roll, i);
        if (is_needed && run_may_keep_hints(run, i))
            survey_disk(run, i, run, note_hint);
    }
}

static void add_hint(const struct run *run, const struct left_hint *hint, uint32_t key,
                     struct key_end *end) {
    uint32_t kept = 0;
    struct id_set values = {0};
    for (uint32_t i = 0; i < hint->id_count; i++) {
        uint32_t id = run->left_hints.ids.items[hint->first_id + i];
        if (id >= run->history->write_count || run->history->writes[id].key != key)
            continue;
        (void)id_set_add(&values, id);
        (void)id_set_add(&end->somewhere, id);
    }
    for (uint32_t i = 0; i < end->everywhere.count; i++) {
        if (id_set_has(&values, end->everywhere.ids[i]))
            end->everywhere.ids[kept++] = end->everywhere.ids[i];
    }
    end->everywhere.count = kept;
}

static bool may_depend_on_hints(const struct history *history, uint32_t key) {
    for (uint32_t id = history->keys[key].last_write; id != 0; id = history->writes[id].previous) {
        if (history->writes[id].owners == 0 ? truth_has_lost_copy(history, id)
                                            : truth_has_left_replicas(history, id))
            return true;
    }
    return false;
}

void run_add_left_hints(const struct run *run, uint32_t key, struct key_end *end) {
    const struct left_hints *left = &run->left_hints;
    if (left->hints.count == 0)
        return;
    bool may_depend = may_depend_on_hints(run->history, key);
    struct buffer text = {0};
    history_full_key(run->history, key, &text);
    uint64_t key_hash = hash64(buffer_bytes(&text));
    buffer_deinit(&text);
    for (uint32_t i = 0; i < left->hints.count; i++) {
        if (left->hints.items[i].key_hash == key_hash &&
            (may_depend || left->hints.items[i].is_delayed))
            add_hint(run, &left->hints.items[i], key, end);
    }
}

void run_forget_left_hints(struct run *run) {
    LIST_DEINIT(&run->left_hints.hints);
    LIST_DEINIT(&run->left_hints.ids);
}
