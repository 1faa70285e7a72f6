/* What each error number of a file operation means for a store.
 *
 * Damage is a short list, and whatever is not on it is a refusal: to take a refusal for damage
 * throws sound data away, while the opposite mistake only stops the node.
 *
 * Source: the ERRORS sections of open(2), read(2), write(2), fsync(2), fallocate(2), rename(2),
 * link(2) and unlink(2), and errno(3).
 */
#include "server/files/store_directory.h"

#include "engine/base/disk_status.h"
#include "engine/base/text.h"

#include <errno.h>
#include <string.h>

enum { NUMBERS_MAX = 14 };

static const struct {
    enum disk_status status;
    int numbers[NUMBERS_MAX];
} MEANINGS[] = {
    /* File systems report a failed checksum as EBADMSG and a broken structure as EUCLEAN. The block
     * layer has ENODATA for a bad medium and EILSEQ for a failed integrity check. */
    {DISK_ERROR, {EIO, EBADMSG, EUCLEAN, ENODATA, EILSEQ}},
    {DISK_NO_FILE, {ENOENT}},
    {DISK_FULL, {ENOSPC, EDQUOT, EFBIG}},
    {DISK_DENIED, {EACCES, EPERM}},
    {DISK_READ_ONLY, {EROFS}},
    {DISK_NO_DESCRIPTOR, {EMFILE, ENFILE}},
    {DISK_NO_MEMORY, {ENOMEM, ENOBUFS}},
    {DISK_IN_USE, {EAGAIN, EBUSY, ETXTBSY, EDEADLK}},
    {DISK_UNREACHABLE,
     {ESTALE, ENODEV, ENXIO, ENOMEDIUM, ENOLINK, ENOTCONN, ETIMEDOUT, ESHUTDOWN, ECONNABORTED,
      ECONNREFUSED, ECONNRESET, EHOSTDOWN, EHOSTUNREACH, ENETUNREACH}},
    {DISK_NO_KEY, {ENOKEY, EKEYEXPIRED, EKEYREVOKED, EKEYREJECTED}},
    {DISK_WRONG_PATH, {EISDIR, ENOTDIR, ELOOP, ENAMETOOLONG}},
};

enum disk_status disk_status_of_errno(int number) {
    for (size_t row = 0; row < sizeof MEANINGS / sizeof MEANINGS[0]; row++) {
        for (size_t i = 0; i < NUMBERS_MAX && MEANINGS[row].numbers[i] != 0; i++) {
            if (MEANINGS[row].numbers[i] == number)
                return MEANINGS[row].status;
        }
    }
    return DISK_UNSUPPORTED;
}

void append_errno_reason(struct buffer *to, int number) {
    text_append(to, strerror(number));
    const char *advice = strchr(disk_status_reason(disk_status_of_errno(number)), ';');
    if (advice != NULL)
        text_append(to, advice);
}
