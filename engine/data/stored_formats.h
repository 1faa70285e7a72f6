/* stored_formats: the names and versions of all that a node stores, as one list.
 *
 *     list := (name bytes, version varint) ...
 *
 * The node has its store keep the list in the manifest. So a program sees that a directory is too
 * new for it before it has changed anything, and can say which format it lacks.
 *
 *     stored_formats_encode(&list);
 *     if (!stored_formats_are_readable(found, &why)) ...
 */
#ifndef DUNLIN_DATA_STORED_FORMATS_H
#define DUNLIN_DATA_STORED_FORMATS_H

#include "engine/base/bytes.h"

/* Appends the list of what this program writes. */
void stored_formats_encode(struct buffer *to);
/* False, with a sentence, when the list has an unknown name or a later version of a known one. */
MUST_USE bool stored_formats_are_readable(struct bytes list, struct buffer *why);

#endif
