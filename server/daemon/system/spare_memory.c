#include "server/daemon/system/spare_memory.h"

#include "engine/base/min_max.h"
#include "server/memory/host_memory.h"
#include "server/memory/machine_memory.h"

#include <malloc.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <uv.h>

enum {
    PIECE_BYTES = 4 << 20,  /* the reserve, and what the range gives up at a time */
    STORE_BYTES = 64 << 20, /* for the flush and the compaction that are under way */
    MACHINE_ONE_IN = 16,    /* the most that the range takes of what the process may use */
    STACK_BYTES = 1 << 20,
    SHORT_SECONDS = 1,
};

static struct {
    pthread_mutex_t lock;
    void *reserve;
    char *range;
    size_t range_bytes, range_bytes_max;
    atomic_bool is_spent; /* Some of it is missing. Most steps look at nothing else. */
    bool was_refused;
    struct instant short_until;
} spare = {.lock = PTHREAD_MUTEX_INITIALIZER};

/* False when nothing is left to give up. */
static bool give_up_piece(void) {
    pthread_mutex_lock(&spare.lock);
    bool has_piece = spare.reserve != NULL || spare.range_bytes > 0;
    if (spare.reserve == NULL && has_piece) {
        spare.range_bytes -= PIECE_BYTES;
        CHECK(munmap(spare.range + spare.range_bytes, PIECE_BYTES) == 0);
    }
    free(spare.reserve);
    spare.reserve = NULL;
    spare.is_spent = spare.was_refused = true;
    pthread_mutex_unlock(&spare.lock);
    return has_piece;
}

static bool grow_range(size_t bytes) {
    char *range = spare.range_bytes > 0
                      ? mremap(spare.range, spare.range_bytes, bytes, MREMAP_MAYMOVE)
                      : mmap(NULL, bytes, PROT_READ | PROT_WRITE,
                             MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (range == MAP_FAILED)
        return false;
    spare.range = range;
    spare.range_bytes = bytes;
    return true;
}

/* The reserve comes first, because the free part of the heap can hold it. */
static void take_back(void) {
    if (spare.reserve == NULL)
        spare.reserve = malloc(PIECE_BYTES);
    for (bool grows = spare.reserve != NULL; grows && spare.range_bytes < spare.range_bytes_max;)
        grows = grow_range(spare.range_bytes + PIECE_BYTES);
}

/* A stack that cannot grow ends the process with SIGSEGV. One write makes the kernel extend it. */
__attribute__((noinline)) static void extend_stack(void) {
    volatile char room[STACK_BYTES];
    room[0] = 0;
    (void)room[0];
}

static void *resize_for_libuv(void *memory, size_t size) {
    void *resized;
    while ((resized = realloc(memory, max_u64(size, 1))) == NULL && give_up_piece())
        continue;
    return resized;
}

static void *allocate_for_libuv(size_t size) {
    return resize_for_libuv(NULL, size);
}

static void *allocate_zeroed_for_libuv(size_t count, size_t size) {
    void *memory;
    while ((memory = calloc(count, max_u64(size, 1))) == NULL && give_up_piece())
        continue;
    return memory;
}

/* The C library would give each thread that allocates a heap with 64 MiB of address space. */
static void share_heap_if_limited(void) {
#ifdef __GLIBC__
    struct rlimit space;
    if (getrlimit(RLIMIT_AS, &space) == 0 && space.rlim_cur != RLIM_INFINITY)
        (void)mallopt(M_ARENA_MAX, 1);
#endif
}

void spare_memory_begin(uint64_t budget_bytes) {
    share_heap_if_limited();
    struct rlimit stack;
    if (getrlimit(RLIMIT_STACK, &stack) == 0 && stack.rlim_cur / 2 >= STACK_BYTES)
        extend_stack();
    uint64_t most = machine_memory() / MACHINE_ONE_IN;
    uint64_t bytes = min_u64(min_u64(budget_bytes, most) + STORE_BYTES, most);
    spare.range_bytes_max = bytes / PIECE_BYTES * PIECE_BYTES;
    take_back();
    spare.range_bytes_max = spare.range_bytes; /* A strict system may have granted less. */
    spare.is_spent = spare.reserve == NULL;
    host_memory_on_refusal(give_up_piece);
    int status =
        uv_replace_allocator(allocate_for_libuv, resize_for_libuv, allocate_zeroed_for_libuv, free);
    CHECK(status == 0);
}

bool spare_memory_is_short(struct instant now) {
    if (!spare.is_spent)
        return false;
    pthread_mutex_lock(&spare.lock);
    bool had_expired = !spare.was_refused && instant_reached(now, spare.short_until);
    if (had_expired)
        take_back();
    bool is_back = spare.reserve != NULL && spare.range_bytes >= spare.range_bytes_max / 2;
    if (spare.was_refused || (had_expired && !is_back))
        spare.short_until = instant_after(now, duration_of_seconds(SHORT_SECONDS));
    spare.was_refused = false;
    bool is_short = !had_expired || !is_back;
    spare.is_spent = is_short;
    pthread_mutex_unlock(&spare.lock);
    return is_short;
}
