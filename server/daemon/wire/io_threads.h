/* io_threads: the threads that read and write sockets and do TLS, as the engine's thread sees them.
 *
 *     engine's thread --a batch of orders in each turn--> a mailbox --> I/O thread: a loop, wires
 *                     <-- one mailbox <--a batch of reports in each turn--'
 *
 * A link stays on one thread, its lane. With no threads there is one lane: the same wires are on
 * the engine's loop, and orders and reports are calls.
 *
 *     struct io_threads *threads = io_threads_create(loop, keepalive, receiver);
 *     if (!io_threads_start(threads, 2, &problem)) ...
 *     uint32_t lane = io_threads_next_lane(threads);
 *     io_threads_order(threads, lane, &order);
 *     io_threads_flush(threads);               // at the end of the turn
 *
 * All functions are for the engine's thread, and the receiver is called only there.
 */
#ifndef DUNLIN_SERVER_IO_THREADS_H
#define DUNLIN_SERVER_IO_THREADS_H

#include "server/daemon/config/tls_config.h"
#include "server/daemon/wire/wire_message.h"

#include <uv.h>

enum { IO_THREAD_DESCRIPTORS = 7 }; /* most descriptors that one thread's loop takes */

struct io_threads;

struct io_threads *io_threads_create(uv_loop_t *loop, struct duration keepalive,
                                     struct wire_receiver receiver);
/* Before the first order. False, with a sentence, when the system refuses a thread. */
MUST_USE bool io_threads_start(struct io_threads *threads, uint32_t count, struct buffer *problem);
/* Carries out the orders so far, closes every socket, and ends the threads. */
void io_threads_stop(struct io_threads *threads);
/* Call this after io_threads_stop(), when the loop has ended. */
void io_threads_destroy(struct io_threads *threads);

uint32_t io_threads_next_lane(struct io_threads *threads);
/* No report comes within this call. */
void io_threads_order(struct io_threads *threads, uint32_t lane, const struct wire_message *order);
/* Sets the TLS settings for handshakes that begin after the orders given so far. */
void io_threads_use_tls(struct io_threads *threads, const struct tls_config *config);
void io_threads_flush(struct io_threads *threads);
/* Call this last in each turn of the loop. */
void io_threads_begin_poll(struct io_threads *threads);

/* Waits until each thread has carried out the orders and read the input that it had `lag_max` ago.
 * Then takes the reports. Must not be called while a report is being handled. */
void io_threads_catch_up(struct io_threads *threads, struct duration lag_max);

#endif
