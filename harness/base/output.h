/* output: where a command leaves its files. What cannot be written is named before the work begins.
 *
 *     FILE *page = output_file_open("run.html");      // null: it has said why
 *     ... the work ...
 *     if (!output_file_close(page, "run.html", &text)) return EXIT_PROGRAM_FAILED;
 */
#ifndef DUNLIN_HARNESS_OUTPUT_H
#define DUNLIN_HARNESS_OUTPUT_H

#include "engine/base/bytes.h"

#include <stdio.h>

/* Makes the directory and those above it, where they are missing. On failure says why on standard
 * error. */
bool output_directory_make(const char *path);
/* The same, for its owner alone. */
bool output_private_directory_make(const char *path);
/* With all that is in it. */
void output_directory_remove(const char *path);
/* Null when it cannot be written; says why on standard error. */
FILE *output_file_open(const char *path);
/* Whether output_file_open() would succeed; says why not. A file that exists stays as it is. */
bool output_file_can_be_written(const char *path);
/* Writes the text and closes the file. False when not all of it was written; says why. */
bool output_file_close(FILE *file, const char *path, const struct buffer *text);
/* The same for a file that was written bit by bit. */
bool output_file_end(FILE *file, const char *path);
/* Opens, writes and closes. */
bool output_file_write(const char *directory, const char *name, const struct buffer *text);
/* Appends the first bytes of a file that another process has written. */
void output_read_back(int file, size_t limit, struct buffer *to);

#endif
