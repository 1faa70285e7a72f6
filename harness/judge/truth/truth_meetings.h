/* truth_meetings: which members have met a node's former disk, and have not forgotten that.
 *
 *     n1   -- meets n3 -- x emptied -- meets n3, and is told of its former disk ---------------->
 *     n3   -- meets n1 ---------------------------------------- x emptied, and so forgets n1 -->
 *
 * A member keeps what it has met in its record "directories". So it remembers for as long as each
 * start finds that record, whatever else a fault has done to its disk. This goes by the messages
 * that were delivered and by the bytes on the disk, and does not read what the record says.
 *
 *     if (!truth_meetings_recall(history, node, lost_at)) ...    // it may pass for a new node
 */
#ifndef DUNLIN_HARNESS_TRUTH_MEETINGS_H
#define DUNLIN_HARNESS_TRUTH_MEETINGS_H

#include "harness/judge/history.h"

struct truth_meetings *truth_meetings_create(uint32_t node_count);
void truth_meetings_destroy(struct truth_meetings *meetings);

/* Members need time to meet, and to sync what they have learnt. A `since` of 0 means never. */
static inline bool truth_meetings_have_settled(uint64_t since, uint64_t at) {
    return since != 0 && since < at && at - since >= duration_of_milliseconds(500).nanoseconds;
}

/* The network has delivered a message of the node to `member`. */
void truth_meetings_note_message(struct history *history, uint32_t node, uint32_t member,
                                 uint64_t now);
/* The member has compared its data with all members, and has synced the result. */
void truth_meetings_note_all(struct history *history, uint32_t member, uint64_t now);
/* The member's store has written this value of the record, or its disk has shown it. */
void truth_meetings_note_record(struct history *history, uint32_t member, struct bytes value);
/* The member's disk is read, so it remembers nothing until its record shows. */
void truth_meetings_note_doubt(struct history *history, uint32_t member);
void truth_meetings_note_replacement(struct history *history, uint32_t node, bool is_old_copy);

/* Whether a member remembers a disk that the node had by that time. The node itself counts, once a
 * member has told it. */
bool truth_meetings_recall(const struct history *history, uint32_t node, uint64_t by);

#endif
