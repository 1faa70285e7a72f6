/* huge_pages: asks for transparent huge pages for the engine's heap, once that is large.
 *
 * A lookup touches a dozen places in hundreds of megabytes, and with small pages each of them also
 * misses the TLB. A small heap gains nothing, so it keeps the size that it has with small pages.
 *
 *     huge_pages_begin(16 << 20);
 *     huge_pages_follow_heap();    // before each step, in the engine's thread
 */
#ifndef DUNLIN_SERVER_HUGE_PAGES_H
#define DUNLIN_SERVER_HUGE_PAGES_H

#include <stdint.h>

/* Heaps then grow in steps of at most `spare_bytes`, and keep as much when they shrink. */
void huge_pages_begin(uint64_t spare_bytes);
/* Makes no system call unless the heap has grown. */
void huge_pages_follow_heap(void);
/* Stops asking for huge pages. Existing huge pages stay. */
void huge_pages_end(void);

#endif
