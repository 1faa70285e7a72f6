/* libdunlin-clock.so, with which a traced program reads its clock without stopping. Programs that
 * do not load it get the same clock from the tracer. */
#include "harness/programs/preload/preload.h"
#include "harness/programs/preload/shared_clock.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

/* Some reads still stop, so that the tracer notices a thread that spins. */
enum { READS_PER_STOP = 64 };

static struct shared_clock *shared = MAP_FAILED;

__attribute__((constructor)) static void map_clock(void) {
    const char *path = getenv(CLOCK_FILE_VARIABLE);
    int file = path == NULL ? -1 : open(path, O_RDWR);
    if (file < 0)
        return;
    shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    close(file);
}

REPLACE(int, clock_gettime, clockid_t id, struct timespec *to) {
    static unsigned reads;
    if (shared == MAP_FAILED || !shared_clock_serves(id) || ++reads % READS_PER_STOP == 0)
        return (int)syscall(SYS_clock_gettime, id, to);
    uint64_t time = shared_clock_read(shared, id);
    *to = (struct timespec){(time_t)(time / CLOCK_SECOND), (long)(time % CLOCK_SECOND)};
    return 0;
}
