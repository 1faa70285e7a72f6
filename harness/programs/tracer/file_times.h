/* file_times: the times of files, as the virtual clock would have set them.
 *
 * The kernel stamps files by the machine's clock. So the tracer remembers when, in virtual time,
 * each file was changed, and puts that into the results of stat(). A change that it has not seen,
 * such as one through mmap(), counts from the first stat() that shows it.
 *
 *     file_times_note_write(&times, &file);       // at the entry of write()
 *     file_times_translate(&times, row, tracee);  // at the exit of stat()
 */
#ifndef DUNLIN_HARNESS_FILE_TIMES_H
#define DUNLIN_HARNESS_FILE_TIMES_H

#include "engine/base/id_map.h"
#include "harness/programs/preload/shared_clock.h"
#include "harness/programs/tracer/call_table.h"

#include <limits.h>

struct file_times {
    const struct shared_clock *clock;
    uint64_t began;             /* The machine's time when the program began. */
    struct id_map stamps;       /* The files that have changed since, by device and inode. */
    char pending[2 * PATH_MAX]; /* The path that the latest call may have created or touched. */
    bool is_touched;            /* Whether that call changes the file even if it exists. */
};

void file_times_init(struct file_times *times, const struct shared_clock *clock);
void file_times_note_write(struct file_times *times, const struct stat *file);
/* For the entry of a CALL_TOUCHES_PATH. Returns whether the call opens a FIFO, and so may block. */
bool file_times_note_path(struct file_times *times, const struct call_row *row,
                          const struct tracee *tracee);
/* Looks at the result of that call. This must be done before time passes. */
void file_times_settle(struct file_times *times);
/* For the exit of a CALL_STATS that has succeeded. */
void file_times_translate(struct file_times *times, const struct call_row *row,
                          const struct tracee *tracee);

#endif
