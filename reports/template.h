/* template: a text with @NAMES@ that a report replaces: plots of gnuplot, and the page.
 *
 *     template_fill("set title '@TITLE@'", &(struct template_value){"TITLE", "crash"}, 1, &text);
 *     // set title 'crash'
 *
 * What is no known name stays as it is.
 */
#ifndef DUNLIN_REPORTS_TEMPLATE_H
#define DUNLIN_REPORTS_TEMPLATE_H

#include "engine/base/bytes.h"

struct template_value {
    const char *name, *value;
};

void template_fill(const char *text, const struct template_value *values, uint32_t count,
                   struct buffer *to);
/* The same with a buffer for each name. It frees them. */
void template_fill_parts(const char *text, const char *const *names, struct buffer *parts,
                         uint32_t count, struct buffer *to);

#endif
