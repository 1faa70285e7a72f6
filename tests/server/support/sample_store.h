/* sample_store: small stores in real directories, and `dunlin store` run on them. */
#ifndef DUNLIN_TESTS_SAMPLE_STORE_H
#define DUNLIN_TESTS_SAMPLE_STORE_H

#include "server/library/blocking_store.h"
#include "tests/server/support/processes.h"

enum { KEYS = 60, PATH_SIZE = 128 };

int sample_store_make_base(void **state);
int sample_store_remove_base(void **state);

/* One name has one place, for as long as the test runs. */
const char *sample_store_path_of(const char *name);
struct store_config sample_store_small_config(void);
void sample_store_put(struct blocking_store *store, uint32_t key, uint32_t round);

/* A store with tables, removed ranges and, when it was not closed, a log. */
void sample_store_make(const char *path, bool closes);

struct verdict {
    uint64_t problems, entries, hash; /* hash of all live entries; 0 when they cannot be read */
};

struct verdict sample_store_judge(const char *path);

/* Runs `dunlin store ...` with what it prints going nowhere. */
int sample_store_run(const char *what, const char *first, const char *second, const char *option);
void sample_store_flip(const char *path, struct file_id file, uint64_t offset);

#endif
