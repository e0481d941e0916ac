package people

import (
	"html/template"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/node/service/computer"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// problemsPage is the data of the list of problems.
type problemsPage struct {
	Serious  []computerapi.Trouble
	Harmless []computerapi.Trouble // actions that only arrived after another had settled the matter
	Peers    []api.Event           // what this node has rejected from peers since it started
}

func showProblems(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	reports, err := computerapi.TroublesRoute.Answer(pr, api.Nothing{})
	r.SetSeenProblems(reports.Attention)
	d := problemsPage{Peers: reports.Peers}
	for _, report := range reports.Troubles {
		if onlyAddedVotes(pr, report) {
			continue
		}
		if report.Harmless {
			d.Harmless = append(d.Harmless, report)
		} else {
			d.Serious = append(d.Serious, report)
		}
	}
	return kit.Page{Template: "troubles", Title: "Problems", Data: d, Live: "troubles"}, err
}

// onlyAddedVotes reports whether a report has nothing but late votes that their polls' pages add to the totals.
func onlyAddedVotes(pr *api.Presenter, report computerapi.Trouble) bool {
	if report.Kind != string(coop.TroubleLate) {
		return false
	}
	t, err := computer.FindTrouble(pr.View, report.ID.String())
	if err != nil || t.More > len(t.Others) {
		return false
	}
	for _, vote := range computer.SignedRecords(pr.View, append([]record.ID{t.ID}, t.Others...)) {
		if added, _ := decide.AddedVotes(pr.View, proposal.VotedOn(vote.Record)); added[t.Person].ID != vote.ID {
			return false
		}
	}
	return true
}

func showProblem(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	d, err := computerapi.TroubleRoute.Answer(pr, api.IDRequest{ID: r.PathValue("id")})
	return kit.Page{Template: "trouble", Title: "Problems", Data: d, Live: "trouble"}, err
}

// ProblemKind returns the label of a problem's kind.
func (f peopleHelpers) ProblemKind(t computerapi.Trouble) template.HTML {
	if t.Harmless {
		return f.Say("Arrived too late")
	}
	switch t.Kind {
	case "tellers":
		return f.Say("Conflicting confirmations")
	case "fork":
		return f.Say("Conflicting records")
	case "spent":
		return f.Say("Not enough credit")
	case "invite":
		return f.Say("Invitation used up")
	case "votes":
		return f.Say("Conflicting votes")
	case "late":
		return f.Say("Late vote")
	case "gone":
		return f.Say("No longer has access")
	case "automerge":
		return f.Say("Failed check")
	}
	return f.Say("No effect")
}
