package web

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
)

// unlockField is the form field for the passphrase. Any form may include it.
const unlockField = "unlock"

// locked is the reason code for an operation that needs the keys while they are locked.
const locked = "keys/locked"

// Locked reports whether err means that the passphrase is missing or wrong.
func (voice) Locked(err *api.Error) bool {
	return err != nil && (err.Code == locked || err.Code == "keys/other-passphrase")
}

// unlock unlocks the keys if the form includes a passphrase. It deletes that field, so that no page can echo it.
func (v *visit) unlock() error {
	said, ok := v.PostForm[unlockField]
	if !ok || v.inside == nil {
		return nil
	}
	delete(v.PostForm, unlockField)
	_, err := api.Ask(v.Context(), v.inside.client, api.UnlockR, api.UnlockQ{Passphrase: said[0]})
	return err
}

// unlocking replaces a page that needs the locked keys. Its form posts the same fields again, with the passphrase.
func unlocking(_ *api.View, r *visit) (shown, error) {
	typed := r.fields()
	if len(typed) == 0 {
		typed = append(typed, field{"do", "stay"})
	}
	return shown{file: "unlock", title: "Coop is locked", data: typed}, nil
}

// stay is the action that returns to the requested page after unlocking.
func stay(v *visit) (string, error) { return v.URL.RequestURI(), nil }

func showProtection(v *api.View, _ *visit) (shown, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	return shown{file: "guard", title: "Account protection", data: keys}, err
}

func saveProtection(v *visit) (string, error) {
	q := api.ProtectQ{Guard: v.typed("guard"), Passphrase: v.PostFormValue("new"), Before: v.PostFormValue("before")}
	if q.Passphrase != v.PostFormValue("again") {
		return "", reason.New("keys/two-passphrases")
	}
	_, err := api.Ask(v.Context(), v.inside.client, api.ProtectR, q)
	if err == nil {
		v.did(v.say("Your settings have been saved."))
	}
	return "", err
}

func lockKeys(v *visit) (string, error) {
	_, err := api.Ask(v.Context(), v.inside.client, api.LockR, api.Nothing{})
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

func showSparePhrase(v *api.View, r *visit) (shown, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	d := sparePhrasePage{keys.Spare, cmp.Or(r.typed("shown"), start.NewWords())}
	return shown{file: "words-spare", title: "Spare recovery phrase", data: d}, err
}

func activateSparePhrase(v *visit) (string, error) {
	_, err := v.do(wish.NameSpare{Spare: v.typed("spare"), Words: v.typed("words")})
	return "", err
}
