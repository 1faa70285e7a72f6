#include "harness/base/stack.h"

#include "engine/base/text.h"

#include <elfutils/libdwfl.h>
#include <execinfo.h>
#include <link.h>
#include <string.h>

enum { FRAMES_MAX = 64 };

/* The standard search for separate debugging files may ask a server, so there is none. */
static int find_no_debuginfo(Dwfl_Module *, void **, const char *, Dwarf_Addr, const char *,
                             const char *, GElf_Word, char **) {
    return -1;
}

/* Null: the frame is in no function of the program. A call that never returns may be the last
 * thing in its function, so the address before the return address counts. */
static const char *name_of_frame(Dwfl_Module *program, const void *frame) {
    return dwfl_module_addrname(program, (uintptr_t)frame - 1);
}

/* Sanitizers put frames of their own before the one that asks. */
static int place_of(Dwfl_Module *program, void *const *frames, int count, const char *function) {
    for (int i = 0; i < count; i++) {
        const char *name = name_of_frame(program, frames[i]);
        if (name != NULL && strcmp(name, function) == 0)
            return i;
    }
    return count;
}

void stack_append(struct buffer *to, const char *last) {
    static const Dwfl_Callbacks CALLBACKS = {.find_debuginfo = find_no_debuginfo};
    void *frames[FRAMES_MAX];
    int count = backtrace(frames, FRAMES_MAX);
    Dwfl *process = dwfl_begin(&CALLBACKS);
    if (process == NULL)
        return;
    /* This name of the program's file also holds after a build has replaced that. */
    Dwfl_Module *program =
        dwfl_report_elf(process, "program", "/proc/self/exe", -1, _r_debug.r_map->l_addr, true);
    (void)dwfl_report_end(process, NULL, NULL);
    /* Behind this function comes the one that tells of the check. */
    int first = place_of(program, frames, count, __func__) + 2;
    for (int i = first; i < count; i++) {
        const char *name = name_of_frame(program, frames[i]);
        if (name == NULL || strcmp(name, last) == 0)
            break;
        text_append(to, i == first ? "" : " < ");
        text_append(to, name);
    }
    dwfl_end(process);
}
