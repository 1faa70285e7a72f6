/* later_format: whether a later version of Dunlin wrote a stopped store. If so, every tool stops,
 * because it would mistake unreadable data for damage.
 *
 *     if (later_format_find(&stopped, &why)) ...       // print it, and change nothing
 */
#ifndef DUNLIN_SERVER_LATER_FORMAT_H
#define DUNLIN_SERVER_LATER_FORMAT_H

#include "server/offline/stopped_store.h"

/* True, with a sentence that names the format, if this program cannot read one of the formats. */
bool later_format_find(const struct stopped_store *stopped, struct buffer *why);

#endif
