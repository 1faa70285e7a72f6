/* tap_reader: the lines of the Test Anything Protocol, as version 14 of its specification has them.
 *
 * Scripts often print numbered test points and nothing else, among other output. So a point may
 * lack its number, and must have its exact indentation, only after a version or a plan.
 *
 *     struct tap_point point;
 *     if (tap_read(&reader, line, &point)) ...
 */
#ifndef DUNLIN_HARNESS_TAP_READER_H
#define DUNLIN_HARNESS_TAP_READER_H

#include "harness/programs/output_line.h"

/* "Bail out!" is given as a point that has failed. */
struct tap_point {
    enum test_result result;
    char name[TEST_TEXT_MAX];
};

struct tap_reader {
    bool is_in_document;      /* Whether a version or a plan has begun one. */
    bool is_disordered;       /* Whether points have contradicted their numbers or their plan. */
    uint64_t points, planned; /* These leave subtests out. */
    size_t yaml_indent;       /* Where a block may begin, or has begun; 0: nowhere. */
    bool is_in_yaml;
};

/* Takes each line of the output. False unless it is a test point. */
bool tap_read(struct tap_reader *reader, struct output_line line, struct tap_point *point);

#endif
