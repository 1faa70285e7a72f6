/* A scrub gets the disk's answer, although the page cache has a sound copy of the file. */
#include "server/files/uncached_read.h"

#include <errno.h>
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

enum { SIZE = 3 * UNCACHED_READ_ALIGNMENT + 100, OFFSET = 7 };

static uint8_t contents[SIZE];
static int file;
/* Direct reads give the bytes before `bad_from`, and fail there so many times. */
static struct {
    off_t bad_from;
    int error, failures;
} disk;

ssize_t real_pread(int descriptor, void *into, size_t size, off_t offset) __asm__("__real_pread");
ssize_t disk_pread(int descriptor, void *into, size_t size, off_t offset) __asm__("__wrap_pread");
int real_open(const char *path, int flags, ...) __asm__("__real_open");
int disk_open(const char *path, int flags, ...) __asm__("__wrap_open");

/* The test must also work on a file system without direct reads. */
int disk_open(const char *path, int flags, ...) {
    assert_true((flags & O_DIRECT) != 0);
    return real_open(path, flags & ~O_DIRECT);
}

ssize_t disk_pread(int descriptor, void *into, size_t size, off_t offset) {
    if (descriptor == file || disk.failures == 0)
        return real_pread(descriptor, into, size, offset);
    if (offset < disk.bad_from)
        return real_pread(descriptor, into, (size_t)(disk.bad_from - offset), offset);
    disk.failures--;
    errno = disk.error;
    return -1;
}

static void expect(off_t bad_from, int error, enum disk_status status) {
    struct buffer got = {0};
    disk.bad_from = bad_from;
    disk.error = error;
    disk.failures = 1;
    assert_int_equal(uncached_read(file, OFFSET, SIZE, &got), status);
    assert_int_equal(disk.failures, 0);
    assert_int_equal(got.size, status == DISK_OK ? SIZE - OFFSET : 0);
    assert_memory_equal(got.data, contents + OFFSET, got.size);
    buffer_deinit(&got);
}

static void an_error_of_the_medium_is_reported(void **state) {
    (void)state;
    static const int ERRORS[] = {EIO, ENODATA, EILSEQ, EBADMSG, EUCLEAN};
    for (size_t i = 0; i < sizeof ERRORS / sizeof *ERRORS; i++) {
        expect(0, ERRORS[i], DISK_ERROR);
        expect(UNCACHED_READ_ALIGNMENT, ERRORS[i], DISK_ERROR);
    }
    expect(0, ETIMEDOUT, DISK_UNREACHABLE);
}

static void an_interrupted_or_unsupported_read_gives_all_up_to_the_end_of_the_file(void **state) {
    (void)state;
    expect(UNCACHED_READ_ALIGNMENT, EINTR, DISK_OK);
    expect(0, EINVAL, DISK_OK);
    expect(0, EOPNOTSUPP, DISK_OK);
}

int main(void) {
    char path[] = "/tmp/dunlin-uncached-XXXXXX";
    for (size_t i = 0; i < SIZE; i++)
        contents[i] = (uint8_t)(i % 251);
    file = mkstemp(path);
    if (file < 0 || unlink(path) != 0 || write(file, contents, SIZE) != SIZE)
        return 1;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_error_of_the_medium_is_reported),
        cmocka_unit_test(an_interrupted_or_unsupported_read_gives_all_up_to_the_end_of_the_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
