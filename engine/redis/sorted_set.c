#include "engine/redis/sorted_set.h"

#include "engine/base/hash.h"

enum { STEPS_OF_STORED_SCORE = 30, NAMES_PER_STEP = 4, COMPARED_BYTES_PER_STEP = 64 };
enum {
    WALKS_BEFORE_MAP = 16, /* A map of the names costs as much as several walks over them. */
    MAPPED_NAMES_MAX = 2 * COLLECTION_FIELDS_MAX,
    STEPS_OF_MAPPED_NAME = 10,
};

enum score_form sorted_set_parse(struct key_runner *runner, struct bytes word,
                                 struct score *score) {
    runner->steps += CALL_STEPS_OF_DIGIT * word.size;
    return host_score_parse(word, score);
}

/* A score is converted once, when it is first needed. */
struct mapped_member {
    struct bytes text;
    struct score score;
    bool is_converted;
};

static struct score convert(struct key_runner *runner, struct bytes text) {
    struct score score;
    (void)host_score_parse(text, &score);
    runner->steps += STEPS_OF_STORED_SCORE;
    return score;
}

static struct score score_of(struct key_runner *runner, struct mapped_member *member) {
    if (!member->is_converted)
        member->score = convert(runner, member->text);
    member->is_converted = true;
    return member->score;
}

/* The map has every member, but also removed ones, and only one of two names with the same hash. */
static struct mapped_member *look_up(struct key_runner *runner, struct bytes name) {
    if (runner->fields.names.count == 0)
        return NULL;
    runner->steps += STEPS_OF_MAPPED_NAME + name.size / COMPARED_BYTES_PER_STEP;
    return id_map_get(&runner->fields.names, hash64(name));
}

struct score sorted_set_score_at(struct key_runner *runner, uint32_t rank) {
    CHECK(runner->fields.collection.type == VALUE_ZSET);
    const struct collection_field *field = field_list_at(&runner->fields, rank);
    struct mapped_member *mapped = look_up(runner, field->name);
    bool is_mapped = mapped != NULL && mapped->text.data == field->value.data;
    return is_mapped ? score_of(runner, mapped) : convert(runner, field->value);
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

static void map_member(struct key_runner *runner, struct bytes name, struct mapped_member member) {
    struct mapped_member *mapped = look_up(runner, name);
    if (mapped == NULL) {
        mapped = arena_allocate(&runner->fields.mapped, sizeof *mapped);
        id_map_put(&runner->fields.names, hash64(name), mapped);
    }
    *mapped = member;
}

static void map_members(struct key_runner *runner, const struct collection *members) {
    field_list_forget_names(&runner->fields);
    for (uint32_t i = 0; i < members->count; i++)
        map_member(runner, members->items[i].name,
                   (struct mapped_member){.text = members->items[i].value});
}

static uint32_t rank_of_member(struct key_runner *runner, struct bytes name, struct score score) {
    struct sorted_bound place = {.has_score = true, .has_name = true, .score = score, .name = name};
    return sorted_set_rank_of(runner, &place);
}

bool sorted_set_find(struct key_runner *runner, struct bytes name, uint32_t *rank) {
    struct field_list *fields = &runner->fields;
    const struct collection *members = field_list_all(fields);
    if (++fields->searches <= WALKS_BEFORE_MAP)
        return walk_names(runner, name, rank);
    if (fields->names.count == 0 || fields->names.count > MAPPED_NAMES_MAX)
        map_members(runner, members);
    struct mapped_member *mapped = look_up(runner, name);
    if (mapped == NULL)
        return false;
    *rank = rank_of_member(runner, name, score_of(runner, mapped));
    return (*rank < members->count && bytes_equal(members->items[*rank].name, name)) ||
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
    /* One command may search for thousands of members, so the meter cannot wait for its end. */
    runner->steps += CALL_STEPS_OF_FIELD * runner->fields.visits;
    runner->fields.visits = 0;
    return low;
}

void sorted_set_insert(struct key_runner *runner, struct collection_field member,
                       struct score score) {
    collection_insert(field_list_all(&runner->fields), rank_of_member(runner, member.name, score),
                      member);
    if (runner->fields.names.count > 0)
        map_member(runner, member.name, (struct mapped_member){member.value, score, true});
}
