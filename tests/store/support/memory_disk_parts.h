/* memory_disk_parts: what memory_disk.c lends memory_disk_crash.c. */
#ifndef DUNLIN_TESTS_MEMORY_DISK_PARTS_H
#define DUNLIN_TESTS_MEMORY_DISK_PARTS_H

#include "tests/store/support/memory_disk.h"

void memory_disk_release(struct memory_content *content);
/* A new name; `content` is null for an empty file. */
struct memory_file *memory_disk_add_name(struct memory_disk *disk, struct file_id file,
                                         struct memory_content *content);
void memory_disk_resize(struct buffer *buffer, size_t size);
void memory_disk_set(struct buffer *to, struct bytes bytes);
/* Whether bytes of the sector at `at` are not what is durable of it. */
bool memory_disk_sector_differs(const struct memory_content *content, size_t at, size_t size);
bool memory_disk_is_stuck(const struct memory_content *content, size_t at);
/* Drops the files that no program can see again. */
void memory_disk_forget_gone(struct memory_disk *disk);

#endif
