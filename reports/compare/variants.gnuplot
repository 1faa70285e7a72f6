# A line for each variant, with 95 % intervals: its latency, or its shares. A variant in red has
# missed an objective.
name = '@PLOT@'
is_latency = name eq 'latency'
stats 'points.csv' skip 1 using 2 nooutput
count = STATS_records
array label[count]; array missed[count]
# Ten figures for each variant, each with its interval. Unknown ones are negative.
array figures[30 * count]
stats 'points.csv' skip 1 using (i = int($0) + 1, label[i] = strcol(1), missed[i] = $2, \
    sum [c=1:30] (figures[30 * i - 30 + c] = valid(c + 2) ? column(c + 2) : -1)) nooutput
figure(i, f, part) = figures[30 * i - 33 + 3 * f + part] * (is_latency ? 1 : 100)
broken(s) = strstrt(s, '|') ? s[:strstrt(s, '|') - 1]."\n".broken(s[strstrt(s, '|') + 1:]) : s
breaks(s) = strstrt(s, '|') ? 1 + breaks(s[strstrt(s, '|') + 1:]) : 0
# A panel has the figures from its own first one up to that of the next.
headings = is_latency ? '"reads (ms)" "writes (ms)"' : '"answered (%)" "stale reads (%)" "busiest node (%)"'
first(panel) = word(is_latency ? '1 4 7' : '7 8 9 11', panel) + 0
legend(f) = word('p50 p99 p99.9 p50 p99 p99.9 - - CPU disk', f)
ink(k) = word('#2457d6 #e6550d #1b6e3c', k + 1)
panels = words(headings)
tallest = 1
do for [i=1:count] { if (breaks(label[i]) > tallest) { tallest = breaks(label[i]) } }
height = 110 + count * (28 + 18 * tallest)
set yrange [count + .5:.5]
set ytics .5, 1 format '' scale 0
set errorbars small
do for [kind in 'svg png'] {
  eval terminal(kind, height)
  set output name.'.'.kind
  set multiplot layout 1,panels margins .3, .975, 70. / height, 1 - 40. / height spacing .04
  do for [panel=1:panels] {
    from = first(panel); until = first(panel + 1) - 1
    y(i, f) = i + .27 * (f - (from + until) / 2.)
    least = 1e9; most = -1
    unset label
    do for [i=1:count] {
      if (panel == 1) {
        set label broken(label[i]) at graph -.03, first i right offset 0, .5 * breaks(label[i]) \
            noenhanced tc rgb (missed[i] > 0 ? '#b3232a' : '#1d2433')
      }
      do for [f=from:until] {
        if (figure(i, f, 1) < 0) {
          set label 'unknown' at graph .98, first y(i, f) right font ',9' tc rgb ink(f - from)
        } else {
          if (figure(i, f, 2) < least) { least = figure(i, f, 2) }
          if (figure(i, f, 3) > most) { most = figure(i, f, 3) }
        }
      }
    }
    if (most < 0) { least = 1; most = 100 }
    unset logscale x
    if (is_latency && most > 20 * least) {
      set xrange [least / 1.5:most * 1.5]; set logscale x; set xtics autofreq
    } else {
      low = from != 7 ? 0 : least < 99 ? least : 99
      high = from == 7 || from == 9 ? 100 : from == 8 && most < 1 ? 1 : most
      set xrange [low - (high - low) / 20.:high + (high - low) / 20.]
      unit = 10. ** floor(log10((high - low) / 2.))
      set xtics unit * ((high - low) / unit >= 10 ? 5 : (high - low) / unit > 4 ? 2 : 1)
    }
    set title word(headings, panel) offset 0, -.5
    set key at graph .5, screen 8. / height center bottom vertical maxrows 1 reverse Left samplen 1
    if (from == until) { unset key }
    plot for [f=from:until] keyentry with points pt 7 lc rgb ink(f - from) title legend(f), \
         for [f=from:until] 'points.csv' skip 1 using (i = int($0) + 1, figure(i, f, 1) < 0 ? NaN : figure(i, f, 1)): \
             (y(i, f)):(figure(i, f, 2)):(figure(i, f, 3)) \
             with xerrorbars pt 7 ps .8 lw 1.5 lc rgb ink(f - from) notitle
  }
  unset multiplot
}
