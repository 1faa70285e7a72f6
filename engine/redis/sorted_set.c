#include "engine/redis/sorted_set.h"

#include "engine/base/hash.h"

enum { STEPS_OF_STORED_SCORE = 30, NAMES_PER_STEP = 4, COMPARED_BYTES_PER_STEP = 64 };
enum {
    WALKS_BEFORE_MAP = 16, /* A map of the names costs as much as several walks over them. */
    MAPPED_NAMES_MAX = 2 * COLLECTION_FIELDS_MAX,
    STEPS_OF_MAPPED_NAME = 3,
};

enum score_form sorted_set_parse(struct key_runner *runner, struct bytes word,
                                 struct score *score) {
    runner->steps += CALL_STEPS_OF_DIGIT * word.size;
    return host_score_parse(word, score);
}

struct score sorted_set_score_at(struct key_runner *runner, uint32_t rank) {
    CHECK(runner->fields.collection.type == VALUE_ZSET);
    struct score score;
    (void)host_score_parse(field_list_at(&runner->fields, rank)->value, &score);
    runner->steps += STEPS_OF_STORED_SCORE;
    return score;
}

static bool walk_names(struct key_runner *runner, struct bytes name, uint32_t *rank) {
    const struct collection *members = field_list_all(&runner->fields);
    uint64_t compared = 0;
    uint32_t i = 0;
    for (; i < members->count && !bytes_equal(members->items[i].name, name); i++)
        compared += members->items[i].name.size == name.size ? name.size : 0;
    runner->steps += i / NAMES_PER_STEP + compared / COMPARED_BYTES_PER_STEP;
    *rank = i;
    return i < members->count;
}

/* The map leads from the hash of a name to the address of its bytes, which stays while ranks move.
 * It has every member, but also removed ones, and only one of two names with the same hash. */
static void map_name(struct key_runner *runner, struct bytes name) {
    id_map_put(&runner->fields.names, hash64(name),
               name.data != NULL ? (void *)(uintptr_t)name.data : runner);
    runner->steps += STEPS_OF_MAPPED_NAME + name.size / COMPARED_BYTES_PER_STEP;
}

static void map_names(struct key_runner *runner, const struct collection *members) {
    id_map_deinit(&runner->fields.names);
    for (uint32_t i = 0; i < members->count; i++)
        map_name(runner, members->items[i].name);
}

bool sorted_set_find(struct key_runner *runner, struct bytes name, uint32_t *rank) {
    struct field_list *fields = &runner->fields;
    const struct collection *members = field_list_all(fields);
    if (++fields->searches <= WALKS_BEFORE_MAP)
        return walk_names(runner, name, rank);
    if (fields->names.count == 0 || fields->names.count > MAPPED_NAMES_MAX)
        map_names(runner, members);
    const void *address = id_map_get(&fields->names, hash64(name));
    runner->steps += STEPS_OF_MAPPED_NAME + name.size / COMPARED_BYTES_PER_STEP;
    if (address == NULL)
        return false;
    uint32_t i = 0;
    while (i < members->count && members->items[i].name.data != address)
        i++;
    runner->steps += i / CALL_FIELDS_MOVED_PER_STEP;
    *rank = i;
    return (i < members->count && bytes_equal(members->items[i].name, name)) ||
           walk_names(runner, name, rank);
}

static bool lies_before(struct key_runner *runner, uint32_t rank,
                        const struct sorted_bound *bound) {
    struct score score = bound->has_score ? sorted_set_score_at(runner, rank) : bound->score;
    if (score.order != bound->score.order)
        return score.order < bound->score.order;
    struct bytes name = field_list_at(&runner->fields, rank)->name;
    int order = bound->has_name ? bytes_compare(name, bound->name) : 0;
    return order == 0 ? bound->is_after : order < 0;
}

uint32_t sorted_set_rank_of(struct key_runner *runner, const struct sorted_bound *bound) {
    uint32_t low = 0, high = field_list_count(&runner->fields);
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (lies_before(runner, middle, bound))
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

void sorted_set_insert(struct key_runner *runner, struct collection_field member,
                       struct score score) {
    struct sorted_bound place = {
        .has_score = true, .has_name = true, .score = score, .name = member.name};
    collection_insert(field_list_all(&runner->fields), sorted_set_rank_of(runner, &place), member);
    if (runner->fields.names.count > 0)
        map_name(runner, member.name);
}
