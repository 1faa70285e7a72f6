/* drafts: a long measurement writes its page early, and again whenever it has tripled its work.
 *
 *     struct drafts drafts = drafts_begin(write, context, "out");
 *     drafts_note_work(&drafts, end->cpu_nanoseconds, &progress);     // may call write(context)
 */
#ifndef DUNLIN_REPORTS_DRAFTS_H
#define DUNLIN_REPORTS_DRAFTS_H

#include "harness/base/progress.h"

typedef bool draft_writer(void *context, const char *directory);

/* The zero value writes nothing. Times are nanoseconds. */
struct drafts {
    draft_writer *write;
    void *context;
    const char *directory; /* null: no page is wanted */
    uint64_t cpu, written_after;
};

/* From then on Ctrl-C only sets machine_interrupt(), so that the caller can write a last page. */
struct drafts drafts_begin(draft_writer *write, void *context, const char *directory);
/* Call this after each run with its processor time, and with 0 while waiting for a run. */
void drafts_note_work(struct drafts *drafts, uint64_t cpu, struct progress *progress);

#endif
