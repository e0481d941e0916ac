package command

import (
	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// OnBehalfOf returns the command that carries out cmd on the account of someone whom the user helps, given by name or
// ID.
func OnBehalfOf(owner string, cmd Command) Command { return onBehalf{owner, cmd} }

type onBehalf struct {
	owner string
	cmd   Command
}

func (cmd onBehalf) Records(a *Author) (all []Unsigned, err error) {
	helper := *a
	if helper.View, err = a.OnBehalfOf(cmd.owner); err != nil {
		return nil, err
	}
	all, err = helper.recordsOf(cmd.cmd)
	for i := 0; err == nil && i < len(all); i++ {
		all[i], err = helper.asSigned(all[i])
	}
	return all, err
}

// WorksBeforeUpgrade leaves it to the wrapped command, which passes the gate itself.
func (onBehalf) WorksBeforeUpgrade() bool { return true }

// asSigned returns s as this device signs it, which is wrapped while the user acts for someone else.
func (a *Author) asSigned(s Unsigned) (Unsigned, error) {
	switch {
	case a.Own() == a.View, s.inOwnName:
		return s, nil
	case coop.ScopeOf(s.Kind) == 0 || s.Naming != nil:
		return s, reason.New("helper/personal")
	}
	return s.OnBehalfOf(a.Me.ID), nil
}

// OnBehalfOf returns s wrapped in the record with which a helper acts on the account of owner.
func (s Unsigned) OnBehalfOf(owner record.ID) Unsigned {
	s.Body = record.MarshalFields(coop.OnBehalfBody{Owner: owner, Kind: s.Kind, Body: s.Body})
	s.Kind = coop.KindOnBehalf
	return s
}

// AnswerTo returns the record that answers p. An officer answers a helper's request in place of the account's owner.
func (a *Author) AnswerTo(p ledger.Payment, kind string, body any) []Unsigned {
	all := SingleRecord(kind, body)
	if kind != ledger.KindCancel && a.State.Countersigns(a.Me, p) {
		all[0] = all[0].OnBehalfOf(p.From)
	}
	return all
}
