# A line for each variant, with 95 % intervals. A variant in red has missed an objective.
# Each panel has the columns of points.csv from `firsts` to `lasts`, three for each figure.
@LAYOUT@
ink(k) = word('#2457d6 #e6550d #1b6e3c', k + 1)
set yrange [count + .5:.5]
set ytics .5, 1 format '' scale 0
set errorbars small
do for [kind in 'svg png narrow'] {
  down = kind eq 'narrow' ? panels : 1
  whole = down * height
  eval terminal(kind, whole)
  set output file_of(name, kind)
  set multiplot layout down,panels / down \
      margins (kind eq 'narrow' ? .47 : .3), .96, 70. / whole, 1 - 40. / whole spacing .04, 110. / whole
  do for [panel=1:panels] {
    first = word(firsts, panel) + 0; last = word(lasts, panel) + 0
    low = word(lows, panel) + 0.; high = word(highs, panel) + 0.; step = word(steps, panel) + 0.
    unset logscale x
    set xrange [low:high]
    if (step > 0) { set xtics step } else { set logscale x; set xtics autofreq }
    set title word(headings, panel) offset 0, -.5 noenhanced
    set key at graph .5, screen 8. / height center bottom vertical maxrows 1 reverse Left samplen 1
    if (kind eq 'narrow') { set key at screen .5, screen (8. + (panels - panel) * height) / whole }
    if (first == last) { unset key }
    y(row, c) = row + 1 + .09 * (c - (first + last) / 2.)
    # A label is hidden at 0, out of range: gnuplot 5.4 crashes on one whose place is NaN.
    plot for [c=first:last:3] keyentry with points pt 7 lc rgb ink((c - first) / 3) title word(legends, c / 3), \
         for [c=first:last:3] 'points.csv' skip 1 \
             using (valid(c) ? scale * column(c) : NaN):(y($0, c)):(scale * column(c + 1)):(scale * column(c + 2)) \
             with xerrorbars pt 7 ps .8 lw 1.5 lc rgb ink((c - first) / 3) notitle, \
         for [c=first:last:3] '' skip 1 using (high):(valid(c) ? 0 : y($0, c)):('unknown') \
             with labels right font ',9' tc rgb ink((c - first) / 3) notitle, \
         'labels.csv' skip 1 using (low):(panel == 1 || down > 1 ? $2 : 0):1:3 \
             with labels right offset -1, 0 noenhanced tc rgb variable notitle
  }
  unset multiplot
}
