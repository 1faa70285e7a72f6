#include "harness/base/release_stamp.h"

#include "engine/base/text.h"
#include "server/release/release.h"
#include "server/text/quoting.h"

#include <ctype.h>

static const char LINE[] = "# release: ";

static void copy_part(struct bytes from, char to[RELEASE_PART_MAX]) {
    size_t size = 0;
    for (size_t i = 0; i < from.size && size < RELEASE_PART_MAX - 1; i++) {
        if (isalnum(from.data[i]) || from.data[i] == '.' || from.data[i] == '-')
            to[size++] = (char)from.data[i];
    }
    to[size] = 0;
}

struct release_stamp release_stamp_of(struct bytes release, struct bytes commit) {
    struct release_stamp stamp = {0};
    copy_part(release, stamp.release);
    copy_part(commit, stamp.commit);
    return stamp;
}

struct release_stamp release_stamp_own(void) {
    return release_stamp_of(bytes_of_text(release_version()), bytes_of_text(release_commit()));
}

void release_stamp_append(const struct release_stamp *stamp, struct buffer *to) {
    append_format(to, "%s%s%s", stamp->release, stamp->commit[0] != 0 ? "+" : "", stamp->commit);
}

struct release_stamp release_stamp_parse(struct bytes text) {
    size_t plus = 0;
    while (plus < text.size && text.data[plus] != '+')
        plus++;
    return release_stamp_of(bytes_slice(text, 0, plus), bytes_slice(text, plus, text.size - plus));
}

void release_stamp_append_line(struct buffer *scenario) {
    struct release_stamp own = release_stamp_own();
    if (scenario->size > 0 && scenario->data[scenario->size - 1] != '\n')
        text_append(scenario, "\n");
    text_append(scenario, LINE);
    release_stamp_append(&own, scenario);
    text_append(scenario, "\n");
}

struct release_stamp release_stamp_find(struct bytes scenario) {
    struct release_stamp stamp = {0};
    while (scenario.size > 0) {
        const uint8_t *end = memchr(scenario.data, '\n', scenario.size);
        size_t size = end == NULL ? scenario.size : (size_t)(end - scenario.data) + 1;
        if (bytes_start_with(scenario, bytes_of_text(LINE)))
            stamp = release_stamp_parse(bytes_slice(scenario, strlen(LINE), size - strlen(LINE)));
        scenario = bytes_slice(scenario, size, scenario.size - size);
    }
    return stamp;
}

void release_stamp_append_notice(const struct release_stamp *stamp, struct buffer *to) {
    struct release_stamp own = release_stamp_own();
    if (stamp->release[0] == 0 ||
        (strcmp(stamp->release, own.release) == 0 && strcmp(stamp->commit, own.commit) == 0))
        return;
    text_append(to, "This was made by dunlin-sim ");
    release_stamp_append(stamp, to);
    text_append(to, ", and is replayed by ");
    release_stamp_append(&own, to);
    text_append(to, ".\nA seed means another run in another program, so a pass here does not "
                    "show that a bug is fixed.\n");
}
