#!/usr/bin/env perl
# Checks the documents and comments, which no compiler reads:
#   - every file, function, option and setting that they name exists, and every heading that they
#     link to;
#   - every page that a program's messages, a template, a script or a scenario names exists;
#   - each scenario says what it proves;
#   - each fault, oracle, metric and command of clients has its words in a document;
#   - no page has more than 450 lines, except the one that is generated from the help;
#   - no line has more than 100 columns. Tables and long links in documents may have more, and so
#     may the data of scenarios.
#
# Usage: check_texts.pl [ROOT]        exits 0 when all hold, 1 after naming what does not
use strict;
use warnings;

use constant COLUMNS_MAX => 100;
use constant PAGE_LINES_MAX => 450;
# What belongs to other programs or to the reader, and what a failed run leaves.
my %FOREIGN = map { $_ => 1 } qw(execAsPipeline pipelined Pipeline TxPipeline scan_iter target_nodes
    epoll_pwait GLIBC_TUNABLES program.c story.txt report.txt scenario.yaml known.yaml summary.md);

my $root = $ARGV[0] // '.';
chdir $root or die "check_texts: $root: $!\n";
my $ignored = join ' -o ', "-name '.?*'",
    map { "-path ./$_" } qw(build out tests/fuzz/corpus);
my @files = sort map { s{^\./}{}r } split /\n/, `find . \\( $ignored \\) -prune -o -type f -print`;
my $failures = 0;

sub fail {
    my ($file, $line, $what) = @_;
    print STDERR "$file:$line: $what\n";
    $failures++;
}

sub contents {
    my ($file) = @_;
    open(my $in, '<', $file) or die "check_texts: $file: $!\n";
    local $/;
    return <$in> // '';
}

# --- what there is --------------------------------------------------------------------------------

my (%exists, %has_name);
# Everything that a name in a document may come from.
my $sources = '';
for my $file (@files) {
    $has_name{ $file =~ s{.*/}{}r } = 1;
    for (my $path = $file; $path ne ''; $path =~ s{/?[^/]*$}{}) {
        $exists{$path} = 1;
    }
    $sources .= "$file\n" . contents($file) if $file !~ /\.md$/;
}

sub folder_of {
    return $_[0] =~ m{^(.*/)} ? $1 : '';
}

sub resolved {
    my ($path) = @_;
    1 while $path =~ s{(^|/)(?!\.\./)[^/]+/\.\./}{$1};
    return $path =~ s{/$}{}r;
}

# NAME stands for a name that the reader chooses.
sub is_foreign {
    return $FOREIGN{ $_[0] } || $_[0] =~ /NAME/;
}

# A path begins at the root, or at the folder of the text that names it, or at a large floor.
sub file_exists {
    my ($file, $path) = @_;
    return $has_name{$path} if $path !~ m{/};
    return grep { $exists{ resolved($_ . $path) } }
        '', folder_of($file), 'engine/node/', 'engine/store/';
}

# The headings of a document, as GitHub makes links of them.
sub anchors_of {
    my $text = contents($_[0]) =~ s/^```.*?^```//gmsr;
    return map { lc =~ s/[^\w\- ]//gr =~ s/ /-/gr => 1 } $text =~ /^#+ +(.+)$/gm;
}

# --- checks ---------------------------------------------------------------------------------------

sub check_links {
    my ($file, $text) = @_;
    while ($text =~ /\]\(([^)\s]+)\)/g) {
        my ($target, $line) = ($1, 1 + (substr($text, 0, $-[0]) =~ tr/\n//));
        next if $target =~ /^https?:/;
        my ($path, $heading) = split /#/, $target, 2;
        $path = $path eq '' ? $file : resolved(folder_of($file) . $path);
        my %anchors = defined $heading && $exists{$path} ? anchors_of($path) : ();
        fail($file, $line, "links to $target, which is not there")
            if !$exists{$path} || (defined $heading && !$anchors{$heading});
    }
}

sub check_files {
    my ($file, $text, $extensions) = @_;
    my $line = 0;
    for (split /\n/, $text) {
        $line++;
        while (m{(?<![\w./<>*-])((?:[\w.-]+/)*\w[\w-]*\.(?:$extensions))(?![\w/-])}g) {
            fail($file, $line, "names $1, which is not there")
                if !is_foreign($1) && !file_exists($file, $1);
        }
    }
}

# Options, functions, and what has an underscore in its name.
sub check_code {
    my ($file, $text) = @_;
    my $line = 0;
    for (split /\n/, $text) {
        $line++;
        for my $code (/`([^`]+)`/g) {
            for my $name ($code =~ /(?<![\w-])(--[a-z][\w-]+|\w*_\w+|\w+(?=\(\)))/g) {
                fail($file, $line, "names $name, which is in no source")
                    if !is_foreign($name) && index($sources, $name =~ s/^--//r) < 0;
            }
        }
    }
}

sub check_width {
    my ($file, $text) = @_;
    my $line = 0;
    for (split /\n/, $text) {
        $line++;
        next if $file =~ /\.md$/ && /^\||^\s*\S+$/;
        next if $file =~ /\.yaml$/ && !/^\s*#/;
        utf8::decode($_);
        fail($file, $line, 'has ' . length . ' columns') if length > COLUMNS_MAX;
    }
}

# Code becomes empty, so that the lines of comments keep their numbers.
sub comments_of {
    my ($text) = @_;
    my $comments = '';
    my $code = qr{"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|[^"'/]+|.}s;
    while ($text =~ m{\G(?:(/\*.*?\*/|//[^\n]*)|($code))}gs) {
        $comments .= defined $1 ? $1 : $2 =~ s/[^\n]//gr;
    }
    return $comments;
}

# Code between fences shows files that the reader makes.
sub prose_of {
    return $_[0] =~ s/^```.*?^```/$& =~ s,[^\n],,gr/gmser;
}

# Programs print links to pages, with or without "docs/", and so do templates and scripts.
sub check_pages_named {
    my ($file, $text) = @_;
    my $line = 0;
    for (split /\n/, $text) {
        $line++;
        while (m{(?<![\w.<>*\$-])((?:[\w.-]+/)*\w[\w-]*\.md)(?:#([\w-]+))?(?![\w/-])}g) {
            my ($path, $heading) = ($1, $2);
            next if is_foreign($path);
            $path =~ s{.*/(?=docs/)}{};
            my ($page) = grep { $exists{$_} } map { resolved($_ . $path) }
                '', 'docs/', 'docs/reference/', folder_of($file);
            if (!defined $page) {
                fail($file, $line, "names $path, which is not there");
            } elsif (defined $heading && !{ anchors_of($page) }->{$heading}) {
                fail($file, $line, "names $path#$heading, which is not there");
            }
        }
    }
}

sub check_length {
    my ($file, $text) = @_;
    my $lines = $text =~ tr/\n//;
    fail($file, 1, "has $lines lines, more than " . PAGE_LINES_MAX) if $lines > PAGE_LINES_MAX;
}

sub check_scenarios {
    for my $file (grep { m{^scenarios/(?!cases/|open/).*\.yaml$} } @files) {
        fail($file, 1, 'does not say what it proves') if contents($file) !~ /^proves: *\S/m;
    }
}

# Each fault, oracle and command is a row of a table, and must have its words in a document.
sub check_rows {
    my ($file, $table, $row, $page) = @_;
    my ($rows) = contents($file) =~ /^#define $table\(.*?\n(.*?)\n\n/ms;
    my $text = contents($page);
    for my $name ($rows =~ /$row/gm) {
        fail($file, 1, "$name is not in $page") if $text !~ /`[^`\n]*\b$name\b[^`\n]*`/;
    }
}

check_scenarios();
check_rows('harness/tables/faults.h', 'FAULTS', qr/^ +X\(\w+, (\w+),/m,
           'docs/reference/fault_kinds.md');
check_rows('harness/tables/oracles.h', 'ORACLES', qr/^ +X\(\w+, (\w+),/m,
           'docs/reference/oracle_list.md');
check_rows('harness/tables/figures.h', 'FIGURES', qr/^ +X\(\w+, (\w+)\)/m,
           'docs/reference/simulator_metrics.md');
check_rows('engine/redis/commands.h', 'COMMANDS', qr/^ +[A-Z]+\((\w+), command_/m,
           'docs/reference/commands.md');
for my $file (@files) {
    my $text = contents($file);
    if ($file =~ /\.md$/) {
        check_links($file, $text);
        check_files($file, prose_of($text), 'c|h|sh|pl|yaml|md|cmake|txt');
        # Release notes also name what has been removed.
        check_code($file, $text) if $file ne 'docs/releases.md';
        check_length($file, $text) if $file ne 'docs/reference/command_line.md';
    } elsif ($file =~ /\.[ch]$/) {
        check_files($file, comments_of($text), 'c|h');
        check_pages_named($file, $text);
    } elsif ($file =~ m{\.(?:sh|pl|cmake|yaml)$|(?:^|/)CMakeLists\.txt$|^scripts/}) {
        check_pages_named($file, $text);
    } else {
        check_pages_named($file, $text) if $file =~ /\.(?:html|gnuplot|in|py|service|yml)$/;
        next;
    }
    check_width($file, $text);
}
if ($failures > 0) {
    print STDERR "texts: $failures mistake(s)\n";
    exit 1;
}
print "texts: all names exist, and all lines fit\n";
