/* checkpoint_host: a store that makes checkpoints, and a second one that starts from them. */
#ifndef DUNLIN_TESTS_CHECKPOINT_HOST_H
#define DUNLIN_TESTS_CHECKPOINT_HOST_H

#include "tests/store/support/store_host.h"

enum { KEYS = 200 };

extern struct manual_disk disk, other_disk;
extern struct store_host host, other;

void checkpoint_host_open(uint64_t seed);
void checkpoint_host_close(void);
void checkpoint_host_write_some(uint32_t from, uint32_t to);
uint32_t checkpoint_host_begin(void);
uint32_t checkpoint_host_make(void);
size_t checkpoint_host_count_files(void);

/* Starts a store from the checkpoint: it holds the first writes, down to `least` and up to all of
 * `most`. */
void checkpoint_host_expect_store(uint32_t checkpoint, uint64_t least);

#endif
