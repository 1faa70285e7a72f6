/* Lua's memory. Blocks are handed out one behind the other. Only the last is ever taken back. */
#include "server/lua/script_machine.h"

#include "engine/base/hash.h"

#include <sys/mman.h>

enum { ALIGNMENT = 8, BYTES_PER_STEP = 16, LONG_STRING = 1024, BYTES_KEPT = 1 << 20 };
enum { IMAGES = 256, IMAGE_BYTES_MAX = 256 << 10, IMAGES_BYTES_MAX = 8 << 20, PLACES_TRIED = 32 };

/* Lua hashes a table or a function by the low half of its address. With the heap at a multiple of
 * this, pairs() has the same order in every process. */
#ifdef __EMSCRIPTEN__ /* whose memory is smaller, so its Lua is compiled to hash offsets */
#define HEAP_ALIGNMENT ((uintptr_t)ALIGNMENT)
#else
#define HEAP_ALIGNMENT ((uintptr_t)UINT32_MAX + 1)
#endif

struct image {
    struct buffer source, bytes;
};

static struct {
    uint8_t *base;
    size_t size, used, touched;
    const uint8_t *unseen; /* a large block that Lua has yet to fill */
    size_t unseen_size, longest_string;
    struct image empty, images[IMAGES]; /* by a hash of the source */
    size_t image_bytes;
} heap;

/* --- images ----------------------------------------------------------------------------------- */

static void forget(struct image *image) {
    heap.image_bytes -= image->source.size + image->bytes.size;
    buffer_deinit(&image->source);
    buffer_deinit(&image->bytes);
}

static void forget_scripts(void) {
    for (size_t i = 0; i < IMAGES; i++)
        forget(&heap.images[i]);
}

static struct image *image_of(const struct bytes *source) {
    return source == NULL ? &heap.empty : &heap.images[hash64(*source) % IMAGES];
}

static void begin_with(size_t used) {
    heap.used = used;
    heap.unseen = NULL;
    heap.longest_string = 0;
}

bool script_heap_load(const struct bytes *source) {
    const struct image *image = image_of(source);
    bool is_found = image->bytes.size > 0 &&
                    (source == NULL || bytes_equal(*source, buffer_bytes(&image->source)));
    if (is_found)
        memcpy(heap.base, image->bytes.data, image->bytes.size);
    begin_with(is_found ? image->bytes.size : 0);
    return is_found;
}

/* A run must go on as it would after loading this image. */
void script_heap_save(const struct bytes *source) {
    struct image *image = image_of(source);
    begin_with(heap.used);
    if (heap.used > IMAGE_BYTES_MAX)
        return;
    if (heap.image_bytes > IMAGES_BYTES_MAX)
        forget_scripts();
    forget(image);
    if (source != NULL)
        buffer_append(&image->source, *source);
    (void)buffer_reserve_exactly(&image->bytes, heap.used);
    buffer_append(&image->bytes, bytes_of(heap.base, heap.used));
    heap.image_bytes += image->source.size + image->bytes.size;
}

/* --- the place -------------------------------------------------------------------------------- */

static uint8_t *map_near(uintptr_t address, size_t size) {
    void *hint = (void *)address; /* NOLINT(performance-no-int-to-ptr) */
    void *base = mmap(hint, size, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    return base == MAP_FAILED ? NULL : base;
}

/* Reserving 4 GiB to cut it from would fail under a limit on the address space. */
static uint8_t *map_aligned(size_t size) {
    uint8_t *base = map_near(0, size);
    uintptr_t near = (uintptr_t)base / HEAP_ALIGNMENT * HEAP_ALIGNMENT;
    for (uintptr_t i = 1; base != NULL && (uintptr_t)base % HEAP_ALIGNMENT != 0; i++) {
        (void)munmap(base, size);
        uintptr_t next = near > PLACES_TRIED * HEAP_ALIGNMENT ? near - i * HEAP_ALIGNMENT
                                                              : near + i * HEAP_ALIGNMENT;
        base = i <= PLACES_TRIED ? map_near(next, size) : NULL;
    }
    return base;
}

bool script_heap_reserve(uint64_t bytes) {
    if (bytes <= heap.size)
        return true;
    if (heap.base != NULL)
        (void)munmap(heap.base, heap.size);
    forget_scripts();
    forget(&heap.empty);
    heap.base = map_aligned(bytes);
    heap.size = heap.base != NULL ? bytes : 0;
    heap.touched = 0;
    return heap.base != NULL;
}

void script_heap_trim(void) {
    if (heap.touched > BYTES_KEPT)
        (void)madvise(heap.base + BYTES_KEPT, heap.touched - BYTES_KEPT, MADV_DONTNEED);
    heap.touched = 0;
}

size_t script_heap_used(void) {
    return heap.used;
}

size_t script_heap_offset(const void *address) {
    return (size_t)((const uint8_t *)address - heap.base);
}

/* --- blocks ----------------------------------------------------------------------------------- */

/* How a string of Lua 5.1 begins. Nothing else tells of one that `..` has made. */
struct string_header {
    void *next;
    uint8_t type, marks, reserved;
    uint32_t hash;
    size_t length;
};

size_t script_heap_longest_string(void) {
    if (heap.unseen != NULL) {
        struct string_header header;
        memcpy(&header, heap.unseen, sizeof header);
        if (header.type == LUA_TSTRING && header.length == heap.unseen_size - sizeof header - 1 &&
            header.length > heap.longest_string)
            heap.longest_string = header.length;
        heap.unseen = NULL;
    }
    return heap.longest_string;
}

static size_t rounded(size_t size) {
    return (size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
}

static uint8_t *take(size_t size) {
    uint64_t most = script_machine.run->memory_bytes_max;
    if (size > most || heap.used + rounded(size) > most)
        script_stop(SCRIPT_OUT_OF_MEMORY);
    script_charge(size / BYTES_PER_STEP);
    uint8_t *block = heap.base + heap.used;
    heap.used += rounded(size);
    heap.touched = heap.used > heap.touched ? heap.used : heap.touched;
    return block;
}

void *script_heap_allocate(void *unused, void *old, size_t old_size, size_t size) {
    (void)unused, (void)script_heap_longest_string();
    if (old != NULL && (uint8_t *)old + rounded(old_size) == heap.base + heap.used) {
        heap.used -= rounded(old_size);
        return size == 0 ? NULL : take(size);
    }
    if (size <= old_size)
        return size == 0 ? NULL : old;
    uint8_t *block = take(size);
    if (old != NULL) {
        memcpy(block, old, old_size);
    } else if (size >= LONG_STRING) {
        memset(block, 0, sizeof(struct string_header));
        heap.unseen = block;
        heap.unseen_size = size;
    }
    return block;
}
