/* change_sizes: how many bytes a plan moves, and whether the nodes have space for them.
 *
 * The map knows partitions, and only the nodes know bytes. Keys spread evenly, so each copy of a
 * partition counts as the mean of all. That is too much where stores have yet to compact.
 *
 *     AWAIT(change_sizes_ask(tool, &plan));
 *     change_sizes_warn(&plan, &plan.members[0], &plan.warnings);
 */
#ifndef DUNLIN_SERVER_CHANGE_SIZES_H
#define DUNLIN_SERVER_CHANGE_SIZES_H

#include "server/plan/change_plan.h"
#include "server/procedures/core/tool.h"

/* Asks the members that are up, and notes `copy_bytes` and each one's `free_bytes` in the plan. */
void change_sizes_ask(struct tool *tool, struct change_plan *plan);
/* What the members that are not down answer, by their places in the plan. The caller frees it. */
void change_plan_ask(struct tool *tool, const struct change_plan *plan, const char *command,
                     redisReply *replies[PLAN_MEMBERS_MAX]);
/* Appends a line when the member is known to have too little space. */
void change_sizes_warn(const struct change_plan *plan, const struct plan_member *row,
                       struct buffer *to);

#endif
