/* change_print: a plan, for people or for programs. */
#ifndef DUNLIN_SERVER_CHANGE_PRINT_H
#define DUNLIN_SERVER_CHANGE_PRINT_H

#include "server/plan/change_plan.h"

#include <stdio.h>

/* What is planned, what each member has now and then, and the warnings. */
void change_print_plan(FILE *file, const struct change_plan *plan);
/* What is planned, and in one line what would move. */
void change_print_summary(FILE *file, const struct change_plan *plan);
/* The same as one object on one line: docs/topology.md lists its fields. */
void change_print_json(FILE *file, const struct change_plan *plan);
/* Each line of the text, after these words. */
void change_print_lines(FILE *file, const struct buffer *text, const char *before);

#endif
