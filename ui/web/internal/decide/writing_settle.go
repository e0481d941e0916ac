package decide

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// Before a text is voted on or signed, its typing must be signed too, and readers must see what its editors show. Both
// can make a new version. The commands still get the version that the user saw, so nobody signs an unseen text.

// settleDraft settles a draft of which the user has seen a version, or none. If its readers see a conflict, it leaves
// the refusal to the command, which quotes the wordings.
func settleDraft(r *kit.Request, name string, seen []record.ID) error {
	draft, err := kit.Call(r, decideapi.DraftRoute, api.IDRequest{ID: name})
	if err != nil {
		return err
	}
	_, err = r.Backend.Node.Writing.Settle(r.Context(), draft.ID, seen)
	if reason.Is(err, "writing/clash") && len(draft.Apart) > 0 {
		return nil
	}
	return err
}

// settleProposedDraft settles the draft that the posted form proposes, if any.
func settleProposedDraft(r *kit.Request) error {
	if r.Typed("draft") == "" {
		return nil
	}
	return settleDraft(r, r.Typed("draft"), nil)
}

// settleMinutes settles the minutes of the meeting in the path.
func settleMinutes(r *kit.Request, seen []record.ID) error {
	var meeting decideapi.Meeting
	hasDraft := false
	err := r.ReadView(func(pr *api.Presenter) (err error) {
		meeting, err = decideapi.MeetingOutline(pr, api.IDRequest{ID: r.PathValue("id")})
		hasDraft = pr.State.Texts.Has(meeting.Draft)
		return err
	})
	if err != nil || !hasDraft || meeting.Status != "unsigned" {
		return err
	}
	return settleDraft(r, meeting.Draft.String(), seen)
}
