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

func newAmendment(v *api.View, r *visit) (shown, error) {
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: r.PathValue("id")})
	d := newAmendmentPage{Proposal: p}
	if typed := r.typed("text"); typed != "" {
		d.Changes = compareTexts(p.Text, typed)
	}
	return shown{file: "amendment-new", title: "Propose an amendment", data: d}, err
}

// amendmentCommand returns the command that the posted form describes.
func (v *visit) amendmentCommand() (wish.ProposeAmendment, error) {
	revision, err := v.optionalNumber("revision")
	return wish.ProposeAmendment{
		Proposal: v.PathValue("id"), Text: v.typed("text"), Reason: v.typed("reason"), Revision: revision,
	}, err
}

func previewAmendment(v *visit) (string, error) {
	w, err := v.amendmentCommand()
	if err != nil {
		return again, err
	}
	return again, v.inside.client.Try(v.Context(), w)
}

func proposeAmendment(v *visit) (string, error) {
	w, err := v.amendmentCommand()
	if err != nil {
		return "", err
	}
	made, err := v.do(w)
	return "/decisions/" + w.Proposal + "/amendments/" + made.ID.String(), err
}

// amendmentPage shows one amendment with the whole text.
type amendmentPage struct {
	api.Amendment
	MayRefuse bool // only the motion's author can
}

// Seen returns the version of the amendment that the page shows.
func (p amendmentPage) Seen() string { return ids(p.Version) }

func showAmendment(v *api.View, r *visit) (shown, error) {
	a, err := api.AmendmentR.Answer(v, api.IDQ{ID: r.PathValue("amendment")})
	if err != nil {
		return shown{}, err
	}
	p, err := api.ProposalR.Answer(v, api.IDQ{ID: a.Proposal.ID.String()})
	d := amendmentPage{a, a.MayRule && p.Author.ID == v.Me.ID}
	return shown{file: "amendment", title: "Amendment by {0}", of: a.Author.Name, data: d, live: "state"}, err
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
	a, err := api.Ask(v.Context(), v.inside.client, api.AmendmentR, api.IDQ{ID: v.PathValue("amendment")})
	if err != nil {
		return "", err
	}
	if ids(a.Version) != v.typed("seen") {
		return "", reason.New("amend/changed")
	}
	_, err = v.do(wish.AcceptAmendment{Amendment: a.ID.String(), Version: a.Version})
	return "/decisions/" + a.Proposal.ID.String(), err
}

func refuseAmendment(v *visit) (string, error) {
	_, err := v.do(wish.RefuseAmendment{Amendment: v.PathValue("amendment"), Note: v.typed("note")})
	return "", err
}

func promoteAmendment(v *visit) (string, error) {
	made, err := v.do(wish.PromoteAmendment{Amendment: v.PathValue("amendment"), Title: v.typed("title")})
	return "/decisions/" + made.ID.String(), err
}
