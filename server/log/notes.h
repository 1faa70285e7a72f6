/* notes: what a node tells people, a sentence a line, on standard error.
 *
 *     2026-05-04T12:00:00.123Z warning: n2 is suspect
 *
 * With `log_format: json` each line is an object (log_json.h). So all that the daemon prints must
 * go through here.
 *
 * The reader may stand still: a pager, a stopped terminal, a full pipe. The node does not wait for
 * the reader. It drops the sentences that do not fit, and logs their number once there is room
 * again.
 */
#ifndef DUNLIN_SERVER_NOTES_H
#define DUNLIN_SERVER_NOTES_H

#include "engine/base/effect.h"

struct log_style {
    bool is_json;
    char node[64]; /* empty: not known */
};

void notes_set_style(const struct log_style *style);
/* From now on, sentences that are less severe than `level` are left out. */
void notes_set_level(enum note_level level);
void note_print(enum note_level level, struct bytes sentence);
/* `fields` may be null. Only JSON shows them. */
void note_print_fields(enum note_level level, struct bytes sentence,
                       const struct note_field *fields);

/* For the start, before the node runs. These wait for the reader, and print at any log level. As
 * text they have no time: "dunlin: warning: ...". */
__attribute__((format(printf, 2, 3))) void note_report(enum note_level level, const char *format,
                                                       ...);
__attribute__((format(printf, 3, 4))) void
note_report_fields(enum note_level level, const struct note_field *fields, const char *format, ...);
/* A warning for each line, after "PATH: " unless `path` is null. */
void note_report_warnings(const char *path, struct bytes lines);

#endif
