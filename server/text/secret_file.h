/* secret_file: reads a password or another secret from a file or from the environment.
 *
 * The secret is the only line of the file. What editors add is not part of it: a byte order mark,
 * line ends of any system, empty lines, and blanks at either end. No message quotes the file.
 *
 *     char *secret = secret_from_file("/run/secrets/shop", &problem);     // or null
 *     free(secret);
 */
#ifndef DUNLIN_SERVER_SECRET_FILE_H
#define DUNLIN_SERVER_SECRET_FILE_H

#include "engine/base/bytes.h"

/* Each returns a text that is not empty, or null after appending the reason to `problem`. */
char *secret_from_file(const char *path, struct buffer *problem);
char *secret_from_environment(const char *variable, struct buffer *problem);

#endif
