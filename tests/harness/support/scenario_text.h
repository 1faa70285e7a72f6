/* scenario_text: a scenario from a text, which must load or must be refused.
 *
 *     struct scenario *scenario = scenario_text_load(text, problem, sizeof problem);
 */
#ifndef DUNLIN_TESTS_SCENARIO_TEXT_H
#define DUNLIN_TESTS_SCENARIO_TEXT_H

#include "harness/scenario/scenario_source.h"

struct scenario *scenario_text_load(const char *text, char *problem, size_t size);
void scenario_text_assert_refused(const char *text, const char *begin, const char *within);

#endif
