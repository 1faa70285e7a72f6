# Latency against staleness: a line for each setting, from the quickest down. Many settings are
# fresh at once or equally quick, so as points they would lie on each other.
# choice_bars.csv has two rows for each line.
count = @COUNT@
height = 90 + 34 * count
unset border; unset tics; unset grid
set xrange [0:2]
set yrange [count + .6:.4]
set style fill solid noborder
margin = 9. * (@LABEL_WIDTH@ < 16 ? 16 : @LABEL_WIDTH@)
width = margin + 730
bars = .52
do for [file in 'choice.svg choice.png'] {
  if (file eq 'choice.png') { set terminal pngcairo size width,height font 'Sans,10' background '#ffffff' } \
  else { set terminal svg size width,height font 'sans-serif,13' background '#ffffff' }
  set output file
  set lmargin at screen margin / width; set rmargin at screen .99
  set tmargin at screen 1 - 52. / height; set bmargin at screen 38. / height
  set label 1 "{/:Bold latency}\nread + write, p@LEAD@" at 0, screen 1 - 16. / height
  set label 2 "{/:Bold staleness}\n99.9 % are fresh after" at 1, screen 1 - 16. / height
  set label 3 "@MODE@" at screen .01, screen 1 - 16. / height
  set key at screen .5, screen 6. / height center bottom vertical maxrows 1 reverse Left samplen 2
  plot keyentry with boxes fc rgb '#7cc49a' title 'quorums overlap', \
       keyentry with boxes fc rgb '#8fabee' title 'they need not', \
       'choice_bars.csv' skip 1 using 2:1:2:($2 + bars * $3):($1 - .3):($1 + .3):7 \
           with boxxyerror fc rgb variable notitle, \
       '' skip 1 using ($2 + bars * $4):1:(bars * ($5 - $4)):(0) \
           with vectors nohead lc rgb '#1d2433' notitle, \
       '' skip 1 using ($2 + bars * $5 + .02):1:6:8 with labels left tc rgb variable notitle, \
       '' skip 1 using (0):9:10:8 with labels right offset -1, 0 tc rgb variable notitle
}
