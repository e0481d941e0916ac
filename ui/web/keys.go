package web

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
)

// unlockField carries the passphrase. Any form may have it.
const unlockField = "unlock"

// locked is the code of what the lock refused.
const locked = "keys/locked"

// Locked reports whether only the passphrase was missing.
func (voice) Locked(err *api.Error) bool {
	return err != nil && (err.Code == locked || err.Code == "keys/other-passphrase")
}

// unlock opens the lock, if a form says the passphrase. That is no part of the form afterwards: no page says it back.
func (v *visit) unlock() error {
	said, ok := v.PostForm[unlockField]
	if !ok || v.inside == nil {
		return nil
	}
	delete(v.PostForm, unlockField)
	_, err := api.Ask(v.Context(), v.inside.client, api.UnlockR, api.UnlockQ{Passphrase: said[0]})
	return err
}

// unlocking stands in for a page that the lock refused. It posts all that was typed once more, with the passphrase.
func unlocking(_ *api.View, r *visit) (shown, error) {
	typed := r.fields()
	if len(typed) == 0 {
		typed = append(typed, field{"do", "stay"})
	}
	return shown{file: "unlock", title: "Locked", data: typed}, nil
}

// stay is the act of who only wanted to see a page that is behind the lock.
func stay(v *visit) (string, error) { return v.URL.RequestURI(), nil }

func guardPage(v *api.View, _ *visit) (shown, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	return shown{file: "guard", title: "Guard your keys", data: keys}, err
}

func protect(v *visit) (string, error) {
	q := api.ProtectQ{Guard: v.typed("guard"), Passphrase: v.PostFormValue("new"), Before: v.PostFormValue("before")}
	if q.Passphrase != v.PostFormValue("again") {
		return "", reason.New("keys/two-passphrases")
	}
	_, err := api.Ask(v.Context(), v.inside.client, api.ProtectR, q)
	return "", err
}

func lock(v *visit) (string, error) {
	_, err := api.Ask(v.Context(), v.inside.client, api.LockR, api.Nothing{})
	return "", err
}

// spareD are words to be written down, then typed in. No computer keeps them meanwhile: the form carries them.
type spareD struct {
	Has   bool
	Shown string
}

// Words are those that are shown.
func (d spareD) Words() []string { return strings.Fields(d.Shown) }

func spare(v *api.View, r *visit) (shown, error) {
	keys, err := api.KeysR.Answer(v, api.Nothing{})
	d := spareD{keys.Spare, cmp.Or(r.typed("shown"), start.NewWords())}
	return shown{file: "words-spare", title: "Your spare words", data: d}, err
}

func nameSpare(v *visit) (string, error) {
	_, err := v.do(wish.NameSpare{Spare: v.typed("spare"), Words: v.typed("words")})
	return "", err
}

// lostD is all that is to be done about a computer that is gone.
type lostD struct {
	computerD
	Invites []api.Invite // of this person, still open: their codes may be on it
}

func lostComputer(v *api.View, _ *visit) (out shown, err error) {
	var d lostD
	if d.computerD, err = computerOf(v); err != nil {
		return out, err
	}
	open, err := api.InvitesR.Whole(v, api.InvitesQ{State: "open"})
	d.Invites = slices.DeleteFunc(open.Invites, func(i api.Invite) bool { return i.By.ID != v.Me.ID })
	return shown{file: "lost", title: "A computer is lost", data: d, live: "computers codes"}, err
}
