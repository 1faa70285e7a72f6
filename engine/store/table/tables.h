/* tables: sorted files of entries: how they are written, and how they are looked into.
 *
 *     table.h            a file: its blocks, its index and filter, the ranges that it removes
 *     table_file.h       the same as a file of the store, with its bounds and counts
 *     table_run.h        files beside each other that hold one sorted sequence
 *     block_find.h       a key in a block
 *     block_stream.h     a whole table from block to block, in large reads
 *     removed_ranges.h   ranges that were removed as a whole
 *     value_reference.h  where a large value lies that is kept apart from its key
 *     tickets.h          operations of the disk that are under way, for all rooms
 *
 * This is the room's door: other rooms include only this header.
 */
#ifndef DUNLIN_STORE_TABLES_H
#define DUNLIN_STORE_TABLES_H

#include "engine/store/table/block_find.h"
#include "engine/store/table/block_stream.h"
#include "engine/store/table/bloom.h"
#include "engine/store/table/table_queries.h"
#include "engine/store/table/table_run.h"
#include "engine/store/table/value_reference.h"

/* Every operation under way has its wait. */
void tickets_check(const struct tickets *tickets);
/* The counts and bounds of a table agree. */
void table_file_check(const struct table_file *file);

#endif
