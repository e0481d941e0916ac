package reconcile

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"coop/crdt/rules/bank"
	"coop/node/service/banking/reconcile/internal/cheque"
	"coop/node/service/banking/reconcile/internal/names"
)

// maxChequeDays is how long after its date a cheque can clear. Banks usually refuse one after six months.
const maxChequeDays = 184

// cheque returns the number of the cheque that a line pays, or "".
func (l *Line) cheque() string {
	if l.citedCheque != "" {
		return l.citedCheque
	}
	return cheque.PaidBy(l.Line, l.Key.Amount)
}

// findCitedCheques marks the lines that have the amount and the number of a cheque that was entered by hand, whatever
// their bank calls it.
func (p *planner) findCitedCheques() {
	first, last := p.days()
	written := map[int64][]string{} // by amount
	for k, lines := range p.typedBetween(first-maxChequeDays, last) {
		for _, known := range lines {
			if number := p.chequeOf(known); number != "" && k.Amount < 0 {
				written[k.Amount] = append(written[k.Amount], number)
			}
		}
	}
	for i := range p.Lines {
		l := &p.Lines[i]
		if written[l.Key.Amount] == nil || l.cheque() != "" {
			continue
		}
		for word := range strings.FieldsSeq(names.Spaced(l.Searchable())) {
			number := strings.TrimLeft(word, "0")
			if cheque.IsNumber(number) && slices.Contains(written[l.Key.Amount], number) {
				l.citedCheque = number
			}
		}
	}
}

// isOtherPayment reports whether a line is certainly not the cheque that was entered by hand as known.
func (p *planner) isOtherPayment(known bank.Line, l *Line) bool {
	written := p.chequeOf(known)
	if written == "" || l.cheque() != "" {
		return written != "" && written != l.cheque()
	}
	return l.typed.Separate || p.hasOtherCategory(known, l) || cheque.IsRuledOut(l.Line)
}

// contradictsCheque reports whether a line of the books is a cheque that was entered by hand, and its text or category
// shows l to be another payment. Sharing a day and an amount then means nothing.
func (p *planner) contradictsCheque(k bank.Key, l *Line) bool {
	known, ok := p.State.Bank.Line(k)
	if !ok || !p.wasTyped(k) {
		return false
	}
	undecided := *l
	undecided.typed = Details{}
	return p.isOtherPayment(known, &undecided)
}

// numberCheques gives each cheque of the file the number of its typed line, before an equal line can take that.
func (g group) numberCheques() {
	for _, known := range g.known {
		if len(known.Versions) == 0 || g.chequeOf(known) == "" {
			continue
		}
		for _, l := range g.lines {
			if g.isSameCheque(known, l) {
				g.take(l, []bank.Key{known.Key})
			}
		}
	}
}

// assumesCheque reports whether only its day and amount make l the cheque that was entered by hand as k.
func (p *planner) assumesCheque(k bank.Key, l *Line) bool {
	known, ok := p.State.Bank.Line(k)
	return ok && p.wasTyped(k) && p.chequeOf(known) != "" && !p.isSameCheque(known, l)
}

// importedAs returns a line of the books as its statement had it, as far as this computer knows. Its signers have
// chosen its category.
func (p *planner) importedAs(known bank.Line) *Line {
	l := &Line{Key: known.Key, Evidence: ByChoice, purpose: new(p.purposeOf(known))}
	set, _ := p.State.Attached.Get(l.purpose.Document)
	l.Text = cmp.Or(p.notes[known.Key].Text, set.Description)
	return l
}

// chequeOf returns the number in the description of a line of the books, or "".
func (p *planner) chequeOf(known bank.Line) string {
	set, _ := p.State.Attached.Get(p.purposeOf(known).Document)
	return cheque.NumberIn(set.Description)
}

func (p *planner) isSameCheque(known bank.Line, l *Line) bool {
	return l.cheque() != "" && l.cheque() == p.chequeOf(known)
}

// unclearedCheques returns the numbers of the cheques that explain why the bank has more than the books at the end of
// a day, or nil. They are the latest that were entered by hand, and that no statement has shown on this computer.
func (p *planner) unclearedCheques(day bank.Day, excess int64) (numbers []string) {
	if excess <= 0 {
		return nil
	}
	typed := p.typedBetween(day-maxChequeDays, day)
	for _, k := range slices.Backward(slices.SortedFunc(maps.Keys(typed), bank.Key.Compare)) {
		for _, known := range typed[k] {
			note, noted := p.notes[known.Key]
			number := p.chequeOf(known)
			if k.Amount > 0 || number == "" || (noted && note.BankDay <= day) || p.mayHaveCleared(known, day) {
				continue
			}
			if numbers, excess = append(numbers, number), excess+k.Amount; excess == 0 {
				slices.Reverse(numbers)
				return numbers
			}
		}
	}
	return nil
}

// mayHaveCleared reports whether the file, or an import up to a day, has a line that could be a cheque. Deducting it
// would then hide that it is booked twice.
func (p *planner) mayHaveCleared(written bank.Line, last bank.Day) bool {
	k, inFile := written.Key, map[bank.Key]bool{}
	for i := range p.Lines {
		if l := &p.Lines[i]; l.Key.Amount == k.Amount && l.Key.Day >= k.Day {
			inFile[l.Key] = true
			if !p.isOtherPayment(written, l) {
				return true
			}
		}
	}
	mayBeIt := func(l bank.Line) bool {
		return !inFile[l.Key] && !p.wasTyped(l.Key) && !p.isOtherPayment(written, p.importedAs(l))
	}
	for k.N = 0; k.Day <= last; k.Day++ {
		if slices.ContainsFunc(p.State.Bank.Alike(k), mayBeIt) {
			return true
		}
	}
	return false
}
