#include "harness/base/stack.h"

#include "engine/base/text.h"

#include <elf.h>
#include <execinfo.h>
#include <fcntl.h>
#include <link.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FRAMES_MAX = 64 };

struct symbols {
    const ElfW(Sym) * items;
    size_t count;
    const char *names;
};

/* The program's file as it lies on the disk; null: it cannot be read. */
static const uint8_t *map_program(size_t *size) {
    struct stat about;
    int file = open("/proc/self/exe", O_RDONLY | O_CLOEXEC);
    bool is_there = file >= 0 && fstat(file, &about) == 0;
    void *bytes = MAP_FAILED;
    if (is_there) {
        *size = (size_t)about.st_size;
        bytes = mmap(NULL, *size, PROT_READ, MAP_PRIVATE, file, 0);
    }
    if (file >= 0)
        close(file);
    return bytes == MAP_FAILED ? NULL : bytes;
}

static struct symbols find_symbols(const uint8_t *program) {
    const ElfW(Ehdr) *header = (const void *)program;
    const ElfW(Shdr) *sections = (const void *)(program + header->e_shoff);
    for (uint32_t i = 0; i < header->e_shnum; i++) {
        if (sections[i].sh_type == SHT_SYMTAB)
            return (struct symbols){.items = (const void *)(program + sections[i].sh_offset),
                                    .count = sections[i].sh_size / sizeof(ElfW(Sym)),
                                    .names = (const char *)program +
                                             sections[sections[i].sh_link].sh_offset};
    }
    return (struct symbols){0};
}

/* Null: the address is in no function of the program. */
static const char *name_at(const struct symbols *symbols, uintptr_t address) {
    for (size_t i = 0; i < symbols->count; i++) {
        const ElfW(Sym) *symbol = &symbols->items[i];
        if (ELF64_ST_TYPE(symbol->st_info) == STT_FUNC && address >= symbol->st_value &&
            address < symbol->st_value + symbol->st_size)
            return symbols->names + symbol->st_name;
    }
    return NULL;
}

/* Where the program was loaded: the first object is the program itself. */
static int note_base(struct dl_phdr_info *object, size_t size, void *base) {
    (void)size;
    *(uintptr_t *)base = object->dlpi_addr;
    return 1;
}

/* A call that never returns may be the last thing in its function. */
static const char *name_of_frame(const struct symbols *symbols, const void *frame) {
    uintptr_t base = 0;
    (void)dl_iterate_phdr(note_base, &base);
    return name_at(symbols, (uintptr_t)frame - base - 1);
}

/* Sanitizers put frames of their own before the one that asks. */
static int place_of(const struct symbols *symbols, void *const *frames, int count,
                    const char *function) {
    for (int i = 0; i < count; i++) {
        const char *name = name_of_frame(symbols, frames[i]);
        if (name != NULL && strcmp(name, function) == 0)
            return i;
    }
    return 0;
}

void stack_append(struct buffer *to, const char *last) {
    void *frames[FRAMES_MAX];
    int count = backtrace(frames, FRAMES_MAX);
    size_t size = 0;
    const uint8_t *program = map_program(&size);
    if (program == NULL)
        return;
    struct symbols symbols = find_symbols(program);
    /* Behind this function comes the one that tells of the check. */
    int first = place_of(&symbols, frames, count, __func__) + 2;
    for (int i = first; i < count; i++) {
        const char *name = name_of_frame(&symbols, frames[i]);
        if (name == NULL || strcmp(name, last) == 0)
            break;
        text_append(to, i == first ? "" : " < ");
        text_append(to, name);
    }
    munmap((void *)(uintptr_t)program, size);
}
