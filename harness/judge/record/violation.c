#include "harness/judge/record/violation.h"

#include <stdio.h>
#include <string.h>

void violation_take_rule(struct violation *violation, const char *format) {
    if (violation->rule[0] != 0)
        return;
    for (size_t size = 0; *format != 0 && size < sizeof violation->rule - 1;) {
        size_t words = strcspn(format, "%");
        size += (size_t)snprintf(violation->rule + size, sizeof violation->rule - size, "%.*s%s",
                                 (int)words, format, format[words] == 0 ? "" : "…");
        format += words;
        format += strcspn(format, "dufsx");
        format += *format != 0;
    }
}
