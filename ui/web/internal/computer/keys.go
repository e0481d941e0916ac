package computer

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

func showProtection(v *api.View, _ *kit.Visit) (kit.Page, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	return kit.Page{Template: "guard", Title: "Account protection", Data: keys}, err
}

func saveProtection(v *kit.Visit) (string, error) {
	q := api.ProtectQ{Guard: v.Typed("guard"), Passphrase: v.PostFormValue("new"), Before: v.PostFormValue("before")}
	if q.Passphrase != v.PostFormValue("again") {
		return "", reason.New("keys/two-passphrases")
	}
	return kit.AskAndConfirm(v, api.ProtectR, q, v.Say("Your settings have been saved."), "")
}

func lockKeys(v *kit.Visit) (string, error) {
	_, err := kit.Ask(v, api.LockR, api.Nothing{})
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

func showSparePhrase(v *api.View, r *kit.Visit) (kit.Page, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	d := sparePhrasePage{keys.Spare, cmp.Or(r.Typed("shown"), start.NewWords())}
	return kit.Page{Template: "words-spare", Title: "Spare recovery phrase", Data: d}, err
}
