package network

import (
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// The kinds of record by which delegates tell each side about the other. No rule depends on what they say.
const (
	KindHome   = "network/home"   // [Home], in the network
	KindReport = "network/report" // [Report], at home
)

// The limits of a [Report]. They are protocol constants.
const (
	MaxPeers  = 200
	MaxListed = 10 // in each of its other lists
)

// Home ties a member of a network to one co-op for good. Otherwise a second co-op could name the same member and one
// of its delegates, whose computer would then spend the first one's credit.
type Home struct {
	_     struct{}  `cbor:",toarray"`
	Coop  record.ID `field:"1"` // a hash of the co-op's ID
	Scale uint32    `field:"2"` // the decimals of its outside account
}

// Peer is a member of the network.
type Peer struct {
	_     struct{}  `cbor:",toarray"`
	ID    record.ID `field:"1"`
	Name  string    `field:"2"`
	Scale uint32    `field:"3"` // the decimals that a payment to it may have
	Gone  bool      `field:"4"`
}

// Report holds a delegate's latest view of the network. Amounts are in the outside account's minor units.
type Report struct {
	_     struct{} `cbor:",toarray"`
	AsOf  uint64   `field:"1"` // the number of confirmed records in the network
	Peers []Peer   `field:"2"`
	Limit int64    `field:"3"` // the co-op's credit limit there
	Votes []string `field:"4"` // the titles of the proposals that await its vote

	Unbooked int64       `field:"5"` // what the outside account lacks to mirror the account there
	Adjusted int64       `field:"6"` // [State.Adjusted] at that time
	Strays   []record.ID `field:"7"` // payments on either side that lack their counterpart
	Unsigned []record.ID `field:"8"` // the accounts whose money waits for an independent signer
	Late     bool        `field:"9"` // whether a payment to the co-op has waited for a week
}

// SetHome applies a [KindHome] record.
func (e Env) SetHome(by member.Member, r *record.Record) error {
	var h Home
	switch err := e.People.DecodeBody(r, &h); {
	case err != nil:
		return err
	case !e.People.IsNetwork():
		return reason.New("outside/not-delegate")
	case h.Scale > member.MaxScale:
		return reason.New("outside/malformed")
	case e.Homes.Has(by.ID):
		return reason.New(Done)
	}
	e.Homes.Put(by.ID, h)
	return nil
}

// SetReport applies a [KindReport] record.
func (e Env) SetReport(by member.Member, r *record.Record) error {
	var b Report
	link, _ := e.Link()
	malformed := func(p Peer) bool { return !isName(p.Name) || p.Scale > member.MaxScale }
	switch err := e.People.DecodeBody(r, &b); {
	case err != nil:
		return err
	case !link.IsDelegate(e.People, by):
		return reason.New("outside/not-delegate")
	case len(b.Peers) > MaxPeers, slices.ContainsFunc(b.Peers, malformed),
		max(len(b.Votes), len(b.Strays), len(b.Unsigned)) > MaxListed:
		return reason.New("outside/malformed")
	}
	e.Reports.Put(r.Device, b)
	return nil
}
