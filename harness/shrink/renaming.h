/* renaming: gives the hosts that a case names other names. Nodes and clients are numbered, so when
 * one goes, those after it get a lower number.
 *
 *     struct renaming *renaming = renaming_new();
 *     renaming_add(renaming, "n", 2, 0);       // n2 has gone: who names nobody else goes too
 *     renaming_add(renaming, "n", 3, 2);       // n3 is n2 now
 *     renaming_end(renaming, tree);            // all at once
 */
#ifndef DUNLIN_HARNESS_RENAMING_H
#define DUNLIN_HARNESS_RENAMING_H

#include "harness/scenario/yaml_tree.h"

struct renaming;

struct renaming *renaming_new(void);
void renaming_add(struct renaming *renaming, const char *prefix, uint32_t from, uint32_t to);
/* The same for names without a number; to "": the host is gone. */
void renaming_add_name(struct renaming *renaming, const char *from, const char *to);
/* Renames in the tree, and forgets the names. */
void renaming_end(struct renaming *renaming, struct tree *tree);
/* The same, in one operation or fault. */
void renaming_end_in_entry(struct renaming *renaming, struct tree *entry);

#endif
