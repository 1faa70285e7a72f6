#include "engine/node/repair/exchange_terms.h"

#include "engine/base/check.h"
#include "engine/data/stored_formats.h"

enum { RETRY_MILLISECONDS = 100, RETRY_WHEN_FULL_MILLISECONDS = 2000 };
enum { REFUSALS_WITHOUT_BACKOFF = 2, REFUSALS_MAX = 7 };

void exchange_terms_begin(struct exchange_terms *terms, bool is_behind) {
    terms->purpose = is_behind ? EXCHANGE_CATCHES_UP : EXCHANGE_COMPARES_ALL;
    terms->has_fetched = false;
}

void exchange_terms_leave_out_trees(struct exchange_terms *terms) {
    CHECK(terms->purpose != EXCHANGE_ONLY_GIVES); /* that was decided for the final trees */
    if (terms->purpose == EXCHANGE_COMPARES_ALL)
        terms->purpose = EXCHANGE_COMPARES_SOME;
}

void exchange_terms_give_only(struct exchange_terms *terms) {
    CHECK(terms->purpose == EXCHANGE_CATCHES_UP);
    terms->purpose = EXCHANGE_ONLY_GIVES;
}

bool exchange_terms_is_urgent(const struct exchange_terms *terms) {
    return terms->purpose == EXCHANGE_CATCHES_UP || terms->purpose == EXCHANGE_ONLY_GIVES;
}

bool exchange_terms_stores(const struct exchange_terms *terms) {
    return terms->purpose != EXCHANGE_ONLY_GIVES;
}

bool exchange_terms_covers_all(const struct exchange_terms *terms) {
    return terms->purpose == EXCHANGE_COMPARES_ALL;
}

/* A session that a node needs for itself proves only that it has what the peer had. A full peer
 * answers each entry as if it had stored it, so its refusal takes nothing from that proof: it is as
 * if the peer had lost the entry with its power. */
bool exchange_terms_outlasts_refusal(const struct exchange_terms *terms) {
    return terms->peer_is_full && exchange_terms_is_urgent(terms);
}

bool exchange_terms_probes_peer(const struct exchange_terms *terms) {
    return terms->peer_is_full && !exchange_terms_outlasts_refusal(terms);
}

bool exchange_terms_probes_self(const struct exchange_terms *terms) {
    return terms->was_full && exchange_terms_stores(terms);
}

/* A full peer is only probed, which costs nothing unless its entries are fetched each time. */
void exchange_terms_note_refusal(struct exchange_terms *terms) {
    if ((!terms->peer_is_full || terms->has_fetched) && terms->refusals < REFUSALS_MAX)
        terms->refusals++;
}

struct duration exchange_terms_backoff(const struct exchange_terms *terms) {
    if (terms->refusals <= REFUSALS_WITHOUT_BACKOFF)
        return (struct duration){0};
    return duration_of_milliseconds((uint64_t)RETRY_MILLISECONDS
                                    << (terms->refusals - REFUSALS_WITHOUT_BACKOFF));
}

struct duration exchange_terms_retry(const struct exchange_terms *terms) {
    bool is_any_full = terms->was_full || terms->peer_is_full;
    return duration_of_milliseconds(is_any_full ? RETRY_WHEN_FULL_MILLISECONDS
                                                : RETRY_MILLISECONDS);
}
