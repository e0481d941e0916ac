package computer

import (
	"net/url"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/web/internal/kit"
)

// MoreTellersPath returns the address to which a task for more tellers is posted. It names the devices, so that the
// proposal has those that the user saw.
func (syncPage) MoreTellersPath(t allapi.Task) string {
	return "/sync?" + url.Values{"seat": advisedTellers(kit.FindReason(t.What, "tellers/propose"))}.Encode()
}

// proposeTellers opens a proposal of the tellers that the address names, and leads to its vote.
func proposeTellers(r *kit.Request) (string, error) {
	var cmd decide.OpenProposal
	err := r.ReadView(func(at *api.Presenter) error {
		var seats []string
		for _, typed := range r.URL.Query()["seat"] {
			var key record.Key
			err := key.UnmarshalText([]byte(typed))
			if device, known := at.State.People.Devices.Get(key); err == nil && known {
				typed = seatChoice(device.Member, key)
			}
			seats = append(seats, typed)
		}
		cmd.Effects = []string{proposal.EffectTellers + ":" + strings.Join(seats, ",")}
		terms, err := cmd.Terms(service.NewAuthor(at.View))
		cmd.Title = at.AutomaticTitle(terms.Effects)
		return err
	})
	if err != nil {
		return "", err
	}
	return r.Propose(cmd, "/sync")
}
