/* release_stamp: which program made a result or a case. The same file and seed give the same run
 * only in the same program, so a replay in another program warns that the run may differ.
 *
 *     # release: 0.3.0+25aaa1f60c1e           the last line of a case
 */
#ifndef DUNLIN_HARNESS_RELEASE_STAMP_H
#define DUNLIN_HARNESS_RELEASE_STAMP_H

#include "engine/base/bytes.h"

enum { RELEASE_PART_MAX = 32 };

/* The zero value: not known. */
struct release_stamp {
    char release[RELEASE_PART_MAX], commit[RELEASE_PART_MAX];
};

struct release_stamp release_stamp_own(void);
/* Leaves out every character that no version or commit has, so the parts need no quoting. */
struct release_stamp release_stamp_of(struct bytes release, struct bytes commit);
/* "0.3.0+25aaa1f60c1e", and back. */
void release_stamp_append(const struct release_stamp *stamp, struct buffer *to);
struct release_stamp release_stamp_parse(struct bytes text);

/* Appends this program's stamp line to a scenario's text. */
void release_stamp_append_line(struct buffer *scenario);
/* The stamp in a scenario's last stamp line. */
struct release_stamp release_stamp_find(struct bytes scenario);
/* Appends nothing if the stamp is not known, or is this program's. */
void release_stamp_append_notice(const struct release_stamp *stamp, struct buffer *to);

#endif
