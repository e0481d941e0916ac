package year

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/table"
)

// KindSign is the kind of record with which an auditor signs a year's accounts, or withdraws their signature.
const KindSign = "year/sign"

// SignBody is the body of a [KindSign] record.
type SignBody struct {
	First  period.Month `field:"1"` // see [Year]
	Until  period.Month `field:"2"`
	Digest record.ID    `field:"3"` // the [Env.Digest] that the auditor checked, or zero to withdraw
	Note   string       `field:"4"`
	// Lacks lists the kinds of gaps that the auditor was shown, separated by spaces.
	Lacks string `field:"5,since=4"`
}

// Year returns the year that b names.
func (b SignBody) Year() Year { return Year{First: b.First, Until: b.Until} }

type signatureKey struct {
	_       struct{} `cbor:",toarray"`
	Year    Year
	Auditor record.ID
}

// Compare orders keys by year, then by auditor.
func (k signatureKey) Compare(o signatureKey) int {
	return cmp.Or(k.Year.Compare(o.Year), k.Auditor.Compare(o.Auditor))
}

// Signature is an auditor's approval of a year's accounts.
type Signature struct {
	_           struct{} `cbor:",toarray"`
	Auditor     record.ID
	Record      record.ID
	Digest      record.ID // see [Env.Digest]
	Time        int64     // Unix milliseconds, by the auditor's clock
	Note        string
	CancelledBy record.ID // the act that changed the figures or withdrew it, or zero if it stands
	Withdrawn   bool      // whether the auditor cancelled it
}

// SignaturesOf returns the signatures of a year that stand, by auditor.
func (s *State) SignaturesOf(y Year) []Signature { return signaturesIn(s.signatures, y) }

// CancelledOf returns the cancelled signatures of the auditors who have not signed a year again.
func (s *State) CancelledOf(y Year) []Signature { return signaturesIn(s.cancelled, y) }

func signaturesIn(t table.Table[signatureKey, Signature], y Year) (all []Signature) {
	for k, signature := range t.From(signatureKey{Year: y}) {
		if k.Year != y {
			break
		}
		all = append(all, signature)
	}
	return all
}

// CancelledBy iterates over those of the cancelled signatures that an act cancelled, with their years.
func (s *State) CancelledBy(act record.ID) iter.Seq2[Year, Signature] {
	return func(yield func(Year, Signature) bool) {
		if s.cancelled.Len() == 0 { // notifications ask for every record, and iterating allocates
			return
		}
		for k, signature := range s.cancelled.All() {
			if signature.CancelledBy == act && !yield(k.Year, signature) {
				return
			}
		}
	}
}

// Signed returns the years that have a signature that stands, oldest first.
func (s *State) Signed() (years []Year) {
	for k := range s.signatures.All() {
		years = append(years, k.Year)
	}
	return slices.Compact(years)
}

// HasSigned reports whether someone's signature of a year stands.
func (s *State) HasSigned(who record.ID, y Year) bool {
	return s.signatures.Has(signatureKey{Year: y, Auditor: who})
}

// Digest computes the hash of everything that a year's balance sheet and income statement are derived from.
func (e Env) Digest(y Year) record.ID { return e.withNames(y, e.hashFigures(y)) }

func (e Env) hashFigures(y Year) record.ID {
	balances := [][3]any{}
	flows := [][2]any{}
	entries := []record.ID{}
	for _, unit := range e.People.Units {
		closing := e.Balances(unit.Code, y.Until)
		for _, owner := range slices.SortedFunc(maps.Keys(closing), record.ID.Compare) {
			if closing[owner] != 0 {
				balances = append(balances, [3]any{unit.Code, owner, closing[owner]})
			}
		}
		for flow, total := range e.Years.Flows(unit.Code, 0, y.Until) {
			flows = append(flows, [2]any{flow, total.Amount})
		}
	}
	for entry := range e.Bank.PostedEntries() {
		if entry.Counts <= y.LastDay() {
			entries = append(entries, entry.ID)
		}
	}
	slices.SortFunc(entries, record.ID.Compare)
	return record.DomainBooks.Hash(record.Marshal([]any{e.People.Coop, y, balances, flows, entries}))
}

// checkOpen returns an error unless y is one of the co-op's financial years, and is not final.
func (e Env) checkOpen(y Year) error {
	switch {
	case y.check() != nil || e.Years.containing(e.People, y.First) != y:
		return reason.New("year/moved")
	case e.Status(y) == Final:
		return reason.New("year/final", y.Name())
	}
	return nil
}

// MaySign returns why a member cannot sign a year, or nil.
func (e Env) MaySign(by member.Member, y Year) error {
	switch {
	case !by.Holds(member.Auditor):
		return reason.New("period/not-auditor", by.ID)
	case by.Holds(member.Treasurer):
		return reason.New("period/own-books", by.ID)
	}
	return e.checkOpen(y)
}

// Sign applies a [KindSign] record. Signing again replaces the note.
func (e Env) Sign(by member.Member, r *record.Record) error {
	var b SignBody
	if err := e.People.DecodeBody(r, &b); err != nil {
		return err
	}
	if len(b.Note) > ledger.MaxNoteLen {
		return reason.New("note/too-long", len(b.Note), ledger.MaxNoteLen)
	}
	k := signatureKey{Year: b.Year(), Auditor: by.ID}
	if b.Digest == (record.ID{}) {
		return e.withdraw(k, b.Note)
	}
	if err := e.MaySign(by, k.Year); err != nil {
		return err
	}
	unnamed := len(e.Years.SignaturesOf(k.Year)) == 0 && b.Digest == e.hashFigures(k.Year) // signed under older rules
	if !unnamed && b.Digest != e.Digest(k.Year) {
		return reason.New("year/changed", k.Year.Name())
	}
	if err := e.keep(k, b.Lacks); err != nil {
		return err
	}
	e.Years.signatures.Put(k, Signature{Auditor: by.ID, Record: r.ID, Digest: b.Digest, Time: r.Time, Note: b.Note})
	e.Years.cancelled.Delete(k)
	return nil
}

func (e Env) withdraw(k signatureKey, note string) error {
	if err := e.checkOpen(k.Year); err != nil {
		return err
	}
	signature, ok := e.Years.signatures.Get(k)
	if !ok {
		return reason.New("year/not-signed", k.Auditor, k.Year.Name())
	}
	signature.Withdrawn, signature.Note = true, note
	e.cancel(k, signature)
	return nil
}

// Changed cancels the signatures of the year of a day, which must not be final. It also cancels those of later years,
// whose balance sheets change with it.
func (e Env) Changed(day bank.Day) {
	if e.Years.signatures.Len() == 0 {
		return
	}
	var keys []signatureKey
	for k := range e.Years.signatures.From(signatureKey{Year: Year{Until: MonthOf(day) + 1}}) {
		keys = append(keys, k)
	}
	for _, k := range keys {
		signature, _ := e.Years.signatures.Get(k)
		e.cancel(k, signature)
	}
}

func (e Env) cancel(k signatureKey, signature Signature) {
	signature.CancelledBy = e.Act
	e.Years.signatures.Delete(k)
	e.Years.cancelled.Put(k, signature)
}
