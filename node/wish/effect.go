package wish

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"coop/crdt/ledger"
	"coop/crdt/member"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// effects says how the details of each kind of effect are read. The words of "effect/form" say
// how people type them.
var effects = map[string]func(a *Author, details string) (proposal.Effect, error){
	proposal.EffectMembers:     (*Author).membersEffect,
	proposal.EffectExpel:       (*Author).personEffect,
	proposal.EffectReadmit:     (*Author).personEffect,
	proposal.EffectArchive:     (*Author).personEffect,
	proposal.EffectRules:       (*Author).rulesEffect,
	proposal.EffectErase:       (*Author).eraseEffect,
	proposal.EffectRest:        (*Author).personEffect,
	proposal.EffectOffice:      (*Author).officeEffect,
	proposal.EffectRecover:     (*Author).recoverEffect,
	proposal.EffectTellers:     (*Author).tellersEffect,
	proposal.EffectBylaw:       (*Author).bylawEffect,
	proposal.EffectCreditLimit: (*Author).creditLimitEffect,
	proposal.EffectBudget:      (*Author).budgetEffect,
	proposal.EffectBudgetEnd:   (*Author).budgetEndEffect,
}

// errForm is that details are not of the form of their kind.
var errForm = errors.New("not of this form")

// effect reads one effect as a person types it, KIND:DETAILS.
func (a *Author) effect(typed string) (e proposal.Effect, err error) {
	kind, details, _ := strings.Cut(typed, ":")
	read, known := effects[kind]
	if !known || details == "" {
		return e, reason.New("effect/form", typed)
	}
	if e, err = read(a, details); err == errForm {
		err = reason.New("effect/form", typed)
	}
	e.Kind = kind
	return e, err
}

// fields cuts details at their commas.
func fields(details string) []string {
	args := strings.Split(details, ",")
	for i := range args {
		args[i] = strings.TrimSpace(args[i])
	}
	return args
}

// on reads who stands first in the details of an effect on one person, and returns the rest.
func (a *Author) on(details string) (e proposal.Effect, rest string, err error) {
	who, rest, _ := strings.Cut(details, ",")
	m, err := desk.FindMember(a.State, strings.TrimSpace(who))
	e.Member = m.ID
	return e, strings.TrimSpace(rest), err
}

func (a *Author) personEffect(details string) (proposal.Effect, error) {
	e, rest, err := a.on(details)
	if err == nil && rest != "" {
		err = errForm
	}
	return e, err
}

// eraseEffect reads ID.
func (a *Author) eraseEffect(details string) (e proposal.Effect, err error) {
	e.Doc, err = desk.FindErasable(a.State, strings.TrimSpace(details))
	return e, err
}

// rulesEffect reads VERSION.
func (*Author) rulesEffect(details string) (e proposal.Effect, err error) {
	e.Kind = proposal.EffectRules
	if e.Amount, err = strconv.ParseInt(details, 10, 32); err != nil {
		return e, errForm
	}
	return e, hasRules(e)
}

// hasRules keeps people from wanting rules that their program lacks. If no program had them, nobody could write again.
func hasRules(effects ...proposal.Effect) error {
	for _, e := range effects {
		if e.Kind == proposal.EffectRules && e.Amount > member.Rules {
			return reason.New("rules/lacking", e.Amount, member.Rules)
		}
	}
	return nil
}

// officeEffect reads WHO,OFFICE or WHO,-OFFICE.
func (a *Author) officeEffect(details string) (proposal.Effect, error) {
	e, office, err := a.on(details)
	if err == nil && (office == "" || strings.Contains(office, ",")) {
		return e, errForm
	}
	name, taken := strings.CutPrefix(office, "-")
	e.Name, e.On = name, !taken
	return e, err
}

// recoverEffect reads WHO,CARD.
func (a *Author) recoverEffect(details string) (proposal.Effect, error) {
	e, id, err := a.on(details)
	if err != nil {
		return e, err
	}
	if id == "" || strings.Contains(id, ",") {
		return e, errForm
	}
	card, err := a.FindCard(id)
	e.Card = card.Bytes
	return e, err
}

// creditLimitEffect reads WHO,AMOUNT UNIT.
func (a *Author) creditLimitEffect(details string) (proposal.Effect, error) {
	e, limit, err := a.on(details)
	if err != nil {
		return e, err
	}
	if limit == "" {
		return e, errForm
	}
	u, n, err := amountOf(a.State, limit, "")
	e.Unit, e.Amount = u.Code, n
	return e, err
}

func (a *Author) membersEffect(details string) (e proposal.Effect, err error) {
	for _, name := range fields(details) {
		m, err := desk.FindMember(a.State, name)
		if err != nil {
			return e, err
		}
		e.Members = append(e.Members, m.ID)
	}
	e.Members = record.SortIDs(e.Members)
	return e, nil
}

func (a *Author) tellersEffect(details string) (e proposal.Effect, err error) {
	e.Keys, err = a.Seats(fields(details))
	return e, err
}

// Seats reads the devices that are to keep the minutes, each as NAME or NAME/COMPUTER.
func (a *Author) Seats(names []string) (keys []record.Key, err error) {
	for _, typed := range names {
		name, device, _ := strings.Cut(typed, "/")
		m, err := desk.FindMember(a.State, name)
		if err != nil {
			return nil, err
		}
		key, err := a.seat(m, device)
		if err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, nil
}

// seat returns the device with which somebody is to be a teller: the one that is typed, or
// else the usual one.
func (a *Author) seat(m member.Member, typed string) (record.Key, error) {
	if typed == "" {
		key, ok := desk.TellerDevice(a.State.People, m)
		if !ok {
			return key, reason.New("device/none-stands", m.ID)
		}
		return key, nil
	}
	d, err := desk.FindSeat(a.State.People, m, typed)
	return d.Key, err
}

// bylawEffect reads CLAUSE=VALUE.
func (a *Author) bylawEffect(typed string) (e proposal.Effect, err error) {
	s, err := desk.ReadClause(typed)
	if err != nil {
		return e, err
	}
	e.Name, e.Amount, e.Text = s.Name, s.Number, s.Text
	return e, a.State.People.CheckClause(s.Name, s.Number, s.Text)
}

// budgetEffect reads WHO,AMOUNT UNIT,FOR[,PARTS,DAYS]. The amount may have a decimal comma, and
// what it is for any commas: two whole numbers at the end are parts and days.
func (a *Author) budgetEffect(details string) (proposal.Effect, error) {
	e, rest, err := a.on(details)
	if err != nil {
		return e, err
	}
	if !strings.Contains(rest, ",") {
		return e, errForm
	}
	sum, purpose, err := a.cutAmount(rest)
	if err != nil {
		return e, err
	}
	u, total, err := someOf(a.State, sum, "")
	if err != nil {
		return e, err
	}
	e.Unit, e.Amount = u.Code, total
	if args := strings.Split(purpose, ","); len(args) > 2 {
		parts, badParts := strconv.ParseUint(strings.TrimSpace(args[len(args)-2]), 10, 32)
		days, badDays := strconv.ParseUint(strings.TrimSpace(args[len(args)-1]), 10, 32)
		if badParts == nil && badDays == nil {
			e.Parts, e.Days, purpose = uint32(parts), uint32(days), strings.Join(args[:len(args)-2], ",")
		}
	}
	if e.Text = text.Line(purpose); e.Text == "" {
		return e, reason.New("effect/budget-purpose", e.Member, sum)
	}
	return e, nil
}

// budgetEndEffect reads PROPOSAL[,LINE]. A proposal that made one line needs no LINE.
func (a *Author) budgetEndEffect(details string) (e proposal.Effect, err error) {
	args := fields(details)
	p, err := desk.FindProposal(a.State, args[0])
	if err != nil {
		return e, err
	}
	e.Proposal = p.ID
	if len(args) == 1 && a.State.Ledger.Budgets.Has(ledger.BudgetKey{Proposal: p.ID, Line: 1}) {
		return e, reason.New("budget/which-line", p.ID)
	}
	if len(args) > 1 {
		n, err := strconv.ParseUint(args[1], 10, 32)
		if err != nil || len(args) > 2 {
			return e, reason.New("budget/no-line", p.ID, strings.Join(args[1:], ","))
		}
		e.Line = uint32(n)
	}
	return e, nil
}

// betweenDigits is a comma that may be a part of a number.
var betweenDigits = regexp.MustCompile(`\d,\d`)

// cutAmount cuts an amount with its unit from what stands behind it. "12,50 euro,rent" is
// 12.50 euro for rent; "12,50,rent" may be 12.50 or 12.
func (a *Author) cutAmount(typed string) (sum, rest string, err error) {
	first, rest, _ := strings.Cut(typed, ",")
	decimals, behind, more := strings.Cut(rest, ",")
	whole := first + "," + decimals
	_, _, err = amountOf(a.State, whole, "")
	joined := betweenDigits.MatchString(whole) && namedUnit(a.State, first) == ""
	if !joined && (err != nil || !more) {
		return first, rest, nil
	}
	if err != nil || namedUnit(a.State, whole) == "" {
		return "", "", reason.New("amount/comma-or-list", whole, first+"."+decimals)
	}
	return whole, behind, nil
}
