package view

import (
	"slices"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/internal/iso4217"
	"coop/sync/replica"
)

// CurrencyOf returns the ISO 4217 code that one of the co-op's units stands for, or "".
func CurrencyOf(s *coop.State, unit string) string {
	noun, _, _ := strings.Cut(s.People.Bylaws.Text(member.UnitNouns+"/"+unit), ",")
	iso, _ := iso4217.OfUnit(unit, noun)
	return iso.Code
}

// LacksDecimals says what to do if a unit has fewer decimals than its currency. Otherwise it returns nil.
func LacksDecimals(s *coop.State, unit string) *reason.Reason {
	u, _ := s.People.Unit(unit)
	if iso, _ := iso4217.Find(CurrencyOf(s, unit)); int(u.Scale) < iso.Decimals {
		return reason.New("currency/few-decimals", iso.Code, iso.Decimals, int(u.Scale), unit)
	}
	return nil
}

// Limits returns the limits that the user has reached, each as the error that it would cause.
func (v *View) Limits() (all []*reason.Reason) {
	if v.Me.ID == (record.ID{}) {
		return nil
	}
	if err := v.Coop.Backlogged(v.Device); err != nil {
		all = append(all, reason.Of(err))
	}
	if n, _ := v.State.Proposals.Open.Get(v.Me.ID); n >= proposal.MaxOpen {
		all = append(all, reason.New("proposal/many-open", v.Me.ID, n))
	}
	if n, _ := v.State.Ledger.Begun.Get(v.Me.ID); n >= ledger.MaxWaiting {
		all = append(all, reason.New("payment/many-waiting", n, v.Me.ID))
	}
	if len(v.Me.Devices) >= member.MaxDevices {
		all = append(all, reason.New("device/too-many", v.Me.ID, member.MaxDevices))
	}
	if len(v.Me.Carries) >= member.MaxCarried && v.State.People.Carried.Has(v.Me.Carries[0]) {
		all = append(all, reason.New("card/many-carried", member.MaxCarried))
	}
	if i := slices.IndexFunc(v.Peers, func(p replica.Peer) bool { return p.Delays }); i >= 0 {
		all = append(all, reason.New("staging/yours", v.Peers[i].Device))
	}
	return all
}
