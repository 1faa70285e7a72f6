/* word_list: the words of a command line, as C strings that the list owns. The zero value is empty.
 *
 *     word_list_add(&words, bytes_of_text("n=5"));
 *     word_list_deinit(&words);
 */
#ifndef DUNLIN_HARNESS_WORD_LIST_H
#define DUNLIN_HARNESS_WORD_LIST_H

#include "engine/base/bytes.h"
#include "engine/base/list.h"

#include <stdlib.h>
#include <string.h>

struct word_list {
    char **items;
    uint32_t count, capacity;
};

/* Returns the copy. */
static inline char *word_list_add(struct word_list *words, struct bytes word) {
    char *copy = strndup(word.size > 0 ? (const char *)word.data : "", word.size);
    CHECK(copy != NULL);
    return *LIST_ADD(words) = copy;
}

static inline void word_list_deinit(struct word_list *words) {
    for (uint32_t i = 0; i < words->count; i++)
        free(words->items[i]);
    LIST_DEINIT(words);
}

#endif
