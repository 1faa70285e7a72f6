/* destroyed: notes the moment at which faults take the last copy of a write.
 *
 *     SET #1 ---- all disks are wiped ---- SET #2 ---- the end: #2 is there, and covers #1
 *                 #1 gets `lost_at`
 *
 * The final state cannot show such a loss. Only the return of the data takes the note back, as by a
 * restore or a message that was under way. lost_writes.h counts what is left.
 *
 *     if (destroyed_note(ledger, change, now))
 *         destroyed_settle(ledger, key, now);
 */
#ifndef DUNLIN_HARNESS_DESTROYED_H
#define DUNLIN_HARNESS_DESTROYED_H

#include "harness/judge/ledger.h"

/* Notes that no replica or hint knows the change any more. False if that was already noted. */
bool destroyed_note(struct ledger *ledger, struct change *change, uint64_t now);
/* After all of the key's changes were noted. */
void destroyed_settle(struct ledger *ledger, uint32_t key, uint64_t now);
/* The copy knows the change again: because the change is back, or because a new write hides it. */
void destroyed_note_known(struct ledger *ledger, struct change *change, const struct copy *copy);

#endif
