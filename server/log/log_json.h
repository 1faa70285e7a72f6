/* log_json: one log message as one line of JSON.
 *
 *     {"time":"2026-05-04T12:00:00.123Z","level":"warning","node":"n1","member":"n2",
 *      "message":"n2 is suspect"}
 *
 * The line is valid whatever bytes the texts have. Long texts are cut, so that a pipe takes the
 * line in one piece. Nothing is allocated: the process may be reporting that it has no memory.
 */
#ifndef DUNLIN_SERVER_LOG_JSON_H
#define DUNLIN_SERVER_LOG_JSON_H

#include "engine/base/effect.h"

/* A writable pipe takes this many bytes in one piece. */
enum { LOG_LINE_BYTES_MAX = 4096 };

struct log_record {
    const char *time, *level;
    const char *node; /* empty: not known yet, and null in the line */
    struct bytes message;
    const struct note_field *fields; /* may be null */
};

/* Returns the size of the line, with its newline. */
size_t log_json_format(const struct log_record *record, char line[LOG_LINE_BYTES_MAX]);

#endif
