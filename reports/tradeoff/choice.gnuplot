# Latency against staleness: a point for each setting, and the frontier that no other one passes.
# choice_narrow.svg is the same picture for a phone.
stats 'choice_points.csv' skip 1 using 2 nooutput
count = STATS_records
array name[count]; array stale[count]; array time[count]; array name_at[count]; array named[count]
array guaranteed[count]; array copies[count]; array advised[count]; array words_of[count]
stats 'choice_points.csv' skip 1 using (i = int($0) + 1, name[i] = strcol(1), stale[i] = $2, \
    time[i] = $5, name_at[i] = $8, named[i] = $9, guaranteed[i] = $10, copies[i] = $11, \
    advised[i] = $12, words_of[i] = strcol(13), 0) nooutput
# The axes fit the points. With few runs, intervals reach beyond them.
widest = 0; lowest = time[1]; highest = 0; fewest = copies[1]
do for [i=1:count] {
  if (stale[i] > widest) { widest = stale[i] }
  if (time[i] < lowest) { lowest = time[i] }
  if (name_at[i] > highest) { highest = name_at[i] }
  if (copies[i] < fewest) { fewest = copies[i] }
}
if (widest == 0) { widest = 1 }
margin = (highest - lowest) / 14 + highest / 100 + .001
is_marked(i) = advised[i] > 0
ink(i) = is_marked(i) ? 0xc2410c : copies[i] == fewest ? 0x2457d6 : 0x68728a
# A phone has room for the names of the marked settings, and of a few more.
shown(i) = is_marked(i) ? '{/:Bold '.words_of[i].'}' : words_of[i]
is_named(i) = named[i] > 0 && (!is_narrow || is_marked(i) || count <= 10 || copies[i] == fewest)
do for [file in 'choice.svg choice.png choice_narrow.svg'] {
  is_narrow = file eq 'choice_narrow.svg'
  if (file eq 'choice.png') { set terminal pngcairo size 720,500 font 'Sans,10' background '#ffffff' }
  if (file eq 'choice.svg') { set terminal svg size 720,500 font 'sans-serif,13' background '#ffffff' }
  if (is_narrow) { set terminal svg size 400,460 font 'sans-serif,12' background '#ffffff' }
  set output file
  set xlabel 'staleness: until 99.9 % of reads show a write (ms)'
  set ylabel 'latency: a read plus a write, 99.9 % of each (ms)'
  right = widest * (is_narrow ? 3.4 : 1.9)
  set xrange [-right / 30:right]
  set yrange [lowest - margin:highest + margin]
  # No line reaches beyond `names`, where the names begin.
  edge = widest * 1.05; names = edge + right / 16
  unset grid
  set key tmargin left horizontal reverse Left samplen 2.5
  plot 'choice_points.csv' skip 1 using 2:5:3:($2 == 0 ? 0 : $4 < edge ? $4 : edge):6:7 with xyerrorbars \
           ps 0 lc rgb '#d9dee8' notitle, \
       'choice.csv' skip 1 using 2:9 smooth unique with steps lw 1.5 dt 2 lc rgb '#5aa878' notitle, \
       keyentry with points pt 7 ps .9 lc rgb '#68728a' title 'quorums overlap', \
       keyentry with points pt 6 ps .9 lc rgb '#68728a' title 'they need not', \
       keyentry with points pt 6 ps 1.7 lw 2 lc rgb '#c2410c' title 'see the advice', \
       keyentry with lines lw 1.5 dt 2 lc rgb '#5aa878' title 'frontier', \
       for [i=1:count] '+' every ::0::0 using (stale[i]):(time[i]): \
           (is_named(i) ? names - stale[i] : 0):(is_named(i) ? name_at[i] - time[i] : 0) \
           with vectors nohead lw .4 lc rgb ink(i) title name[i] at screen -9, -9, \
       for [i=1:count] '+' every ::0::0 using (stale[i]):(time[i]) with points \
           pt (guaranteed[i] > 0 ? 7 : 6) ps .9 lw 1.5 lc rgb ink(i) \
           title name[i] at screen -9, -9, \
       for [i=1:count] '+' every ::0::0 using (stale[i]):(time[i]) with points \
           pt 6 ps (is_marked(i) ? 1.7 : 0) lw 2 lc rgb ink(i) title name[i] at screen -9, -9, \
       for [i=1:count] '+' every ::0::0 using (names):(name_at[i]):(is_named(i) ? shown(i) : '') \
           with labels left offset .3, 0 tc rgb ink(i) title name[i] at screen -9, -9
}
