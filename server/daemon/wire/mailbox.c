#include "server/daemon/wire/mailbox.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

enum { KEPT_BYTES = 1 << 20 }; /* an empty buffer that is larger is given back */

static void swap(struct buffer *one, struct buffer *other) {
    struct buffer kept = *one;
    *one = *other;
    *other = kept;
}

static void empty(struct buffer *buffer) {
    if (buffer->capacity > KEPT_BYTES)
        buffer_deinit(buffer);
    buffer_clear(buffer);
}

void mailbox_gather(struct buffer *batch, const struct wire_message *message) {
    buffer_append(batch, bytes_of(message, sizeof *message));
    buffer_append(batch, message->bytes);
}

void mailbox_ring(struct mailbox *mailbox) {
    CHECK(eventfd_write(mailbox->bell, 1) == 0);
}

void mailbox_post(struct mailbox *mailbox, struct buffer *batch) {
    if (batch->size == 0)
        return;
    pthread_mutex_lock(&mailbox->lock);
    bool is_first = mailbox->posted.size == 0;
    if (is_first)
        swap(&mailbox->posted, batch);
    else
        buffer_append(&mailbox->posted, buffer_bytes(batch));
    pthread_mutex_unlock(&mailbox->lock);
    if (is_first)
        mailbox_ring(mailbox);
    empty(batch);
}

void mailbox_take(struct mailbox *mailbox) {
    struct buffer *taken = &mailbox->taken;
    CHECK(taken->size == 0);
    pthread_mutex_lock(&mailbox->lock);
    swap(&mailbox->posted, taken);
    pthread_mutex_unlock(&mailbox->lock);
    for (size_t at = 0; at < taken->size;) {
        struct wire_message message;
        memcpy(&message, taken->data + at, sizeof message);
        message.bytes.data = taken->data + at + sizeof message;
        at += sizeof message + message.bytes.size;
        CHECK(at <= taken->size);
        mailbox->receiver.take(mailbox->receiver.context, &message);
    }
    empty(taken);
}

/* The bell is reset first, so that what is posted meanwhile rings it again. */
static void on_bell(uv_poll_t *poll, int status, int events) {
    (void)status;
    (void)events;
    struct mailbox *mailbox = poll->data;
    eventfd_t rings;
    (void)eventfd_read(mailbox->bell, &rings);
    mailbox_take(mailbox);
}

int mailbox_init(struct mailbox *mailbox, uv_loop_t *loop, struct wire_receiver receiver) {
    *mailbox =
        (struct mailbox){.receiver = receiver, .bell = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};
    if (mailbox->bell < 0)
        return uv_translate_sys_error(errno);
    int error = uv_poll_init(loop, &mailbox->poll, mailbox->bell);
    if (error != 0) {
        close(mailbox->bell);
        return error;
    }
    CHECK(pthread_mutex_init(&mailbox->lock, NULL) == 0);
    mailbox->poll.data = mailbox;
    uv_poll_start(&mailbox->poll, UV_READABLE, on_bell);
    return 0;
}

void mailbox_deinit(struct mailbox *mailbox) {
    close(mailbox->bell);
    pthread_mutex_destroy(&mailbox->lock);
    buffer_deinit(&mailbox->posted);
    buffer_deinit(&mailbox->taken);
}
