/* program_output: what a process prints, as lines on the tape. Of a flood it keeps the beginning,
 * and the end, which says why the process has failed.
 *
 *     program_output_read(&output, tape);
 *     program_output_end(&output, tape);
 */
#ifndef DUNLIN_HARNESS_PROGRAM_OUTPUT_H
#define DUNLIN_HARNESS_PROGRAM_OUTPUT_H

#include "harness/programs/tape.h"

struct program_output {
    int pipe; /* does not block; -1: closed */
    struct buffer unwritten;
    uint64_t written, skipped; /* bytes */
};

void program_output_read(struct program_output *output, struct tape *tape);
void program_output_end(struct program_output *output, struct tape *tape);

#endif
