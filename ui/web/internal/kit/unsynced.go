package kit

import "coop/ui/api"

const (
	// codeUnsynced is the reason code with which a page asks before a teller signs after a long time without syncing.
	codeUnsynced = "teller/unsynced"

	// unsyncedField is the form field with the user's answer. Any form may include it.
	unsyncedField = "unsynced"
)

// readUnsyncedAnswer passes the user's answer to the node, and deletes it from the form.
func (r *Request) readUnsyncedAnswer() {
	if r.PostForm.Has(unsyncedField) && r.Backend != nil {
		delete(r.PostForm, unsyncedField)
		r.Backend.Node.AcceptUnsynced()
	}
}

// checkSynced returns an error if the user must be asked first. The sample co-op has nobody to sync with.
func (r *Request) checkSynced() error {
	if r.Server.Sample {
		return nil
	}
	return r.Backend.Node.CheckSynced(r.Context())
}

// showUnsynced asks whether to sign anyway. Its form posts the same fields again.
func showUnsynced(_ *api.Presenter, r *Request) (Page, error) {
	return Page{Template: "unsynced", Title: "Sync before you continue", Data: r.PostedFields()}, nil
}
