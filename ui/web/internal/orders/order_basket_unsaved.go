package orders

import (
	"cmp"
	"maps"

	"coop/crdt/rules/order"
	"coop/node/desk"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// The server remembers the lines that were typed and not saved, so that they are still there after a look at another
// page. The ordering page posts them after every change, for its totals.

func unsavedKey(v *api.View, o order.Order) string {
	return "basket " + o.ID.String() + " " + v.Me.ID.String()
}

// unsavedLines returns the touched lines of the ordering form if that was posted, and otherwise those from before.
func unsavedLines(v *api.View, r *kit.Visit, o order.Order) touchedLines {
	touched := postedTouchedLines(r)
	if kept, ok := r.Server.Unsaved.Load(unsavedKey(v, o)); ok && len(touched) == 0 && !r.PostForm.Has("view") {
		return maps.Clone(kept.(touchedLines))
	}
	return touched
}

// keepUnsaved remembers touched, unless saving it would change nothing.
func keepUnsaved(v *api.View, r *kit.Visit, o order.Order, touched touchedLines) {
	draft, err := touched.command(o.ID.String(), false).Draft(v.Desk)
	switch {
	case err != nil && r.PostForm.Has("view"): // the last valid lines stay while a mistake is being corrected
	case err != nil, len(touched) == 0, !draft.Changed:
		r.Server.Unsaved.Delete(unsavedKey(v, o))
	default:
		r.Server.Unsaved.Store(unsavedKey(v, o), maps.Clone(touched))
	}
}

// hasUnsaved reports whether the user has changed their basket in an open order without saving it.
func hasUnsaved(v *api.View, r *kit.Visit, o order.Order) bool {
	_, ok := r.Server.Unsaved.Load(unsavedKey(v, o))
	return ok && o.Status == order.Open
}

func discardBasket(v *kit.Visit) (string, error) {
	next, err := kit.DiscardUnsent(v)
	if err != nil {
		return "", err
	}
	return cmp.Or(next, orderPath(v)), v.ReadView(func(at *api.View) error {
		o, err := desk.FindOrder(at.State, v.PathValue("id"))
		v.Server.Unsaved.Delete(unsavedKey(at, o))
		return err
	})
}
