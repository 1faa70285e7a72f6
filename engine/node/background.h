/* background: runs the node's background work in the slices that the scheduler gives out
 * (core/scheduler.h). It knows which module each kind of task belongs to.
 *
 *     background_run(node);             // in every step, after the event and the timers
 *     background_follow_store(node);    // at its end
 */
#ifndef DUNLIN_NODE_BACKGROUND_H
#define DUNLIN_NODE_BACKGROUND_H

struct node;

void background_init(struct node *node);
void background_run(struct node *node);
/* Wakes flush and compaction if they can go on, and notes their backlogs. */
void background_follow_store(struct node *node);

#endif
