package kit

import (
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
)

// The node binds a vote or an approval to what it holds when it signs. A record can arrive while a page is open, so a
// form says what its page showed.

// shownField is the hidden field with [Page.Shown].
const shownField = "shown"

// Shown returns the value by which a form names a poll or a cost as the page shows it.
func Shown(pr *api.Presenter, id record.ID) string {
	return id.String() + ":" + pr.State.Fingerprint(id).String()
}

// CheckShown returns the IDs in results of [Shown], or an error if any of those things has changed. A plain ID passes.
func (r *Request) CheckShown(values []string) (ids []string, err error) {
	err = r.ReadView(func(pr *api.Presenter) error {
		for _, value := range values {
			typed, _, checked := strings.Cut(value, ":")
			if id, _ := record.ParseID(typed); checked && Shown(pr, id) != value {
				return reason.New("consent/outdated")
			}
			ids = append(ids, typed)
		}
		return nil
	})
	return ids, err
}

// whileShown returns an action that runs only while [Page.Shown] of the posting page still holds.
func whileShown(action func(*Request) (string, error)) func(*Request) (string, error) {
	return func(r *Request) (string, error) {
		if _, err := r.CheckShown(r.PostForm[shownField]); err != nil {
			clear(r.PostForm) // what was ticked may now mean something else
			return "", err
		}
		return action(r)
	}
}
