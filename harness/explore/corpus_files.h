/* corpus_files: the corpus on disk. Each entry is a scenario, named by a hash of its text.
 *
 *     out/corpus/e3f0c9a41d27b6e85.yaml         name: e3f0c9a41d27b6e85
 *                                               ...
 *
 * So the union of two directories is a corpus, and a damaged file is known by its name. Nothing is
 * stored of what an entry reached: the next search, perhaps of another program, runs it again.
 */
#ifndef DUNLIN_HARNESS_CORPUS_FILES_H
#define DUNLIN_HARNESS_CORPUS_FILES_H

#include "engine/base/bytes.h"

/* Appends the line with the name, and the body. */
void corpus_text_make(struct bytes body, struct buffer *to);
/* Whether the name in the first line fits the rest. */
bool corpus_text_is_whole(struct bytes text);
/* Whether a file of this name, without its directory, is an entry. */
bool corpus_file_is_entry(const char *name);

/* Whether this is the path under which the text is saved. */
bool corpus_file_has(const char *directory, const char *path, struct bytes text);
/* Readers never see half a file. Returns false after a message if the write fails. */
bool corpus_file_save(const char *directory, struct bytes text);
void corpus_file_remove(const char *directory, struct bytes text);

#endif
