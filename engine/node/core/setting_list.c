#include "engine/node/core/setting_list.h"

#include "engine/base/text.h"

static void put_text(struct buffer *list, struct bytes text) {
    struct buffer quoted = {0};
    text_append_quoted(&quoted, text, SETTING_LIST_TEXT_MAX);
    if (quoted.size > SETTING_LIST_TEXT_MAX) {
        quoted.size = SETTING_LIST_TEXT_MAX - strlen("...");
        text_append(&quoted, "...");
    }
    buffer_put_bytes(list, buffer_bytes(&quoted));
    buffer_deinit(&quoted);
}

void setting_list_add(struct buffer *list, const char *name, struct bytes value) {
    setting_list_add_secret(list, name, value, (struct bytes){0}, &(struct secrets){0});
}

void setting_list_add_secret(struct buffer *list, const char *name, struct bytes value,
                             struct bytes secret, const struct secrets *keys) {
    struct sha256 tags[SECRETS_MAX];
    struct buffer message = {0};
    text_append(&message, "dunlin setting");
    buffer_put_bytes(&message, bytes_of_text(name));
    buffer_append(&message, secret);
    for (uint32_t i = 0; i < keys->count; i++)
        tags[i] = sha256_hmac(&keys->digests[i], buffer_bytes(&message));
    buffer_deinit(&message);
    put_text(list, bytes_of_text(name));
    put_text(list, value);
    buffer_put_bytes(list, bytes_of(tags, keys->count * sizeof tags[0]));
}

bool setting_list_next(struct reader *from, struct listed_setting *setting) {
    if (reader_finished(from))
        return false;
    setting->name = reader_bytes(from);
    setting->value = reader_bytes(from);
    setting->tags = reader_bytes(from);
    return !from->failed;
}

static bool is_printable(struct bytes text) {
    bool is = text.size <= SETTING_LIST_TEXT_MAX;
    for (size_t i = 0; i < text.size && is; i++)
        is = text.data[i] >= ' ' && text.data[i] <= '~';
    return is;
}

bool setting_list_is_valid(struct bytes list) {
    struct reader from = reader_of(list);
    struct listed_setting one;
    for (uint32_t count = 0; setting_list_next(&from, &one); count++) {
        if (count == SETTING_LIST_ENTRIES_MAX || !is_printable(one.name) ||
            !is_printable(one.value) || one.tags.size % SHA256_BYTES != 0 ||
            one.tags.size / SHA256_BYTES > SECRETS_MAX)
            return false;
    }
    return !from.failed;
}

bool setting_list_find(struct bytes list, struct bytes name, struct listed_setting *setting) {
    struct reader from = reader_of(list);
    while (setting_list_next(&from, setting)) {
        if (bytes_equal(setting->name, name))
            return true;
    }
    return false;
}

static struct sha256 tag_at(struct bytes tags, size_t at) {
    struct sha256 tag;
    memcpy(&tag, tags.data + at, sizeof tag);
    return tag;
}

bool listed_settings_are_equal(const struct listed_setting *left,
                               const struct listed_setting *right) {
    bool share_tag = left->tags.size == 0 && right->tags.size == 0;
    for (size_t i = 0; i < left->tags.size; i += SHA256_BYTES) {
        for (size_t j = 0; j < right->tags.size; j += SHA256_BYTES) {
            struct sha256 one = tag_at(left->tags, i), other = tag_at(right->tags, j);
            share_tag |= sha256_equal(&one, &other);
        }
    }
    return share_tag && bytes_equal(left->value, right->value);
}
