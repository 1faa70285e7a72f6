/* program_notes: what a result must say about the way in which its programs were served.
 *
 *     program_notes_append(1U << NOTE_LIBRARY_TIME, has_failed, &text);
 */
#ifndef DUNLIN_HARNESS_PROGRAM_NOTES_H
#define DUNLIN_HARNESS_PROGRAM_NOTES_H

#include "engine/base/bytes.h"

/* Recordings store these numbers. */
enum program_note {
    NOTE_LIBRARY_TIME,
    NOTE_LIBRARY_PORTS,
    NOTE_RANDOM_ADDRESSES,
    NOTE_NO_NAMESPACES,
    NOTE_NO_DNS,
    NOTE_OUTLASTS_FAULTS,
    PROGRAM_NOTES,
};

/* `notes` has a bit for each program_note. Some notes are only appended if the run has failed. */
void program_notes_append(unsigned notes, bool has_failed, struct buffer *to);

#endif
