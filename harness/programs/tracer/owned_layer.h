/* owned_layer: the user's own copies of what other users or groups own below a directory.
 *
 * Without root, an overlay is mounted in a user namespace that maps one user and one group. It
 * cannot copy up anything with another owner, so a write there or below fails with EOVERFLOW. This
 * layer lies over such directories and files, as far as the user can write to them or below them.
 *
 *     owned_layer_make("/home/ann/shop", "/var/tmp/layers/owned");      // outside the namespace
 */
#ifndef DUNLIN_HARNESS_OWNED_LAYER_H
#define DUNLIN_HARNESS_OWNED_LAYER_H

void owned_layer_make(char *directory, const char *layer);

#endif
