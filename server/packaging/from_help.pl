#!/usr/bin/env perl
# Writes the man page, the manual's reference or a shell's completion of dunlin or dunlin-sim. It
# takes commands and options from their parsers, as --help=rows prints them (server/options/help.h).
#
#     from_help.pl man|markdown|bash|zsh|list PROGRAM    list: each command with each of its options
use strict;
use warnings;

my ($kind, $path) = @ARGV;
my %WRITERS = (man => \&write_man, bash => \&write_bash, zsh => \&write_zsh, list => \&write_list,
               markdown => \&write_markdown);
die "usage: from_help.pl man|markdown|bash|zsh|list PROGRAM\n" if @ARGV != 2 || !$WRITERS{$kind};
my $program = $path =~ s{.*/}{}r;

sub output_of {
    open(my $in, '-|', $path, @_) or die "from_help.pl: $path: $!\n";
    my $text = do { local $/; <$in> };
    close $in or die "from_help.pl: `$program @_` failed\n";
    return $text;
}

# --- reading --------------------------------------------------------------------------------------

# By a command's words, which are none for the program itself.
my (%rows, %summary, %subcommands);

sub rows_of {
    my ($command, $kind) = @_;
    return grep { $_->[0] eq $kind } @{ $rows{$command} };
}

# Returns all commands below this one, each before its subcommands.
sub read_command {
    my @words = @_;
    $rows{"@words"} = [map { [split /\t/, $_, -1] } split /\n/, output_of(@words, '--help=rows')];
    my @found;
    for my $row (rows_of("@words", 'command')) {
        my @longer = (@words, $row->[1]);
        push @{ $subcommands{"@words"} }, $row->[1];
        $summary{"@longer"} = $row->[2];
        push @found, "@longer", read_command(@longer);
    }
    return @found;
}

sub options_of {
    return (map { $_->[1] =~ /(--\S+)/ } rows_of($_[0], 'option')), '--help';
}

my @all = read_command();
my @commands = @{ $subcommands{''} };

sub write_list {
    for my $command (@all) {
        print "$program $command\n";
        print "$program $command $_\n" for options_of($command);
    }
}

# The program and its commands get headings of level 2, and subcommands of level 3.
sub write_markdown {
    for my $command ('', @all) {
        my @words = split ' ', $command;
        print "\n", join(' ', @words > 1 ? '###' : '##', $program, @words), "\n\n";
        print "```text\n", output_of(@words, '--help'), "```\n";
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

sub print_item {
    my (undef, $term, $meaning) = @{ $_[0] };
    print ".TP\n\\fB", roff($term), "\\fR\n", roff($meaning), "\n";
}

# Options that many commands have go to %$shared, under their heading.
sub print_rows {
    my ($shared, @rows) = @_;
    my ($text, $put_off) = ('');
    for my $row (@rows, ['text', '']) {
        my ($kind, $term) = @$row;
        if ($kind eq 'text' && $term ne '') {
            $text .= "$term\n";
            next;
        }
        print_paragraph($text) if $text ne '';
        $text = '';
        if ($kind eq 'heading') {
            print ".PP\n\\fI", roff(ucfirst $term), "\\fR\n";
        } elsif ($kind eq 'shared') {
            print ".PP\nIt also takes the options under \\fB", roff(uc $term), "\\fR.\n";
            $put_off = $shared->{$term} = [];
        } elsif ($kind eq 'option' || $kind eq 'command') {
            $put_off ? push @$put_off, $row : print_item($row);
        }
    }
}

sub write_man {
    my ($version) = output_of('--version') =~ /^(.*)/;
    my ($other, $purpose) = $program eq 'dunlin'
        ? ('dunlin-sim', 'a leaderless key-value store')
        : ('dunlin', 'a deterministic simulator of Dunlin clusters');
    print '.TH ', roff(uc $program), " 1 \"\" \"$version\" \"Dunlin\"\n.nh\n.ad l\n";
    my ($usage, @description) = @{ $rows{''} };
    my %shared;
    print ".SH NAME\n", roff("$program - $purpose"), "\n.SH SYNOPSIS\n";
    print_paragraph($usage->[1]);
    print ".SH DESCRIPTION\n";
    print_rows(\%shared, @description);
    print ".SH COMMANDS\n";
    for my $command (@all) {
        print '.SS "', roff($command), "\"\n";
        print_rows(\%shared, @{ $rows{$command} });
    }
    for my $heading (sort keys %shared) {
        print '.SH ', roff(uc $heading), "\n";
        print_item($_) for @{ $shared{$heading} };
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
    print "    '') flags='--help --version' names='@commands help' ;;\n";
    print "    'help ') names='@commands' ;;\n";
    for my $command (grep { / / } @all) {
        print "    '$command '*) flags='@{[ options_of($command) ]}' ;;\n";
    }
    for my $command (@commands) {
        my $options = "flags='@{[ options_of($command) ]}'";
        print "    '$command ' | 'help $command ') $options ",
            "names='@{ $subcommands{$command} }' ;;\n" if $subcommands{$command};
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
