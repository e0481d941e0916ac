package computer

import (
	"net/url"
	"strings"

	"coop/crdt/proposal"
	"coop/crdt/record"
	"coop/node/desk"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// MoreTellersPath returns the address to which a [desk.TaskMoreTellers] is posted. It names the devices, so that the
// proposal has those that the user saw.
func (syncPage) MoreTellersPath(t api.Task) string {
	return "/sync?" + url.Values{"seat": advisedTellers(kit.FindReason(t.What, "tellers/propose"))}.Encode()
}

// proposeTellers opens the proposal of a [desk.TaskMoreTellers], and leads to its vote.
func proposeTellers(v *kit.Visit) (string, error) {
	var w wish.OpenProposal
	err := v.ReadView(func(at *api.View) error {
		var seats []string
		for _, typed := range v.URL.Query()["seat"] {
			var key record.Key
			if key.UnmarshalText([]byte(typed)) == nil && at.State.People.Devices.Has(key) {
				typed = desk.TypedSeat(at.State, key)
			}
			seats = append(seats, typed)
		}
		w.Effects = []string{proposal.EffectTellers + ":" + strings.Join(seats, ",")}
		terms, err := w.Terms(at.Desk)
		w.Title = at.AutomaticTitle(terms.Effects)
		return err
	})
	if err != nil {
		return "", err
	}
	return v.Propose(w, "/sync")
}
