/* play_page: the playground's HTML, with its scripts and the scenarios that its menu offers.
 *
 *     play_page_append(bytes_of_text(""), 1, &html);
 */
#ifndef DUNLIN_REPORTS_PLAY_PAGE_H
#define DUNLIN_REPORTS_PLAY_PAGE_H

#include "engine/base/bytes.h"

/* The page opens on `scenario`, or on free play if that text is empty. */
void play_page_append(struct bytes scenario, uint64_t seed, struct buffer *to);

#endif
