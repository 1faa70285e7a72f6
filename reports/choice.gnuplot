# Latency against staleness: a point for each setting, and the frontier that no other one passes.
names = '@NAMES@'
count = @COUNT@
array guaranteed[count]
stats 'choice.csv' skip 1 using (guaranteed[int($0) + 1] = $10) nooutput
shown(i) = word(names, i).(i == @DEFAULT@ ? ' (default)' : '')
do for [kind in 'svg png'] {
  eval terminal(kind, 520)
  set output 'choice.'.kind
  set title "What each choice costs: ".scenario noenhanced
  set xlabel 'measured without faults: until 99.9 % of reads show a write (ms)'
  set ylabel 'a read and a write, 99.9 % of each (ms)'
  set xrange [0:*]
  set offsets 0, graph .12, graph .08, graph .08
  unset key
  set label 1 "filled: fresh by guarantee, with sloppy: false\nhollow: no guarantee" at graph .56, .97
  plot 'choice.csv' skip 1 using 2:9 smooth unique with steps \
           lw 2 dt 2 lc rgb '#9aa5bd' title 'frontier', \
       for [i=1:count] 'choice.csv' skip i every ::0::0 using 2:5:3:4:6:7 with xyerrorbars \
           pt (guaranteed[i] > 0 ? 7 : 6) ps 1.2 lw 1.5 lc rgb colour(i) title word(names, i), \
       'choice.csv' skip 1 using 2:8:(shown(int($0) + 1)):(colour(int($0) + 1)) \
           with labels left offset 1,.6 noenhanced tc rgb variable title 'names'
}
