#include "harness/explain/story.h"

#include "engine/base/text.h"
#include "harness/explain/program_story.h"
#include "harness/explain/story_internal.h"
#include "harness/run/run_report.h"
#include "harness/scenario/name_set.h"

enum { FAILURE_LINES_MAX = 60 };
/* Of a longer list it tells so many, and how many more there are. */
enum { IDS_TOLD_MAX = 4 };

/* --- words ------------------------------------------------------------------------------------ */

static void append_host(struct teller *teller, uint32_t host) {
    char name[2 * SCENARIO_NAME_MAX] = "harness";
    if (host != HOST_NONE)
        scenario_host_name(teller->recording->scenario, host, name);
    text_append(&teller->lines.texts, name);
}

static void append_id(struct teller *teller, uint32_t id) {
    const struct write_record *write = &teller->recording->history->writes[id];
    if (id == 0)
        text_append(&teller->lines.texts, "a delete");
    else
        append_format(&teller->lines.texts, "%s#%u", write->deletes ? "delete " : "", id);
}

/* Several writes, of which some may tell more than others. */
struct ids {
    const uint32_t *ids;
    uint32_t count;
    const struct fact *unlike; /* those that this one has not; null: there is none */
};

static struct ids ids_of(const struct teller *teller, const struct fact *fact) {
    return (struct ids){teller->recording->ids + fact->ids_from, fact->id_count, NULL};
}

static bool tells_much(const struct teller *teller, const struct ids *ids, uint32_t id) {
    return (teller->verdict != NULL && subject_has(teller->verdict, id)) ||
           (ids->unlike != NULL && !fact_has_id(teller->recording, ids->unlike, id));
}

static void append_ids(struct teller *teller, const struct ids *ids) {
    struct buffer *texts = &teller->lines.texts;
    uint32_t most = ids->count <= IDS_TOLD_MAX ? ids->count : IDS_TOLD_MAX - 1, told = 0;
    for (int much = 1; much >= 0; much--) {
        for (uint32_t i = 0; i < ids->count && told < most; i++) {
            if (ids->count > IDS_TOLD_MAX && tells_much(teller, ids, ids->ids[i]) != (much == 1))
                continue;
            text_append(texts, told++ == 0 ? "" : " and ");
            append_id(teller, ids->ids[i]);
        }
    }
    if (ids->count > told)
        append_format(texts, " and %u more", ids->count - told);
    if (ids->count == 0)
        text_append(texts, "nothing");
}

static void append_clocks(struct teller *teller, const struct ids *ids) {
    for (uint32_t i = 0, told = 0; i < ids->count && told < IDS_TOLD_MAX; i++) {
        const char *clock = id_map_get(&teller->recording->clocks, ids->ids[i]);
        if (clock == NULL || (ids->count > IDS_TOLD_MAX && !tells_much(teller, ids, ids->ids[i])))
            continue;
        append_format(&teller->lines.texts, "%s#%u %s", told++ == 0 ? "; clocks: " : ", ",
                      ids->ids[i], clock);
    }
}

static void append_key(struct teller *teller, uint32_t key) {
    history_key_text(teller->recording->history, key, &teller->lines.texts);
}

static double milliseconds(const struct fact *fact) {
    return (double)(fact->until - fact->at) / 1e6;
}

static void begin_line(struct teller *teller, uint64_t at, const struct fact *fact) {
    story_lines_begin(&teller->lines, at);
    append_format(&teller->lines.texts, "[%12.6f] ", (double)at / 1e9);
    append_host(teller, fact->host);
    text_append(&teller->lines.texts, " > ");
}

static void end_line(struct teller *teller, uint64_t at, const struct fact *fact) {
    const char *turn = teller->points == NULL ? NULL : turning_points_at(teller->points, fact);
    char wait[80];
    if (fact->program != NULL)
        turn = fact->turn;
    if (teller->path != NULL && teller->path->waits_after == fact) {
        (void)snprintf(wait, sizeof wait, "the longest wait follows: %.1f ms",
                       (double)teller->path->longest_wait / 1e6);
        turn = wait;
    }
    enum line_weight weight = story_is_about_verdict(teller, fact) ? LINE_NAMES : LINE_BESIDE;
    if (fact->kind == FACT_FAULT)
        weight = LINE_FAULT;
    if (fact == teller->judged)
        weight = LINE_TURNS;
    if (turn != NULL)
        append_format(&teller->lines.texts, "     <== %s", turn);
    text_append(&teller->lines.texts, "\n");
    story_lines_end(&teller->lines, turn != NULL ? LINE_TURNS : weight);
    if (at < teller->options->from || at > teller->options->until)
        story_lines_forget(&teller->lines);
}

/* --- one fact --------------------------------------------------------------------------------- */

static void tell_write_end(struct teller *teller, const struct fact *fact, uint32_t id) {
    const struct write_record *write = &teller->recording->history->writes[id];
    begin_line(teller, fact->until, fact);
    append_id(teller, id);
    switch ((enum write_outcome)write->outcome) {
    case WRITE_ACKNOWLEDGED:
        append_format(&teller->lines.texts, " is acknowledged after %.1f ms", milliseconds(fact));
        break;
    case WRITE_IN_DOUBT:
        append_format(&teller->lines.texts, " is in doubt after %.1f ms", milliseconds(fact));
        break;
    case WRITE_NOT_WRITTEN:
        text_append(&teller->lines.texts,
                    write->is_declined ? " changes nothing" : " is refused: nothing was written");
        break;
    case WRITE_UNDER_WAY:
        break;
    }
    if (fact->text != NULL)
        append_format(&teller->lines.texts, "; the reply: %s", fact->text);
    end_line(teller, fact->until, fact);
}

static void tell_write(struct teller *teller, const struct fact *fact) {
    const struct history *history = teller->recording->history;
    uint32_t id = teller->recording->ids[fact->ids_from];
    const struct write_record *write = &history->writes[id];
    begin_line(teller, fact->at, fact);
    bool has_value = action_is(write->action, ACTION_VALUE);
    text_append(&teller->lines.texts, write->deletes ? "deletes "
                                      : has_value    ? "sets "
                                                     : "updates ");
    append_key(teller, fact->key);
    append_format(&teller->lines.texts, has_value ? " to #%u at " : " (#%u) at ", id);
    append_host(teller, fact->other);
    if (write->action >= ACTION_FIRST_OF_TYPES || write->ttl != 0)
        text_append(&teller->lines.texts, " by ");
    history_append_terms(history, id, &teller->lines.texts);
    if (write->seen_count > 0) {
        text_append(&teller->lines.texts, ", having seen ");
        append_ids(teller,
                   &(struct ids){history->seen + write->seen_from, write->seen_count, NULL});
    } else if (teller->tells_bases && write->blind && write->builds_on != 0) {
        append_format(&teller->lines.texts, ", having last seen #%u", write->builds_on);
    }
    end_line(teller, fact->at, fact);
    if (fact->until != NOT_YET)
        tell_write_end(teller, fact, id);
}

/* A read is judged by what was acknowledged before it began. */
static void tell_read_begin(struct teller *teller, const struct fact *fact) {
    begin_line(teller, fact->at, fact);
    text_append(&teller->lines.texts, "begins to read ");
    append_key(teller, fact->key);
    text_append(&teller->lines.texts, " at ");
    append_host(teller, fact->other);
    text_append(&teller->lines.texts, "\n");
    story_lines_end(&teller->lines, LINE_TURNS);
}

static void tell_read(struct teller *teller, const struct fact *fact) {
    struct ids ids = ids_of(teller, fact);
    if (fact == teller->judged && fact->at < fact->until)
        tell_read_begin(teller, fact);
    begin_line(teller, fact->until, fact);
    /* The history has a connection that could not be made as a read that took no time. */
    if (fact->has_failed && fact->at == fact->until) {
        text_append(&teller->lines.texts, "tries ");
        append_host(teller, fact->other);
        append_format(&teller->lines.texts, ": %s", fact->text != NULL ? fact->text : "in vain");
        end_line(teller, fact->until, fact);
        return;
    }
    text_append(&teller->lines.texts, "reads ");
    append_key(teller, fact->key);
    text_append(&teller->lines.texts, " at ");
    append_host(teller, fact->other);
    text_append(&teller->lines.texts, ": ");
    if (fact->text == NULL || ids.count > 0)
        append_ids(teller, &ids);
    if (fact->text != NULL)
        append_format(&teller->lines.texts, "%s%s", ids.count > 0 ? " plus " : "", fact->text);
    append_format(&teller->lines.texts, ", asked %.1f ms before", milliseconds(fact));
    if (ids.count > 1)
        append_clocks(teller, &ids);
    end_line(teller, fact->until, fact);
}

static bool holds_the_same(const struct recording *recording, const struct fact *left,
                           const struct fact *right) {
    return left->id_count == right->id_count &&
           memcmp(recording->ids + left->ids_from, recording->ids + right->ids_from,
                  left->id_count * sizeof *recording->ids) == 0;
}

static void tell_holding(struct teller *teller, const struct fact *fact) {
    const struct fact *before = teller->holds[fact->host];
    bool is_found = story_is_found(teller, fact);
    /* A counter that an increment has founded has no id: notes tell of it. */
    bool is_counter = before == NULL && fact->id_count == 0 &&
                      teller->recording->history->keys[fact->key].last_update != 0;
    if (is_counter || (before != NULL && holds_the_same(teller->recording, before, fact)))
        return;
    struct ids now = ids_of(teller, fact);
    begin_line(teller, fact->at, fact);
    if (fact->text != NULL && fact->text[0] != 0)
        append_format(&teller->lines.texts, "%s and ", fact->text);
    text_append(&teller->lines.texts, is_found ? "has " : "holds ");
    now.unlike = before;
    append_ids(teller, &now);
    if (before != NULL) {
        struct ids then = ids_of(teller, before);
        text_append(&teller->lines.texts, is_found ? ", and had before it ended " : ", before it ");
        then.unlike = fact;
        append_ids(teller, &then);
    }
    if (now.count > 1 || (before != NULL && before->id_count > 1))
        append_clocks(teller, &now);
    end_line(teller, fact->at, fact);
}

static void tell_hint(struct teller *teller, const struct fact *fact) {
    struct ids ids = ids_of(teller, fact);
    begin_line(teller, fact->at, fact);
    if (fact->id_count > 0) {
        text_append(&teller->lines.texts, "keeps ");
        append_ids(teller, &ids);
        text_append(&teller->lines.texts, " as a hint");
    } else {
        /* No id names a counter that an increment has founded. */
        text_append(&teller->lines.texts, fact->is_stored ? "keeps a hint" : "drops its hint");
    }
    text_append(&teller->lines.texts, " for ");
    append_host(teller, fact->other);
    end_line(teller, fact->at, fact);
}

/* Of what a node tells another again and again, the first and the last time tell enough. */
static void note_repetition(struct teller *teller, const struct fact *fact) {
    size_t nodes = teller->recording->scenario->cluster.node_count;
    CHECK(fact->host < nodes && fact->other < nodes);
    struct saying *last = &teller->said[fact->host * nodes + fact->other];
    bool is_repeated = last->fact != NULL && strcmp(last->fact->text, fact->text) == 0 &&
                       holds_the_same(teller->recording, last->fact, fact);
    if (is_repeated && last->is_repeated)
        teller->lines.lines[last->line].weight = LINE_REPEATED;
    *last = (struct saying){fact, teller->lines.count - 1, is_repeated};
}

static void tell_message(struct teller *teller, const struct fact *fact) {
    struct ids ids = ids_of(teller, fact);
    begin_line(teller, fact->at, fact);
    text_append(&teller->lines.texts, "sends ");
    append_host(teller, fact->other);
    text_append(&teller->lines.texts, " \"");
    fact_append_message(fact, &teller->lines.texts);
    text_append(&teller->lines.texts, "\"");
    if (fact->key != KEY_NONE && teller->options->key == KEY_NONE) {
        text_append(&teller->lines.texts, " about ");
        append_key(teller, fact->key);
    }
    if (fact->id_count > 0) {
        text_append(&teller->lines.texts, fact->has_failed ? " to " : " with ");
        append_ids(teller, &ids);
    }
    if (fact->until == NOT_YET)
        text_append(&teller->lines.texts, ", which never arrives");
    else
        append_format(&teller->lines.texts, ", there after %.1f ms", milliseconds(fact));
    end_line(teller, fact->at, fact);
    if (teller->verdict != NULL && fact->at <= teller->options->until)
        note_repetition(teller, fact);
}

static void tell_text(struct teller *teller, const struct fact *fact, const char *words) {
    begin_line(teller, fact->at, fact);
    text_append(&teller->lines.texts, words);
    text_append(&teller->lines.texts, words[0] != 0 && fact->text[0] != 0 ? ": " : "");
    text_append(&teller->lines.texts, fact->text);
    end_line(teller, fact->at, fact);
}

static void tell(struct teller *teller, const struct fact *fact) {
    switch (fact->kind) {
    case FACT_READ:
        tell_read(teller, fact);
        break;
    case FACT_WRITE:
        if (teller->path != NULL) /* it has the command itself */
            tell_write_end(teller, fact, teller->recording->ids[fact->ids_from]);
        else
            tell_write(teller, fact);
        break;
    case FACT_HOLDS:
        tell_holding(teller, fact);
        break;
    case FACT_HINT:
        tell_hint(teller, fact);
        break;
    case FACT_MESSAGE:
    case FACT_TALK:
        tell_message(teller, fact);
        break;
    case FACT_FAULT:
    case FACT_NOTE:
        tell_text(teller, fact, "");
        break;
    case FACT_UP:
        tell_text(teller, fact, "starts");
        break;
    case FACT_DOWN:
        tell_text(teller, fact, "has ended");
        break;
    case FACT_KINDS:
        break;
    }
}

/* --- the whole -------------------------------------------------------------------------------- */

/* What is known of a node after the fact. */
static void learn(struct teller *teller, const struct fact *fact) {
    if (fact->host >= teller->recording->scenario->cluster.node_count)
        return;
    const struct fact *held = teller->holds[fact->host];
    if (fact->kind == FACT_UP) {
        teller->started[fact->host] = fact;
        teller->has_lost[fact->host] = held != NULL && held->id_count > 0;
    } else if (fact->kind == FACT_HOLDS && fact->key == teller->options->key) {
        if (held != NULL && holds_the_same(teller->recording, held, fact))
            teller->has_lost[fact->host] = false;
        teller->holds[fact->host] = fact;
    } else if (fact->kind == FACT_NOTE && strcmp(fact->text, "serves") == 0) {
        teller->has_lost[fact->host] = false;
    }
}

static bool is_told(struct teller *teller, uint32_t place) {
    const struct fact *fact = &teller->recording->facts[place];
    if (teller->path != NULL)
        return teller->path->has[place];
    if (fact->kind == FACT_HINT && teller->points != NULL &&
        turning_points_at(teller->points, fact) != NULL)
        return true; /* a hint that is dropped names no write, and may have been its last copy */
    return (fact->claim == CLAIM_NONE || claim_choice_takes(&teller->claims, fact)) &&
           story_tells(teller, fact);
}

static void gather_lines(struct teller *teller) {
    const struct recording *recording = teller->recording;
    size_t nodes = recording->scenario->cluster.node_count;
    teller->said = memory_allocate_zeroed(nodes * nodes, sizeof *teller->said);
    teller->partition = recording_partition(recording, teller->options->key);
    if (teller->verdict != NULL)
        teller->partition = teller->verdict->partition;
    claim_choice_init(&teller->claims, recording, teller->options->key, teller->options->subject);
    for (uint32_t i = 0; i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if (is_told(teller, i))
            tell(teller, fact);
        learn(teller, fact);
    }
    memory_release(teller->said);
    story_lines_sort(&teller->lines);
}

void story_append(const struct recording *recording, const struct story_options *options,
                  struct buffer *to) {
    struct teller teller = {.recording = recording, .options = options};
    gather_lines(&teller);
    story_lines_append(&teller.lines, teller.lines.count, to);
    story_lines_deinit(&teller.lines);
}

static void append_request(const struct recording *recording, const struct missed_request *missed,
                           struct buffer *to) {
    struct request_path path = request_path_of(recording, missed->followed);
    struct story_options options = {.key = path.key, .node = HOST_NONE, .until = NOT_YET};
    struct teller teller = {.recording = recording, .options = &options, .path = &path};
    story_add_requests(recording, missed, &teller.lines);
    gather_lines(&teller);
    story_lines_append(&teller.lines, FAILURE_LINES_MAX, to);
    story_lines_deinit(&teller.lines);
    request_path_deinit(&path);
}

/* Before the first fault, nodes only tell of the cluster's start. */
static uint64_t first_fault_at(const struct recording *recording) {
    for (uint32_t i = 0; i < recording->count; i++) {
        if (recording->facts[i].kind == FACT_FAULT)
            return recording->facts[i].at;
    }
    return FORMING_NANOSECONDS_MAX;
}

static void tell_counted(struct teller *teller) {
    const struct subject *subject = teller->verdict;
    if (subject->counted->figure == FIGURE_COUNT)
        return;
    begin_line(teller, subject->until, &(struct fact){.host = HOST_NONE});
    if (subject->counted->finding != NULL)
        text_append(&teller->lines.texts, "counts that read");
    else
        append_format(&teller->lines.texts, "counts #%u", subject->counted->write);
    append_format(&teller->lines.texts, " in %s\n", figure_name(subject->counted->figure));
    story_lines_end(&teller->lines, LINE_TURNS);
}

static void tell_cause(struct teller *teller, const struct harms *harms) {
    begin_line(teller, teller->verdict->until, &(struct fact){.host = HOST_NONE});
    text_append(&teller->lines.texts, "the cause: ");
    size_t size = teller->lines.texts.size;
    harms_append_cause(harms, teller->verdict->harm, &teller->lines.texts);
    if (teller->lines.texts.size == size) {
        story_lines_forget(&teller->lines);
        return;
    }
    text_append(&teller->lines.texts, "\n");
    story_lines_end(&teller->lines, LINE_TURNS);
}

/* The oracles judge a reply at the moment at which it arrives. */
static const struct fact *find_judged(const struct recording *recording,
                                      const struct subject *subject) {
    for (uint32_t i = 0; subject->counted == NULL && i < recording->count; i++) {
        const struct fact *fact = &recording->facts[i];
        if ((fact->kind == FACT_READ || fact->kind == FACT_WRITE) && fact->key == subject->key &&
            fact->until == subject->until)
            return fact;
    }
    return NULL;
}

static void append_subject(const struct recording *recording, struct subject subject,
                           const struct harms *harms, struct buffer *to) {
    struct story_options options = {.key = subject.key, .node = HOST_NONE, .until = subject.until};
    struct turning_points *points = turning_points_find(recording, &subject);
    struct subject told = subject;
    turning_points_add_culprits(points, &told);
    subject_add_contexts(&told, recording->history);
    uint32_t discarded = subject_discarded_write(&subject, recording);
    if (discarded != 0)
        subject_add_successors(&told, recording, discarded);
    options.subject = &told;
    struct teller teller = {.recording = recording,
                            .options = &options,
                            .points = points,
                            .verdict = &subject,
                            .judged = find_judged(recording, &subject),
                            .tells_bases = discarded != 0};
    for (uint32_t i = 0; i < recording->count; i++) {
        if (subject_counts_read(&subject, &recording->facts[i]))
            teller.counted_read = &recording->facts[i];
    }
    if (recording_misses_bound(recording) && told.id_count == 0)
        told.since = first_fault_at(recording);
    gather_lines(&teller);
    if (subject.counted != NULL)
        tell_counted(&teller);
    if (subject.harm != NULL)
        tell_cause(&teller, harms);
    story_lines_append(&teller.lines, FAILURE_LINES_MAX, to);
    story_lines_deinit(&teller.lines);
    turning_points_free(points);
}

void story_append_failure(const struct recording *recording, struct buffer *to) {
    if (program_story_append_failure(recording, to))
        return;
    struct missed_request missed = missed_request_of(recording);
    if (missed.followed != NULL) {
        append_request(recording, &missed, to);
        return;
    }
    struct harms harms = harms_of(recording->history);
    append_subject(recording, subject_of(recording), &harms, to);
    harms_deinit(&harms);
}

void story_append_harm(const struct recording *recording, const struct harms *harms, uint32_t index,
                       struct buffer *to) {
    append_subject(recording, subject_of_witness(recording, &harms->all.items[index]), harms, to);
}
