/* Preloaded into a node, this kills it before a call that would change a file or a directory.
 *
 *     DUNLIN_CRASH_AT=17      the number of that call. A write counts twice: the second crash
 *                             comes after half of it
 *     DUNLIN_CRASH_FORGETS=1  as in a power cut, the process's writes that are not synced are lost
 */
#include <fcntl.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

/* What a write has replaced. */
struct undo {
    struct undo *earlier;
    int descriptor; /* its own, because the node may close the file; -1 once that is synced */
    struct stat file;
    off_t offset;
    size_t size;
    char bytes[];
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct undo *latest;
static long calls;

static void require(bool is_done) {
    if (!is_done)
        abort();
}

static void remember(int descriptor, size_t size, off_t offset) {
    char link[64];
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    struct undo *undo = malloc(sizeof *undo + size);
    require(undo != NULL && fstat(descriptor, &undo->file) == 0);
    undo->descriptor = open(link, O_RDWR | O_CLOEXEC);
    ssize_t found = pread(undo->descriptor, undo->bytes, size, offset);
    require(found >= 0);
    undo->size = (size_t)found;
    undo->offset = offset;
    undo->earlier = latest;
    latest = undo;
}

static void note_sync(int descriptor) {
    struct stat file;
    require(fstat(descriptor, &file) == 0);
    for (struct undo *undo = latest; undo != NULL; undo = undo->earlier) {
        if (undo->descriptor >= 0 && undo->file.st_ino == file.st_ino) {
            (void)close(undo->descriptor);
            undo->descriptor = -1;
        }
    }
}

static void forget_unsynced_writes(void) {
    for (const struct undo *undo = latest; undo != NULL; undo = undo->earlier) {
        if (undo->descriptor < 0)
            continue;
        require(syscall(SYS_pwrite64, undo->descriptor, undo->bytes, undo->size, undo->offset) ==
                (long)undo->size);
        require(syscall(SYS_ftruncate, undo->descriptor, undo->file.st_size) == 0);
    }
}

static bool is_due(void) {
    const char *number = getenv("DUNLIN_CRASH_AT");
    return number != NULL && ++calls == strtol(number, NULL, 10);
}

static void crash(void) {
    if (getenv("DUNLIN_CRASH_FORGETS") != NULL)
        forget_unsynced_writes();
    (void)raise(SIGKILL);
}

/* Calls take turns, so that no other thread changes a file during a crash. */
static void begin_call(void) {
    pthread_mutex_lock(&mutex);
    if (is_due())
        crash();
}

static int end_call(long result) {
    pthread_mutex_unlock(&mutex);
    return (int)result;
}

ssize_t pwrite(int descriptor, const void *from, size_t size, off_t offset) {
    begin_call();
    remember(descriptor, size, offset);
    if (is_due()) {
        (void)syscall(SYS_pwrite64, descriptor, from, size / 2, offset);
        crash();
    }
    return end_call(syscall(SYS_pwrite64, descriptor, from, size, offset));
}

/* The machine stays up, so a real sync would only take time. */
int fdatasync(int descriptor) {
    begin_call();
    note_sync(descriptor);
    return end_call(0);
}

int fsync(int descriptor) {
    return fdatasync(descriptor);
}

int ftruncate(int descriptor, off_t size) {
    begin_call();
    return end_call(syscall(SYS_ftruncate, descriptor, size));
}

int renameat(int from_directory, const char *from, int to_directory, const char *to) {
    begin_call();
    return end_call(syscall(SYS_renameat2, from_directory, from, to_directory, to, 0));
}

int rename(const char *from, const char *to) {
    return renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int unlinkat(int directory, const char *name, int flags) {
    begin_call();
    return end_call(syscall(SYS_unlinkat, directory, name, flags));
}

int openat(int directory, const char *name, int flags, ...) {
    if ((flags & O_CREAT) == 0)
        return (int)syscall(SYS_openat, directory, name, flags, 0);
    va_list arguments;
    va_start(arguments, flags);
    int mode = va_arg(arguments, int);
    va_end(arguments);
    begin_call();
    return end_call(syscall(SYS_openat, directory, name, flags, mode));
}
