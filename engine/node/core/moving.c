#include "engine/node/core/moving.h"

#include "engine/base/memory.h"
#include "engine/node/core/node_config.h"
#include "engine/placement/key_places.h"

static bool has(const struct moving_list *list, uint16_t member) {
    for (uint32_t i = 0; i < list->size; i++) {
        if (list->members[i] == member)
            return true;
    }
    return false;
}

static void append(struct moving_list *list, const uint16_t *members, uint32_t count) {
    uint32_t size = ring_list_size(list->before > list->after ? list->before : list->after);
    for (uint32_t i = 0; i < count; i++) {
        if (list->size < size && !has(list, members[i]))
            list->members[list->size++] = members[i];
    }
}

/* The places that these members have. */
static uint32_t places_of(const struct moving_list *list, const uint16_t *members, uint32_t count) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < count; i++) {
        for (uint32_t place = 0; place < list->size; place++)
            places |= (uint32_t)(list->members[place] == members[i]) << place;
    }
    return places;
}

static void fill(struct moving_list *list, enum moving_phase phase,
                 const struct moving_owners *owners, struct key_class n) {
    uint16_t before[MOVING_OWNERS_MAX], after[MOVING_OWNERS_MAX];
    uint32_t was = n.was != 0 ? n.was : key_places_first(n.before);
    uint32_t will = n.will != 0 ? n.will : key_places_first(n.after);
    *list = (struct moving_list){
        .before = key_places_pick(was, owners->before, owners->before_count, before),
        .after = key_places_pick(will, owners->after, owners->after_count, after)};
    bool is_joint = phase == MOVING_JOINT;
    if (is_joint)
        append(list, after, list->after);
    append(list, before, list->before);
    append(list, after, list->after);
    list->owners = list->size;
    list->readers = is_joint ? list->after : list->before;
    list->was = places_of(list, before, list->before);
    list->will = places_of(list, after, list->after);
}

/* The ring keeps fallbacks off the hosts of the former owners, but knows nothing of the next. */
static void append_fallbacks(struct moving_list *list, const uint16_t *preference, uint32_t count,
                             const struct member_config *members) {
    for (uint32_t i = 0; i < count; i++) {
        struct bytes host = members[preference[i]].host;
        bool is_beside_owner = false;
        for (uint32_t place = 0; place < list->owners && host.size > 0; place++)
            is_beside_owner |= bytes_equal(host, members[list->members[place]].host);
        if (!is_beside_owner)
            append(list, &preference[i], 1);
    }
}

void moving_take(struct moving *moving, enum moving_phase phase, const struct moving_owners *owners,
                 const struct key_class classes[KEY_CLASS_PLACES], const struct ring *ring,
                 const struct member_config *members) {
    moving_deinit(moving);
    if (phase == MOVING_NOT)
        return;
    moving->phase = phase;
    moving->partition_count = ring->partition_count;
    for (uint32_t i = 0; i < KEY_CLASS_PLACES; i++) {
        if (classes[i].before > 0)
            moving->lists[i] =
                memory_allocate_zeroed(ring->partition_count, sizeof **moving->lists);
    }
    for (uint32_t partition = 0; partition < ring->partition_count; partition++) {
        for (uint32_t i = 0; owners[partition].after_count > 0 && i < KEY_CLASS_PLACES; i++) {
            if (classes[i].before == 0)
                continue;
            struct moving_list *list = &moving->lists[i][partition];
            fill(list, phase, &owners[partition], classes[i]);
            append_fallbacks(list, ring_preference(ring, (uint16_t)partition), ring->list_size,
                             members);
        }
    }
}

void moving_deinit(struct moving *moving) {
    for (uint32_t i = 0; i < KEY_CLASS_PLACES; i++)
        memory_release(moving->lists[i]);
    *moving = (struct moving){0};
}
