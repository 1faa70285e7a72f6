#!/usr/bin/env perl
# Writes the man page or a shell's completion of dunlin or dunlin-sim, from what --help prints.
#
#     from_help.pl man|bash|zsh|list PROGRAM        list: each command with each of its options
#
# It relies on this layout: the program's help has a line "  COMMAND  summary" for each command. A
# command's help begins with usage lines, which name its subcommands in lower case, and explains its
# options as server/options/options.c prints them.
use strict;
use warnings;

my ($kind, $path) = @ARGV;
my %WRITERS = (man => \&write_man, bash => \&write_bash, zsh => \&write_zsh, list => \&write_list);
die "usage: from_help.pl man|bash|zsh|list PROGRAM\n" if @ARGV != 2 || !$WRITERS{$kind};
my $program = $path =~ s{.*/}{}r;
my $OPTION = qr/(?<![\w-])--[a-z][a-z0-9-]*/;

sub output_of {
    open(my $in, '-|', $path, @_) or die "from_help.pl: $path: $!\n";
    my $text = do { local $/; <$in> };
    close $in or die "from_help.pl: `$program @_` failed\n";
    return $text;
}

sub unique {
    my %seen;
    return grep { !$seen{$_}++ } @_;
}

# --- reading --------------------------------------------------------------------------------------

sub usage_of {
    return $_[0] =~ s/\n\n.*//sr;
}

# "dunlin cluster plan | commit | cancel [OPTIONS]"
sub subcommands_in {
    my ($command, $help) = @_;
    my @lists = usage_of($help) =~ /\b\Q$program $command\E ((?:[a-z][a-z-]*(?:\s*\|\s*)?)+)/g;
    return map { split /\s*\|\s*/ } @lists;
}

sub options_in {
    my ($help) = @_;
    my @explained = $help =~ /^  (-.*?)  /mg;
    return unique((map { /$OPTION/g } @explained, usage_of($help)), '--help');
}

my $top = output_of('--help');
my (@commands, %summary, %help, %subcommands);
for ($top =~ s/^examples:.*//imsr =~ /^  ([a-z].*)/mg) {
    my ($command, $words) = /^(\S+) +(.*)/;
    push @commands, $command;
    $summary{$command} = $words;
    $help{$command} = output_of($command, '--help');
    # The help of one subcommand may name further ones.
    my @found = subcommands_in($command, $help{$command});
    while (defined(my $word = shift @found)) {
        next if $help{"$command $word"};
        push @{ $subcommands{$command} }, $word;
        $help{"$command $word"} = output_of($command, $word, '--help');
        push @found, subcommands_in($command, $help{"$command $word"});
    }
}
my @all = map { my $c = $_; ($c, map { "$c $_" } @{ $subcommands{$c} // [] }) } @commands;

sub write_list {
    for my $command (@all) {
        print "$program $command\n";
        print "$program $command $_\n" for options_in($help{$command});
    }
}

# --- the man page ---------------------------------------------------------------------------------

sub roff {
    my ($text) = @_;
    $text =~ s/\\/\\e/g;
    $text =~ s/-/\\-/g;
    $text =~ s/`([^`]*)`/\\fB$1\\fR/g;
    $text =~ s/'/\\(aq/g;
    $text =~ s/^\./\\&./mg;
    return $text;
}

sub print_verbatim {
    print ".PP\n.EX\n", roff(join "\n", @_), "\n.EE\n";
}

# Prose is filled, and an indented "term  explanation" becomes a tagged paragraph.
sub print_paragraph {
    my ($paragraph) = @_;
    if ($paragraph =~ s/^usage: //i) {
        return print_verbatim(map { s/^ {7}//r } split /\n/, $paragraph);
    } elsif ($paragraph =~ s/^examples?:\n//i) {
        print ".PP\nExamples:\n.RS 4\n";
        print_verbatim(map { s/^  //r } split /\n/, $paragraph);
        return print ".RE\n";
    }
    $paragraph =~ s/(`[^`]*`)/$1 =~ s{\n *}{ }gr/ge;    # a command is bold as a whole
    my $in_prose = 0;
    for (split /\n/, $paragraph) {
        if (/^  (?=\S)(.+?)(?:  +(.*)| ([a-z].*))?$/) {
            my ($term, $rest) = /^  (\S.*?)  +(.*)/ ? ($1, $2) : ($1, $3 // '');
            print ".TP\n\\fB", roff($term), "\\fR\n", $rest eq '' ? '' : roff($rest) . "\n";
            $in_prose = 0;
            next;
        }
        print ".PP\n" if /^\S/ && !$in_prose++;
        print roff(s/^ +//r), "\n";
    }
}

sub write_man {
    my ($version) = output_of('--version') =~ /^(.*)/;
    my ($other, $purpose) = $program eq 'dunlin'
        ? ('dunlin-sim', 'a leaderless key-value store')
        : ('dunlin', 'a deterministic simulator of Dunlin clusters');
    print '.TH ', roff(uc $program), " 1 \"\" \"$version\" \"Dunlin\"\n.nh\n.ad l\n";
    print ".SH NAME\n", roff("$program - $purpose"), "\n.SH DESCRIPTION\n";
    print_paragraph($_) for split /\n\n+/, $top =~ s/\A\Q$program\E: .*\n\n//r;
    print ".SH COMMANDS\n";
    for my $text (unique(@help{@all})) {
        my @names = grep { $help{$_} eq $text } @all;
        @names = grep { / / } @names if grep { / / } @names;
        print '.SS "', roff(join(', ', @names) =~ s/, \S+ /, /gr), "\"\n";
        print_paragraph($_) for split /\n\n+/, $text;
    }
    print ".SH FILES\nBelow the prefix of the installation, such as \\fI/usr\\fR:\n",
        ".TP\n.I share/doc/dunlin/docs/\nThe manual.\n",
        ".TP\n.I share/dunlin/scenarios/\nThe scenarios of the examples, and their schema.\n",
        ".SH SEE ALSO\n.BR ", roff($other), " (1)\n";
}

# --- completion -----------------------------------------------------------------------------------

# Both shells have this `case`. It sets $flags and $names for the words in $context.
sub print_cases {
    print "    case \$context in\n";
    print "    '') flags='--help --version' names='@commands' ;;\n";
    for my $command (grep { / / } @all) {
        print "    '$command '*) flags='@{[ options_in($help{$command}) ]}' ;;\n";
    }
    for my $command (@commands) {
        my $options = "flags='@{[ options_in($help{$command}) ]}'";
        print "    '$command ') $options names='@{ $subcommands{$command} }' ;;\n"
            if $subcommands{$command};
        print "    '$command '*) $options ;;\n";
    }
    print "    esac\n";
}

sub write_bash {
    my $function = "_$program" =~ tr/-/_/r;
    print <<"END";
# bash completion for $program. What is neither a command nor an option is completed as a file.
$function() {
    local word=\${COMP_WORDS[COMP_CWORD]} context='' flags='' names=''
    ((COMP_CWORD < 2)) || printf -v context '%s ' "\${COMP_WORDS[\@]:1:COMP_CWORD-1}"
END
    print_cases();
    print <<"END";
    [[ \$word != -* ]] || names=\$flags
    mapfile -t COMPREPLY < <(compgen -W "\$names" -- "\$word")
}
complete -o default -F $function $program
END
}

sub write_zsh {
    my $rows = join '', map { "        '$_:" . ($summary{$_} =~ s/'/'\\''/gr) . "'\n" } @commands;
    print <<"END";
#compdef $program
_$program() {
    local context='' flags='' names='' summaries=(
$rows    )
    ((CURRENT < 3)) || context="\${words[2,CURRENT-1]} "
END
    print_cases();
    print <<"END";
    if [[ \$PREFIX = -* ]]; then
        compadd -- \${=flags}
    elif ((CURRENT == 2)); then
        _describe command summaries
    elif [[ -n \$names ]]; then
        compadd -- \${=names}
    else
        _files
    fi
}
_$program "\$\@"
END
}

$WRITERS{$kind}->();
