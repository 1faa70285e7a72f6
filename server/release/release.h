/* release: which program this is. Its version, its commit, and the versions of the formats that it
 * writes, for --version and INFO.
 *
 *     dunlin 0.3.0                 dunlin_version:0.3.0
 *     commit 25aaa1f60c1e          dunlin_commit:25aaa1f60c1e
 *     format log 1                 format_log:1
 *
 * The engine does not know any of this, so a new commit changes no simulated run.
 */
#ifndef DUNLIN_SERVER_RELEASE_H
#define DUNLIN_SERVER_RELEASE_H

#include "engine/base/bytes.h"

/* "unknown" in a program that has none, such as a test. */
const char *release_version(void);
const char *release_commit(void);
/* Prints the left column above on standard output. */
void release_print(const char *program);
/* Appends the right column above, with the line ends of INFO. */
void release_append_info(struct buffer *to);

#endif
