/* store_marks: lets a store note the marks that it passes (engine/base/mark.h). This is no part of
 * the library's interface. */
#ifndef DUNLIN_STORE_STORE_MARKS_H
#define DUNLIN_STORE_STORE_MARKS_H

struct mark_log;
struct store;

/* The log must outlive the store. */
void store_lend_marks(struct store *store, struct mark_log *log);

#endif
