package api

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// TellersA describes the tellers.
	TellersA struct {
		Tellers     []Teller    `json:"tellers"`
		Needs       int         `json:"needs"`            // how many of them must communicate to commit an operation
		Provisional int         `json:"provisional"`      // number of operations that are not committed
		Advice      *Said       `json:"advice,omitempty"` // what should be done about the tellers
		Reseatings  []Reseating `json:"reseatings"`       // the forced changes that took effect, in order
	}

	// Reseating is a forced change of the tellers, signed by members.
	Reseating struct {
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

	// ReseatA is a forced change of the tellers for which signatures are being collected.
	ReseatA struct {
		ID      *record.ID `json:"id,omitempty"` // its record, once enough members have signed
		File    []byte     `json:"file"`         // the file to pass to the next signer
		Tellers []Seat     `json:"tellers"`
		Signed  []Who      `json:"signed"`
		Missing []Who      `json:"missing"` // the voters who have not signed
		Needs   int        `json:"needs"`   // how many signatures are needed
		ShutOut *Said      `json:"shut_out,omitempty"`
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

func listTellers(v *View, _ Nothing) (TellersA, error) {
	advice := v.Advice()
	if advice == nil {
		advice = v.Stuck()
	}
	return TellersA{v.tellers(), v.Needs(), v.State.Provisional(), v.localize(advice), v.tellerReplacements()}, nil
}

// tellerReplacements returns the forced changes of tellers that took effect, in order.
func (v *View) tellerReplacements() []Reseating {
	out := []Reseating{}
	for _, r := range desk.Reseatings(v.State) {
		out = append(out, Reseating{
			ID: r.Record, Author: v.seat(r.Device).Member, Tellers: v.seats(r.Tellers), Signed: v.whos(r.Signers),
			After: r.After, Took: nonNil(r.Took),
		})
	}
	return out
}

func (v *View) seat(key record.Key) Seat {
	d, _ := v.State.People.Devices.Get(key)
	return Seat{v.who(d.Member), d.Name, key}
}

func (v *View) seats(keys []record.Key) []Seat {
	return convertAll(keys, v.seat)
}

func (s *Server) replaceTellers(ctx context.Context, q wish.ReplaceTellers) (ReseatA, error) {
	return s.runTellerReplacement(ctx, q)
}

func (s *Server) signReseat(ctx context.Context, q wish.SignReseat) (ReseatA, error) {
	return s.runTellerReplacement(ctx, q)
}

func (s *Server) runTellerReplacement(ctx context.Context, q wish.Reseating) (out ReseatA, _ error) {
	made, err := s.node.Reseat(ctx, q)
	if err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(d *desk.Desk) {
		v := s.viewOf(d)
		out = ReseatA{
			ID: idOf(made.ID), File: made.File, Tellers: v.seats(made.Tellers), Signed: v.whos(made.Signed),
			Missing: v.whos(made.Missing), Needs: made.Needs, ShutOut: v.localize(d.ShutOut),
		}
	})
	return out, err
}

// tellers returns the tellers according to the committed state.
func (v *View) tellers() []Teller {
	out := []Teller{}
	for _, t := range v.Tellers() {
		at := Teller{Member: v.who(t.Device.Member), Device: t.Device.Name, Here: t.Here, Connected: t.Connected,
			Reached: t.Reached}
		if !t.Wrote.IsZero() {
			at.Wrote = timeOf(t.Wrote.UnixMilli())
		}
		out = append(out, at)
	}
	return out
}
