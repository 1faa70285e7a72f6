#include "harness/programs/tracer/simulator_line.h"

#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <unistd.h>

void simulator_tell(struct time_request request, int descriptor) {
    struct passed_descriptor passed = passed_descriptor_of(descriptor);
    struct msghdr message = {.msg_iov = &(struct iovec){&request, sizeof request},
                             .msg_iovlen = 1,
                             .msg_control = &passed,
                             .msg_controllen = descriptor < 0 ? 0 : sizeof passed};
    if (TEMP_FAILURE_RETRY(sendmsg(TIME_DESCRIPTOR, &message, MSG_NOSIGNAL)) < 0)
        _exit(EXIT_FAILURE);
}

struct time_answer simulator_wait(uint64_t until) {
    struct time_answer answer;
    simulator_tell((struct time_request){.kind = TIME_WAITS, .number = until}, -1);
    if (TEMP_FAILURE_RETRY(recv(TIME_DESCRIPTOR, &answer, sizeof answer, 0)) != sizeof answer)
        _exit(EXIT_FAILURE);
    return answer;
}

[[noreturn]] void simulator_refuse(const char *format, ...) {
    struct time_request request = {.kind = TIME_REFUSES};
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(request.text, sizeof request.text, format, arguments);
    va_end(arguments);
    simulator_tell(request, -1);
    _exit(EXIT_FAILURE);
}
