/* source_path: where a file of the repository lies, for tests that read scenarios or listings.
 *
 * __FILE__ cannot tell: a compiler cache may bring an object from another copy of the sources.
 */
#ifndef DUNLIN_TESTS_SOURCE_PATH_H
#define DUNLIN_TESTS_SOURCE_PATH_H

/* The format gives the path below the repository's top. Valid until the next call. */
__attribute__((format(printf, 1, 2))) const char *source_path(const char *format, ...);

#endif
