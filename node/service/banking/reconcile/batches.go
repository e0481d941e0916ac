package reconcile

import (
	"iter"
	"math/bits"
	"slices"
	"strings"

	"coop/crdt/rules/bank"
	"coop/crdt/rules/ledger"
	"coop/crdt/text"
	"coop/node/format/statement"
)

// rejoinBatches replaces the parts of a batch with one line if the books already have it as a whole.
func (p *planner) rejoinBatches(lines []statement.Line) (joined []statement.Line) {
	keyOf := func(l statement.Line, a statement.Amount) bank.Key {
		amount, _ := a.Minor(p.scale)
		return bank.Key{Account: p.Account.ID, Day: bank.DayOf(l.Day), Amount: amount}
	}
	if !slices.ContainsFunc(lines, func(l statement.Line) bool { return l.Batch != 0 }) {
		return lines
	}
	explained := map[bank.Key]int{}
	for _, l := range lines {
		explained[keyOf(l, l.Amount)]++
	}
	for len(lines) > 0 {
		l, parts := lines[0], 1
		for sum := l.Amount; l.Batch != 0 && sum != l.Batch && parts < len(lines); parts++ {
			sum += lines[parts].Amount
		}
		if k := keyOf(l, l.Batch); parts > 1 && len(p.State.Bank.Alike(k)) > explained[k] {
			explained[k]++
			joined = append(joined, statement.Line{Day: l.Day, Amount: l.Batch})
		} else {
			joined = append(joined, lines[:parts]...)
		}
		lines = lines[parts:]
	}
	return joined
}

// batch identifies the lines of the books that may have been paid together.
type batch struct {
	day   bank.Day
	out   bool
	total statement.Amount // zero unless this computer imported them as parts of a batch
}

// absentBatches groups the lines of the books that the file does not have. If it has a divided line, it has its parts.
func (p *planner) absentBatches() map[batch][]bank.Key {
	inFile, days := map[bank.Key]bool{}, map[bank.Day]bool{}
	for _, l := range p.Lines {
		inFile[l.Key], days[l.Key.Day] = true, true
	}
	all := map[batch][]bank.Key{}
	books, account := &p.State.Bank, p.Account.ID
	for _, lines := range []iter.Seq[bank.Line]{books.PostedLines(account), books.WaitingLines(account)} {
		for l := range lines {
			if whole, _ := books.WholeOf(l.Key); l.N != 0 && days[l.Day] && !inFile[l.Key] && !inFile[whole] {
				b := batch{l.Day, l.Amount < 0, p.notes[l.Key].Batch}
				all[b] = append(all[b], l.Key)
			}
		}
	}
	return all
}

// skipBatchTotals marks a new line as known if it is the total of lines that the books have and the file lacks. Some
// banks list a batch's payments in a notification, and only their total in the statement.
func (p *planner) skipBatchTotals(continued bank.Day) {
	absent, unexplained := p.absentBatches(), map[batch][]int{}
	for i := range p.Lines {
		l := &p.Lines[i]
		if p.isKnown(l.Key) || l.typed.Separate || l.Key.Day == continued {
			continue
		}
		for _, total := range []statement.Amount{l.Amount, 0} {
			b := batch{l.Key.Day, l.Amount < 0, total}
			if parts := absent[b]; l.Resembles == "" && len(parts) > 1 && sumOf(parts) == l.Key.Amount {
				l.Status, l.Sign, l.Guess, l.Resembles = Known, false, false, p.describeParts(parts)
				delete(absent, b)
			}
		}
		if l.Resembles == "" {
			b := batch{day: l.Key.Day, out: l.Amount < 0}
			unexplained[b] = append(unexplained[b], i)
		}
	}
	for b, lines := range unexplained {
		p.skipSharedTotals(lines, absent[b])
	}
}

// maxSharedTotals is the number of a day's new lines among which the totals of its batches are looked for.
const maxSharedTotals = 12

// skipSharedTotals handles the batches of a day on a computer that does not know which parts belong together. It marks
// the only choice of the given lines whose sum is that of all parts.
func (p *planner) skipSharedTotals(lines []int, parts []bank.Key) {
	if len(parts) < 2 || len(lines) > maxSharedTotals {
		return
	}
	var found []uint
	for choice, want := uint(1), sumOf(parts); choice < 1<<len(lines); choice++ {
		var sum int64
		for bit, i := range lines {
			sum += int64(choice>>bit&1) * p.Lines[i].Key.Amount
		}
		if sum == want && 2*bits.OnesCount(choice) <= len(parts) {
			found = append(found, choice)
		}
	}
	for bit, i := range lines {
		l := &p.Lines[i]
		if len(found) == 1 && found[0]>>bit&1 == 1 {
			l.Status, l.Sign, l.Guess, l.Resembles = Known, false, false, p.describeParts(parts)
		}
	}
}

func sumOf(lines []bank.Key) (sum int64) {
	for _, k := range lines {
		sum += k.Amount
	}
	return sum
}

// describeParts writes the amounts of a batch as a sum.
func (p *planner) describeParts(parts []bank.Key) string {
	var amounts []string
	unit, _ := p.State.People.Unit(p.Account.Unit)
	for _, k := range slices.SortedFunc(slices.Values(parts), bank.Key.Compare) {
		amounts = append(amounts, ledger.FormatAmount(k.Magnitude(), unit))
	}
	return text.Begin(strings.Join(amounts, " + "), maxNoteLen)
}
