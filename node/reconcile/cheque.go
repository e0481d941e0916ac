package reconcile

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"coop/crdt/bank"
	"coop/internal/edition"
)

// maxChequeDays is how long after its date a cheque can clear. Banks usually refuse one after six months.
const maxChequeDays = 184

// After only a comma or a dash, the number must not look like the start of a date.
var chequeText = regexp.MustCompile(`(?i)\b(?:s?check|ch[eè]que|chq|chk)` +
	`(?:(?:[ .,:#–-]*(?:n[or°º]|number|paid|#)[ –-]*)?[ .:#]*0*(\d+)|[ ,–-]+0*(\d{3,})(?:[\s,:;)]|$))`)

// chequeNumber returns the number in a text such as "Check #01042", or "".
func chequeNumber(text string) string {
	if found := chequeText.FindStringSubmatch(text); found != nil {
		return cmp.Or(found[1], strings.TrimLeft(found[2], "0"))
	}
	return ""
}

var (
	chequeWord = regexp.MustCompile(`(?i)\b(?:s?check|ch[eè]que|chq|chk)(?: paid)?\s*$`)
	onlyNumber = regexp.MustCompile(`^\s*0*(\d{3,7})\s*$`)
	loneNumber = regexp.MustCompile(`(?:^|\s)0*(\d{3,7})(?:\s|$)`)
)

// cheque returns the number of the cheque that a line pays, or "". It may be in a column of its own, or be the
// line's whole text.
func (l *Line) cheque() string {
	if found := onlyNumber.FindStringSubmatch(l.Name + " " + l.Text); found != nil && l.Key.Amount < 0 {
		return strings.TrimLeft(found[1], "0")
	}
	number := chequeNumber(l.Name + " " + l.Text)
	if number == "" && (chequeWord.MatchString(l.Name) || chequeWord.MatchString(l.Text)) {
		if found := loneNumber.FindStringSubmatch(l.Searchable()); found != nil {
			return found[1]
		}
	}
	return number
}

// chequeOf returns the number in the description of a line of the books, or "".
func (p *planner) chequeOf(known bank.Line) string {
	set, _ := p.State.Attached.Get(p.purposeOf(known).Document)
	return chequeNumber(set.Description)
}

func (p *planner) isSameCheque(known bank.Line, l *Line) bool {
	return l.cheque() != "" && l.cheque() == p.chequeOf(known)
}

// unclearedCheques returns the numbers of the cheques that explain why the bank has more than the books at the end of
// a day, or nil. They are the latest that were entered by hand, and that no statement has shown on this computer.
func (p *planner) unclearedCheques(day bank.Day, excess int64) (numbers []string) {
	if excess <= 0 || !edition.Of(p.State.People).Books.KnownImports {
		return nil
	}
	typed := p.typedBetween(day-maxChequeDays, day)
	for _, k := range slices.Backward(slices.SortedFunc(maps.Keys(typed), bank.Key.Compare)) {
		for _, known := range typed[k] {
			note, noted := p.notes[known.Key]
			number := p.chequeOf(known)
			if k.Amount > 0 || number == "" || noted && note.BankDay <= day || p.mayHaveCleared(k, number, day) {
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

// mayHaveCleared reports whether the file, or an import up to a day, has a line that could be the cheque k. Deducting
// it would then hide that it is booked twice.
func (p *planner) mayHaveCleared(k bank.Key, number string, last bank.Day) bool {
	for i := range p.Lines {
		if l := &p.Lines[i]; l.Key.Amount == k.Amount && l.Key.Day >= k.Day && cmp.Or(l.cheque(), number) == number {
			return true
		}
	}
	for ; k.Day <= last; k.Day++ {
		if slices.ContainsFunc(p.State.Bank.Alike(k), func(l bank.Line) bool { return !p.wasTyped(l.Key) }) {
			return true
		}
	}
	return false
}
