package computerapi

import (
	"context"
	"time"

	"coop/crdt/record"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/node/view"
	"coop/ui/api"
)

// The endpoints for the tellers.
var (
	TellersRoute = api.DeclareQuery(listTellers, api.Route[api.Nothing, TellersResponse]{
		Path: "tellers", Guests: true,
		Does: "list the tellers, which confirm payments and votes",
	})
	ReplaceTellersRoute = api.DeclareCall(replaceTellers, api.Route[tellers.ReplaceTellers, ForcedChangeResponse]{
		Path: "replace-tellers", Acts: true,
		Does: "start a forced change of lost tellers",
	})
	SignForcedChangeRoute = api.DeclareCall(signForcedChange, api.Route[tellers.SignForcedChange, ForcedChangeResponse]{
		Path: "sign-reseat", Acts: true,
		Does: "inspect or sign a forced change of tellers",
	})
)

type (
	// TellersResponse describes the tellers.
	TellersResponse struct {
		Tellers []Teller `json:"tellers"`
		// how many of them must communicate to commit an operation
		Needs         int            `json:"needs"`
		Provisional   int            `json:"provisional"`      // number of operations that are not committed
		Advice        *api.Localized `json:"advice,omitempty"` // what should be done about the tellers
		ForcedChanges []ForcedChange `json:"reseatings"`       // the forced changes that took effect, in order
	}

	// ForcedChange is a forced change of the tellers, signed by members.
	ForcedChange struct {
		ID      record.ID   `json:"id"`
		Author  api.Who     `json:"author"`
		Tellers []api.Seat  `json:"tellers"`
		Signed  []api.Who   `json:"signed"`
		After   record.ID   `json:"after"` // the committed leader record from which the log continued
		Took    []record.ID `json:"took"`  // operations that had been committed and were ordered again
	}

	// ForcedChangeResponse is a forced change of the tellers for which signatures are being collected.
	ForcedChangeResponse struct {
		ID      *record.ID     `json:"id,omitempty"` // its record, once enough members have signed
		File    []byte         `json:"file"`         // the file to pass to the next signer
		Tellers []api.Seat     `json:"tellers"`
		Signed  []api.Who      `json:"signed"`
		Missing []api.Who      `json:"missing"` // the voters who have not signed
		Needs   int            `json:"needs"`   // how many signatures are needed
		ShutOut *api.Localized `json:"shut_out,omitempty"`
	}

	// Teller is a computer that confirms operations by committing them to the log.
	Teller struct {
		Member    api.Who    `json:"member"`
		Device    string     `json:"device"`
		Here      bool       `json:"here"` // whether it is this computer
		Connected bool       `json:"connected"`
		Reached   bool       `json:"reached"` // whether it is here, connected, or known to be reachable through others
		Wrote     *time.Time `json:"wrote"`   // the time of its latest record, by its own clock
	}
)

func listTellers(pr *api.Presenter, _ api.Nothing) (TellersResponse, error) {
	advice := tellers.Advice(pr.View)
	if advice == nil {
		advice = tellers.StuckAdvice(pr.View)
	}
	return TellersResponse{
		Tellers(pr), peers.Quorum(pr.View), pr.State.Provisional(), pr.Localize(advice), TellerReplacements(pr),
	}, nil
}

// TellerReplacements returns the forced changes of tellers that took effect, in order.
func TellerReplacements(pr *api.Presenter) []ForcedChange {
	out := []ForcedChange{}
	for _, r := range tellers.ForcedChanges(pr.State) {
		out = append(out, ForcedChange{
			ID: r.Record, Author: pr.SeatOf(r.Device).Member, Tellers: pr.SeatsOf(r.Tellers),
			Signed: pr.Whos(r.Signers),
			After:  r.After, Took: api.NonNil(r.Took),
		})
	}
	return out
}

func replaceTellers(ctx context.Context, s *api.Server, q tellers.ReplaceTellers) (ForcedChangeResponse, error) {
	return runTellerReplacement(ctx, s, q)
}

func signForcedChange(ctx context.Context, s *api.Server, q tellers.SignForcedChange) (ForcedChangeResponse, error) {
	return runTellerReplacement(ctx, s, q)
}

func runTellerReplacement(
	ctx context.Context, s *api.Server, q tellers.ForcedChangeStep,
) (out ForcedChangeResponse, _ error) {
	made, err := s.Node.ForceChange(ctx, q)
	if err != nil {
		return out, err
	}
	err = s.Node.Read(ctx, func(v *view.View) {
		pr := s.PresenterOf(v)
		out = ForcedChangeResponse{
			ID: api.OptionalID(made.ID), File: made.File, Tellers: pr.SeatsOf(made.Tellers),
			Signed:  pr.Whos(made.Signed),
			Missing: pr.Whos(made.Missing), Needs: made.Needs, ShutOut: pr.Localize(v.ShutOut),
		}
	})
	return out, err
}

// Tellers returns the tellers according to the committed state.
func Tellers(pr *api.Presenter) []Teller {
	out := []Teller{}
	for _, t := range tellers.Tellers(pr.View) {
		at := Teller{Member: pr.Who(t.Device.Member), Device: t.Device.Name, Here: t.Here, Connected: t.Connected,
			Reached: t.Reached}
		if !t.Wrote.IsZero() {
			at.Wrote = api.OptionalTime(t.Wrote.UnixMilli())
		}
		out = append(out, at)
	}
	return out
}

// DescribeSeat identifies a device that is or could be a teller, and says when it was last heard from.
func DescribeSeat(pr *api.Presenter, key record.Key) (seat api.Seat, seen *api.Localized) {
	return pr.SeatOf(key), pr.Localize(peers.LastSeen(pr.View, key))
}
