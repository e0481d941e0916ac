package decide

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/service/decide"
	"coop/ui/api"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
	"coop/ui/web/internal/shared"
)

// boardDecisionsShown is how many decisions of a board one page lists.
const boardDecisionsShown = 10

// boardsPage is the data of the page of boards.
type boardsPage struct {
	Boards  []boardCard
	Votes   bool   // whether the user can make proposals
	NewPath string // the form for a new board, with the usual terms filled in
}

// boardCard is one board with its latest decisions.
type boardCard struct {
	decideapi.Board
	Decisions decideapi.ProposalsResponse
	Votes     bool
}

// showBoards shows all boards, or the one that the path names.
func showBoards(pr *api.Presenter, r *kit.Request) (kit.Page, error) {
	out, only := kit.Page{Template: "boards", Title: "Boards and committees", Live: "boards"}, r.PathValue("id")
	all, err := decideapi.BoardsRoute.Answer(pr, api.Nothing{})
	if err != nil {
		return out, err
	}
	usual := decideapi.PresentBoard(pr, member.Board{Charter: decide.UsualCharter("", pr.State.People.Units[0])})
	d := boardsPage{Votes: shared.MayPropose(pr), NewPath: boardCard{Board: usual}.FormPath(proposal.EffectBoard)}
	for _, b := range all.Boards {
		if only != "" && only != b.ID.String() {
			continue
		}
		page := api.Page{After: r.Query("after"), Limit: boardDecisionsShown}
		decisions, err := decideapi.BoardDecisionsRoute.Answer(pr,
			decideapi.BoardDecisionsRequest{Board: b.Name, Page: page})
		if err != nil {
			return out, err
		}
		d.Boards = append(d.Boards, boardCard{b, decisions, d.Votes})
	}
	if only != "" && d.Boards == nil {
		return out, reason.New("board/unknown", only)
	}
	out.Data = d
	return out, nil
}

// FormPath returns the address of the form for an effect on the board, with its current terms filled in.
func (b boardCard) FormPath(effect string) string {
	query := url.Values{
		"what": {effect}, "name": {b.Name}, "seats": {"0"}, "months": {strconv.Itoa(b.Months)}, "power": b.PowerKinds(),
		"unit": {b.Unit}, "ceiling": {shared.PresetAmount(b.Ceiling)}, "total": {shared.PresetAmount(b.Total)},
	}
	for _, g := range b.Groups {
		query.Set(decide.SeatsFieldName(g.Class), strconv.Itoa(g.Seats))
	}
	return "/decisions/new?" + query.Encode()
}

// deciderChoice lists the boards that could decide a new proposal in place of the members.
type deciderChoice struct {
	Boards []decideapi.Board
	Preset string // the name of the board that the link to the form selects, or ""

	UsesPower bool // whether the proposal has an effect, which the directors must sign

	Admission *boardAdmission // set if the link asks a board to admit members
}

// boardAdmission explains how endorsements carry out a board's resolution to admit someone.
type boardAdmission struct {
	Path         string // the address of the resolution's form
	Endorsements int    // how many the bylaws require; 0 if they allow none
}

func newDeciderChoice(pr *api.Presenter, query url.Values) (c deciderChoice) {
	meeting, _ := decide.FindMeetingID(pr.View, query.Get("meeting")) // zero if there is none
	preset := cmp.Or(query.Get("board"), pr.State.Proposals.BoardOfMeeting(meeting))
	kind := query.Get("what")
	c.UsesPower = kind != pollKind
	if kind == proposal.EffectMembers && preset != "" {
		resolution := url.Values{"what": {pollKind}, "board": {preset}, "meeting": query["meeting"]}
		needed := pr.State.People.Bylaws.Number(member.EndorsementsNeeded)
		c.Admission = &boardAdmission{"/decisions/new?" + resolution.Encode(), int(needed)}
	}
	for _, b := range decide.Boards(pr.View) { // at its meeting, directors without a device vote too
		if (!c.UsesPower || slices.Contains(b.Powers, kind)) && (decide.CanDecide(pr.View, b) || b.Name == preset) {
			shown := decideapi.PresentBoard(pr, b)
			// A task needs no signatures at a meeting, and the members' own meeting needs no board.
			if (kind == proposal.EffectTask || preset == "") && pr.State.Proposals.Meetings.Has(meeting) {
				shown.Warning = nil
			}
			c.Boards = append(c.Boards, shown)
			if b.Name == preset {
				c.Preset = b.Name
			}
		}
	}
	return c
}
