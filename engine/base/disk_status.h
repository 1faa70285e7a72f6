/* disk_status: what the outcome of a file operation says about the data, and about what to do.
 *
 * Only DISK_ERROR and DISK_NO_FILE can mean that data is lost. With every other failure the system
 * has refused the operation: the files are as good as before, and an operator can remove the cause.
 * Nothing may be quarantined or given up because of a refusal.
 *
 *     if (disk_status_is_refusal(done->status))
 *         text_append(&sentence, disk_status_reason(done->status));
 */
#ifndef DUNLIN_BASE_DISK_STATUS_H
#define DUNLIN_BASE_DISK_STATUS_H

#include "engine/base/event.h"

bool disk_status_is_refusal(enum disk_status status);
/* The cause as the end of a sentence, with advice where there is some. */
const char *disk_status_reason(enum disk_status status);

#endif
