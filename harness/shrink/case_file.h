/* case_file: what is left of a failing run, as the text of a file that fails with seed 1.
 *
 *     case_file_append(&shrinking, "out/small.yaml", "shrink from big.yaml, seed 7", &text);
 *
 *     # Made by dunlin-sim shrink from big.yaml, seed 7. It failed by lost_writes: ...
 *     name: small
 */
#ifndef DUNLIN_HARNESS_CASE_FILE_H
#define DUNLIN_HARNESS_CASE_FILE_H

#include "harness/shrink/shrink.h"

/* Moves the seed into the tree, and names the case after its file. */
void case_file_append(struct shrinking *shrinking, const char *path, const char *origin,
                      struct buffer *to);

#endif
