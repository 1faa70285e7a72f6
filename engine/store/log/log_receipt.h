/* log_receipt: a small file that says how far the log has been synced.
 *
 * A log cannot prove its own end: if its last records are missing or garbled, it looks as if the
 * power had failed before they were written. So after each sync of the log, and before anything is
 * acknowledged, the receipt is overwritten with
 *
 *     segment u64, last sequence number u64, boot u64, checksum u64
 *
 * That write goes to the page cache, which outlasts the process. The receipt is synced only now and
 * then, so after a loss of power it may say too little. It never says too much.
 *
 *     log_receipt_write(&log->receipt, tickets, segment, sequence, effects);
 *     if (log_receipt_decode(bytes, &said) && log_receipt_exceeds(&said, open_from, last)) ...
 */
#ifndef DUNLIN_STORE_LOG_RECEIPT_H
#define DUNLIN_STORE_LOG_RECEIPT_H

#include "engine/store/log/log_supply.h"

enum { LOG_RECEIPT_SIZE = 32 };
/* Earlier releases leave a file of this kind alone. */
#define LOG_RECEIPT_FILE ((struct file_id){.kind = FILE_VOUCHER, .number = 1})
#define LOG_RECEIPT_EXCEEDS "the log ends before the place up to which it had been synced"

struct log_extent {
    uint64_t segment, sequence;
    uint64_t boot; /* Differs between two starts of the machine. 0: not known. */
};

struct log_receipt {
    bool is_kept;
    bool is_due; /* A sync of the log waits for it. */
    struct log_extent said;
    uint64_t synced_segment; /* The receipt named this one at its last sync. */
    struct instant sync_due;
    struct buffer bytes;
    struct disk_wait write_wait, sync_wait, directory_wait;
};

void log_receipt_init(struct log_receipt *receipt, disk_completion *on_written);
static inline void log_receipt_set_boot(struct log_receipt *receipt, uint64_t boot) {
    receipt->said.boot = boot;
}
static inline void log_receipt_keep(struct log_receipt *receipt, bool keeps) {
    receipt->is_kept = keeps;
}
void log_receipt_write(struct log_receipt *receipt, struct tickets *tickets, uint64_t segment,
                       uint64_t sequence, struct effects *effects);
void log_receipt_note_written(struct log_receipt *receipt, struct instant now);
/* When log_receipt_sync() is due. */
static inline struct instant log_receipt_deadline(const struct log_receipt *receipt) {
    return receipt->sync_wait.pending || receipt->directory_wait.pending ? INSTANT_NEVER
                                                                         : receipt->sync_due;
}
void log_receipt_sync(struct log_receipt *receipt, struct tickets *tickets,
                      struct effects *effects);

MUST_USE bool log_receipt_decode(struct bytes bytes, struct log_extent *said);
/* Whether the receipt names more than a log has that ends with `last`. A receipt from before the
 * last start says nothing: that start has judged it, and has sealed its segment. */
static inline bool log_receipt_exceeds(const struct log_extent *said, uint64_t open_from,
                                       uint64_t last) {
    return said->segment >= open_from && said->sequence > last;
}

#endif
