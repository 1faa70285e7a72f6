#include "server/procedures/backup/retry.h"

#include "server/procedures/core/replies.h"

enum { RETRY_MILLISECONDS = 60000, PAUSE_MILLISECONDS_MAX = 1000 };

static bool is_final(const char *error) {
    static const char *const FINAL[] = {"FULL",   "ERR",     "NOAUTH",     "WRONGPASS",
                                        "NOPERM", "REFUSED", "UNSUPPORTED"};
    for (size_t i = 0; i < sizeof FINAL / sizeof FINAL[0]; i++) {
        if (error_has_code(error, FINAL[i]))
            return true;
    }
    return strstr(error, "data was lost") != NULL; /* Only an operator ends that. */
}

bool retry_after(struct tool *tool, struct retry *retry, const char *error) {
    STEPS() {
        if (retry->pause_milliseconds == 0 && !is_final(error))
            *retry = (struct retry){.since = tool->now, .pause_milliseconds = 5};
        if (is_final(error) || tool->now - retry->since > RETRY_MILLISECONDS)
            return false;
        if (retry->pause_milliseconds < PAUSE_MILLISECONDS_MAX) {
            retry->pause_milliseconds *= 2;
            if (retry->pause_milliseconds >= PAUSE_MILLISECONDS_MAX)
                (void)tool_say(tool, "%s; trying again for up to a minute", error);
        }
        AWAIT(tool_pause(tool, retry->pause_milliseconds));
    }
    return true;
}
