# The share of reads that miss the newest write, over the time since that write.
configurations = '@CONFIGURATIONS@'
count = @COUNT@
do for [kind in 'svg png'] {
  eval terminal(kind, 520)
  set output 'staleness.'.kind
  set title "Probability of a stale read: ".scenario noenhanced
  set logscale x
  set format x '%g'
  set xlabel 'time since the write was acknowledged (ms)'
  set ylabel 'stale reads (%)'
  set xrange [.04:@UNTIL@]
  set yrange [0:1 < *]
  set key outside right top vertical noenhanced
  plot 0 lc rgb '#e4e8f0' notitle, \
       for [i=1:count] 'staleness.csv' skip 1 \
           using (strcol(1) eq word(configurations, i) ? $5 : NaN):(100 * $8) \
           with linespoints pt i lw 2 lc rgb colour(i) notitle, \
       for [i=1:count] keyentry with linespoints pt i lw 2 lc rgb colour(i) title word(configurations, i)
}
