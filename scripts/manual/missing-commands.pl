#!/usr/bin/env perl
# Prints the table of missing commands in docs/reference/commands.md, from the rows of
# engine/redis/refused_commands.h. Run it in the root of the repository.
use strict;
use warnings;

open(my $in, '<', 'engine/redis/refused_commands.h') or die "missing-commands: $!\n";
my $header = do { local $/ = undef; <$in> };
close $in;

my %reasons = $header =~ /^#define (\w+) "(.*)"$/gm;
my ($rows) = $header =~ /^#define REFUSED_COMMANDS.*?\n(.*)/ms;
my %commands;
while ($rows =~ /\bR\((\w+), (?:(\w+)|"(.*?)")\)/g) {
    push @{ $commands{ $3 // $reasons{$2} } }, "`$1`";
}

print "| missing | why |\n| --- | --- |\n";
print sort map { '| ' . join(', ', @{ $commands{$_} }) . " | $_ |\n" } keys %commands;
