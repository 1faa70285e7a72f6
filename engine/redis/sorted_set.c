#include "engine/redis/sorted_set.h"

enum { STEPS_OF_STORED_SCORE = 30, NAMES_PER_STEP = 4, COMPARED_BYTES_PER_STEP = 64 };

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

bool sorted_set_find(struct key_runner *runner, struct bytes name, uint32_t *rank) {
    const struct collection *members = field_list_all(&runner->fields);
    uint64_t compared = 0;
    uint32_t i = 0;
    for (; i < members->count && !bytes_equal(members->items[i].name, name); i++)
        compared += members->items[i].name.size == name.size ? name.size : 0;
    runner->steps += i / NAMES_PER_STEP + compared / COMPARED_BYTES_PER_STEP;
    *rank = i;
    return i < members->count;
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
