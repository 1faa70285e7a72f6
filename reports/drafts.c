#include "reports/drafts.h"

#include "engine/base/min_max.h"
#include "engine/base/units.h"
#include "harness/base/machine.h"

#include <stdio.h>

enum { FIRST_AFTER_SECONDS = 10, GROWTH = 3 };

struct drafts drafts_begin(draft_writer *write, void *context, const char *directory) {
    machine_note_interrupts();
    return (struct drafts){.write = write, .context = context, .directory = directory};
}

void drafts_note_work(struct drafts *drafts, uint64_t cpu, struct progress *progress) {
    drafts->cpu += cpu;
    uint64_t spent = max_u64(drafts->cpu, wall_nanoseconds() - progress->begun);
    uint64_t due = max_u64(duration_of_seconds(FIRST_AFTER_SECONDS).nanoseconds,
                           GROWTH * drafts->written_after);
    if (drafts->directory == NULL || spent < due || machine_interrupt() != 0)
        return;
    progress_hide(progress);
    if (!drafts->write(drafts->context, drafts->directory))
        drafts->directory = NULL; /* the last page will meet the same problem */
    else if (drafts->written_after == 0 && progress->is_terminal)
        (void)fprintf(stderr,
                      "A first page: %s/page.html. More runs refine it, and Ctrl-C keeps it.\n",
                      drafts->directory);
    drafts->written_after = spent;
}
