/* stage_contents: bytes that tests of disks write, and look for afterwards.
 *
 *     uint8_t bytes[SECTORS * SECTOR];
 *     stage_fill_sectors(bytes, 'a');
 *     stage_put(&stage, file, 0, bytes_of(bytes, sizeof bytes));
 *     assert_true(stage_holds(&stage, 0, file, bytes_of(bytes, sizeof bytes)));
 */
#ifndef DUNLIN_TESTS_SIM_STAGE_CONTENTS_H
#define DUNLIN_TESTS_SIM_STAGE_CONTENTS_H

#include "tests/sim/support/stage.h"

enum { SECTOR = 512, SECTORS = 8 };

/* Host 0 writes the bytes, and makes them and the file's name durable. */
void stage_put(struct stage *stage, struct file_id file, uint64_t offset, struct bytes bytes);
/* Whether the file has exactly these bytes. */
bool stage_holds(struct stage *stage, uint32_t host, struct file_id file, struct bytes bytes);
/* Each of SECTORS sectors gets a letter of its own, from `first` on. */
void stage_fill_sectors(uint8_t *bytes, char first);
/* A pattern that another salt changes in every byte. */
void stage_fill(uint8_t *bytes, size_t size, uint8_t salt);

#endif
