# Latency against staleness: a line for each setting, from the quickest down. Many settings are
# fresh at once or equally quick, so as points they would lie on each other.
# choice_narrow.svg is the same picture for a phone.
stats 'choice_points.csv' skip 1 using 9 nooutput
count = STATS_records
lines = STATS_sum
array name[count]; array named[count]; array overlaps[count]; array advised[count]
array words_of[count]; array line[count]
# For each setting: staleness with its interval, and then latency. Unknown ones are negative.
array figures[6 * count]
number(c) = valid(c) ? column(c) : -1
stats 'choice_points.csv' skip 1 using (i = int($0) + 1, name[i] = strcol(1), named[i] = $9, \
    overlaps[i] = $10, advised[i] = $12, words_of[i] = strcol(13), \
    sum [c=1:6] (figures[6 * i - 6 + c] = number(c + 1))) nooutput
# Panel 0 has the latency, and panel 1 the staleness. Part 1 is the value, 2 and 3 its interval.
figure(i, panel, part) = figures[6 * i - 3 - 3 * panel + part]
rank(i) = (figure(i, 0, 1) < 0 ? 1e6 : figure(i, 0, 1)) + i * 1e-7
array most[2] = [1e-3, 1e-3]
do for [i=1:count] {
  line[i] = named[i] > 0 ? sum [j=1:count] (named[j] > 0 && rank(j) <= rank(i)) : NaN
  do for [p=0:1] { if (figure(i, p, 1) > most[p + 1]) { most[p + 1] = figure(i, p, 1) } }
}
# With few runs, an interval can reach far beyond the bars. It is cut there.
within(share) = share < 0 ? 0 : share > 1.08 ? 1.08 : share
x(i, p, part) = p + bars * within(figure(i, p, part) / most[p + 1])
said(ms) = ms < 0 ? 'unknown' : ms < .005 ? 'at once' \
    : sprintf(ms < 1 ? '%.2f ms' : ms < 100 ? '%.1f ms' : '%.0f ms', ms)
fill(i) = overlaps[i] > 0 ? 0x7cc49a : 0x8fabee
ink(i) = advised[i] > 0 ? 0xc2410c : 0x1d2433
broken(s) = (at = strstrt(s, ': '), at > 0 ? s[:at]."\n".s[at + 2:] : s)
longest = 0
do for [i=1:count] { if (strlen(name[i]) > longest) { longest = strlen(name[i]) } }
unset border; unset tics; unset grid
set xrange [0:2]
set yrange [lines + .6:.4]
set style fill solid noborder
height = 90 + 34 * lines
do for [file in 'choice.svg choice.png choice_narrow.svg'] {
  is_narrow = file eq 'choice_narrow.svg'
  width = is_narrow ? 430 : 720
  if (file eq 'choice.png') { set terminal pngcairo size width,height font 'Sans,10' background '#ffffff' } \
  else { set terminal svg size width,height font is_narrow ? 'sans-serif,11' : 'sans-serif,13' background '#ffffff' }
  set output file
  bars = is_narrow ? .5 : .68
  set lmargin at screen (is_narrow ? 7.5 : 9.) * (longest + 8) / width; set rmargin at screen .99
  set tmargin at screen 1 - 52. / height; set bmargin at screen 38. / height
  set label 1 "{/:Bold latency}\nread + write, p99.9" at 0, screen 1 - 16. / height
  set label 2 "{/:Bold staleness}\n99.9 % are fresh after" at 1, screen 1 - 16. / height
  set key at screen .5, screen 6. / height center bottom vertical maxrows 1 reverse Left samplen 2
  plot keyentry with boxes fc rgb '#7cc49a' title 'quorums overlap', \
       keyentry with boxes fc rgb '#8fabee' title 'they need not', \
       for [i=1:count] '+' every ::0::1 using (p = int($0)):(line[i]):(p):(x(i, p, 1)): \
           (line[i] - .3):(line[i] + .3) with boxxyerror fc rgb fill(i) title name[i] at screen -9, -9, \
       for [i=1:count] '+' every ::0::1 using (p = int($0), x(i, p, 2)):(line[i]): \
           (figure(i, p, 1) > 0 ? x(i, p, 3) - x(i, p, 2) : 0):(0) \
           with vectors nohead lc rgb '#1d2433' title name[i] at screen -9, -9, \
       for [i=1:count] '+' every ::0::1 using (p = int($0), figure(i, p, 1) > 0 ? x(i, p, 3) + .02 : p): \
           (line[i]):(said(figure(i, p, 1))) with labels left tc rgb ink(i) title name[i] at screen -9, -9, \
       for [i=1:count] '+' every ::0::0 using (0):(line[i]):(broken(words_of[i])) with labels right \
           offset -1, advised[i] * .4 tc rgb ink(i) title name[i] at screen -9, -9
}
