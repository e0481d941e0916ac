package orders

import (
	"maps"

	"coop/crdt/rules/order"
	"coop/node"
	"coop/ui/api"
	"coop/ui/web/internal/kit"
)

// A phone may have the user's basket in its outbox. While it waits there, the ordering page shows its lines as saved.
// If the node has refused it, the page shows them as changes that are not saved yet.

// refusedField marks a form that includes the lines of a refused basket.
const refusedField = "refused"

// unsentBasket returns the basket of the account that pr shows, if it is in the outbox.
func unsentBasket(pr *api.Presenter, r *kit.Request, o order.Order) (node.OutboxEntry, bool) {
	return r.Backend.Node.Outbox.Find(node.OutboxTopic{About: o.ID}, pr.Me.ID)
}

// readUnsentLines returns the lines that wait in the outbox. It adds refused ones to touched instead, and then returns
// a hidden field for the form.
func readUnsentLines(
	pr *api.Presenter, r *kit.Request, o order.Order, touched touchedLines,
) (waiting touchedLines, hidden []kit.Field) {
	e, found := unsentBasket(pr, r, o)
	if !found {
		return nil, nil
	}
	lines := touchedLines{}
	for _, l := range e.Basket.Lines {
		// The saved part equals no fields, so a line that is carried to another page stays touched.
		lines[l.Code] = touchedLine{lineFields{l.Count, l.Tolerance, l.MaxPrice}, currentOffer(pr, o, l.Code), "unsent"}
	}
	if e.Waits() {
		return lines, nil
	}
	if !r.PostForm.Has(refusedField) {
		maps.Copy(touched, lines.with(touched))
	}
	return nil, []kit.Field{{Name: refusedField, Value: "1"}}
}

// checkUnsentLines reports whether lines wait in the outbox. It fails if they were refused after the posted form was
// shown, because that form takes them for saved and would lose them.
func checkUnsentLines(pr *api.Presenter, r *kit.Request, o order.Order) (waiting bool, err error) {
	e, found := unsentBasket(pr, r, o)
	if found && !e.Waits() && !r.PostForm.Has(refusedField) {
		return false, e.Refusal
	}
	return found && e.Waits(), nil
}

// with returns the lines of both t and later. A line of later replaces that for the same article.
func (t touchedLines) with(later touchedLines) touchedLines {
	both := touchedLines{}
	maps.Copy(both, t)
	maps.Copy(both, later)
	return both
}
