#include "engine/store/work/dead_bytes.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/store/memtable/memtables.h"
#include "engine/store/work/work.h"

enum {
    PROBES_MAX = 512,
    BYTES_PER_PROBE_MIN = 2048,
    SOON_SECONDS = 2,
    LATE_SECONDS = 30,
    PAUSE_PER_DURATION = 50, /* a slow disk spends 2 % of its time on surveys, */
    PAUSE_SECONDS_MAX = 300, /* but one that once hung is not left alone for ever */
    PRESSING_PAUSE_PER_DURATION = 4,
    PAUSE_PER_PROBE = 4,
    SLOW_PROBE_MILLISECONDS = 5,
    MANY_WRITES_ONE_IN = 100, /* of the entries */
};

void dead_bytes_deinit(struct dead_bytes *account, struct store *store) {
    byte_probe_end(&account->probe, store);
    LIST_DEINIT(&account->booked);
    LIST_DEINIT(&account->found);
}

uint64_t dead_bytes_of(const struct dead_bytes *account, struct version *version,
                       enum byte_fate fate) {
    uint64_t bytes = 0;
    for (uint32_t i = 0; i < account->booked.count; i++) {
        const struct dead_finding *finding = &account->booked.items[i];
        if (finding->fate == fate && version_table(version, finding->holder) != NULL)
            bytes += finding->bytes;
    }
    return bytes;
}

uint64_t dead_bytes_total(const struct dead_bytes *account, struct version *version) {
    return dead_bytes_of(account, version, BYTE_HIDDEN) +
           dead_bytes_of(account, version, BYTE_AWAITS_MERGE);
}

static bool is_surveying(const struct dead_bytes *account) {
    return account->probes_done < account->probe_count;
}

bool dead_bytes_has_work(const struct dead_bytes *account) {
    return is_surveying(account) && !account->probe.wait.pending &&
           account->paused_until.nanoseconds == 0;
}

struct instant dead_bytes_deadline(const struct dead_bytes *account, const struct store *store) {
    if (account->paused_until.nanoseconds != 0)
        return account->paused_until;
    if (store->live->version->all_runs == 0 || is_surveying(account))
        return INSTANT_NEVER;
    if (account->ranges_removed != store->figures.ranges_removed)
        return instant_earlier(account->pressing, account->soon);
    uint64_t writes = store->memtables->writes - account->writes;
    if (writes > account->entries / MANY_WRITES_ONE_IN ||
        account->installs != store->live->installs ||
        has_expired(account->next_expiry, store->wall))
        return account->soon;
    return writes > 0 ? account->late : INSTANT_NEVER;
}

static void pause_after(struct dead_bytes *account, struct duration taken, struct instant now) {
    struct instant least = instant_after(now, duration_of_seconds(SOON_SECONDS));
    struct instant fair = instant_earlier(
        instant_after(now, (struct duration){taken.nanoseconds * PAUSE_PER_DURATION}),
        instant_after(now, duration_of_seconds(PAUSE_SECONDS_MAX)));
    account->earliest = fair;
    account->pressing =
        instant_after(least, (struct duration){taken.nanoseconds * PRESSING_PAUSE_PER_DURATION});
    account->soon = instant_before(fair, least) ? least : fair;
    account->late = instant_after(account->soon, duration_of_seconds(LATE_SECONDS - SOON_SECONDS));
}

void dead_bytes_hurry(struct dead_bytes *account) {
    account->soon = account->earliest;
}

static void begin_survey(struct dead_bytes *account, const struct store *store) {
    uint64_t probes = version_bytes(store->live->version) / BYTES_PER_PROBE_MIN;
    account->probe_count = probes < PROBES_MAX ? (uint32_t)probes : PROBES_MAX;
    account->probes_done = 0;
    account->began_at = store->now;
    account->entries = version_entries(store->live->version);
    account->writes = store->memtables->writes;
    account->installs = store->live->installs;
    account->ranges_removed = store->figures.ranges_removed;
    account->next_expiry = (struct wall_time){0};
}

static void note_fate(struct dead_bytes *account, enum byte_fate fate) {
    const struct byte_probe *probe = &account->probe;
    uint64_t bytes = version_bytes(probe->version) / account->probe_count;
    if (fate == BYTE_HIDDEN || fate == BYTE_AWAITS_MERGE)
        *LIST_ADD(&account->found) = (struct dead_finding){probe->holder, bytes, fate};
    if (fate == BYTE_NEEDED && (account->next_expiry.milliseconds == 0 ||
                                has_expired(probe->expires, account->next_expiry)))
        account->next_expiry = probe->expires;
}

/* Reads without a pause would take all the time of a slow disk from the writers. The pause does not
 * count as a part of the survey's duration. */
static void pause_probes(struct dead_bytes *account, struct instant now) {
    uint64_t took = duration_between(account->probe_began_at, now).nanoseconds;
    if (took < duration_of_milliseconds(SLOW_PROBE_MILLISECONDS).nanoseconds)
        return;
    struct duration pause = {min_u64(took * PAUSE_PER_PROBE, duration_of_seconds(1).nanoseconds)};
    account->paused_until = instant_after(now, pause);
    account->began_at = instant_after(account->began_at, pause);
}

/* Each probe has its own stretch of the bytes. Its place in there is scattered, so that no pattern
 * in the keys can keep step with the probes. */
static void probe_next(struct dead_bytes *account, struct store *store, struct effects *effects) {
    if (account->probe.version == NULL) {
        uint64_t stretch = version_bytes(store->live->version) / account->probe_count;
        if (stretch == 0) {
            account->probes_done = account->probe_count;
            return;
        }
        uint64_t within = hash_mix(account->probes_done, account->installs) % stretch;
        account->probe_began_at = store->now;
        byte_probe_begin(&account->probe, store, account->probes_done * stretch + within);
    }
    enum byte_fate fate = byte_probe_advance(&account->probe, store, effects);
    if (fate == BYTE_UNKNOWN)
        return;
    note_fate(account, fate);
    byte_probe_end(&account->probe, store);
    account->probes_done++;
    if (is_surveying(account) && !store->work->rests)
        pause_probes(account, store->now);
}

bool dead_bytes_pump(struct dead_bytes *account, struct store *store, struct effects *effects) {
    /* A program that opens a store only briefly pays nothing. */
    if (account->late.nanoseconds == 0)
        pause_after(account, (struct duration){0}, store->now);
    if (instant_before(store->now, account->paused_until))
        return false;
    account->paused_until = (struct instant){0};
    if (is_surveying(account))
        probe_next(account, store, effects);
    else if (instant_reached(store->now, dead_bytes_deadline(account, store)))
        begin_survey(account, store);
    else
        return false;
    if (is_surveying(account))
        return false;
    LIST_DEINIT(&account->booked);
    account->booked = account->found;
    account->found = (struct dead_findings){0};
    pause_after(account, duration_between(account->began_at, store->now), store->now);
    return true;
}
