# One scenario in the simulator and on real nodes, over time. Faults are shaded.
simulated = '#2457d6'
real = '#e6550d'
stats 'compare.csv' skip 1 using 1 nooutput
faults = "'compare.csv' skip 1 using 1:2 axes x1y2 with boxes fc rgb '#ebc5c5' fs transparent solid .6 noborder"
do for [kind in 'svg png'] {
  eval terminal(kind, 660)
  set output 'compare.'.kind
  set multiplot layout 3,1 title "Simulated and real: ".scenario noenhanced \
      margins .07, .98, .08, .9 spacing 0, .085
  set xrange [0:STATS_max + STATS_min]
  set y2range [0:1]
  unset y2tics
  unset xlabel
  set key at graph 1, 1 right bottom vertical maxrows 1 samplen 3
  set label 1 'failed requests a second' at graph 0, 1.08
  set yrange [0:1<*]
  eval 'plot '.faults." title 'fault', \
       '' skip 1 using 1:3 with histeps lw 3 lc rgb simulated title 'simulated', \
       '' skip 1 using 1:7 with histeps lw 1.6 lc rgb real title 'real'"
  set label 1 'latency in ms'
  set logscale y
  set yrange [*<.5:10<*]
  eval 'plot '.faults." notitle, \
       '' skip 1 using 1:4 with lines lw 2.2 lc rgb simulated title 'median', \
       '' skip 1 using 1:5 with lines lw 1.2 dt 2 lc rgb simulated title 'p99', \
       '' skip 1 using 1:8 with lines lw 2.2 lc rgb real notitle, \
       '' skip 1 using 1:9 with lines lw 1.2 dt 2 lc rgb real notitle"
  unset logscale y
  set label 1 'hints that running nodes keep'
  set xlabel 'seconds' offset 0, .5
  set yrange [0:1<*]
  eval 'plot '.faults." notitle, \
       '' skip 1 using 1:6 with lines lw 3 lc rgb simulated notitle, \
       '' skip 1 using 1:10 with lines lw 1.6 lc rgb real notitle"
  unset multiplot
}
