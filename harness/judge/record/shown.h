/* shown: what a reply says that a key holds. The zero value is an absent key. */
#ifndef DUNLIN_HARNESS_SHOWN_H
#define DUNLIN_HARNESS_SHOWN_H

#include <stdint.h>

struct shown {
    bool exists, is_number;
    uint32_t write; /* the write that made the value; 0: absent, or begun by an increment */
    int64_t sum;    /* of the increments since */
};

static inline bool shown_equals(const struct shown *left, const struct shown *right) {
    return left->exists == right->exists && left->is_number == right->is_number &&
           left->write == right->write && left->sum == right->sum;
}

#endif
