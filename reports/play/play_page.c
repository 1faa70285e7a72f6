#include "reports/play/play_page.h"

#include "harness/explain/page.h"
#include "reports/play/play_run.h"
#include "reports/template.h"
#include "server/text/json_values.h"

#include <inttypes.h>

/* By way of harness/CMakeLists.txt. Form feeds separate the scenarios. */
extern const char PLAY_PAGE[], PLAY_STYLE[], PLAY_SCRIPT[], PLAY_SCENARIOS[], TOUR_SCENARIOS[];

void play_page_append(struct bytes scenario, uint64_t seed, struct buffer *to) {
    const struct template_value parts[] = {{"STYLE", PLAY_STYLE}, {"SCRIPT", PLAY_SCRIPT}};
    struct buffer html = {0}, data = {0};
    char digits[sizeof "18446744073709551615"];
    (void)snprintf(digits, sizeof digits, "%" PRIu64, seed);
    template_fill(PLAY_PAGE, parts, sizeof parts / sizeof parts[0], &html);
    buffer_put_u8(&html, 0);
    json_append(&data,
                JSON_OBJECT_OF({"own", json_of_bytes(scenario)}, {"seed", json_of_text(digits)},
                               {"kibibytesMax", json_integer(PLAY_SCENARIO_KIBIBYTES_MAX)},
                               {"presets", json_of_text(PLAY_SCENARIOS)},
                               {"tour", json_of_text(TOUR_SCENARIOS)}));
    page_fill((const char *)html.data, buffer_bytes(&data), to);
    buffer_deinit(&html);
    buffer_deinit(&data);
}
