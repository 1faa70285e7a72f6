/* page: a recording as one HTML page that needs nothing but a browser.
 *
 *     faults   ======= partition =======
 *     n1       [#119 ][#121          ]      what it holds of the chosen key, each write in a colour
 *     n2       [#119    \      ][#121 ]     messages run from lane to lane
 *     shop4       [SET #121 ]
 *
 * page.html is the page without its data and its views (reports/views); the build puts both into
 * the program. The views need a run that was observed (recorder_observe()).
 *
 *     page_append(&recording, &PAGE_ANY, &text);
 */
#ifndef DUNLIN_HARNESS_PAGE_H
#define DUNLIN_HARNESS_PAGE_H

#include "harness/explain/recording.h"

/* Where a page opens, and has the most detail. What is left open follows from the verdict. */
struct page_wish {
    uint32_t key;            /* or KEY_NONE */
    const char *program_key; /* or null */
    uint64_t at;             /* or NOT_YET */
    const char *view;        /* or null */
    uint64_t since;          /* what happened before is left out */
    const char *replay;      /* the command for the failure's folder that has the page, or null */
    bool has_index;          /* whether there is an index.html above that folder */
};
static const struct page_wish PAGE_ANY = {.key = KEY_NONE, .at = NOT_YET};

void page_append(const struct recording *recording, const struct page_wish *wish,
                 struct buffer *to);
/* Its data alone, as JSON. */
void page_append_data(const struct recording *recording, const struct page_wish *wish,
                      struct buffer *to);
/* Puts the views and this JSON into the HTML, at the comments STYLE, DATA and VIEWS. */
void page_fill(const char *html, struct bytes data, struct buffer *to);

#endif
