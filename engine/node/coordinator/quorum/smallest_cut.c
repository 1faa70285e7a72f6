#include "engine/node/coordinator/quorum/smallest_cut.h"

/* By the number of failures: the fewest answers that they can leave, and how. */
struct outcomes {
    uint32_t count;
    uint32_t answers[RING_LIST_MAX + 1], failed[RING_LIST_MAX + 1];
};

/* The group with most of these places, and then with most of the preferred ones; 0: none. */
static uint32_t largest_group(const struct failure_groups *groups, uint32_t places,
                              uint32_t preferred) {
    uint32_t largest = 0, most = 0;
    places &= ~groups->spared;
    for (uint32_t i = 0; places >> i != 0; i++) {
        if (!quorum_has(places, i))
            continue;
        uint32_t lost = groups->with[i] & places;
        uint32_t weight = quorum_count(lost) * RING_LIST_MAX + quorum_count(lost & preferred);
        if (weight > most) {
            most = weight;
            largest = groups->with[i];
        }
    }
    return largest;
}

/* Within one data centre, or anywhere if the keyspace names none. The owners answer for themselves,
 * and the fallbacks for as many as are left after all other missing owners have had one. The two
 * sums fall fastest by different groups, so each is followed by itself. */
static void find_outcomes(const struct failure_groups *groups, const struct quorum_need *need,
                          uint32_t owners_there, uint32_t fallbacks, uint32_t failures_max,
                          struct outcomes *outcomes) {
    uint32_t counted = need->owners & owners_there, own = counted & need->able;
    uint32_t others = fallbacks == 0 ? 0 : owners_there & ~counted;
    uint32_t all = own | fallbacks | (others & need->able), failed_own = 0, failed_all = 0;
    for (outcomes->count = 0; outcomes->count <= failures_max;) {
        uint32_t alone = quorum_count(own & ~failed_own), helped = quorum_count(all & ~failed_all);
        uint32_t taken = quorum_count(others);
        uint32_t answers = helped >= alone + taken ? helped - taken : alone;
        outcomes->answers[outcomes->count] =
            answers < quorum_count(counted) ? answers : quorum_count(counted);
        outcomes->failed[outcomes->count++] = failed_all;
        uint32_t next = largest_group(groups, all & ~failed_all, own);
        if (answers == 0 || next == 0)
            break;
        failed_all |= next;
        failed_own |= largest_group(groups, own & ~failed_own, own);
    }
}

/* Shares each number of failures out between the data centres so far and one more. */
static void combine(struct outcomes *sum, const struct outcomes *more, uint32_t failures_max) {
    uint32_t before = sum->count, count = before + more->count - 1;
    sum->count = count <= failures_max ? count : failures_max + 1;
    for (uint32_t failures = sum->count; failures-- > 0;) {
        uint32_t fewest = UINT32_MAX, failed = 0;
        for (uint32_t here = 0; here < more->count && here <= failures; here++) {
            uint32_t there = failures - here;
            if (there >= before || sum->answers[there] + more->answers[here] >= fewest)
                continue;
            fewest = sum->answers[there] + more->answers[here];
            failed = sum->failed[there] | more->failed[here];
        }
        sum->answers[failures] = fewest;
        sum->failed[failures] = failed;
    }
}

static uint32_t places_in(const struct quorum *quorum, uint32_t centre) {
    uint32_t places = 0;
    for (uint32_t i = 0; i < quorum->list_size; i++)
        places |= (uint32_t)(quorum->centres.of[i] == centre) << i;
    return places;
}

void smallest_cut_lower(struct cut *cut, const struct quorum *quorum,
                        const struct failure_groups *groups, const struct quorum_need *need) {
    if (cut->failures == 0)
        return;
    struct outcomes sum = {.count = 1}, there;
    for (uint32_t centre = 0; centre == 0 || centre < quorum->centres.count; centre++) {
        uint32_t places = places_in(quorum, centre);
        if ((places & need->owners) == 0)
            continue;
        find_outcomes(groups, need, places & quorum_owners(quorum), places & need->fallbacks,
                      cut->failures - 1, &there);
        combine(&sum, &there, cut->failures - 1);
    }
    for (uint32_t failures = 0; failures < sum.count; failures++) {
        if (sum.answers[failures] < need->count) {
            *cut = (struct cut){failures, sum.failed[failures]};
            return;
        }
    }
}
