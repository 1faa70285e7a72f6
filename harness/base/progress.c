#include "harness/base/progress.h"

#include "harness/base/console.h"
#include "harness/base/machine.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

enum { BAR_WIDTH = 30, EARLY_SECONDS = 5, MINUTE = 60, HOUR = 3600, PARTS = 1000 /* of a run */ };
#define SECOND UINT64_C(1000000000)

void progress_begin(struct progress *progress, uint64_t total) {
    uint64_t now = wall_nanoseconds();
    *progress = (struct progress){
        .total = total, .begun = now, .shown_at = now, .is_terminal = isatty(STDERR_FILENO) != 0};
}

void progress_append_left(uint64_t elapsed, uint64_t done, uint64_t total, struct buffer *to) {
    if (done == 0)
        return;
    uint64_t seconds = elapsed / done * (total - done) / SECOND + 1;
    if (seconds < 2 * MINUTE)
        append_format(to, "about %" PRIu64 " s left", seconds);
    else if (seconds < 2 * HOUR)
        append_format(to, "about %" PRIu64 " min left", seconds / MINUTE);
    else
        append_format(to, "about %" PRIu64 " h left", seconds / HOUR);
}

static void append_bar(uint64_t done, uint64_t total, struct buffer *to) {
    append_format(to, "\r\033[K[");
    for (uint64_t i = 0; i < BAR_WIDTH; i++)
        buffer_put_u8(to, i < done * BAR_WIDTH / total ? '#' : '.');
    append_format(to, "] ");
}

/* A log gets a line each minute, and an early one if the whole will take longer than that. */
static bool is_line_due(const struct progress *progress, uint64_t now, uint64_t parts_done) {
    uint64_t silence = now - progress->shown_at;
    bool is_long =
        parts_done > 0 && silence / parts_done * progress->total * PARTS > MINUTE * SECOND;
    bool is_early = progress->shown_at == progress->begun && is_long;
    return silence >= (is_early ? EARLY_SECONDS : MINUTE) * SECOND;
}

/* `parts`: of the next run. */
static void show(struct progress *progress, uint64_t done, uint64_t parts, const char *note) {
    uint64_t now = wall_nanoseconds();
    struct buffer text = {0};
    if (done == progress->total ||
        (!progress->is_terminal && !is_line_due(progress, now, done * PARTS + parts)))
        return;
    progress->shown_at = now;
    if (progress->is_terminal)
        append_bar(done * PARTS + parts, progress->total * PARTS, &text);
    append_format(&text, "%" PRIu64 "/%" PRIu64 "  %s  ", done, progress->total, note);
    progress_append_left(now - progress->begun, done * PARTS + parts, progress->total * PARTS,
                         &text);
    /* A terminal cannot take back a line that it has wrapped. */
    if (progress->is_terminal && text.size > console_columns())
        text.size = console_columns();
    (void)fprintf(stderr, "%.*s%s", (int)text.size, (const char *)text.data,
                  progress->is_terminal ? "" : "\n");
    (void)fflush(stderr);
    buffer_deinit(&text);
}

void progress_show(struct progress *progress, uint64_t done, const char *note) {
    show(progress, done, 0, note);
}

static void append_time(uint64_t nanoseconds, struct buffer *to) {
    uint64_t seconds = nanoseconds / SECOND;
    append_format(to, "%" PRIu64 ":%02" PRIu64 ":%02" PRIu64, seconds / HOUR,
                  seconds % HOUR / MINUTE, seconds % MINUTE);
}

/* A run goes on beyond its duration until the replicas agree. The line must fit into 80 columns,
 * or a terminal cannot take it back. */
void progress_show_run(struct progress *progress, uint64_t done, const char *note, uint64_t reached,
                       uint64_t duration) {
    struct buffer text = {0};
    /* The first moments, in which stored keys are installed, say nothing about the pace. */
    uint64_t parts = reached < SECOND / 2 ? 0 : reached / (duration / PARTS + 1);
    if (progress->total > 1)
        append_format(&text, "%s  ", note);
    append_time(reached, &text);
    if (progress->total == 1) {
        append_format(&text, " of ");
        append_time(duration, &text);
    }
    buffer_put_u8(&text, 0);
    show(progress, done, parts < PARTS ? parts : PARTS - 1, (const char *)text.data);
    buffer_deinit(&text);
}

void progress_hide(const struct progress *progress) {
    if (progress->is_terminal)
        fprintf(stderr, "\r\033[K");
}
