/* The files of a store on a real file system, when space runs out. */
#include "server/files/store_directory.h"
#include "tests/server/support/directory_fixture.h"

#include <fcntl.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mount.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

/* In a process of its own: its exit code is 0 when `check` holds, 2 when the machine does not let
 * us try. */
static int run_apart(int (*check)(struct fixture *fixture), struct fixture *fixture) {
    pid_t process = fork();
    if (process == 0)
        _exit(check(fixture));
    int status;
    assert_int_equal(waitpid(process, &status, 0), process);
    assert_true(WIFEXITED(status));
    if (WEXITSTATUS(status) == 2)
        skip();
    return WEXITSTATUS(status);
}

static int check_file_size_limit(struct fixture *fixture) {
    struct rlimit small = {.rlim_cur = 4096, .rlim_max = 4096};
    signal(SIGXFSZ, SIG_IGN);
    if (setrlimit(RLIMIT_FSIZE, &small) != 0)
        return 2;
    enum disk_status status;
    struct store_file *file = store_directory_acquire(&fixture->directory, LOG, true, &status);
    static uint8_t bytes[5000];
    if (store_file_write(file->descriptor, 0, bytes_of(bytes, 4096)) != DISK_OK)
        return 3;
    if (store_file_write(file->descriptor, 4000, bytes_of(bytes, 5000)) != DISK_FULL)
        return 4;
    return store_file_allocate(file->descriptor, 8192) == DISK_FULL ? 0 : 5;
}

static void a_limit_on_the_size_of_files_is_a_full_disk(void **state) {
    assert_int_equal(run_apart(check_file_size_limit, *state), 0);
}

/* A file system of a megabyte, for this process alone. */
static int check_small_disk(struct fixture *fixture) {
    if (unshare(CLONE_NEWNS) != 0 || mount("none", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
        mount("none", fixture->path, "tmpfs", 0, "size=1m") != 0) {
        print_message("no small file system can be mounted here: not tried\n");
        return 2;
    }
    struct store_directory small;
    struct buffer problem = {0};
    if (!store_directory_open(&small, fixture->path, &problem))
        return 3;
    enum disk_status status;
    static uint8_t bytes[400 * 1024];
    struct store_file *log = store_directory_acquire(&small, LOG, true, &status);
    if (store_file_allocate(log->descriptor, 2 << 20) != DISK_FULL)
        return 4;
    if (store_file_allocate(log->descriptor, sizeof bytes) != DISK_OK)
        return 5;
    struct store_file *next = store_directory_acquire(&small, NEXT, true, &status);
    enum disk_status filled = DISK_OK;
    for (uint64_t i = 0; i < 3 && filled == DISK_OK; i++)
        filled =
            store_file_write(next->descriptor, i * sizeof bytes, bytes_of(bytes, sizeof bytes));
    if (filled != DISK_FULL)
        return 6;
    memset(bytes, 7, sizeof bytes);
    if (store_file_write(log->descriptor, 0, bytes_of(bytes, sizeof bytes)) != DISK_OK)
        return 7;
    if (store_directory_remove(&small, NEXT) != DISK_OK)
        return 8;
    store_directory_release(&small, next);
    return store_file_allocate(log->descriptor, 900 * 1024) == DISK_OK ? 0 : 9;
}

static void a_full_file_system_refuses_growth_and_keeps_what_was_taken(void **state) {
    assert_int_equal(run_apart(check_small_disk, *state), 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        ON_DIRECTORY(a_limit_on_the_size_of_files_is_a_full_disk),
        ON_DIRECTORY(a_full_file_system_refuses_growth_and_keeps_what_was_taken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
