package web

import (
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/node/wish"
	"coop/ui/api"
)

// newAmendmentPage is the form that proposes another text for a motion.
type newAmendmentPage struct {
	api.Proposal
	Changes []excerpt // how the typed text differs from the motion's current one
}

func showAmendmentForm(v *api.View, r *visit) (pageResult, error) {
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := newAmendmentPage{Proposal: p}
	if typed := r.typed("text"); typed != "" {
		d.Changes = compareTexts(p.Text, typed)
	}
	return pageResult{file: "amendment-new", title: "Propose an amendment", data: d}, err
}

func previewAmendment(v *visit) (string, error) {
	return v.review(decodeForm[wish.ProposeAmendment](v, "proposal"))
}

func proposeAmendment(v *visit) (string, error) {
	w, err := decodeForm[wish.ProposeAmendment](v, "proposal")
	if err != nil {
		return "", err
	}
	return v.signAndOpen("/decisions/"+w.Proposal+"/amendments/", w)
}

// amendmentPage shows one amendment with the whole text.
type amendmentPage struct {
	api.Amendment
	MayRefuse bool // only the motion's author can
}

// Seen returns the version of the amendment that the page shows.
func (p amendmentPage) Seen() string { return formatVersion(p.Version) }

func showAmendment(v *api.View, r *visit) (pageResult, error) {
	a, err := api.AmendmentR.Answer(v, api.IDQ{ID: r.PathValue("amendment")})
	if err != nil {
		return pageResult{}, err
	}
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: a.Proposal.ID.String()})
	d := amendmentPage{a, a.MayRule && p.Author.ID == v.Me.ID}
	return pageResult{file: "amendment", title: "Amendment by {0}", titleArg: a.Author.Name, data: d, live: "state"},
		err
}

// ChangedSentences returns the sentences that an amendment changes.
func (decisionPage) ChangedSentences(a api.Amendment) []excerpt {
	var pieces []document.Piece
	for _, part := range a.Changes {
		switch part.Kind {
		case "removed":
			pieces = append(pieces, document.Piece{Was: part.Text})
		case "added":
			pieces = append(pieces, document.Piece{Is: part.Text})
		default:
			pieces = append(pieces, document.Piece{Both: part.Text})
		}
	}
	return changedSentences(pieces)
}

// acceptAmendment accepts the version that the page showed, and no other.
func acceptAmendment(v *visit) (string, error) {
	a, err := ask(v, api.AmendmentR, api.IDQ{ID: v.PathValue("amendment")})
	if err != nil {
		return "", err
	}
	if formatVersion(a.Version) != v.typed("seen") {
		return "", reason.New("amend/changed")
	}
	_, err = v.do(wish.AcceptAmendment{Amendment: a.ID.String(), Version: a.Version})
	return "/decisions/" + a.Proposal.ID.String(), err
}

func refuseAmendment(v *visit) (string, error) {
	return v.sign(wish.RefuseAmendment{Amendment: v.PathValue("amendment"), Note: v.typed("note")})
}

func promoteAmendment(v *visit) (string, error) {
	w := wish.PromoteAmendment{Amendment: v.PathValue("amendment"), Title: v.typed("title")}
	return v.signAndOpen("/decisions/", w)
}
