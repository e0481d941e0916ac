package web

import (
	"cmp"
	"strings"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/ui/api"
)

// unlockField is the form field for the passphrase. Any form may include it.
const unlockField = "unlock"

// codeLocked is the reason code for an operation that needs the keys while they are locked.
const codeLocked = "keys/locked"

// Locked reports whether err means that the passphrase is missing or wrong.
func (translator) Locked(err *api.Error) bool {
	return err != nil && (err.Code == codeLocked || err.Code == "keys/other-passphrase")
}

// unlock unlocks the keys if the form includes a passphrase. It deletes that field, so that no page can echo it.
func (v *visit) unlock() error {
	said, ok := v.PostForm[unlockField]
	if !ok || v.backend == nil {
		return nil
	}
	delete(v.PostForm, unlockField)
	_, err := ask(v, api.UnlockR, api.UnlockQ{Passphrase: said[0]})
	return err
}

// showUnlock replaces a page that needs the locked keys. Its form posts the same fields again, with the passphrase.
func showUnlock(_ *api.View, r *visit) (pageResult, error) {
	typed := r.postedFields()
	if len(typed) == 0 {
		typed = append(typed, field{"do", "stay"})
	}
	return pageResult{file: "unlock", title: "Coop is locked", data: typed}, nil
}

// reloadPage is the action that returns to the requested page after unlocking.
func reloadPage(v *visit) (string, error) { return v.URL.RequestURI(), nil }

func showProtection(v *api.View, _ *visit) (pageResult, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	return pageResult{file: "guard", title: "Account protection", data: keys}, err
}

func saveProtection(v *visit) (string, error) {
	q := api.ProtectQ{Guard: v.typed("guard"), Passphrase: v.PostFormValue("new"), Before: v.PostFormValue("before")}
	if q.Passphrase != v.PostFormValue("again") {
		return "", reason.New("keys/two-passphrases")
	}
	return askAndConfirm(v, api.ProtectR, q, v.say("Your settings have been saved."), "")
}

func lockKeys(v *visit) (string, error) {
	_, err := ask(v, api.LockR, api.Nothing{})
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

func showSparePhrase(v *api.View, r *visit) (pageResult, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	d := sparePhrasePage{keys.Spare, cmp.Or(r.typed("shown"), start.NewWords())}
	return pageResult{file: "words-spare", title: "Spare recovery phrase", data: d}, err
}
