#include "engine/node/listing/census_merge.h"

#include "engine/base/mark.h"
#include "engine/node/listing/listing_merge.h"

void census_merge_init(struct census_merge *merge, const struct partition_set *wanted,
                       uint32_t keyspaces) {
    *merge = (struct census_merge){.wanted = *wanted, .keyspaces = keyspaces};
}

void census_merge_forget(struct census_merge *merge) {
    for (uint32_t i = 0; i < merge->answers.count; i++)
        buffer_deinit(&merge->answers.items[i].census);
    LIST_DEINIT(&merge->answers);
}

bool census_merge_take(const struct node *node, struct census_merge *merge, struct bytes answer) {
    for (uint32_t i = 0; i < merge->answers.count; i++) {
        struct census_answer *known = &merge->answers.items[i];
        if (bytes_equal(buffer_bytes(&known->census), answer)) {
            known->copies++;
            return true;
        }
    }
    struct reader reader = reader_of(answer);
    struct census_item item;
    uint32_t end = node->config.partition_count;
    for (uint32_t i = 0; (i = partition_set_next(&merge->wanted, i, end)) < end; i++)
        key_census_take_item(&reader, &item);
    if (!reader_finished(&reader))
        return false;
    struct buffer copy = {0};
    buffer_append(&copy, answer);
    *LIST_ADD(&merge->answers) = (struct census_answer){.census = copy, .copies = 1};
    return true;
}

/* What the replicas say of one partition. */
struct agreement_on_trees {
    uint8_t answers[KEY_CLASSES];
    struct bytes trees[KEY_CLASSES]; /* set only for the classes that have answers */
    uint32_t doubted;                /* a bit for each class */
};

static void compare(const struct census_item *item, uint32_t copies,
                    struct agreement_on_trees *all) {
    all->doubted |= item->in_sync & ~item->counted;
    for (uint32_t i = 0; item->in_sync >> i != 0; i++) {
        if ((item->in_sync >> i & 1) == 0)
            continue;
        if (all->answers[i] == 0)
            all->trees[i] = item->trees[i];
        else if (!bytes_equal(all->trees[i], item->trees[i]))
            all->doubted |= 1U << i;
        all->answers[i] += (uint8_t)copies;
    }
}

static uint32_t classes_of(const struct node *node, uint32_t keyspaces) {
    uint32_t classes = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        classes |= (keyspaces >> i & 1) << node->keyspaces[i].key_class;
    return classes;
}

void census_merge_sum(struct node *node, const struct census_merge *merge, struct key_counts *sum) {
    uint32_t end = node->config.partition_count, classes = classes_of(node, merge->keyspaces);
    struct reader *readers = memory_allocate_zeroed(merge->answers.count + 1, sizeof *readers);
    for (uint32_t i = 0; i < merge->answers.count; i++)
        readers[i] = reader_of(buffer_bytes(&merge->answers.items[i].census));
    *sum = (struct key_counts){0};
    for (uint32_t at = 0; (at = partition_set_next(&merge->wanted, at, end)) < end; at++) {
        struct agreement_on_trees all;
        all.doubted = 0;
        memset(all.answers, 0, sizeof all.answers);
        for (uint32_t i = 0; i < merge->answers.count; i++) {
            struct census_item item;
            key_census_take_item(&readers[i], &item);
            compare(&item, merge->answers.items[i].copies, &all);
        }
        if ((all.doubted & classes) != 0 ||
            listing_find_uncovered(node, merge->keyspaces, (uint16_t)at, all.answers) != NULL) {
            partition_set_add(&sum->left, at);
            sum->left_count++;
            continue;
        }
        sum->counted_count++;
        for (uint32_t i = 0; classes >> i != 0; i++) {
            if ((classes >> i & 1) != 0 && all.answers[i] > 0)
                key_census_add_tree(all.trees[i], sum->of_database);
        }
    }
    MARK_IF(node, sum->counted_count > 0, PARTITIONS_COUNTED);
    MARK_IF(node, sum->counted_count > 0 && sum->left_count > 0, PARTITIONS_LEFT_TO_WALK);
    memory_release(readers);
}
