#include "engine/store/table/table_queries.h"

#include "engine/base/prefetch.h"
#include "engine/store/table/table_state.h"

void table_queries_locate(const struct table_queries *queries) {
    for (uint32_t i = 0; i < queries->count; i++) {
        const struct table *table = queries->items[i]->file->table;
        prefetch(&table->tops);
        prefetch(&table->resident);
        prefetch(&table->blooms);
    }
    for (uint32_t i = 0; i < queries->count; i++) {
        const struct separators *tops = &queries->items[i]->file->table->tops;
        separators_prefetch(tops, 0, tops->count);
    }
    for (uint32_t i = 0; i < queries->count; i++) {
        struct table_query *query = queries->items[i];
        const struct table *table = query->file->table;
        query->partition = separators_find(&table->tops, query->key);
        query->passes = query->partition < table->partition_count;
        if (table->resident)
            prefetch(&table->blooms[query->partition]);
        else
            prefetch(&table->partitions[query->partition]);
    }
    for (uint32_t i = 0; i < queries->count; i++) {
        struct table_query *query = queries->items[i];
        const struct table *table = query->file->table;
        query->block.size = query->contents.size = 0;
        if (query->passes && !table->resident)
            query->block = table_filter_handle_of(table, query->partition);
    }
}

void table_queries_filter(const struct table_queries *queries) {
    struct bloom blooms[TABLE_QUERIES_MAX];
    uint32_t count = queries->count;
    for (uint32_t i = 0; i < count; i++) {
        const struct table_query *query = queries->items[i];
        if (query->passes && query->file->table->resident)
            blooms[i] = query->file->table->blooms[query->partition];
        else if (!bloom_decode(query->contents, &blooms[i]))
            CHECK_UNREACHABLE("a filter was checked when it was read");
        bloom_ask_ahead(&blooms[i], query->hash);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct table_query *query = queries->items[i];
        const struct table *table = query->file->table;
        query->passes = query->passes && bloom_may_contain(&blooms[i], query->hash);
        if (!query->passes)
            continue;
        prefetch(&table->partitions[query->partition].first_block);
        prefetch(&table->partitions[query->partition + 1].first_block);
        prefetch(&table->index);
        if (!table->resident)
            query->block = table_index_handle_of(table, query->partition);
    }
}

/* The separators of an index among which a key lies. */
struct index_range {
    struct table_index index;
    uint32_t from, end;
};

static struct index_range range_of(const struct table_query *query) {
    const struct table *table = query->file->table;
    const struct open_partition *here = &table->partitions[query->partition];
    if (table->resident)
        return (struct index_range){table->index, here->first_block, here[1].first_block};
    return (struct index_range){table_index_view(query->contents), 0,
                                here[1].first_block - here->first_block};
}

void table_queries_find_blocks(const struct table_queries *queries) {
    struct index_range ranges[TABLE_QUERIES_MAX];
    uint32_t near[TABLE_QUERIES_MAX], count = queries->count;
    for (uint32_t i = 0; i < count; i++) {
        ranges[i] = range_of(queries->items[i]);
        separators_prefetch(&ranges[i].index.separators, ranges[i].from, ranges[i].end);
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct table_index *index = &ranges[i].index;
        near[i] = separators_guess(&index->separators, queries->items[i]->key, ranges[i].from,
                                   ranges[i].end);
        prefetch(&index->separators.ends[near[i]]);
        prefetch(&index->offsets[near[i]]);
        prefetch(&index->offsets[near[i] + 1]);
        prefetch(&index->checksums[near[i]]);
    }
    for (uint32_t i = 0; i < count; i++) {
        const struct separators *separators = &ranges[i].index.separators;
        prefetch(separators->keys + separators->ends[near[i]]);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct table_query *query = queries->items[i];
        const struct table_index *index = &ranges[i].index;
        query->block =
            table_index_handle(index, separators_find_between(&index->separators, query->key,
                                                              ranges[i].from, ranges[i].end));
    }
}
