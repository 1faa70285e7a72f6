#include "harness/programs/program_output.h"

#include "server/text/quoting.h"

#include <inttypes.h>
#include <unistd.h>

enum { HEAD_BYTES = 256 << 10, TAIL_BYTES = 32 << 10, LINE_BYTES = 1000, PIPE_BYTES = 64 << 10 };

static void write_lines(struct program_output *output, struct program_recording *recording,
                        bool is_last) {
    struct reader left = reader_of(buffer_bytes(&output->unwritten));
    while (left.left > 0) {
        size_t size = left.left < LINE_BYTES ? left.left : LINE_BYTES;
        const uint8_t *end = memchr(left.data, '\n', size);
        if (end == NULL && size < LINE_BYTES && !is_last)
            break;
        program_recording_add(recording, RECORDED_OUTPUT, 0,
                              reader_take(&left, end ? (size_t)(end - left.data) : size));
        (void)reader_take(&left, end != NULL);
    }
    output->written += output->unwritten.size - left.left;
    buffer_consume(&output->unwritten, output->unwritten.size - left.left);
}

void program_output_read(struct program_output *output, struct program_recording *recording) {
    struct buffer *unwritten = &output->unwritten;
    if (output->pipe < 0)
        return;
    ssize_t size = read(output->pipe, buffer_reserve(unwritten, PIPE_BYTES), PIPE_BYTES);
    if (size == 0) {
        close(output->pipe);
        output->pipe = -1;
    }
    unwritten->size += size > 0 ? (size_t)size : 0;
    if (output->written < (output->has_results ? RESULTS_OUTPUT_MEBIBYTES << 20 : HEAD_BYTES)) {
        write_lines(output, recording, false);
    } else if (unwritten->size > TAIL_BYTES) {
        output->skipped += unwritten->size - TAIL_BYTES;
        buffer_consume(unwritten, unwritten->size - TAIL_BYTES);
    }
}

void program_output_end(struct program_output *output, struct program_recording *recording) {
    struct buffer gap = {0};
    program_output_read(output, recording);
    append_format(&gap, "... %" PRIu64 " bytes of output are left out ...", output->skipped);
    if (output->skipped > 0)
        program_recording_add(recording, RECORDED_OUTPUT, 0, buffer_bytes(&gap));
    write_lines(output, recording, true);
    if (output->pipe >= 0)
        close(output->pipe);
    buffer_deinit(&gap);
    buffer_deinit(&output->unwritten);
    *output = (struct program_output){.pipe = -1};
}
