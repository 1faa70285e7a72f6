#include "harness/observe/state_log.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "engine/node/replica/trees.h"
#include "server/text/quoting.h"

#include <inttypes.h>

enum {
    KEPT_BYTES = 24 << 20, /* of a kind, in memory; it is thinned when it has twice as many */
    SAMPLE_BYTES = 32,     /* beside its value */
    TRACKS_MAX = 60000,    /* of a kind, on a page */
    FOCUS_BONUS = 20,      /* the focus's key is kept 2^20 times as finely as others */
    WORTH_MAX = 2 * 64 + FOCUS_BONUS + 1,
};

struct sample {
    uint64_t from, until;
    uint8_t *value;
    size_t size;
};

struct track {
    struct track_name name;
    uint32_t number; /* among those of its kind */
    uint64_t since;
    LIST_OF(struct sample) samples; /* the last one has no end, and stays */
};

/* The samples above some worth, and those of that worth until the room is used up. */
struct selection {
    uint32_t worth;
    uint64_t room;
};

static uint64_t id_of(struct track_name name) {
    return hash_mix((uint64_t)name.kind << 32 | name.subject,
                    (uint64_t)name.host << 32 | name.peer);
}

static bool is_of_key(const struct track *track) {
    return track->name.kind <= TRACK_LOOKUP;
}

bool state_log_has(const struct state_log *log, struct track_name name) {
    return id_map_get(&log->by_name, id_of(name)) != NULL;
}

bool state_log_shows_key(const struct state_log *log, const struct state_focus *focus,
                         uint32_t key) {
    const struct track *track =
        id_map_get(&log->by_name, id_of((struct track_name){TRACK_KEY, key, 0, 0}));
    return track != NULL && (key == focus->key || track->number < STATE_KEYS_MAX);
}

static uint32_t bit_length(uint64_t number) {
    return number == 0 ? 0 : 64 - (uint32_t)__builtin_clzll(number);
}

/* The logarithm of (the roundest time in the sample / its distance from the focus). 0: unwanted. */
static uint32_t worth_of(const struct track *track, const struct sample *sample,
                         const struct state_focus *focus) {
    uint64_t distance = UINT64_MAX;
    if (sample->until <= focus->since)
        return 0;
    for (size_t i = 0; i < 2; i++) {
        uint64_t at = focus->moments[i];
        uint64_t away = at < sample->from ? sample->from - at : at - min_u64(at, sample->until);
        distance = min_u64(distance, away);
    }
    bool is_in_focus = track->name.kind == TRACK_TREE
                           ? partition_of_tree(track->name.subject) == focus->partition
                           : is_of_key(track) && track->name.subject == focus->key;
    uint32_t roundness = distance == 0 ? 64 : bit_length(sample->from ^ sample->until);
    return 1 + 64 + roundness - bit_length(distance) + (is_in_focus ? FOCUS_BONUS : 0);
}

static struct selection select_within(const struct track_list *tracks,
                                      const struct state_focus *focus, uint64_t room) {
    uint64_t bytes[WORTH_MAX + 1] = {0};
    for (uint32_t i = 0; i < tracks->count; i++) {
        const struct track *track = tracks->items[i];
        for (uint32_t j = 0; j < track->samples.count; j++) {
            const struct sample *sample = &track->samples.items[j];
            bytes[worth_of(track, sample, focus)] += sample->size + SAMPLE_BYTES;
        }
    }
    struct selection selection = {WORTH_MAX, room};
    while (selection.worth > 1 && bytes[selection.worth] <= selection.room)
        selection.room -= bytes[selection.worth--];
    return selection;
}

static bool takes(struct selection *selection, uint32_t worth, const struct sample *sample) {
    if (worth != selection->worth || selection->room == 0)
        return worth > selection->worth;
    selection->room -= min_u64(selection->room, sample->size + SAMPLE_BYTES);
    return true;
}

static void forget(struct track_list *tracks, const struct sample *sample) {
    tracks->bytes -= sample->size + SAMPLE_BYTES;
    memory_release(sample->value);
}

/* The run may fail at any moment, so the present is in focus. */
static void thin(struct track_list *tracks, struct state_focus focus, uint64_t now) {
    focus.moments[1] = now;
    struct selection selection = select_within(tracks, &focus, KEPT_BYTES);
    for (uint32_t i = 0; i < tracks->count; i++) {
        struct track *track = tracks->items[i];
        uint32_t kept = 0;
        for (uint32_t j = 0; j < track->samples.count; j++) {
            struct sample sample = track->samples.items[j];
            if (takes(&selection, worth_of(track, &sample, &focus), &sample) ||
                sample.until == UINT64_MAX)
                track->samples.items[kept++] = sample;
            else
                forget(tracks, &sample);
        }
        track->samples.count = kept;
    }
    tracks->bytes_when_thinned = tracks->bytes;
}

static struct track *track_of(struct state_log *log, struct track_name name, uint64_t at) {
    struct track *track = id_map_get(&log->by_name, id_of(name));
    if (track == NULL) {
        track = memory_allocate(sizeof *track);
        *track = (struct track){.name = name, .number = log->kinds[name.kind].count, .since = at};
        id_map_put(&log->by_name, id_of(name), track);
        *LIST_ADD(&log->kinds[name.kind]) = track; /* NOLINT(bugprone-sizeof-expression) */
    }
    return track;
}

static void add_sample(struct track_list *tracks, struct track *track, uint64_t at,
                       struct bytes value) {
    if (track->samples.count > 0) {
        struct sample *last = &track->samples.items[track->samples.count - 1];
        if (bytes_equal(value, bytes_of(last->value, last->size)))
            return;
        CHECK(at >= last->from);
        last->until = at;
        if (last->from == at)
            forget(tracks, &track->samples.items[--track->samples.count]);
    }
    uint8_t *copy = memcpy(memory_allocate(value.size), value.data, value.size);
    *LIST_ADD(&track->samples) = (struct sample){at, UINT64_MAX, copy, value.size};
    tracks->bytes += value.size + SAMPLE_BYTES;
}

/* Samples are kept as text, which takes far less memory than Jansson's trees. */
void state_log_put(struct state_log *log, struct track_name name, uint64_t at, json_t *value) {
    struct track_list *tracks = &log->kinds[name.kind];
    buffer_clear(&log->text);
    json_append(&log->text, value);
    add_sample(tracks, track_of(log, name, at), at, buffer_bytes(&log->text));
    if (tracks->bytes > 2 * max_u64(KEPT_BYTES, tracks->bytes_when_thinned))
        thin(tracks, log->focus, at);
}

static struct buffer *next_item(struct buffer *to) {
    if (to->data[to->size - 1] != '[')
        buffer_put_u8(to, ',');
    return to;
}

static void append_sample(const struct sample *sample, uint64_t next_from, struct buffer *to) {
    if (sample == NULL)
        return;
    append_format(next_item(to), "[%" PRIu64 ",%" PRIu64 ",", sample->from,
                  sample->until == next_from ? 0 : sample->until);
    buffer_append(to, bytes_of(sample->value, sample->size));
    text_append(to, "]");
}

static void append_track(const struct track *track, const struct state_focus *focus,
                         struct selection *selection, struct buffer *to) {
    const struct sample *taken = NULL;
    append_format(next_item(to), "\n[%u,%u,%u,%" PRIu64 ",[", track->name.subject, track->name.host,
                  track->name.peer, track->since);
    for (uint32_t i = 0; i < track->samples.count; i++) {
        const struct sample *sample = &track->samples.items[i];
        if (!takes(selection, worth_of(track, sample, focus), sample))
            continue;
        append_sample(taken, sample->from, to);
        taken = sample;
    }
    append_sample(taken, UINT64_MAX, to);
    text_append(to, "]]");
}

static void append_kind(const struct state_log *log, const struct track_list *all,
                        const struct state_focus *focus, uint64_t room, struct buffer *to) {
    struct track_list shown = {0};
    for (uint32_t i = 0; i < all->count && shown.count < TRACKS_MAX; i++) {
        struct track *track = all->items[i];
        if (!is_of_key(track) || state_log_shows_key(log, focus, track->name.subject))
            *LIST_ADD(&shown) = track; /* NOLINT(bugprone-sizeof-expression) */
    }
    struct selection selection = select_within(&shown, focus, room);
    for (uint32_t i = 0; i < shown.count; i++)
        append_track(shown.items[i], focus, &selection, to);
    LIST_DEINIT(&shown);
}

void state_log_append_json(const struct state_log *log, const struct state_focus *focus,
                           struct buffer *to) {
#define TRACK_ROW(enumerator, name, kibibytes) {#name, kibibytes},
    static const struct {
        const char *name;
        uint64_t kibibytes;
    } KINDS[] = {TRACK_KINDS(TRACK_ROW)};
    for (uint32_t kind = 0; kind < TRACK_KIND_COUNT; kind++) {
        append_format(to, "%s\"%s\":[", kind == 0 ? "{" : "],", KINDS[kind].name);
        append_kind(log, &log->kinds[kind], focus, KINDS[kind].kibibytes << 10, to);
    }
    text_append(to, "]}");
}

void state_log_deinit(struct state_log *log) {
    for (struct track_list *tracks = log->kinds; tracks < log->kinds + TRACK_KIND_COUNT; tracks++) {
        for (uint32_t i = 0; i < tracks->count; i++) {
            struct track *track = tracks->items[i];
            for (uint32_t j = 0; j < track->samples.count; j++)
                forget(tracks, &track->samples.items[j]);
            LIST_DEINIT(&track->samples);
            memory_release(track);
        }
        CHECK(tracks->bytes == 0);
        LIST_DEINIT(tracks);
    }
    id_map_deinit(&log->by_name);
    buffer_deinit(&log->text);
}
