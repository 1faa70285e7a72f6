/* grouped_store: a store whose keys come in groups with a prefix each, beside a model of all that
 * was done to it. */
#ifndef DUNLIN_TESTS_GROUPED_STORE_H
#define DUNLIN_TESTS_GROUPED_STORE_H

#include "tests/support/manual_disk.h"
#include "tests/store/support/store_host.h"

enum { GROUPS = 4, KEYS_PER_GROUP = 120, KEYS = GROUPS * KEYS_PER_GROUP, HISTORY_MAX = 20000 };

/* What one sequence number did: key < KEYS put a value; else it removed the prefix of that number
 * behind KEYS. */
struct deed {
    uint32_t key;
    uint32_t size;
};

/* A group's keys are "a/0" to "a/119". Groups have a page of tallies each, but for the last: parts
 * of it are removed. */
struct grouped_store {
    struct manual_disk disk;
    struct store *store;
    struct store_config config;
    struct effects effects;
    struct instant now;
    struct deed deeds[HISTORY_MAX]; /* [sequence] */
    uint64_t last;
    uint64_t held[KEYS]; /* sequence of what a key holds; 0: nothing */
};
extern struct grouped_store grouped;

void grouped_store_pump(void);
bool grouped_store_step(void);
void grouped_store_settle(void);
void grouped_store_start(void);
void grouped_store_set_up(uint64_t seed);
void grouped_store_tear_down(void);
bool grouped_store_put(uint32_t key, uint32_t size);
bool grouped_store_remove_prefix(uint32_t prefix);
void grouped_store_check(void);
void grouped_store_crash(enum crash_outcome outcome);
void grouped_store_put_all(uint32_t from, uint32_t to, uint32_t size_max);

#endif
