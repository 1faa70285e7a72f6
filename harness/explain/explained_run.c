#include "harness/explain/explained_run.h"

#include "harness/run/run_internal.h"
#include "harness/scenario/scenario_programs.h"

void explained_run_begin(struct explained_run *explained, const struct scenario *scenario,
                         uint64_t seed) {
    CHECK(!scenario_has_programs(scenario));
    explained_run_begin_with(explained, scenario, &(struct program_recording){.seed = seed});
}

void explained_run_begin_with(struct explained_run *explained, const struct scenario *scenario,
                              struct program_recording *recording) {
    struct program_options played = {.recording = recording};
    struct run_setup setup = {.programs = &played, .tells_entries = true, .keeps_log = true};
    *explained = (struct explained_run){0};
    explained->run = run_create_with(scenario, recording->seed, &setup);
    explained->recorder = recorder_attach(explained->run);
    explained->recording.scenario = scenario;
    explained->recording.history = explained->run->history;
}

void explained_run_execute(struct explained_run *explained, struct instant until) {
    struct run_result result;
    run_execute(explained->run, until, &result);
    recorder_finish(explained->recorder, &result, &explained->recording);
}

void explained_run_stop(struct explained_run *explained) {
    const struct world *world = run_world(explained->run);
    struct run_result result = {.status = RUN_CUT_SHORT,
                                .events = world_event_count(world),
                                .ended = world_now(world),
                                .violation.at.nanoseconds = world_now(world).nanoseconds};
    recorder_tell_step(explained->recorder);
    recorder_finish(explained->recorder, &result, &explained->recording);
}

void explained_run_end(struct explained_run *explained) {
    recording_deinit(&explained->recording);
    recorder_destroy(explained->recorder);
    run_destroy(explained->run);
}
