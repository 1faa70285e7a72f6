/* setting_list: the settings that members compare, as the host writes them and peers send them.
 *
 *     (name bytes, value bytes, tags bytes)*
 *
 * Name and value are for people. What is secret has tags beside them: an HMAC for each of the
 * peers' secrets. So only who has one of those can test a guess, and two nodes can compare while
 * they share one. Tags are never shown.
 *
 *     setting_list_add(&list, "scan", bytes_of_text("cluster"));
 *
 *     struct reader from = reader_of(buffer_bytes(&list));
 *     for (struct listed_setting one; setting_list_next(&from, &one);) ...
 */
#ifndef DUNLIN_NODE_SETTING_LIST_H
#define DUNLIN_NODE_SETTING_LIST_H

#include "engine/node/core/secret.h"

enum {
    SETTING_LIST_ENTRIES_MAX = 1024,
    SETTING_LIST_TEXT_MAX = 400, /* bytes of a name or a value; longer ones are cut */
};

/* The names of the settings of keyspaces begin with this. */
#define SETTING_LIST_KEYSPACES "keyspaces["

struct listed_setting {
    struct bytes name, value, tags;
};

void setting_list_add(struct buffer *list, const char *name, struct bytes value);
void setting_list_add_secret(struct buffer *list, const char *name, struct bytes value,
                             struct bytes secret, const struct secrets *keys);
/* For a list from elsewhere: it is within the bounds, and its texts are printable ASCII. */
bool setting_list_is_valid(struct bytes list);
MUST_USE bool setting_list_next(struct reader *from, struct listed_setting *setting);
MUST_USE bool setting_list_find(struct bytes list, struct bytes name,
                                struct listed_setting *setting);
bool listed_settings_are_equal(const struct listed_setting *left,
                               const struct listed_setting *right);

#endif
