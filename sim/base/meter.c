#include "sim/base/meter.h"

#include "engine/base/check.h"

enum { SATURATED_NANOSECONDS = 100000000, SATURATED_PIECES = 100 };

struct instant meter_add(struct meter *meter, struct instant arrives, struct duration takes) {
    if (instant_before(meter->until, arrives)) {
        meter->since = meter->until = arrives;
        meter->pieces = 0;
    }
    meter->until = instant_after(meter->until, takes);
    meter->pieces++;
    meter->worked.nanoseconds += takes.nanoseconds;
    return meter->until;
}

void meter_cover(struct meter *meter, struct instant from, struct instant until) {
    CHECK(!instant_before(until, from));
    struct instant begins = instant_before(from, meter->until) ? meter->until : from;
    if (instant_before(begins, until))
        (void)meter_add(meter, begins, duration_between(begins, until));
}

bool meter_is_saturated(const struct meter *meter) {
    uint64_t lasted = duration_between(meter->since, meter->until).nanoseconds;
    return (meter->pieces >= SATURATED_PIECES && lasted >= SATURATED_NANOSECONDS) ||
           (meter->pieces >= SATURATED_PIECES / 10 && lasted / 2 >= SATURATED_NANOSECONDS);
}

/* Work is counted when it arrives, so some of it may lie ahead. */
struct duration meter_worked(const struct meter *meter, struct instant now) {
    uint64_t all = meter->worked.nanoseconds;
    uint64_t ahead =
        instant_before(now, meter->until) ? duration_between(now, meter->until).nanoseconds : 0;
    return (struct duration){all > ahead ? all - ahead : 0};
}

void meter_restart(struct meter *meter, struct instant now) {
    meter->worked.nanoseconds -= meter_worked(meter, now).nanoseconds;
}
