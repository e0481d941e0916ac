package marketapi

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/service/market"
	"coop/node/service/payments"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/booksapi"
)

// ErasureResponse describes a listing, a comment or an attachment that is or could be erased.
type ErasureResponse struct {
	ID     record.ID        `json:"id"`
	Author api.Who          `json:"author"`
	Mine   bool             `json:"mine"` // whether it is the user's; erasing another's takes a decision
	Title  string           `json:"title,omitempty"`
	Text   string           `json:"text,omitempty"`
	By     *record.ID       `json:"by,omitempty"` // the record or proposal that erases it
	Erased bool             `json:"erased"`       // whether the erasure is committed and done on this computer
	Stays  []*api.Localized `json:"stays"`        // what an erasure does not remove

	Attachment bool `json:"attachment,omitempty"` // whether it is a description with its files
	// whether it is an attachment that others rely on, so that even its author needs a decision
	ReliedOn bool `json:"relied_on,omitempty"`
	// the other attachments that have one of its files
	SharedWith []record.ID `json:"shared_with,omitempty"`
}

// GetErasure says whether an item is erased, and what stays of it. It is the handler of [ErasureRoute], and does not
// screen its result.
func GetErasure(pr *api.Presenter, q api.IDRequest) (out ErasureResponse, err error) {
	if out.ID, err = view.FindErasable(pr.State, q.ID); reason.Is(err, "erase/gone") {
		out.ID, err = pr.FindRecord(q.ID)
	}
	if err != nil {
		return out, err
	}
	made, _ := pr.Coop.History().Find(out.ID)
	owner := pr.Coop.History().At(made).Owner
	out.Author, out.Mine = pr.Who(owner), pr.IsMine(owner)
	if l, ok := pr.State.Listings.Get(out.ID); ok {
		out.Title, out.Text = l.Title, l.Text
	} else if c, ok := pr.State.Comments.Get(out.ID); ok {
		out.Text = c.Text
	} else if pr.State.Attached.Has(out.ID) {
		out.Attachment = true
		author, _ := pr.State.People.Person(owner)
		out.Text, out.ReliedOn = booksapi.PresentAttached(pr, out.ID).Summary(), pr.State.ReliedOn(out.ID, author.ID)
	} else if pr.State.Sealed.Has(out.ID) {
		out.Text, _ = pr.Unseal(out.ID) // it stays empty for anyone but a reader
	} else if doc, ok := pr.Coop.Library().Value(out.ID); ok { // a review, which has no text while it is sealed
		out.Text = text.Lines(doc.Text("text"))
	}
	if by, ok := pr.State.Erased.Get(out.ID); ok {
		out.By, out.Erased = &by, true
	} else if by, ok := pr.State.Erasures.Get(out.ID); ok {
		out.By = &by
	}
	out.Stays = []*api.Localized{pr.Localize(reason.New("stays/header")), pr.Localize(reason.New("stays/answers")),
		pr.Localize(reason.New("stays/away")), pr.Localize(reason.New("stays/copies"))}
	if market.DealsKeepTitle(pr.View, out.ID) {
		out.Stays = append(out.Stays, pr.Localize(reason.New("stays/deals")))
	}
	if out.SharedWith = payments.SharingFiles(pr.State, out.ID); len(out.SharedWith) > 0 {
		out.Stays = append(out.Stays, pr.Localize(reason.New("attachment/stays-shared")))
	}
	return out, nil
}
