#include "harness/run/caveats.h"

#include "server/text/quoting.h"

#include <inttypes.h>

/* These are told only when they happened, in this order. */
static const struct {
    enum figure figure;
    const char *one, *many, *what;
} RARE[] = {
    {FIGURE_REQUESTS_ON_DEAD_CONNECTIONS, "request", "requests",
     "went into a connection that had died in a power loss"},
    {FIGURE_DELETES_LOST_EXCUSED, "acknowledged delete", "acknowledged deletes",
     "lost (faults destroyed the copies)"},
    {FIGURE_STALE_READS, "read", "reads", "stale"},
    {FIGURE_STALE_READS_EXCUSED, "stale read", "stale reads",
     "excused (disks had lost too many copies of the write)"},
    {FIGURE_SEARCHES_GIVEN_UP, "search", "searches",
     "of the oracles gave up, so a stale read may have been missed"},
    {FIGURE_CART_ITEMS_MISSING, "item", "items", "missing from carts"},
    {FIGURE_RATE_LIMIT_OVERSHOOT_MAX, "request", "requests", "beyond a rate limit in one window"},
    {FIGURE_LOCKS_HELD_TWICE, "lock", "locks", "granted while another client held it"},
    {FIGURE_SESSIONS_ENDED_EARLY, "session", "sessions", "ended early"},
    {FIGURE_WRITES_RESENT, "write", "writes", "sent again while in doubt"},
    {FIGURE_INCREMENTS_RESENT, "increment", "increments",
     "retried while in doubt, which can count twice"},
    {FIGURE_FAULTS_WITHOUT_EFFECT, "fault", "faults", "did nothing"},
};
enum { RARE_COUNT = sizeof RARE / sizeof RARE[0] };

uint64_t caveats_failed_requests(const uint64_t figures[FIGURE_COUNT]) {
    return figures[FIGURE_READS_FAILED] + figures[FIGURE_WRITES_REFUSED] +
           figures[FIGURE_WRITES_IN_DOUBT];
}

/* Random gaps make any client a little late now and then. */
bool caveats_miss_rate(const uint64_t figures[FIGURE_COUNT]) {
    enum { RATE_REACHED_PERMILLE = 990 };
    return figures[FIGURE_REQUESTS_DUE] > 0 &&
           figures[FIGURE_RATE_REACHED_PERMILLE] < RATE_REACHED_PERMILLE;
}

void caveats_append_rate_advice(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    append_format(to,
                  ". They sent only %g%% of their requests, because they were waiting for "
                  "replies. %s\n",
                  (double)figures[FIGURE_RATE_REACHED_PERMILLE] / 10,
                  caveats_name_overload(figures) ? "The overload explains that."
                  : figures[FIGURE_FAULTS] > 0
                      ? "Unless the faults explain that, give them a higher `in_flight`."
                      : "Give them a higher `in_flight`.");
}

bool caveats_name_overload(const uint64_t figures[FIGURE_COUNT]) {
    bool any = false;
    for (enum resource resource = 0; resource < RESOURCES; resource++)
        any |= figures[RESOURCE_FIGURES[resource].saturated] > 0;
    return any;
}

void caveats_append_overload(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    const char *joint = "";
    for (enum resource resource = 0; resource < RESOURCES; resource++) {
        uint64_t lasted = figures[RESOURCE_FIGURES[resource].saturated];
        if (lasted == 0)
            continue;
        /* It may be a host's interface, or a line that whole data centres share. */
        bool is_link = resource == RESOURCE_NETWORK;
        append_format(to, "%sa %s%s%s was saturated for %" PRIu64 " ms", joint,
                      is_link ? "" : "host's ", RESOURCE_FIGURES[resource].name,
                      is_link ? " link" : "", lasted);
        joint = ", ";
    }
}

bool caveats_find_nothing(const uint64_t figures[FIGURE_COUNT]) {
    enum { READS_MIN = 100 };
    return figures[FIGURE_READS] >= READS_MIN &&
           2 * figures[FIGURE_READS_EMPTY] > figures[FIGURE_READS];
}

bool caveats_exist(const uint64_t figures[FIGURE_COUNT]) {
    bool exist = figures[FIGURE_WRITES_LOST] > 0 || caveats_failed_requests(figures) > 0;
    for (uint32_t i = 0; i < RARE_COUNT; i++)
        exist |= figures[RARE[i].figure] > 0;
    return exist || caveats_find_nothing(figures) || caveats_name_overload(figures) ||
           caveats_miss_rate(figures) || figures[FIGURE_REQUESTS_UNANSWERED] > 0;
}

/* It names the cause and calls no loss excused, because a scenario may forbid all of them. */
static void append_losses(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    uint64_t lost = figures[FIGURE_WRITES_LOST], excused = figures[FIGURE_WRITES_LOST_EXCUSED];
    uint64_t unsynced = figures[FIGURE_WRITES_LOST_UNSYNCED];
    const struct {
        uint64_t count;
        const char *why;
    } parts[] = {{lost - excused, "NOT explained by a fault"},
                 {excused - unsynced, "faults destroyed the disks that held them"},
                 {unsynced, "the power failed before they were synced"}};
    const char *joint = " (";
    append_format(to, "%" PRIu64 " of %" PRIu64 " acknowledged writes lost", lost,
                  figures[FIGURE_WRITES] + figures[FIGURE_KEYS_STORED]);
    for (size_t i = 0; i < sizeof parts / sizeof parts[0]; i++) {
        if (parts[i].count == 0)
            continue;
        append_format(to, "%s", joint);
        if (parts[i].count < lost)
            append_format(to, "%" PRIu64 ": ", parts[i].count);
        append_format(to, "%s", parts[i].why);
        joint = ", ";
    }
    if (lost > 0)
        append_format(to, ")");
}

/* The share is rounded up, so that no failure reads as 0.0%. */
static void append_failures(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    uint64_t failed = caveats_failed_requests(figures), all = figures[FIGURE_OPERATIONS];
    uint64_t permille = all == 0 ? 0 : (failed * 1000 + all - 1) / all;
    append_format(to, "%" PRIu64 " of %" PRIu64 " requests failed (%" PRIu64 ".%" PRIu64 "%%)",
                  failed, all, permille / 10, permille % 10);
}

/* What the application saw, where that is not what the attempts say. */
static void append_application(const uint64_t figures[FIGURE_COUNT], struct buffer *to) {
    uint64_t due = figures[FIGURE_REQUESTS_DUE], unanswered = figures[FIGURE_REQUESTS_UNANSWERED];
    uint64_t reached = figures[FIGURE_RATE_REACHED_PERMILLE];
    if (due > 0 && unanswered != caveats_failed_requests(figures))
        append_format(to,
                      "; after retries %" PRIu64 " of %" PRIu64
                      " that were due had no answer, longest outage %" PRIu64 " ms",
                      unanswered, due, figures[FIGURE_OUTAGE_MILLISECONDS_MAX]);
    if (caveats_miss_rate(figures))
        append_format(to, "; rate not reached: %" PRIu64 ".%" PRIu64 "%% sent (raise in_flight)",
                      reached / 10, reached % 10);
}

void caveats_append(const uint64_t figures[FIGURE_COUNT], const char *fault, struct buffer *to) {
    /* The writes of programs are not followed. */
    if (figures[FIGURE_WRITES] > 0 || figures[FIGURE_PROGRAM_COMMANDS] == 0) {
        append_losses(figures, to);
        append_format(to, "; ");
    }
    append_failures(figures, to);
    append_application(figures, to);
    if (caveats_name_overload(figures))
        append_format(to, "; overload: ");
    caveats_append_overload(figures, to);
    if (caveats_find_nothing(figures))
        append_format(to, "; %" PRIu64 " of %" PRIu64 " reads found no value (see `stored`)",
                      figures[FIGURE_READS_EMPTY], figures[FIGURE_READS]);
    for (uint32_t i = 0; i < RARE_COUNT; i++) {
        uint64_t count = figures[RARE[i].figure];
        if (count > 0)
            append_format(to, "; %" PRIu64 " %s %s", count, count == 1 ? RARE[i].one : RARE[i].many,
                          RARE[i].what);
    }
    if (fault[0] != 0)
        append_format(to, " (%s)", fault);
}
