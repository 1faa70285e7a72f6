/* recorded_history: histories that a test writes down, to plant one fault and see which oracle
 * notices.
 *
 *     struct recorded recorded;
 *     recorded_begin(&recorded, SCENARIO_TEXT);
 *     uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);   // 10 to 20 ms
 *     recorded_read(&recorded, 1, 0, (uint32_t[]){first}, 1, 30, 40);
 *     assert_oracle_silent(&recorded);
 *     recorded_end(&recorded);
 */
#ifndef DUNLIN_TESTS_HARNESS_RECORDED_HISTORY_H
#define DUNLIN_TESTS_HARNESS_RECORDED_HISTORY_H

#include "harness/judge/ledger.h"
#include "harness/judge/oracles/oracle.h"

struct recorded {
    struct scenario *scenario;
    struct history *history;
};

/* Two clients and four keys. Every oracle is on that the text does not switch off. */
extern const char RECORDED_PLAIN[];
/* R + W > N, strict, not sloppy. */
extern const char RECORDED_STRICT[];

void recorded_begin(struct recorded *recorded, const char *scenario);
void recorded_end(struct recorded *recorded);
/* All nodes have served from the start, and every key lives on the first n of them. */
void recorded_serve(struct recorded *recorded);

/* Some store has taken the write. recorded_write() says so too. */
void recorded_store(struct recorded *recorded, uint32_t id);
/* Times are milliseconds. */
uint32_t recorded_write(struct recorded *recorded, struct write_request request,
                        const uint32_t *seen, uint32_t seen_count, uint64_t begun, uint64_t ended,
                        enum write_outcome outcome);
uint32_t recorded_put(struct recorded *recorded, uint32_t client, uint32_t key,
                      const uint32_t *seen, uint32_t seen_count, uint64_t begun, uint64_t ended);
uint32_t recorded_delete(struct recorded *recorded, uint32_t client, uint32_t key,
                         const uint32_t *seen, uint32_t seen_count, uint64_t begun, uint64_t ended);
uint32_t recorded_set(struct recorded *recorded, uint32_t client, uint32_t key, uint64_t begun,
                      uint64_t ended);
void recorded_read(struct recorded *recorded, uint32_t client, uint32_t key, const uint32_t *ids,
                   uint32_t count, uint64_t begun, uint64_t ended);
/* A fault destroys the node's copy of the write; with `is_last`, no other node has one. */
struct lost_copy *recorded_lose(struct recorded *recorded, uint32_t id, uint32_t node,
                                enum loss_kind kind, uint64_t when, bool is_last);
/* From then on the node's clock is off by so much. */
void recorded_clock(struct recorded *recorded, uint32_t node, uint64_t when, int64_t offset);
/* What all owners hold in the end. */
void recorded_finish(struct recorded *recorded, uint32_t key, const uint32_t *ids, uint32_t count);

void assert_oracle_speaks(const struct recorded *recorded, enum oracle oracle);
void assert_oracle_silent(const struct recorded *recorded);

#endif
