#include "harness/replay/node_replay.h"

#include "engine/node/node.h"
#include "harness/base/breakdown.h"
#include "harness/base/exit_code.h"
#include "server/recording/recording_reader.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <inttypes.h>

struct replay {
    struct recording_reader reader;
    struct node *node;
    struct mark_log marks;
    struct effects effects;
    struct node_story *story;
    struct told_step step;
    struct instant started;
    struct buffer text, problem;
};

enum ending { GOES_ON, ENDED, STOPPED, ENDED_IN_STEP, DIFFERS };

__attribute__((noinline)) void replay_chosen_step(void) {
    __asm__ volatile(""); /* so that the call stays */
}

static void print_text(struct replay *replay) {
    if (replay->text.size > 0)
        (void)fwrite(replay->text.data, 1, replay->text.size, stdout);
    buffer_clear(&replay->text);
}

static void print_result(const struct replay *replay, const char *verdict, const char *what) {
    printf("%s  step %" PRIu64 " at %.6f s: %s\n", verdict, replay->step.number,
           (double)replay->step.at.nanoseconds / 1e9, what);
    (void)fflush(stdout);
}

static void tell_breakdown(void *context, bool engine_checked) {
    print_result(context, "FAIL",
                 engine_checked ? "the engine broke a check of its own"
                                : "the program itself failed");
}

static enum ending take_step(struct replay *replay, const struct replay_end *end) {
    struct event event;
    uint32_t hash;
    if (!recording_reader_next_event(&replay->reader, &event, &replay->problem))
        return ENDED;
    if (replay->step.number == 0)
        replay->started = event.now;
    struct duration at = duration_between(replay->started, event.now);
    if (at.nanoseconds > end->at.nanoseconds)
        return STOPPED;
    replay->step = (struct told_step){replay->step.number + 1, at};
    node_story_tell_event(replay->story, replay->step, &event, &replay->text);
    print_text(replay);
    if (replay->step.number == end->step)
        replay_chosen_step();
    mark_log_clear(&replay->marks);
    node_step(replay->node, &event, &replay->effects);
    node_story_tell_effects(replay->story, replay->step, &replay->marks, &replay->effects,
                            &replay->text);
    print_text(replay);
    uint32_t own = (uint32_t)recording_hash_effects(&replay->effects);
    if (!recording_reader_next_effects(&replay->reader, &hash, &replay->problem))
        return ENDED_IN_STEP;
    return own != hash ? DIFFERS : replay->step.number == end->step ? STOPPED : GOES_ON;
}

static int take_steps(struct replay *replay, const struct replay_end *end) {
    static const char *const SENTENCES[] = {
        [ENDED] = "the recording ends here, and every step did what it did then",
        [STOPPED] = "stopped as asked; every step did what it did then",
        [ENDED_IN_STEP] = "the recording ends within this step, which does not fail here",
        [DIFFERS] = "this step does something else than it did then"};
    enum ending ending = GOES_ON;
    breakdown_listen(tell_breakdown, replay);
    while (ending == GOES_ON)
        ending = take_step(replay, end);
    breakdown_listen(NULL, NULL);
    if (replay->problem.size > 0) {
        append_format(&replay->problem, ", after step %" PRIu64, replay->step.number);
        return EXIT_USAGE;
    }
    print_result(replay,
                 ending == DIFFERS   ? "FAIL"
                 : ending == STOPPED ? "cut "
                                     : "pass",
                 SENTENCES[ending]);
    return ending == DIFFERS ? EXIT_PROPERTY_FAILED : EXIT_PASSED;
}

int node_replay(const char *path, const struct replay_end *end, struct node_story *story) {
    struct replay replay = {.reader = {.file = fopen(path, "rb")}, .story = story};
    struct node_config config;
    int code = EXIT_USAGE;
    if (replay.reader.file == NULL) {
        append_format(&replay.problem, "%s", strerror(errno));
    } else if (recording_reader_begin(&replay.reader, &config, &replay.problem)) {
        replay.node = node_create(&config);
        if (story->has_details)
            node_lend_marks(replay.node, &replay.marks);
        code = take_steps(&replay, end);
        node_destroy(replay.node);
    }
    (void)fflush(stdout);
    if (replay.problem.size > 0)
        (void)fprintf(stderr, "dunlin-sim replay: %s: %.*s\n", path, (int)replay.problem.size,
                      (const char *)replay.problem.data);
    if (replay.reader.file != NULL)
        (void)fclose(replay.reader.file);
    recording_reader_deinit(&replay.reader);
    mark_log_deinit(&replay.marks);
    effects_deinit(&replay.effects);
    buffer_deinit(&replay.text);
    buffer_deinit(&replay.problem);
    return code;
}
