# A picture of dunlin-sim. Change this script as you like, and draw it again with gnuplot, in its
# directory.
scenario = @TITLE@
set datafile separator ','
set encoding utf8
set border 3 lc rgb '#68728a'
set tics nomirror
set grid back lt 1 lw 1 lc rgb '#e4e8f0'
# Legends are made by keyentry: gnuplot 6 cannot give a title in a loop to a curve without points.
# As many colours as there are things to draw; neighbours differ in brightness, too.
colour(i) = hsv2rgb((i - 1.) / count, .85, i % 2 ? .85 : .55)
# The kind 'narrow' is an SVG for a phone.
file_of(name, kind) = name.(kind eq 'narrow' ? '_narrow.svg' : '.'.kind)
terminal(kind, height) = kind eq 'narrow' \
    ? sprintf("set terminal svg size 400,%d font 'sans-serif,12' background '#ffffff'", height) \
    : kind eq 'svg' \
    ? sprintf("set terminal svg size 960,%d font 'sans-serif,13' background '#ffffff'", height) \
    : sprintf("set terminal pngcairo size 960,%d font 'Sans,11' background '#ffffff'", height)

