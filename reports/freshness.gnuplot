# The share of reads that show the newest write, over the time since that write.
names = '@NAMES@'
count = @COUNT@
shown(i) = word(names, i).(i == @DEFAULT@ ? ' (default)' : '')
do for [kind in 'svg png'] {
  eval terminal(kind, 420)
  set output 'freshness.'.kind
  set title "How soon a write shows: ".scenario noenhanced
  set logscale x
  set format x '%g'
  set xlabel 'time since the write was acknowledged (ms)'
  set ylabel 'reads that show it (%)'
  set xrange [.04:@UNTIL@]
  set yrange [* < 99:100]
  set style fill transparent solid .18 noborder
  set key outside right top vertical noenhanced
  plot 100 lc rgb '#e4e8f0' notitle, \
       for [i in '@CURVES@'] 'freshness.csv' skip 1 \
           using ($1 == i ? $3 : NaN):(100 * $6):(100 * $7) noautoscale with filledcurves \
           lc rgb colour(i + 0) notitle, \
       for [i in '@CURVES@'] 'freshness.csv' skip 1 \
           using ($1 == i ? $3 : NaN):(100 * $5) with linespoints pt 7 ps .4 lw 2 \
           lc rgb colour(i + 0) notitle, \
       for [i in '@CURVES@'] keyentry with lines lw 2 lc rgb colour(i + 0) title shown(i + 0)
}
