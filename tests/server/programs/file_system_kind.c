/* The faulty daemon's files lie in memory. With DUNLIN_OVERWRITES_FREELY in its environment, it
 * treats them as it would on ext4 or XFS. The linker's --wrap sends the question here. */
#include <stdlib.h>

bool overwrites_freely(int descriptor) __asm__("__wrap_store_file_overwrites_freely");

bool overwrites_freely(int descriptor) {
    (void)descriptor;
    return getenv("DUNLIN_OVERWRITES_FREELY") != NULL;
}
