# Figures over a numeric key, with 95 % intervals. A red ring marks a missed objective.
# curves.csv has a block for each curve. Each panel takes three columns, from `firsts` on.
@LAYOUT@
set errorbars small
# From blue to green: red is taken.
colour(i) = hsv2rgb(.65 - .55 * (i - 1.) / count, .85, i % 2 ? .85 : .55)
do for [kind in 'svg png narrow'] {
  across = kind eq 'narrow' ? 1 : panels == 4 ? 2 : 3
  down = (panels + across - 1) / across
  height = legend_height + 250 * down
  eval terminal(kind, height)
  set output file_of('curves', kind)
  set multiplot layout down,across \
      margins (across == 1 ? .15 : .08), .97, (60. + legend_height) / height, 1 - 35. / height spacing .08, 85. / height
  do for [panel=1:panels] {
    c = word(firsts, panel) + 0; step = word(steps, panel) + 0.
    unset logscale y
    set yrange [word(lows, panel) + 0.:word(highs, panel) + 0.]
    if (step > 0) { set ytics step } else { set logscale y; set ytics autofreq }
    set title word(headings, panel) offset 0, -.5 noenhanced
    set key at screen .08, screen 6. / height left bottom vertical maxcols 1 reverse Left noenhanced
    if (panel > 1 || count == 1) { unset key }
    plot for [i=1:count] 'curves.csv' index i - 1 using 1:c:c+1:c+2 \
             with yerrorlines pt 7 ps .6 lw 1.5 lc rgb colour(i) title columnheader(1), \
         '' using ($2 > 0 ? $1 : NaN):c with points pt 6 ps 1.6 lc rgb '#b3232a' notitle
  }
  unset multiplot
}
