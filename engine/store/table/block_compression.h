/* block_compression: the ways in which a table's blocks may be made smaller. Young levels are
 * rewritten often and hold little; the last levels hold nearly everything and stay. */
#ifndef DUNLIN_STORE_BLOCK_COMPRESSION_H
#define DUNLIN_STORE_BLOCK_COMPRESSION_H

#include "engine/base/bytes.h"

enum block_compression { COMPRESSION_NONE, COMPRESSION_LZ4, COMPRESSION_ZSTD };
#define BLOCK_COMPRESSION_NAMES "none, lz4, zstd"

/* "none", "lz4" or "zstd". */
const char *block_compression_name(enum block_compression compression);
/* Reads a text as the setting `compression` is read: "none, none, lz4" has a name for each level
 * from 0 on, and the last one holds for the rest. False, with the levels unchanged, when there is
 * no name, an unknown one, or more names than levels. */
MUST_USE bool block_compression_parse_levels(struct bytes text, enum block_compression *levels,
                                             uint32_t level_count);

#endif
