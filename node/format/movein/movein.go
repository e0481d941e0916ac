// Package movein reads the exports of Komunitin, TimeOverflow, Foodsoft and Loomio. It does no I/O and knows nothing
// about the co-op that imports them.
package movein

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/format/sheet"
)

// MaxBytes is the size of the largest export, which is Loomio's. A table has at most [sheet.MaxBytes].
const MaxBytes = 15 << 20

// Source is a program whose exports can be read, by its proper name.
type Source string

// The supported programs.
const (
	Komunitin    Source = "Komunitin"
	TimeOverflow Source = "TimeOverflow"
	Foodsoft     Source = "Foodsoft"
	Loomio       Source = "Loomio"
)

// Sources returns the names of the supported programs.
func Sources() []string {
	return []string{string(Komunitin), string(TimeOverflow), string(Foodsoft), string(Loomio)}
}

// ParseSource returns the program that has a name, ignoring case.
func ParseSource(name string) (Source, error) {
	i := slices.IndexFunc(Sources(), func(s string) bool { return strings.EqualFold(s, strings.TrimSpace(name)) })
	if i < 0 {
		return "", reason.New("movein/source", name, Sources())
	}
	return Source(Sources()[i]), nil
}

// Limit returns the size of the largest export of s that is read, and the error for a larger one.
func (s Source) Limit() (maxBytes int, tooLarge error) {
	if s == Loomio {
		return MaxBytes, reason.New("movein/large", MaxBytes>>20)
	}
	return sheet.MaxBytes, reason.New("movein/large-table", sheet.MaxBytes>>20)
}

// Kind says what an export holds.
type Kind string

// The kinds of exports.
const (
	KindBalances Kind = "balances"
	KindHistory  Kind = "history"
	KindListings Kind = "listings"
	KindArticles Kind = "articles"
)

// Options says how to read an export.
type Options struct {
	Source  Source
	Scale   int  // the number of decimals to which balances and prices are rounded
	Details bool // whether to read the [Contact] of each balance
}

// Export is the content of one file. Only the field for its Kind is set.
type Export struct {
	Kind       Kind
	Balances   []Balance
	Currencies []string // those that the balances or their heading name
	History    []Entry
	Posts      []Post
	PriceList  []byte           // CSV with decimal points; each article keeps the number of its row
	LeftOut    []*reason.Reason // everything that the file has and the other fields lack
	Warnings   []*reason.Reason // what was guessed about a table

	bad []error
}

// Holder is a person or household in the other program.
type Holder struct {
	Key   string   // its account code or member number
	Names []string // the names that it may have in the co-op, likeliest first; never empty
}

// Balance is the balance of one account.
type Balance struct {
	Holder
	Row     int
	Amount  int64 // minor units; negative for a debt
	Contact Contact
}

// Post is an offer or a request.
type Post struct {
	Holder
	Row                 int
	ID, Title, Category string
	Tags                []string
	Request             bool
}

// Read reads an export and detects its kind. If any row is bad, it returns an error that lists the bad rows.
// The layout has the user's answers about a table. The fields of a list of accounts are key, name and balance.
func Read(data []byte, o Options, l sheet.Layout) (e Export, err error) {
	if limit, tooLarge := o.Source.Limit(); len(data) > limit {
		err = tooLarge
	} else if o.Source == Loomio {
		err = e.readLoomio(data, l.Encoding)
	} else {
		err = e.readTable(data, o, l)
	}
	if err == nil {
		err = sheet.JoinErrors(e.bad)
	}
	if err != nil {
		return Export{}, err
	}
	return e, nil
}

// check records the error of a row, if there is one.
func (e *Export) check(row int, err error) {
	if err != nil {
		e.bad = append(e.bad, reason.New("import/row", row, err))
	}
}

// leaveOut records that a row, or a part of it, is not carried over.
func (e *Export) leaveOut(row int, why *reason.Reason) {
	e.LeftOut = append(e.LeftOut, reason.New("import/row", row, why))
}
