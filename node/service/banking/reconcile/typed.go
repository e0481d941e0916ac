package reconcile

import (
	"iter"
	"math"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/wage"
	"coop/node/format/statement"
	"coop/node/view"
)

// maxTypedDays is by how much the day that someone typed for a payment may differ from the bank's.
const maxTypedDays = 6

// recognizeTyped gives a line the day of the nearest one that was entered by hand with the same amount, unless the file
// or its opening balance explains that one otherwise. Lines for the same cheque, account or sale go first.
func (p *planner) recognizeTyped(opening *statement.Balance) {
	p.findCitedCheques()
	typed := p.typedLines(opening)
	if len(typed) == 0 {
		return
	}
	inFile := map[bank.Key]int{} // by day and amount
	for i := range p.Lines {
		inFile[p.Lines[i].Key]++
	}
	for _, fits := range []func(bank.Line, *Line) bool{p.isSameCheque, p.wasTypedFor, p.mayBeTypedFor} {
		for i := range p.Lines {
			l := &p.Lines[i]
			isOther := func(known bank.Line) bool { return p.contradictsCheque(known.Key, l) }
			if l.typed.Separate || inFile[l.Key] <= len(slices.DeleteFunc(p.alike(l.Key), isOther)) {
				continue
			}
			cheque, days := l.cheque(), bank.Day(maxTypedDays)
			if cheque != "" {
				days = maxChequeDays
			}
			isSame := func(known bank.Line) bool {
				if written := p.chequeOf(known); cheque != "" && written != "" {
					return written == cheque && p.awaitsStatement(known, l) && fits(known, l)
				}
				return max(known.Day-l.Key.Day, l.Key.Day-known.Day) <= maxTypedDays && !p.hasOtherCategory(known, l) &&
					!isOther(known) && p.awaitsStatement(known, l) && fits(known, l)
			}
			for n := range 2 * days {
				k := l.Key
				k.Day += (n/2 + 1) * (n%2*2 - 1) // -1, +1, -2, +2 and so on
				at := slices.IndexFunc(typed[k], isSame)
				if at >= 0 && (len(p.State.Bank.Alike(k)) > inFile[k] || p.isSameCheque(typed[k][at], l)) {
					inFile[l.Key]--
					inFile[k]++
					l.Key, l.Resembles, l.handNumber = k, p.describeKey(k), typed[k][at].N
					typed[k] = slices.Delete(typed[k], at, at+1)
					break
				}
			}
		}
	}
	for k, left := range typed {
		p.unexplained = append(p.unexplained, left[:min(len(left), max(0, len(p.State.Bank.Alike(k))-inFile[k]))]...)
	}
	slices.SortFunc(p.unexplained, func(a, b bank.Line) int { return a.Key.Compare(b.Key) })
}

// doubtTyped returns a warning if a new line has the amount of a typed one nearby that the file does not account for,
// or is a deposit of several that follow each other.
func (p *planner) doubtTyped(l *Line) *reason.Reason {
	if l.typed.Separate || (l.Evidence != "" && !l.Guess) {
		return nil
	}
	var nearby []bank.Line
	for _, known := range p.unexplained {
		if max(known.Day-l.Key.Day, l.Key.Day-known.Day) > maxTypedDays || !p.awaitsStatement(known, l) {
			continue
		}
		if known.Amount == l.Key.Amount && !p.isOtherPayment(known, l) {
			return reason.New("doubt/typed-too", known.Day.String())
		}
		if 0 < known.Amount && known.Amount < l.Key.Amount && known.Day <= l.Key.Day {
			nearby = append(nearby, known)
		}
	}
	for first, sum, i := 0, int64(0), 0; i < len(nearby); i++ {
		for sum += nearby[i].Amount; sum > l.Key.Amount; first++ {
			sum -= nearby[first].Amount
		}
		if sum == l.Key.Amount {
			return reason.New("doubt/typed-parts", i-first+1, nearby[first].Day.String())
		}
	}
	return nil
}

// typedLines returns the lines that were entered by hand around the days of the file, by day and amount.
func (p *planner) typedLines(opening *statement.Balance) map[bank.Key][]bank.Line {
	first, last := p.days()
	if !p.opensAsBooked(opening) {
		first -= maxTypedDays
		if slices.ContainsFunc(p.Lines, func(l Line) bool { return l.cheque() != "" }) {
			first -= maxChequeDays
		}
	}
	return p.typedBetween(first, last+maxTypedDays)
}

func (p *planner) typedBetween(first, last bank.Day) map[bank.Key][]bank.Line {
	books, all := &p.State.Bank, map[bank.Key][]bank.Line{}
	from := bank.Key{Account: p.Account.ID, Day: max(first, 0), Amount: math.MinInt64}
	for _, lines := range []iter.Seq2[bank.Key, []bank.Version]{books.Posted.From(from), books.Waiting.From(from)} {
		for k, versions := range lines {
			if k.Account != from.Account || k.Day > last {
				break
			}
			if _, isPart := books.WholeOf(k); k.N != 0 && !isPart && p.wasTyped(k) {
				l := bank.Line{Key: k, Versions: versions}
				k.N = 0
				all[k] = append(all[k], l)
			}
		}
	}
	return all
}

func (p *planner) wasTyped(k bank.Key) bool {
	_, imported := p.State.Bank.ImportOf(k)
	return !imported && p.notes[k].Format == ""
}

// awaitsStatement reports whether no earlier statement has shown a typed line, except on the day of l. An account can
// be reconciled before a cheque has cleared.
func (p *planner) awaitsStatement(known bank.Line, l *Line) bool {
	if n, noted := p.notes[known.Key]; noted {
		return n.BankDay == bank.DayOf(l.Day)
	}
	return known.Day > p.Account.Reconciled || l.Key.Day <= p.Account.Reconciled || p.chequeOf(known) != ""
}

// hasOtherCategory reports whether the user has given l a category that a line of the books lacks among its own.
// Against a cheque, a remembered one is enough.
func (p *planner) hasOtherCategory(known bank.Line, l *Line) bool {
	was, is := p.purposeOf(known).Split, l.Purpose().Split
	return len(was) > 0 && len(is) > 0 && (l.Evidence == ByChoice || p.chequeOf(known) != "") &&
		!slices.ContainsFunc(was, func(part category.Part) bool { return part.Category == is[0].Category })
}

// wasTypedFor reports whether a line of the books has the counter-account and the sale of l.
func (p *planner) wasTypedFor(known bank.Line, l *Line) bool {
	return l.Evidence != "" && saleOf(&p.State.Bank, known.Key) == l.Purpose().Sale &&
		slices.ContainsFunc(known.Versions, func(v bank.Version) bool { return v.Other == l.Other })
}

// mayBeTypedFor reports whether l names no sale, and nobody else than a line of the books does. For a line of a fund,
// which has no name to compare, an equal amount is not enough.
func (p *planner) mayBeTypedFor(known bank.Line, l *Line) bool {
	other := known.Versions[0].Other
	isPay := p.State.Ledger.KindOf(other) == ledger.OwnerPay
	if l.Evidence != "" {
		toWorker := l.Other != record.ID{} && other == wage.AccountID(l.Other)
		return (l.Other == other || toWorker) && !l.Purpose().ForSale()
	}
	forSale := saleOf(&p.State.Bank, known.Key) != record.ID{}
	return forSale || ((isPay || p.isParty(other)) && !p.otherPerson(p.partyName(l), view.NameOf(p.State, other)))
}

// handNote returns the note which keeps the payments of other days from being taken for the same typed line as l.
func (l Line) handNote() Note {
	k := l.Key
	k.N = l.handNumber
	return Note{Payment: k.Payment(), Key: k, Reader: statement.Reader06, BankDay: bank.DayOf(l.Day)}
}

// clearedBefore returns the balance before the bank's first day in the file, or on the opening day if that is later.
// It leaves out the typed lines that the file shows to have cleared since, such as cheques.
func (p *planner) clearedBefore(opened bank.Day) int64 {
	first := p.firstBankDay()
	sum := p.signedSum(max(first-1, opened))
	for i := range p.Lines {
		if k := p.Lines[i].Key; opened < k.Day && k.Day < first {
			sum -= k.Amount
		}
	}
	return sum
}

// firstBankDay returns the first day of the file, whatever days were typed for its lines.
func (p *planner) firstBankDay() bank.Day {
	first := bank.Day(bank.MaxDay)
	for i := range p.Lines {
		if l := &p.Lines[i]; l.handNumber != 0 {
			first = min(first, bank.DayOf(l.Day))
		} else {
			first = min(first, l.Key.Day)
		}
	}
	return first
}
