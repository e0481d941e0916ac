package coop

import (
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
)

// networkRules is the [subject] for payments between co-ops.
type networkRules struct{ noRules }

func (networkRules) kinds() map[string]kind {
	of := func(body any, apply func(network.Env, member.Member, *record.Record) error) kind {
		return kind{body: body, act: func(s *step, by member.Member, r *record.Record) error {
			err := apply(s.networkEnv(), by, r)
			if err == nil {
				s.releasePayment(r) // a returned payment no longer counts against a helper's total
			}
			return err
		}}
	}
	later := func(k kind) kind {
		k.since = member.NetworkRequests.Since()
		return k
	}
	return map[string]kind{
		network.KindOnce:   of(network.OnceBody{}, network.Env.Once),
		network.KindFinish: of(network.FinishBody{}, network.Env.Finish),
		network.KindHome:   of(network.Home{}, network.Env.SetHome),
		network.KindReport: of(network.Report{}, network.Env.SetReport),

		network.KindRequest: later(of(network.RequestBody{}, network.Env.Request)),
		network.KindAnswer:  later(of(network.AnswerBody{}, network.Env.Answer)),
	}
}

func (networkRules) superseded() []string { return []string{network.Done, network.Waits} }

func (a *Acts) networkEnv() network.Env {
	return network.Env{State: &a.Network, People: a.People, Ledger: a.Ledger, MayGain: a.mayGain}
}

// applyWithNetwork applies a record of the ledger, which may be the first step of a payment to another co-op.
func (s *step) applyWithNetwork(by member.Member, r *record.Record) error {
	if _, linked := s.Network.Link(); !linked && s.Network.Steps.Len() == 0 {
		return s.Ledger.Apply(s.People, by, r)
	}
	var p ledger.Payment
	switch r.Kind {
	case ledger.KindTransfer:
		b := arrayBody[ledger.TransferBody](r)
		p = ledger.Payment{To: b.To, Unit: b.Unit, Amount: b.Amount, Reverses: b.Reverses}
	case ledger.KindDated:
		b := fieldsBody[ledger.DatedBody](r)
		p = ledger.Payment{To: b.To, Unit: b.Unit, Amount: b.Amount, Reverses: b.Reverses}
	}
	if err := s.networkEnv().CheckTransfer(p); err != nil {
		return err
	}
	err := s.Ledger.Apply(s.People, by, r)
	if err == nil {
		s.networkEnv().NoteTransfer(r.ID)
	}
	return err
}
