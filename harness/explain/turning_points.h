/* turning_points: the moments at which a run went wrong for the writes that its verdict names.
 *
 *     n1 {#121}  n2 {#121}  ->  n1 {#121}  n2 {}  ->  n1 {#119}  n2 {}   "no node has #121 now"
 *     n1 {#122}                                   ->  n1 {#119}          "#119, which is older,
 *                                                                         takes the place of #122"
 *     n1 {#122}  starts                           ->  n1 {}              "it has lost #122"
 *     n1 dates #122 before #121, by a wrong clock                        "#122 loses here"
 *
 *     struct turning_points *points = turning_points_find(recording, &subject);
 *     const char *sentence = turning_points_at(points, fact);       // null: nothing of the kind
 *     turning_points_free(points);
 */
#ifndef DUNLIN_HARNESS_TURNING_POINTS_H
#define DUNLIN_HARNESS_TURNING_POINTS_H

#include "harness/explain/subject.h"

struct turning_points;

struct turning_points *turning_points_find(const struct recording *recording,
                                           const struct subject *subject);
/* Adds to the subject the writes that stood there when one of its own had gone. */
void turning_points_add_culprits(const struct turning_points *points, struct subject *subject);
const char *turning_points_at(const struct turning_points *points, const struct fact *fact);
void turning_points_free(struct turning_points *points);

#endif
