/* program_output: what a process prints, as lines in the recording. Of a flood it keeps the
 * beginning, and the end, which says why the process has failed.
 *
 *     program_output_read(&output, recording);
 *     program_output_end(&output, recording);
 */
#ifndef DUNLIN_HARNESS_PROGRAM_OUTPUT_H
#define DUNLIN_HARNESS_PROGRAM_OUTPUT_H

#include "harness/programs/program_recording.h"

enum { RESULTS_OUTPUT_MEBIBYTES = 16 };

struct program_output {
    int pipe; /* does not block; -1: closed */
    struct buffer unwritten;
    uint64_t written, skipped; /* bytes */
    bool has_results; /* Whether tests are judged by this output, so that more of it is kept. */
};

void program_output_read(struct program_output *output, struct program_recording *recording);
void program_output_end(struct program_output *output, struct program_recording *recording);

#endif
