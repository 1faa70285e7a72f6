#include "harness/programs/program_notes.h"

#include "server/text/quoting.h"

static const struct {
    bool is_always_told;
    const char *text;
} NOTES[PROGRAM_NOTES] = {
    [NOTE_LIBRARY_TIME] =
        {true,
         "this system denies tracing, so a preloaded library gave virtual time to one thread"},
    [NOTE_LIBRARY_PORTS] = {true, "this system denies watching connections, so Go and static "
                                  "programs can reach a real Redis"},
    [NOTE_RANDOM_ADDRESSES] = {true,
                               "this system denies personality(), so the seed may not repeat"},
    [NOTE_NO_NAMESPACES] = {false, "this system denies private namespaces, so process ids vary, "
                                   "and seeds that listen on one port need --jobs 1"},
    [NOTE_NO_DNS] = {false, "a program asked a name server, which fails in virtual time"},
    [NOTE_OUTLASTS_FAULTS] = {true, "faults ended with the scenario's duration, but a program went "
                                    "on sending commands: raise duration"},
};

void program_notes_append(unsigned notes, bool has_failed, struct buffer *to) {
    size_t begin = to->size;
    for (unsigned note = 0; note < PROGRAM_NOTES; note++) {
        if ((notes & 1U << note) != 0 && (has_failed || NOTES[note].is_always_told))
            append_format(to, "%s%s", to->size > begin ? "; " : "", NOTES[note].text);
    }
}
