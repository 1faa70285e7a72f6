#include "engine/base/disk_status.h"

bool disk_status_is_refusal(enum disk_status status) {
    return status != DISK_OK && status != DISK_ERROR && status != DISK_NO_FILE;
}

const char *disk_status_reason(enum disk_status status) {
    switch (status) {
    case DISK_OK:
        break;
    case DISK_ERROR:
        return "the disk reports an error";
    case DISK_FULL:
        return "no space is left on the disk";
    case DISK_NO_FILE:
        return "the file is not there";
    case DISK_DENIED:
        return "permission denied; give the directory and all files in it to the user that runs "
               "this process (chown -R)";
    case DISK_READ_ONLY:
        return "the file system is read-only; mount it for writing";
    case DISK_NO_DESCRIPTOR:
        return "too many files are open; raise the limit (ulimit -n, LimitNOFILE, fs.file-max)";
    case DISK_NO_MEMORY:
        return "the kernel is out of memory; free some, or raise the limit";
    case DISK_IN_USE:
        return "another program is using the file; end that program";
    case DISK_UNREACHABLE:
        return "the file system cannot be reached; attach and mount it again";
    case DISK_NO_KEY:
        return "the file system is encrypted and its key is missing; unlock it";
    case DISK_WRONG_PATH:
        return "the path does not lead to a file; check its directories and symbolic links";
    case DISK_UNSUPPORTED:
        return "the system refuses the operation; check that the file system supports it";
    }
    return "the operation fell short";
}
