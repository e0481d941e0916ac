package apiv1

import (
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

// A teller is a device that confirms payments and votes. A re-seating is a
// forced change of the set of tellers.
type (
	teller struct {
		Member    string     `json:"member"`
		Device    string     `json:"device"`
		Here      bool       `json:"here"`
		Connected bool       `json:"connected"`
		Wrote     *time.Time `json:"wrote"`
	}
	tellerList struct {
		Tellers    []teller    `json:"tellers"`
		Needs      int         `json:"needs"`
		Waiting    int         `json:"waiting"`
		Advice     string      `json:"advice,omitempty"`
		Reseatings []reseating `json:"reseatings"`
	}
	seat struct {
		Member string `json:"member"`
		Device string `json:"device"`
	}
	// reseating is a re-seating that has taken effect.
	reseating struct {
		ID      record.ID   `json:"id"`
		Author  string      `json:"author"`
		Tellers []seat      `json:"tellers"`
		Signed  []string    `json:"signed"`
		After   record.ID   `json:"after"`
		Took    []record.ID `json:"took"`
	}
	// reseat is a re-seating that members are signing.
	reseat struct {
		ID      record.ID `json:"id"` // zero until enough members have signed
		Done    bool      `json:"done"`
		File    []byte    `json:"file"`
		Tellers []seat    `json:"tellers"`
		Signed  []string  `json:"signed"`
		Missing []string  `json:"missing"`
		Needs   int       `json:"needs"`
		ShutOut string    `json:"shut_out,omitempty"`
	}
)

func convertTeller(t api.Teller) teller {
	return teller{name(t.Member), t.Device, t.Here, t.Connected, t.Wrote}
}

func convertTellerList(a api.TellersA) tellerList {
	return tellerList{
		each(a.Tellers, convertTeller), a.Needs, a.Provisional, textAndHint(a.Advice),
		each(a.Reseatings, convertReseating),
	}
}

func convertSeat(s api.Seat) seat { return seat{name(s.Member), s.Device} }

func convertReseating(r api.Reseating) reseating {
	return reseating{r.ID, name(r.Author), each(r.Tellers, convertSeat), each(r.Signed, name), r.After, orEmpty(r.Took)}
}

func convertReseat(a api.ReseatA) reseat {
	out := reseat{
		File: a.File, Tellers: each(a.Tellers, convertSeat), Signed: each(a.Signed, name),
		Missing: each(a.Missing, name), Needs: a.Needs, ShutOut: text(a.ShutOut),
	}
	if a.ID != nil {
		out.ID, out.Done = *a.ID, true
	}
	return out
}
