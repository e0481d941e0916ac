package blt

import (
	"strconv"
	"strings"
	"unicode"

	"coop/crdt/lazy"
	"coop/crdt/reason"
	"coop/crdt/rules/tally"
)

// parser holds the state of [Parse].
type parser struct {
	File
	rest  string // the text after the current line
	line  int    // the number of the current line, from 1
	total int    // the number of ballots so far

	indexOf map[string]int // the index in Ballots, by a ballot's preferences as they are written
	badSeed error          // why a comment that gives the seed is invalid
}

var lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")

// Parse reads the text of a BLT file. Every error names the line.
func Parse(text string) (File, error) {
	p := parser{rest: lineEnds.Replace(strings.TrimRight(text, "\x1a"))} // \x1a ends a DOS file
	if line := firstLongLine(p.rest); line > 0 {
		return File{}, atLine(line, reason.New("blt/long-line", maxLineBytes>>10))
	}
	p.indexOf = map[string]int{}
	for _, read := range []func() error{p.readHeader, p.readBallots, p.readNames} {
		if err := read(); err != nil {
			return File{}, atLine(max(1, p.line), err)
		}
	}
	if p.badSeed != nil {
		return File{}, p.badSeed
	}
	return p.File, nil
}

// firstLongLine returns the number of the first line beyond maxLineBytes, or 0.
func firstLongLine(text string) int {
	n := 0
	for line := range strings.Lines(text) {
		n++
		if len(line) > maxLineBytes {
			return n
		}
	}
	return 0
}

// nextLine returns the next line that is not blank, or "" at the end of the file.
func (p *parser) nextLine() (line string) {
	for line == "" && p.rest != "" {
		line, p.rest, _ = strings.Cut(p.rest, "\n")
		line = strings.TrimRightFunc(strings.TrimSpace(line), isSeparator)
		p.line++
	}
	if err := p.readSeed(line); err != nil {
		p.badSeed = atLine(p.line, err)
	}
	return line
}

// isSeparator reports whether r is white space, or what a spreadsheet writes between cells.
func isSeparator(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) }

// ballotID matches the ID that may precede a ballot.
var ballotID = lazy.Regexp(`^\([^()]*\)[\s,;]*(\d)`)

// nextFields returns the fields of the next line that has any outside a comment, or nil at the end of the file.
func (p *parser) nextFields() []string {
	for line := p.nextLine(); line != ""; line = p.nextLine() {
		if line[0] == '(' {
			line = ballotID().ReplaceAllString(line, "$1")
		}
		line, _, _ = strings.Cut(line, "#")
		fields := strings.Fields(line)
		if len(fields) == 1 { // a spreadsheet's row; among other separators, a comma might be part of a number
			separator := ','
			if strings.Contains(line, ";") {
				separator = ';'
			}
			fields = strings.FieldsFunc(fields[0], func(r rune) bool { return r == separator })
		}
		if len(fields) > 0 {
			return fields
		}
	}
	return nil
}

func (p *parser) readHeader() error {
	fields := p.nextFields()
	if len(fields) != 2 {
		return reason.New("blt/header")
	}
	candidates, seats := number(fields[0]), number(fields[1])
	switch {
	case candidates < 0 || seats < 0:
		return reason.New("blt/header")
	case candidates < 1 || candidates > maxCandidates:
		return reason.New("blt/candidates", maxCandidates)
	case seats < 1 || seats > maxCandidates:
		return reason.New("blt/seats", maxCandidates)
	}
	p.Candidates, p.Seats = make([]tally.Candidate, candidates), seats
	return nil
}

func (p *parser) readBallots() error {
	for {
		var err error
		switch fields := p.nextFields(); {
		case len(fields) == 0 || strings.HasPrefix(fields[0], `"`):
			return reason.New("blt/no-end")
		case len(fields) == 1 && fields[0] == "0":
			return nil
		case len(p.Ballots) == 0 && strings.HasPrefix(fields[0], "-"):
			err = p.readWithdrawn(fields)
		default:
			err = p.readBallot(fields)
		}
		if err != nil {
			return err
		}
	}
}

func (p *parser) readWithdrawn(fields []string) error {
	for _, field := range fields {
		digits, negative := strings.CutPrefix(field, "-")
		if !negative {
			return reason.New("blt/withdrawn")
		}
		candidate, err := p.candidate(digits)
		if err != nil {
			return err
		}
		p.Candidates[candidate].Withdrawn = true
	}
	return nil
}

// wholeWeight matches a whole number with decimals. Three zeros are left out, because they may mean thousands.
var wholeWeight = lazy.Regexp(`^(\d+)[.,](?:0{1,2}|0{4,})$`)

func (p *parser) readBallot(fields []string) error {
	if len(fields) > 1 && strings.HasPrefix(fields[0], "(") && strings.HasSuffix(fields[0], ")") {
		fields = fields[1:] // an ID that has brackets of its own
	}
	b := Ballot{Line: p.line, Copies: number(wholeWeight().ReplaceAllString(fields[0], "$1"))}
	switch {
	case b.Copies < 1:
		return reason.New("blt/weight", excerpt(fields[0]))
	case b.Copies > maxBallots-p.total:
		return reason.New("blt/too-many", maxBallots)
	case fields[len(fields)-1] != "0":
		return reason.New("blt/unterminated")
	}
	p.total += b.Copies
	preferences := fields[1 : len(fields)-1]
	written := strings.Join(preferences, " ")
	if i, ok := p.indexOf[written]; ok {
		p.Ballots[i].Copies += b.Copies
		return nil
	}
	if limit := min(maxDifferent, maxMarks/len(p.Candidates)); len(p.Ballots) == limit {
		return reason.New("blt/many-different", limit, len(p.Candidates))
	}
	var err error
	b.Ranks, err = p.readRanks(preferences)
	p.indexOf[written], p.Ballots = len(p.Ballots), append(p.Ballots, b)
	return err
}

func (p *parser) readRanks(preferences []string) (ranks [][]int, err error) {
	var ranked [maxCandidates]bool
	for _, field := range preferences {
		if field == "-" { // a skipped rank
			continue
		}
		var equals []int
		for digits := range strings.SplitSeq(field, "=") {
			candidate, err := p.candidate(digits)
			if err != nil {
				return nil, err
			}
			if ranked[candidate] {
				return nil, reason.New("blt/repeated", candidate+1)
			}
			ranked[candidate], equals = true, append(equals, candidate)
		}
		ranks = append(ranks, equals)
	}
	return ranks, nil
}

// candidate returns the index of the candidate with the given number.
func (p *parser) candidate(digits string) (int, error) {
	n := number(digits)
	if n < 1 || n > len(p.Candidates) {
		return 0, reason.New("blt/candidate", excerpt(digits), len(p.Candidates))
	}
	return n - 1, nil
}

// number returns the value of a string of digits, or -1 for other text and for values beyond 31 bits.
func number(digits string) int {
	n, err := strconv.ParseUint(digits, 10, 31)
	if err != nil {
		return -1
	}
	return int(n)
}

// excerpt shortens a field for an error message.
func excerpt(field string) string {
	const maxRunes = 20
	if runes := []rune(field); len(runes) > maxRunes {
		return string(runes[:maxRunes]) + "…"
	}
	return field
}

// prefLibName matches the comment in which files from PrefLib name a candidate.
var prefLibName = lazy.Regexp(`^# ALTERNATIVE NAME \d+: *(.*)`)

// readNames reads the candidates' names and the title. If there is one line for each, further strings on a line give
// details such as the party. Otherwise every string is a name. A source and a comment may follow the title, if all
// lines are in quotes: a stray line of ballots must not pass for a name.
func (p *parser) readNames() error {
	const maxStrings = 20 * maxCandidates // a name and its details
	var byLine, byString []string
	maxNotes := 2
	for line := p.nextLine(); line != ""; line = p.nextLine() {
		parts := []string{line}
		switch match := prefLibName().FindStringSubmatch(line); {
		case match != nil:
			parts = match[1:]
		case line[0] == '#':
			continue
		case line[0] == '"':
			if parts = unquote(line); parts == nil {
				return reason.New("blt/quotes")
			}
		default:
			maxNotes = 0
		}
		name := parts[0]
		if details := strings.Join(parts[1:], ", "); details != "" {
			name += " (" + details + ")"
		}
		byLine, byString = append(byLine, name), append(byString, parts...)
		if len(byString) > maxStrings {
			return reason.New("blt/names", len(p.Candidates), len(byString))
		}
	}
	names, n := byLine, len(p.Candidates)
	fits := func() bool { return len(names) > n && len(names) <= n+1+maxNotes }
	if !fits() {
		names, maxNotes = byString, 0
	}
	if !fits() {
		return reason.New("blt/names", n, len(names))
	}
	for i := range p.Candidates {
		p.Candidates[i].Name = names[i]
	}
	p.Title = names[n]
	return nil
}

// quoted matches a string in double quotes, in which a quote is doubled, and the space after it.
var quoted = lazy.Regexp(`^"((?:[^"]|"")*)"\s*`)

// unquote splits a line into quoted strings, which a comment may follow. It returns nil if there is other text.
func unquote(line string) (parts []string) {
	for line != "" && line[0] != '#' {
		match := quoted().FindStringSubmatch(line)
		if match == nil {
			return nil
		}
		parts, line = append(parts, strings.ReplaceAll(match[1], `""`, `"`)), line[len(match[0]):]
	}
	return parts
}
