#include "tests/sim/support/stage_contents.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

void stage_put(struct stage *stage, struct file_id file, uint64_t offset, struct bytes bytes) {
    assert_int_equal(stage_write(stage, 0, file, offset, bytes), DISK_OK);
    assert_int_equal(stage_sync(stage, 0, file), DISK_OK);
    assert_int_equal(stage_sync_directory(stage, 0), DISK_OK);
}

bool stage_holds(struct stage *stage, uint32_t host, struct file_id file, struct bytes bytes) {
    struct buffer read = {0};
    bool same = stage_read(stage, host, file, 0, 100000, &read) == DISK_OK &&
                bytes_equal(buffer_bytes(&read), bytes);
    buffer_deinit(&read);
    return same;
}

void stage_fill_sectors(uint8_t *bytes, char first) {
    for (size_t i = 0; i < SECTORS * SECTOR; i++)
        bytes[i] = (uint8_t)(first + (char)(i / SECTOR));
}

void stage_fill(uint8_t *bytes, size_t size, uint8_t salt) {
    for (size_t i = 0; i < size; i++)
        bytes[i] = (uint8_t)(salt + 1 + i % 251);
}
