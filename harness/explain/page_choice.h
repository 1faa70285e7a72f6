/* page_choice: what a page is about, and which facts it has room for.
 *
 * A run can have millions of facts, and a browser gets slow with a few hundred thousand. So each
 * sort of fact has a quota, which is spent on the time around the page's moment.
 *
 *     struct page_choice choice = page_choice_make(recording, &wish);
 *     if (choice.has[i]) ... recording->facts[i] ...
 *     page_choice_deinit(&choice);
 */
#ifndef DUNLIN_HARNESS_PAGE_CHOICE_H
#define DUNLIN_HARNESS_PAGE_CHOICE_H

#include "harness/explain/page.h"
#include "harness/explain/turning_points.h"
#include "harness/observe/state_log.h"

enum fact_sort {
    SORT_MESSAGE,
    SORT_OF_OTHER_KEYS,
    SORT_OF_KEY, /* with its messages */
    SORT_NOTE,
    SORT_FAULT,
    SORT_COUNT,
};

struct page_span {
    uint64_t from, until; /* NOT_YET: nothing is left out */
};

struct page_choice {
    struct subject subject;
    const struct request_record *request; /* the request that the story follows; null: none */
    struct turning_points *points;
    struct state_focus focus; /* the page opens on its key and its first moment */
    struct page_span spans[SORT_COUNT];
    bool *has; /* for each fact */
};

struct page_choice page_choice_make(const struct recording *recording,
                                    const struct page_wish *wish);
void page_choice_deinit(struct page_choice *choice);
/* On a page, the keys of programs follow those of the history. */
uint32_t page_key_of(const struct recording *recording, const struct fact *fact);

#endif
