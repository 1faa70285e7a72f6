#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

struct scenario *scenario_text_load(const char *text, char *problem, size_t size) {
    struct buffer why = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "file.yaml", &why);
    snprintf(problem, size, "%.*s", (int)why.size, (const char *)why.data);
    buffer_deinit(&why);
    return scenario;
}

void scenario_text_assert_refused(const char *text, const char *begin, const char *within) {
    char problem[1024];
    struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
    if (scenario != NULL || strncmp(problem, begin, strlen(begin)) != 0 ||
        strstr(problem, within) == NULL)
        print_error("for\n%sgot '%s'\n", text, problem);
    assert_null(scenario);
    assert_int_equal(strncmp(problem, begin, strlen(begin)), 0);
    assert_non_null(strstr(problem, within));
}
