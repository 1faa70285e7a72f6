/* The settings of a store: those of a production node, and what no store can work with. */
#include "engine/base/text.h"
#include "engine/store/store.h"

#define AS_ROW(...) SETTING_AS_ROW(store_config, __VA_ARGS__)
static const struct setting_row ROWS[] = {STORE_SETTINGS(AS_ROW)};
const struct setting_table STORE_TABLE = SETTING_TABLE(ROWS);

struct store_config store_config_default(void) {
    struct store_config config = {
        .manifest_bytes = 1 << 20,
        .tally_count = 1024 * STORE_TALLIES_PER_PAGE,
        .first_ticket = 1,
    };
    settings_reset(&STORE_TABLE, &config);
    return config;
}

bool store_config_is_valid(const struct store_config *config, struct setting_problem *problem) {
    if (!settings_are_valid(&STORE_TABLE, config, problem))
        return false;
    problem->key = "tally_count";
    if (config->tally_count % STORE_TALLIES_PER_PAGE == 0)
        return true;
    text_append(&problem->why, "the tallies do not fill their pages of 256");
    return false;
}

const char *store_config_problem(const struct store_config *config) {
    static const char *const SENTENCES[][2] = {
        {"memtable", "the memtable has no bytes"},
        {"block", "blocks have no bytes"},
        {"log_segment", "segments of the log have no bytes"},
        {"filter_bits_per_key", "the filter has more than 64 bits per key"},
        {"log_spares", "more than 4 segments of the log are kept"},
        {"tally_count", "the tallies do not fill their pages of 256"},
        {"sync", "no such policy of syncs"},
        {"compression", "no such compression"},
    };
    struct setting_problem problem = {0};
    if (store_config_is_valid(config, &problem))
        return NULL;
    buffer_deinit(&problem.why);
    for (size_t i = 0; i < sizeof SENTENCES / sizeof SENTENCES[0]; i++) {
        if (text_equal_ignoring_case(bytes_of_text(problem.key), SENTENCES[i][0]))
            return SENTENCES[i][1];
    }
    return "a setting is out of its bounds";
}
