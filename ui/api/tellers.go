package api

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
)

type (
	// TellersA says who keeps the minutes.
	TellersA struct {
		Tellers     []Teller    `json:"tellers"`
		Needs       int         `json:"needs"`       // how many of them must talk to each other
		Provisional int         `json:"provisional"` // acts that are not in the minutes
		Advice      *Said       `json:"advice,omitempty"`
		Reseatings  []Reseating `json:"reseatings"` // that count, in their order
	}

	// Reseating put other tellers in place.
	Reseating struct {
		ID      record.ID   `json:"id"`
		Author  Who         `json:"author"`
		Tellers []Seat      `json:"tellers"`
		Signed  []Who       `json:"signed"`
		After   record.ID   `json:"after"` // the leader from which the minutes went on
		Took    []record.ID `json:"took"`  // acts that had been final and were put into the order anew
	}

	// Seat is a device and whose it is: one that keeps the minutes, is to, or forked.
	Seat struct {
		Member Who        `json:"member"`
		Device string     `json:"device"`
		Key    record.Key `json:"key"`
	}

	// ReseatA is a re-seating that members are signing.
	ReseatA struct {
		ID      *record.ID `json:"id,omitempty"` // of the record, once enough had signed: these are the tellers
		File    []byte     `json:"file"`         // to hand on
		Tellers []Seat     `json:"tellers"`
		Signed  []Who      `json:"signed"`
		Missing []Who      `json:"missing"` // who has not signed yet
		Needs   int        `json:"needs"`
		ShutOut *Said      `json:"shut_out,omitempty"`
	}

	// Teller is a computer that keeps the minutes.
	Teller struct {
		Member    Who        `json:"member"`
		Device    string     `json:"device"`
		Here      bool       `json:"here"` // this computer
		Connected bool       `json:"connected"`
		Reached   bool       `json:"reached"` // here, connected, or there by what it wrote a short while ago
		Wrote     *time.Time `json:"wrote"`   // last, as its own clock said
	}
)

func (v *View) tellersA(Nothing) (TellersA, error) {
	advice := v.Advice()
	if advice == nil {
		advice = v.Stuck()
	}
	return TellersA{v.tellers(), v.Needs(), v.State.Provisional(), v.say(advice), v.reseatings()}, nil
}

// reseatings are those that count, in their order.
func (v *View) reseatings() []Reseating {
	out := []Reseating{}
	for _, r := range desk.Reseatings(v.State) {
		out = append(out, Reseating{
			ID: r.Record, Author: v.seat(r.Device).Member, Tellers: v.seats(r.Tellers), Signed: v.whos(r.Signers),
			After: r.After, Took: list(r.Took),
		})
	}
	return out
}

func (v *View) seat(key record.Key) Seat {
	d, _ := v.State.People.Devices.Get(key)
	return Seat{v.who(d.Member), d.Name, key}
}

func (v *View) seats(keys []record.Key) []Seat {
	out := []Seat{}
	for _, key := range keys {
		out = append(out, v.seat(key))
	}
	return out
}

func (s *Server) replaceTellers(ctx context.Context, q wish.ReplaceTellers) (ReseatA, error) {
	return s.reseat(ctx, q)
}

func (s *Server) signReseat(ctx context.Context, q wish.SignReseat) (ReseatA, error) {
	return s.reseat(ctx, q)
}

func (s *Server) reseat(ctx context.Context, q wish.Reseating) (out ReseatA, _ error) {
	made, err := s.node.Reseat(ctx, q)
	if err != nil {
		return out, err
	}
	err = s.node.Read(ctx, func(d *desk.Desk) {
		v := s.viewOf(d)
		out = ReseatA{
			ID: idOf(made.ID), File: made.File, Tellers: v.seats(made.Tellers), Signed: v.whos(made.Signed),
			Missing: v.whos(made.Missing), Needs: made.Needs, ShutOut: v.say(d.ShutOut),
		}
	})
	return out, err
}

// tellers are those of the minutes.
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
