package kit

import (
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

// unlockField is the form field for the passphrase. Any form may include it.
const unlockField = "unlock"

// CodeLocked is the reason code for an operation that needs the keys while they are locked.
const CodeLocked = "keys/locked"

// Locked reports whether err means that the passphrase is missing or wrong.
func (Translator) Locked(err *api.Error) bool {
	return err != nil && (err.Code == CodeLocked || err.Code == "keys/other-passphrase")
}

// unlock unlocks the keys if the form includes a passphrase. It deletes that field, so that no page can echo it.
func (r *Request) unlock() error {
	said, ok := r.PostForm[unlockField]
	if !ok || r.Backend == nil {
		return nil
	}
	delete(r.PostForm, unlockField)
	_, err := Call(r, computerapi.UnlockRoute, computerapi.UnlockRequest{Passphrase: said[0]})
	return err
}

// showUnlock replaces a page that needs the locked keys. Its form posts the same fields again, with the passphrase.
func showUnlock(_ *api.Presenter, r *Request) (Page, error) {
	typed := r.PostedFields()
	if len(typed) == 0 {
		typed = append(typed, Field{"do", "stay"})
	}
	return Page{Template: "unlock", Title: "Coop is locked", Data: typed}, nil
}

// ReloadPage is the action that returns to the requested page after unlocking.
func ReloadPage(r *Request) (string, error) { return r.URL.RequestURI(), nil }
