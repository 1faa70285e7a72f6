#include "harness/explain/turning_points.h"

#include <stdio.h>
#include <stdlib.h>

enum { POINTS_MAX = 32, SENTENCE_MAX = 96 };

struct point {
    const struct fact *fact;
    char sentence[SENTENCE_MAX];
};

struct turning_points {
    const struct recording *recording;
    const struct subject *subject;
    /* Bits of the subject's ids, by who has them: [node], and in `hinted` [keeper][target]. */
    uint32_t held[SCENARIO_NODES_MAX];
    /* Of nodes that start at this instant: what they held before, and the last fact about them. */
    uint32_t before_start[SCENARIO_NODES_MAX];
    const struct fact *started[SCENARIO_NODES_MAX];
    uint32_t somewhere;                       /* before the instant that is being looked at */
    const struct fact *gone[SUBJECT_IDS_MAX]; /* [id]: when a node last held it no more */
    struct point points[POINTS_MAX];
    uint32_t count;
    uint32_t hinted[][SCENARIO_NODES_MAX];
};

static void add(struct turning_points *points, const struct fact *fact, const char *format,
                uint32_t id, uint32_t other) {
    if (points->count == POINTS_MAX)
        return;
    struct point *point = &points->points[points->count++];
    point->fact = fact;
    snprintf(point->sentence, sizeof point->sentence, format, id, other);
}

/* A write that wins by a clock has come to no harm, so its copies are not followed. */
static uint32_t bits_of(const struct turning_points *points, const struct fact *fact) {
    uint32_t bits = 0;
    for (uint32_t i = 0; i < points->subject->id_count; i++) {
        uint32_t id = points->subject->ids[i];
        if (id != points->subject->clock_winner && fact_has_id(points->recording, fact, id))
            bits |= 1u << i;
    }
    return bits;
}

/* What it holds, and keeps for others. */
static uint32_t bits_at(const struct turning_points *points, uint32_t node) {
    uint32_t bits = points->held[node];
    for (uint32_t i = 0; i < points->recording->scenario->cluster.node_count; i++)
        bits |= points->hinted[node][i];
    return bits;
}

static uint32_t bits_anywhere(const struct turning_points *points) {
    uint32_t bits = 0;
    for (uint32_t i = 0; i < points->recording->scenario->cluster.node_count; i++)
        bits |= bits_at(points, i);
    return bits;
}

/* Write ids grow with time: of two, the smaller was begun first. */
static void find_relapse(struct turning_points *points, const struct fact *fact, uint32_t before,
                         uint32_t now) {
    const uint32_t *ids = points->subject->ids;
    uint32_t lost = before & ~now, gained = now & ~before;
    for (uint32_t i = 0; i < points->subject->id_count; i++) {
        for (uint32_t j = 0; j < points->subject->id_count; j++) {
            if (gained >> i & lost >> j & 1 && ids[i] < ids[j])
                add(points, fact, "#%u, which is older, takes the place of #%u", ids[i], ids[j]);
        }
    }
}

/* The latest write that the node holds now, when none of them can have superseded this one. */
static uint32_t usurper_of(const struct turning_points *points, const struct fact *fact,
                           uint32_t id) {
    const struct recording *recording = points->recording;
    uint32_t latest = 0;
    for (uint32_t i = 0; i < fact->id_count; i++) {
        uint32_t other = recording->ids[fact->ids_from + i];
        if (other <= id || history_may_cover(recording->history, other, id))
            return 0;
        latest = other > latest ? other : latest;
    }
    return latest;
}

static void find_usurpers(struct turning_points *points, const struct fact *fact, uint32_t before,
                          uint32_t now) {
    for (uint32_t i = 0; i < points->subject->id_count; i++) {
        uint32_t id = points->subject->ids[i];
        uint32_t usurper = before & ~now & 1u << i ? usurper_of(points, fact, id) : 0;
        if (usurper != 0)
            add(points, fact, "#%u, whose writer had not seen #%u, takes its place", usurper, id);
    }
}

static void note_gone(struct turning_points *points, const struct fact *fact, uint32_t bits) {
    for (uint32_t i = 0; i < points->subject->id_count; i++) {
        if (bits & 1u << i)
            points->gone[i] = fact;
    }
}

static void take(struct turning_points *points, const struct fact *fact) {
    uint32_t now = bits_of(points, fact), before = points->held[fact->host];
    if (fact->kind == FACT_UP || (fact->kind == FACT_HOLDS && points->started[fact->host] != NULL))
        points->started[fact->host] = fact;
    if (fact->kind == FACT_UP) {
        note_gone(points, fact, bits_at(points, fact->host));
        points->before_start[fact->host] = before;
        points->held[fact->host] = 0;
        memset(points->hinted[fact->host], 0, sizeof points->hinted[fact->host]);
    } else if (fact->kind == FACT_HOLDS) {
        uint32_t found = before | points->before_start[fact->host];
        find_relapse(points, fact, before, now);
        find_usurpers(points, fact, before, now);
        note_gone(points, fact, found & ~now);
        points->held[fact->host] = now;
    } else if (fact->kind == FACT_HINT && fact->other != HOST_NONE) {
        note_gone(points, fact, points->hinted[fact->host][fact->other] & ~now);
        points->hinted[fact->host][fact->other] = now;
    }
}

static void end_starts(struct turning_points *points) {
    for (uint32_t node = 0; node < points->recording->scenario->cluster.node_count; node++) {
        uint32_t lost = points->before_start[node] & ~points->held[node];
        for (uint32_t i = 0; i < points->subject->id_count; i++) {
            if (lost & 1u << i)
                add(points, points->started[node], "it has lost #%u", points->subject->ids[i], 0);
        }
        points->before_start[node] = 0;
        points->started[node] = NULL;
    }
}

/* A write that a read has missed may well have been overwritten since. */
static bool is_merely_overwritten(const struct turning_points *points, uint32_t index) {
    const struct witness *counted = points->subject->counted;
    const struct fact *fact = points->gone[index];
    for (uint32_t i = 0; counted != NULL && counted->finding != NULL && i < fact->id_count; i++) {
        if (points->recording->ids[fact->ids_from + i] > points->subject->ids[index])
            return true;
    }
    return false;
}

/* A node that starts finds all it has in one instant, so copies are counted when that is over. */
static void end_instant(struct turning_points *points) {
    uint32_t somewhere = bits_anywhere(points);
    for (uint32_t i = 0; i < points->subject->id_count; i++) {
        if (points->somewhere & ~somewhere & 1u << i && !is_merely_overwritten(points, i))
            add(points, points->gone[i], "no node has #%u any more", points->subject->ids[i], 0);
    }
    points->somewhere = somewhere;
    end_starts(points);
}

static bool concerns(const struct subject *subject, const struct fact *fact) {
    return fact->kind == FACT_UP ||
           ((fact->kind == FACT_HOLDS || fact->kind == FACT_HINT) && fact->key == subject->key);
}

/* It is added first, so that other points cannot take its room. */
static void add_counted_read(struct turning_points *points) {
    const struct witness *read = points->subject->counted;
    for (uint32_t i = 0; i < points->recording->count && points->count == 0; i++) {
        if (!subject_counts_read(points->subject, &points->recording->facts[i]))
            continue;
        struct point *point = &points->points[points->count++];
        point->fact = &points->recording->facts[i];
        (void)snprintf(point->sentence, sizeof point->sentence,
                       read->write != 0 ? "this read %s #%u" : "this read %s", read->finding,
                       read->write);
    }
}

/* The loser's timestamp decides, however much later the winner takes its place. */
static void add_losing_stamp(struct turning_points *points) {
    const struct subject *subject = points->subject;
    for (uint32_t i = 0; subject->clock_winner != 0 && i < points->recording->count; i++) {
        const struct fact *fact = &points->recording->facts[i];
        if (fact->claim != CLAIM_STAMP ||
            !fact_has_id(points->recording, fact, subject->harm->write))
            continue;
        add(points, fact, "#%u loses here: the clocks date it before #%u, which was written first",
            subject->harm->write, subject->clock_winner);
        return;
    }
}

struct turning_points *turning_points_find(const struct recording *recording,
                                           const struct subject *subject) {
    uint32_t nodes = recording->scenario->cluster.node_count;
    struct turning_points *points = calloc(1, sizeof *points + nodes * sizeof *points->hinted);
    CHECK(points != NULL);
    points->recording = recording;
    points->subject = subject;
    add_counted_read(points);
    add_losing_stamp(points);
    const struct fact *last = NULL;
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        /* A run goes on for a moment after it has failed. */
        if (subject->until != 0 && fact->at > subject->until)
            break;
        if (fact->kind == FACT_NOTE && fact->has_failed &&
            !subject_excludes(subject, recording, fact) &&
            (subject->key == KEY_NONE || fact->key == subject->key))
            add(points, fact, "the tree is wrong from here on", 0, 0);
        if (!concerns(subject, fact))
            continue;
        if (last != NULL && last->at != fact->at)
            end_instant(points);
        take(points, fact);
        last = fact;
    }
    if (last != NULL)
        end_instant(points);
    return points;
}

const char *turning_points_at(const struct turning_points *points, const struct fact *fact) {
    for (uint32_t i = 0; i < points->count; i++) {
        if (points->points[i].fact == fact)
            return points->points[i].sentence;
    }
    return fact->turn;
}

void turning_points_add_culprits(const struct turning_points *points, struct subject *subject) {
    const struct recording *recording = points->recording;
    for (uint32_t i = 0; i < points->count; i++) {
        const struct fact *fact = points->points[i].fact;
        for (uint32_t j = 0; j < fact->id_count; j++)
            subject_add(subject, recording->history, recording->ids[fact->ids_from + j]);
    }
}

void turning_points_free(struct turning_points *points) {
    free(points);
}
