#include "engine/store/table/block_compression.h"

#include "engine/base/setting.h"

const char *block_compression_name(enum block_compression compression) {
    static const char *const NAMES[] = {"none", "lz4", "zstd"};
    CHECK(compression <= COMPRESSION_ZSTD);
    return NAMES[compression];
}

bool block_compression_parse_levels(struct bytes text, enum block_compression *levels,
                                    uint32_t level_count) {
    if (text.size == 0 || memchr(text.data, 0, text.size) != NULL)
        return false;
    const struct setting_row row = {.key = "compression",
                                    .size = level_count * sizeof levels[0],
                                    .kind = SETTING_IS_LIST,
                                    .words = BLOCK_COMPRESSION_NAMES};
    struct buffer terminated = {0};
    buffer_append(&terminated, text);
    buffer_put_u8(&terminated, 0);
    struct setting_problem problem = {0};
    bool is_read =
        settings_read(&(struct setting_table){&row, 1}, &terminated.data, levels, &problem);
    buffer_deinit(&problem.why);
    buffer_deinit(&terminated);
    return is_read;
}
