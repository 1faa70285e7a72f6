# Requests answered and stale reads in one fault, over time: a panel for each setting.
names = '@NAMES@'
count = @COUNT@
@FAULT@
data = file.'.csv'
shown(i) = word(names, i).(i == @DEFAULT@ ? ' (default)' : '')
quorum_name(q) = q eq 'sloppy' ? 'sloppy: true' : 'sloppy: false'
ink(q) = q eq 'sloppy' ? '#2457d6' : '#e6550d'
columns = count < 3 ? count : 3
rows = (count + columns - 1) / columns
# Each panel reads only its own lines. To read them all would take minutes with 81 settings.
array ends[count]; array sizes[count]
do for [i=1:count] { ends[i] = 0; sizes[i] = 0 }
stats [*:*][*:*] data skip 1 \
    using (k = int($1), ends[k] = int($0) + 1, sizes[k] = sizes[k] + 1, k) nooutput
do for [kind in 'svg png'] {
  height = 130 + 170 * rows
  eval terminal(kind, height)
  set output file.'.'.kind
  set multiplot layout rows,columns title scenario.": % over seconds. Red: while ".about noenhanced \
      margins .05, .98, 85. / height, 1 - 60. / height spacing .05, 60. / height
  set yrange [-3:104]
  set ytics 25
  set xrange [0:seconds]
  do for [i=1:count] {
    set title shown(i) offset 0,-.6
    if (i == 1) { set key at screen .5, screen 6. / height center bottom vertical maxrows 2 samplen 3 } \
    else { unset key }
    plot 0 lc rgb '#e4e8f0' notitle, \
         for [q in 'sloppy strict'] data skip (1 + ends[i] - sizes[i]) every ::0::sizes[i] \
             using ($1 == i && strcol(3) eq q ? $4 : NaN):(100 * $5) \
             with lines lw (q eq 'sloppy' ? 3 : 1.5) lc rgb ink(q) notitle, \
         for [q in 'sloppy strict'] keyentry \
             with lines lw 2 lc rgb ink(q) title 'answered, '.quorum_name(q), \
         for [q in 'sloppy strict'] data skip (1 + ends[i] - sizes[i]) every ::0::sizes[i] \
             using ($1 == i && strcol(3) eq q ? $4 : NaN):(100 * $8) \
             with lines lw (q eq 'sloppy' ? 2 : 1.2) dt 2 lc rgb ink(q) notitle, \
         for [q in 'sloppy strict'] keyentry \
             with lines lw 1.2 dt 2 lc rgb ink(q) title 'stale reads, '.quorum_name(q)
  }
  unset multiplot
}
