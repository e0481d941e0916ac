package computer

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

func showProtection(pr *api.Presenter, _ *kit.Request) (kit.Page, error) {
	keys, err := computerapi.KeysRoute.Answer(pr, api.Nothing{})
	return kit.Page{Template: "guard", Title: "Account protection", Data: keys}, err
}

func saveProtection(r *kit.Request) (string, error) {
	q := computerapi.ProtectRequest{
		Guard: r.Typed("guard"), Passphrase: r.PostFormValue("new"), Before: r.PostFormValue("before"),
	}
	if q.Passphrase != r.PostFormValue("again") {
		return "", reason.New("keys/two-passphrases")
	}
	return kit.CallAndConfirm(r, computerapi.ProtectRoute, q, r.Say("Your settings have been saved."), "")
}

func lockKeys(r *kit.Request) (string, error) {
	_, err := kit.Call(r, computerapi.LockRoute, api.Nothing{})
	return "", err
}

// sparePhrasePage offers a new spare recovery phrase, which the user writes down and types back. The phrase travels
// in the form, so the server never stores it.
type sparePhrasePage struct {
	Has   bool   // whether the user already has a spare phrase
	Shown string // the phrase on offer
}

// Words returns the words of the phrase on offer.
func (d sparePhrasePage) Words() []string { return strings.Fields(d.Shown) }

func showSparePhrase(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	keys, err := computerapi.KeysRoute.Answer(pr, api.Nothing{})
	d := sparePhrasePage{keys.Spare, cmp.Or(r.Typed("shown"), start.NewWords())}
	return kit.Page{Template: "words-spare", Title: "Spare recovery phrase", Data: d}, err
}
