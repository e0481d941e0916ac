package api

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
)

type (
	// TellersResponse describes the tellers.
	TellersResponse struct {
		Tellers []Teller `json:"tellers"`
		// how many of them must communicate to commit an operation
		Needs         int            `json:"needs"`
		Provisional   int            `json:"provisional"`      // number of operations that are not committed
		Advice        *Localized     `json:"advice,omitempty"` // what should be done about the tellers
		ForcedChanges []ForcedChange `json:"reseatings"`       // the forced changes that took effect, in order
	}

	// ForcedChange is a forced change of the tellers, signed by members.
	ForcedChange struct {
		ID      record.ID   `json:"id"`
		Author  Who         `json:"author"`
		Tellers []Seat      `json:"tellers"`
		Signed  []Who       `json:"signed"`
		After   record.ID   `json:"after"` // the committed leader record from which the log continued
		Took    []record.ID `json:"took"`  // operations that had been committed and were ordered again
	}

	// Seat identifies a device and its owner.
	Seat struct {
		Member Who        `json:"member"`
		Device string     `json:"device"`
		Key    record.Key `json:"key"`
	}

	// ReseatResponse is a forced change of the tellers for which signatures are being collected.
	ReseatResponse struct {
		ID      *record.ID `json:"id,omitempty"` // its record, once enough members have signed
		File    []byte     `json:"file"`         // the file to pass to the next signer
		Tellers []Seat     `json:"tellers"`
		Signed  []Who      `json:"signed"`
		Missing []Who      `json:"missing"` // the voters who have not signed
		Needs   int        `json:"needs"`   // how many signatures are needed
		ShutOut *Localized `json:"shut_out,omitempty"`
	}

	// Teller is a computer that confirms operations by committing them to the log, the minutes.
	Teller struct {
		Member    Who        `json:"member"`
		Device    string     `json:"device"`
		Here      bool       `json:"here"` // whether it is this computer
		Connected bool       `json:"connected"`
		Reached   bool       `json:"reached"` // whether it is here, connected, or known to be reachable through others
		Wrote     *time.Time `json:"wrote"`   // the time of its latest record, by its own clock
	}
)

func listTellers(pr *Presenter, _ Nothing) (TellersResponse, error) {
	advice := tellers.Advice(pr.View)
	if advice == nil {
		advice = tellers.Stuck(pr.View)
	}
	return TellersResponse{
		pr.tellers(), peers.Needs(pr.View), pr.State.Provisional(), pr.localize(advice), pr.tellerReplacements(),
	}, nil
}

// tellerReplacements returns the forced changes of tellers that took effect, in order.
func (pr *Presenter) tellerReplacements() []ForcedChange {
	out := []ForcedChange{}
	for _, r := range tellers.ForcedChanges(pr.State) {
		out = append(out, ForcedChange{
			ID: r.Record, Author: pr.seat(r.Device).Member, Tellers: pr.seats(r.Tellers), Signed: pr.whos(r.Signers),
			After: r.After, Took: nonNil(r.Took),
		})
	}
	return out
}

func (pr *Presenter) seat(key record.Key) Seat {
	d, _ := pr.State.People.Devices.Get(key)
	return Seat{pr.who(d.Member), d.Name, key}
}

func (pr *Presenter) seats(keys []record.Key) []Seat {
	return convertAll(keys, pr.seat)
}

func (s *Server) replaceTellers(ctx context.Context, q tellers.ReplaceTellers) (ReseatResponse, error) {
	return s.runTellerReplacement(ctx, q)
}

func (s *Server) signForcedChange(ctx context.Context, q tellers.SignForcedChange) (ReseatResponse, error) {
	return s.runTellerReplacement(ctx, q)
}

func (s *Server) runTellerReplacement(ctx context.Context, q tellers.ForcedChangeStep) (out ReseatResponse, _ error) {
	made, err := s.node.ForceChange(ctx, q)
	if err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(v *view.View) {
		pr := s.presenterOf(v)
		out = ReseatResponse{
			ID: idOf(made.ID), File: made.File, Tellers: pr.seats(made.Tellers), Signed: pr.whos(made.Signed),
			Missing: pr.whos(made.Missing), Needs: made.Needs, ShutOut: pr.localize(v.ShutOut),
		}
	})
	return out, err
}

// tellers returns the tellers according to the committed state.
func (pr *Presenter) tellers() []Teller {
	out := []Teller{}
	for _, t := range tellers.Tellers(pr.View) {
		at := Teller{Member: pr.who(t.Device.Member), Device: t.Device.Name, Here: t.Here, Connected: t.Connected,
			Reached: t.Reached}
		if !t.Wrote.IsZero() {
			at.Wrote = timeOf(t.Wrote.UnixMilli())
		}
		out = append(out, at)
	}
	return out
}
