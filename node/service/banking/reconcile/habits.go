package reconcile

import (
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/category"
	"coop/node/format/statement"
	"coop/node/service/banking/reconcile/internal/names"
)

// payeeMark follows the [textMark] in a key that stands for all texts with one [names.Payee].
const payeeMark = "\x00"

// payeeKey returns the key that a text's [senderKey] shares with those of its payee's other texts. It returns any
// other key unchanged. These keys are never stored.
func payeeKey(key string) string {
	if isTextKey(key) {
		start := key[:1+len(textMark)]
		if payee := names.Payee(key[len(start):]); payee != "" {
			return start + payeeMark + payee
		}
	}
	return key
}

func isPayeeKey(key string) bool { return key != "" && strings.HasPrefix(key[1:], textMark+payeeMark) }

// keyOf returns the key under which a line's other party is remembered: its [senderKey] or, for a new text, its
// [payeeKey].
func (m *Matcher) keyOf(l statement.Line) string {
	key := senderKey(l)
	if _, known := m.senders[key]; known || !isTextKey(key) {
		return key
	}
	if key = payeeKey(key); isPayeeKey(key) {
		m.indexPayees()
	}
	return key
}

// indexPayees also remembers each text under its [payeeKey]. Texts that went to a person need a word of their name for
// that, because those of two members may differ only in a number.
func (m *Matcher) indexPayees() {
	for _, s := range m.unindexed {
		if key := payeeKey(s.Key); isPayeeKey(key) {
			personal := m.state.People.Members.Has(s.Owner) || (m.isPay(s.Owner) && s.Owner != deductionsAccount())
			if !personal || m.fitOf(s.Owner, key) >= names.Shared {
				m.senders[key] = s
			}
		}
	}
	m.unindexed = nil
}

// isRejected reports whether the user has named suspense for a sender.
func (m *Matcher) isRejected(key string) bool { return m.senders[key].Owner == m.suspense }

// A habit is an amount that a sender has paid or been paid.
type habit struct {
	sender string
	amount int64
}

// indexHabits finds the earlier lines of the file's senders.
func (p *planner) indexHabits(notes []Note) {
	p.latest, p.precedents = map[string][2]bank.Key{}, map[habit]bank.Key{}
	p.history, p.severalUses = map[string][]bank.Key{}, map[string]bool{}
	senders := map[string]bool{}
	for i := range p.Lines {
		senders[p.Lines[i].sender] = true
		p.hasPayeeKeys = p.hasPayeeKeys || isPayeeKey(p.Lines[i].sender)
	}
	for _, n := range slices.Backward(notes) {
		if n.Sender != "" && senders[n.Sender] {
			p.addEarlierLine(n.Sender, n.Key)
		}
		if p.hasPayeeKeys {
			if key := payeeKey(n.Sender); key != n.Sender && senders[key] {
				p.addEarlierLine(key, n.Key)
			}
		}
	}
}

// addEarlierLine must get a sender's lines with the last imported first.
func (p *planner) addEarlierLine(sender string, k bank.Key) {
	if all := p.history[sender]; len(all) < maxHistory && p.State.Bank.Posted.Has(k) {
		p.history[sender] = append(all, k)
	}
	if h := (habit{sender, k.Amount}); k.Day > p.precedents[h].Day && p.isKnown(k) {
		p.precedents[h] = k
	}
	two := p.latest[sender]
	if k.Day <= two[1].Day || k == two[0] {
		return
	}
	if _, known := p.State.Bank.Line(k); known && k.Day > two[0].Day {
		p.latest[sender] = [2]bank.Key{k, two[0]}
	} else if known {
		p.latest[sender] = [2]bank.Key{two[0], k}
	}
}

// repeatSplit splits a new line like its sender's latest one with the same amount, as a guess. It leaves a line alone
// that has another explanation, or a warning that this would hide.
func (p *planner) repeatSplit(m *Matcher, l *Line, guessMembers bool) {
	k, ok := p.precedents[habit{l.sender, l.Key.Amount}]
	unexplained := l.Evidence == "" && !m.isRejected(l.sender)
	if !ok || (!unexplained && l.Evidence != BySender) || l.Fee != 0 || l.reference != "" || !p.isDivisible(l) ||
		len(l.Purpose().Pays) > 0 || (l.Doubt != nil && l.Doubt.Code != "doubt/several-purposes") {
		return
	}
	if last, whole := p.State.Bank.Line(k); whole {
		split := p.purposeOf(last).Split
		if len(split) < 2 || len(l.Purpose().Split) > 0 || last.Versions[0].Other != l.Other ||
			!p.isRepeatable(last, false) {
			return
		}
		l.purpose = new(l.Purpose())
		l.purpose.Split = slices.Clone(split)
	} else {
		var parts []Line
		for i, part := range p.State.Bank.Parts(k) {
			if !p.isRepeatable(part, guessMembers) {
				return
			}
			purpose := bank.Purpose{Split: slices.Clone(p.purposeOf(part).Split)}
			parts = append(parts, l.part(i, part.Amount, part.Versions[0].Other, purpose))
		}
		if !p.divide(l, parts) {
			return
		}
	}
	l.Evidence, l.Guess, l.Doubt = BySender, true, reason.New("doubt/split-before", k.Day.String())
}

// isRepeatable reports whether a line of the books is plain income or spending, or else a top-up if those are wanted.
func (p *planner) isRepeatable(known bank.Line, topUps bool) bool {
	other, purpose := known.Versions[0].Other, p.purposeOf(known)
	isHidden := func(part category.Part) bool {
		c, _ := p.State.Categories.Get(part.Category)
		return c.Hidden
	}
	who, isMember := p.State.People.Members.Get(other)
	return !purpose.ForSale() && purpose.Shares == "" && !slices.ContainsFunc(purpose.Split, isHidden) &&
		((p.State.Ledger.IsFund(p.State.People, other) && p.mayBeFor(other, known.Amount)) ||
			(topUps && isMember && !who.Gone() && known.Amount > 0))
}

// mayBeFor reports whether the rules allow a counter-account for an amount.
func (p *planner) mayBeFor(other record.ID, amount int64) bool {
	return bank.CheckOther(p.State.People, p.State.Ledger, p.Account.Unit, amount, other) == nil
}
