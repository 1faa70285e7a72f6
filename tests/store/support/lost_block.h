/* lost_block: makes one block of a lossy_host's tables unreadable. */
#ifndef DUNLIN_TESTS_LOST_BLOCK_H
#define DUNLIN_TESTS_LOST_BLOCK_H

#include "tests/store/support/lossy_host.h"

/* Breaks the data block with this key, which nothing in memory holds. */
struct file_id lost_block_of(uint32_t key);

#endif
