/* Any commands and scripts, on any bytes as a string or a collection: the runner answers, a
 * refusal changes nothing, and the time that it takes is in proportion to the steps that it counts.
 *
 * The first byte is the key's type, and the first line its value. Each further line is a command,
 * with tabs between its words. One that begins with a space is a script on the key. */
#include "engine/redis/key_runner.h"
#include "server/lua/script_timer.h"

#include <time.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { WORDS_MAX = 16, VALUE_BYTES_MAX = 64 << 10, SCRIPT_STEPS_MAX = 50000, SHARERS = 400 };
/* With the sanitizers, and the fuzzer's own counters, a step takes up to a hundred times longer. */
enum { STEPS_PER_SECOND_MIN = 1000 * 1000, SPARE_STEPS = 250 * 1000 };
enum { ALLOWED = CALL_MAY_READ | CALL_MAY_WRITE | CALL_HAS_COLLECTIONS };

static struct bytes take_until(struct reader *reader, uint8_t end) {
    const uint8_t *found = reader->left == 0 ? NULL : memchr(reader->data, end, reader->left);
    struct bytes taken =
        reader_take(reader, found == NULL ? reader->left : (size_t)(found - reader->data));
    (void)reader_take(reader, found != NULL);
    return taken;
}

static void add_call(struct bytes line, uint8_t allowed, struct buffer *update) {
    struct bytes words[WORDS_MAX] = {bytes_of_text("EVAL"), line, bytes_of_text("1"),
                                     bytes_of_text("k")};
    bool is_script = bytes_start_with(line, bytes_of_text(" "));
    uint32_t count = is_script ? 4 : 0;
    for (struct reader reader = reader_of(line);
         !is_script && reader.left > 0 && count < WORDS_MAX;)
        words[count++] = take_until(&reader, '\t');
    struct buffer call = {0};
    key_runner_encode_call(allowed, SHARERS, (struct words){words, count}, &call);
    struct update_step step = {
        .verb = STEP_CALL, .flags = STEP_MAY_WRITE, .value = buffer_bytes(&call)};
    update_encode_step(&step, update);
    buffer_deinit(&call);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    struct reader input = reader_of(bytes_of(data, size));
    uint8_t choice = reader_u8(&input);
    struct bytes value = take_until(&input, '\n');
    struct update_run run = {
        .state = {.exists = value.size > 0, .type = value.size > 0 ? choice % VALUE_TYPES : 0}};
    key_state_set_value(&run.state, value);
    struct buffer update = {0}, answers = {0};
    update_encode_time((struct wall_time){1000}, &update);
    while (input.left > 0)
        add_call(take_until(&input, '\n'), ALLOWED | (choice & CALL_IN_RESP3), &update);

    struct key_runner runner = {.terms = {.runs_scripts = true,
                                          .value_bytes_max = VALUE_BYTES_MAX,
                                          .script_steps_max = SCRIPT_STEPS_MAX}};
    prng_init(&runner.prng, 1, 1);
    script_timer_enable();
    struct runner_order order = {.update = buffer_bytes(&update), .room = UINT64_MAX};
    clock_t began = clock();
    CHECK(key_runner_run(&runner, &order, &run, &answers) == 0);
    CHECK((uint64_t)(clock() - began) * STEPS_PER_SECOND_MIN / CLOCKS_PER_SEC <=
          SPARE_STEPS + runner.steps);
    CHECK(key_runner_refusal(buffer_bytes(&answers)).size == 0 || !update_run_has_changed(&run));
    key_runner_deinit(&runner);
    buffer_deinit(&update);
    buffer_deinit(&answers);
    return 0;
}
