# What a search had reached at each moment.
do for [kind in 'svg png'] {
  eval terminal(kind, 720)
  set output 'coverage.'.kind
  set multiplot layout 2,1 title "What the search reached: ".scenario noenhanced
  set lmargin 11
  set key bottom right
  set xrange [0:*]
  set yrange [0:@MARKS@ * 1.05]
  set ylabel 'marks'
  unset xlabel
  plot 'coverage.csv' skip 1 using 1:(@MARKS@) with lines dt 2 lc rgb '#68728a' title 'all marks', \
       '' skip 1 using 1:3 with steps lc rgb '#2457d6' lw 2 title 'reached'
  set key top left
  set yrange [0:*]
  set ylabel 'count'
  set xlabel 'processor time (s)'
  plot 'coverage.csv' skip 1 using 1:4 with lines lc rgb '#2457d6' lw 2 title 'features', \
       '' skip 1 using 1:5 with lines lc rgb '#d9822b' lw 2 title 'scenarios in the corpus'
  unset multiplot
}
