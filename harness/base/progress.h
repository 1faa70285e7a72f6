/* progress: how far a sweep is, and how long it will still take, on standard error.
 *
 *     [############..................] 412/1000  2 failed  about 3 min left
 *     [###...........................] 0/1  3:10:00 of 25:00:00  about 31 s left
 *
 * A terminal shows it as a line that changes. Anything else, such as the log of a build server,
 * gets a line each minute.
 *
 *     struct progress progress;
 *     progress_begin(&progress, 1000);
 *     progress_show(&progress, 412, "2 failed");
 *     progress_hide(&progress);            // before something else is printed, and at the end
 */
#ifndef DUNLIN_HARNESS_PROGRESS_H
#define DUNLIN_HARNESS_PROGRESS_H

#include "engine/base/bytes.h"

struct progress {
    uint64_t total, begun, shown_at; /* in nanoseconds */
    bool is_terminal;
};

void progress_begin(struct progress *progress, uint64_t total);
void progress_show(struct progress *progress, uint64_t done, const char *note);
/* The same while a long run is under way, with its virtual time in nanoseconds. */
void progress_show_run(struct progress *progress, uint64_t done, const char *note, uint64_t reached,
                       uint64_t duration);
void progress_hide(const struct progress *progress);
/* "about 3 min left"; empty before anything is done. */
void progress_append_left(uint64_t elapsed, uint64_t done, uint64_t total, struct buffer *to);

#endif
