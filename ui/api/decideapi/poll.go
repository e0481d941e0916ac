package decideapi

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/format/blt"
	"coop/node/service/decide"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/internal/ical"
)

type (
	// Poll holds the terms of a proposal that is not a yes/no vote. Its count is the proposal's result.
	Poll struct {
		Name    *api.Localized `json:"name"`              // the name of its type; the hint says what that type is for
		Motion  bool           `json:"motion"`            // whether it passes or fails one question, and can be amended
		Answers []Answer       `json:"answers,omitempty"` // the fixed answers; in a time poll they apply to each option
		Seats   int            `json:"seats"`             // how many options or people win; 0 if there is no limit
		// the most options to approve, the highest score or the number of dots. In a draw, 1 enters every member
		Top     int          `json:"top,omitempty"`
		Options []PollOption `json:"options,omitempty"`

		Role      string        `json:"role,omitempty"`    // the role that it fills or collects nominations for
		Follows   *api.Decision `json:"follows,omitempty"` // the nominations, tied poll or motion that led to it
		Next      *api.Decision `json:"next,omitempty"`    // its run-off, or the election among its nominees
		Meeting   *record.ID    `json:"meeting,omitempty"`
		Revision  int           `json:"revision"`             // 1, plus the accepted amendments or added options
		Extended  bool          `json:"extended,omitempty"`   // whether it was extended for lack of a quorum
		MaxProxy  int           `json:"max_proxy,omitempty"`  // how many proxies one member may use in it
		AwaitsLot bool          `json:"awaits_lot,omitempty"` // whether voting is closed and a lot has to be drawn
		// why it has no plain result: tied, run-off, spoiled or counts-differ; if secret, no-key, too-few, hopeless or
		// unopened; at a meeting, lapsed, inquorate, few-votes, unconfirmed, referred, unsigned or repeated
		End    string  `json:"end,omitempty"`
		Nonces []Nonce `json:"nonces,omitempty"` // the parts of the seed of its lots, in order

		Secret        bool `json:"secret,omitempty"`         // whether it is a secret ballot, in the app or on paper
		Opposable     bool `json:"opposable,omitempty"`      // whether one can vote for none of its candidates
		ClosesEarly   bool `json:"closes_early,omitempty"`   // whether it closes as soon as everyone has voted
		WithoutDevice int  `json:"without_device,omitempty"` // while it is open, the members who cannot vote in the app

		// The following are set only when one proposal is requested.
		Proxies        []ProxyVote  `json:"proxies,omitempty"`         // the ballots that counted for someone else too
		Amendments     []Amendment  `json:"amendments,omitempty"`      // newest first
		MoreAmendments int          `json:"more_amendments,omitempty"` // how many are left out
		Changes        []PollChange `json:"changes,omitempty"`         // what its author has changed, oldest first
		Request        *PollChange  `json:"request,omitempty"`         // the change that waits for a second member
		Date           *ChosenDate  `json:"date,omitempty"`            // the winner of a time poll
	}

	// Answer is one of the fixed answers of a type of poll.
	Answer struct {
		Name   string         `json:"name"` // the value to vote with, such as "stand-aside"
		Label  *api.Localized `json:"label"`
		Stance string         `json:"stance"` // in-favour, neutral, against, or blocking, which needs a reason
	}

	// PollOption is one option of a poll.
	PollOption struct {
		Number  int        `json:"number"` // from 1; "#N" names it in a ballot
		Label   string     `json:"label"`  // its person, time and text, in the reader's language
		Text    string     `json:"text,omitempty"`
		From    *time.Time `json:"from,omitempty"`
		Until   *time.Time `json:"until,omitempty"`
		Day     string     `json:"day,omitempty"`  // a whole day as YYYY-MM-DD; from is then its local start
		Past    bool       `json:"past,omitempty"` // whether the day on which it starts is over
		Person  *api.Who   `json:"person,omitempty"`
		Effects []Effect   `json:"effects,omitempty"` // what changes if it wins
	}

	// Ballot is the content of a vote.
	Ballot struct {
		Revision int `json:"revision"` // the revision of the motion that it was cast on
		// for approve and elect, options by index from 0; for score, dot, rank and time, a number for each option;
		// otherwise the index of one answer
		Marks   []int    `json:"marks"`
		Choices []string `json:"choices"`          // the choices with which cast-ballot repeats it
		Text    string   `json:"text"`             // the ballot in one line
		Lapsed  bool     `json:"lapsed,omitempty"` // whether it does not count because the motion was amended
	}

	// ProxyVote says that the holder's ballot counted for the voter too.
	ProxyVote struct {
		Voter  api.Who `json:"voter"`
		Holder api.Who `json:"holder"`
	}

	// Nonce is one teller's part of the seed of a poll's lots.
	Nonce struct {
		Teller     api.Seat `json:"teller"`
		Commitment string   `json:"commitment"`      // in hexadecimal
		Nonce      string   `json:"nonce,omitempty"` // in hexadecimal; absent until it is revealed
	}

	// PollType describes a type of poll.
	PollType struct {
		Type       string         `json:"type"`
		Name       *api.Localized `json:"name"`  // the hint says what it is for
		Shape      string         `json:"shape"` // as in a result
		Motion     bool           `json:"motion"`
		Answers    []Answer       `json:"answers,omitempty"`
		MaxOptions int            `json:"max_options"`           // 0 if it has no options
		DefaultTop int            `json:"default_top,omitempty"` // the highest score or the number of dots, unless set
	}
	// PollTypesResponse lists the types of poll that the co-op's rules have.
	PollTypesResponse struct {
		Types []PollType `json:"types"`
	}
	// BallotFileResponse is a BLT file, which other programs can recount.
	BallotFileResponse struct {
		BLT string `json:"blt"`
	}
)

func listPollTypes(pr *api.Presenter, _ api.Nothing) (out PollTypesResponse, err error) {
	for _, t := range tally.Types() {
		shown := PollType{
			Type: string(t), Name: pr.Localize(member.PollTypeName(t)), Shape: string(t.Shape()), Motion: t.Motion(),
			Answers: pollAnswers(pr, t), MaxOptions: t.MaxOptions(),
		}
		if t == tally.TypeScore || t == tally.TypeDot {
			shown.DefaultTop = decide.DefaultTop
		}
		out.Types = append(out.Types, shown)
	}
	return out, nil
}

func pollAnswers(pr *api.Presenter, t tally.Type) (all []Answer) {
	for _, a := range t.Answers() {
		all = append(all, Answer{Name: a.Name, Label: pr.Localize(decide.AnswerName(a)), Stance: string(a.Stance)})
	}
	return all
}

// optionLabels returns the names of a poll's options in the reader's language.
func optionLabels(pr *api.Presenter, poll proposal.Poll) []string {
	day := func(t time.Time) string { return pr.Speaker.Language.Time("Monday 2 January 2006", t) }
	when := func(from, until int64) string {
		label := decide.FormatSlotWith(from, until, day)
		if timed := strings.Contains(label, ":"); timed && decide.ZonesDiffer(pr.View, poll) {
			label += time.UnixMilli(from).Format(" MST")
		}
		return label
	}
	labels := decide.ChoiceNames(pr.Names, poll.Choices, when)
	for _, option := range poll.Procedure.StoodDown { // someone else's withdrawal leaves them on the ballot
		if state := poll.Declared; state.Applies && !state.Fixed && !slices.Contains(state.Declined, option) {
			labels[option] = pr.Localize(reason.New("room/nomination-withdrawn", labels[option])).Text
		}
	}
	return labels
}

func describePoll(pr *api.Presenter, p proposal.Proposal, poll proposal.Poll) *Poll {
	fill, _ := proposal.FillOf(p.Effects)
	out := &Poll{
		Name: pr.Localize(member.PollTypeName(poll.Type)), Motion: poll.Type.Motion(),
		Answers: pollAnswers(pr, poll.Type),
		Seats:   poll.Seats, Top: poll.Top, Role: poll.Role + fill.Role, Follows: pr.Decision(poll.Follows),
		Next: pr.Decision(poll.Next), Meeting: api.OptionalID(poll.Meeting), Revision: int(poll.Revision),
		Extended: poll.Extended,
		MaxProxy: poll.Clauses.ProxyMax, AwaitsLot: p.Status == proposal.StatusOpen && len(poll.Lot) > 0,
		End: string(poll.End), ClosesEarly: poll.Procedure.WhenAllVoted, Secret: poll.Procedure.Secret,
		Opposable: poll.Conduct.Opposable,
	}
	people := pr.State.People
	if p.Status == proposal.StatusOpen && !poll.Procedure.InRoom && !poll.BoardItem(p) {
		out.WithoutDevice = len(proposal.Entitled(people, p.Effects, people.VotersWithoutDevice()))
	}
	if poll.Type != tally.TypeOptIn {
		out.Seats = max(1, poll.Seats)
	}
	for i, label := range optionLabels(pr, poll) {
		c := poll.Choices[i]
		o := PollOption{
			Number: i + 1, Label: label, Text: c.Text, From: api.OptionalTime(c.From), Until: api.OptionalTime(c.Until),
		}
		if day, whole := c.Day(); whole {
			o.Day, o.From, o.Until = day.Format(time.DateOnly), new(view.LocalDay(day).UTC()), nil
		}
		o.Past = o.From != nil && o.From.Local().Format(time.DateOnly) < pr.Today().String()
		o.Person = pr.OptionalWho(c.Person)
		o.Effects = api.AppendEach(o.Effects, c.Effects, func(e proposal.Effect) Effect { return PresentEffect(pr, e) })
		out.Options = append(out.Options, o)
	}
	for _, c := range poll.Lot {
		out.Nonces = append(out.Nonces, Nonce{
			Teller: pr.SeatOf(c.Device), Commitment: hex.EncodeToString(c.Commitment[:]),
			Nonce: hex.EncodeToString(c.Nonce),
		})
	}
	return out
}

// newBallotWriter describes the ballots of one poll.
type ballotWriter struct {
	state   *proposal.State
	poll    proposal.Poll
	labels  []string // of the options
	answers []Answer
	sealed  string // the text of an encrypted ballot
	none    string // that of a vote for none of the candidates
}

func newBallotWriter(pr *api.Presenter, id record.ID) ballotWriter {
	poll := pr.State.Proposals.PollOf(id)
	sealed := pr.Localize(reason.New("secrecy/ballot")).Text
	none := pr.Label(reason.New("count/none"))
	return ballotWriter{pr.State.Proposals, poll, optionLabels(pr, poll), pollAnswers(pr, poll.Type), sealed, none}
}

// ballot returns the content of a vote, or nil if its option says everything.
func (w ballotWriter) ballot(vote proposal.Vote) *Ballot {
	if vote.Option == "" || (w.poll.Simple() && w.poll.Revision == 1 && vote.Option != proposal.Sealed) {
		return nil
	}
	m := w.state.MarkingOf(vote)
	out := &Ballot{Revision: int(m.Revision), Marks: append([]int{}, m.Marks...), Choices: []string{}, Lapsed: m.Lapsed}
	var parts []string
	switch shape := w.poll.Type.Shape(); {
	case vote.Option == proposal.Sealed:
		parts = []string{w.sealed}
	case w.poll.Conduct.Opposable && len(m.Marks) == 0:
		out.Choices, parts = []string{"none"}, []string{w.none}
	case shape == tally.One:
		out.Choices, parts = []string{w.answers[m.Marks[0]].Name}, []string{w.answers[m.Marks[0]].Label.Text}
	case shape == tally.Numbers || w.poll.Type == tally.TypeRank:
		out.Choices, parts = w.numbers(m.Marks)
	default:
		for place, option := range m.Marks {
			label := w.labels[option]
			if shape == tally.Ranks {
				label = strconv.Itoa(place+1) + ". " + label
			}
			out.Choices, parts = append(out.Choices, "#"+strconv.Itoa(option+1)), append(parts, label)
		}
	}
	out.Text = cmp.Or(strings.Join(parts, "; "), "-")
	return out
}

// numbers describes a ballot that has a number for each option, leaving out the zeros.
func (w ballotWriter) numbers(marks []int) (choices, parts []string) {
	var options []int
	for option, n := range marks {
		if n > 0 {
			options = append(options, option)
		}
	}
	if w.poll.Type == tally.TypeRank {
		slices.SortStableFunc(options, func(a, b int) int { return marks[a] - marks[b] })
	}
	choices = []string{}
	for _, option := range options {
		n, label := marks[option], w.labels[option]
		choices = append(choices, fmt.Sprintf("#%d=%d", option+1, n))
		switch w.poll.Type {
		case tally.TypeRank:
			parts = append(parts, fmt.Sprintf("%d. %s", n, label))
		case tally.TypeTime:
			parts = append(parts, label+": "+w.answers[n].Label.Text)
		default:
			parts = append(parts, fmt.Sprintf("%s: %d", label, n))
		}
	}
	return choices, parts
}

// getBallotFile exports the ballots that count in a ranked poll or an election.
func getBallotFile(pr *api.Presenter, q api.IDRequest) (BallotFileResponse, error) {
	p, err := view.FindProposal(pr.State, q.ID)
	if err != nil {
		return BallotFileResponse{}, err
	}
	poll := pr.State.Proposals.PollOf(p.ID)
	if poll.Type.Shape() != tally.Ranks {
		return BallotFileResponse{}, reason.New("poll/not-ranked", p.ID)
	}
	count := pr.State.Proposals.Recount(pr.State.People, p).First
	named := withNames(count.Contest, decide.ChoiceNames(pr.Names, poll.Choices, decide.FormatSlot))
	for _, option := range count.Rejected { // other programs know no vote for none
		named.Options[option].Withdrawn = true
	}
	return BallotFileResponse{string(blt.Write(p.Title, named, count.Votes))}, nil
}

// withNames returns a copy of c whose options have the given names.
func withNames(c tally.Contest, names []string) tally.Contest {
	c.Options = slices.Clone(c.Options)
	for i, name := range names {
		c.Options[i].Name = name
	}
	return c
}

// writeProposalEvents writes the deadlines of open proposals, and the review dates of the user's decisions.
func writeProposalEvents(w *ical.Writer, pr *api.Presenter) {
	for id, p := range pr.State.Proposals.Proposals.All() {
		switch p.Status {
		case proposal.StatusOpen:
			summary := pr.Label(reason.New("meeting/voting-ends")) + ": " + pr.ItemTitle(p)
			w.Event("deadline", id, ical.Moment("DTSTART", p.ClosesAt), summary)
		case proposal.StatusPassed:
			if o := decide.OutcomeOf(pr.View, p); o.Current().Review != "" && slices.Contains(o.Owners, pr.Me.ID) {
				day := strings.ReplaceAll(o.Current().Review, "-", "")
				w.Event("review", id, "DTSTART;VALUE=DATE:"+day, pr.Label(reason.New("outcome/review-of"))+": "+p.Title)
			}
		}
	}
}

// writeTermEvents writes the last day of the term of each elected role that someone holds, such as a board's seats.
func writeTermEvents(w *ical.Writer, pr *api.Presenter) {
	for name, term := range pr.State.Proposals.Terms.All() {
		role, until := string(name), time.UnixMilli(term.Until)
		if until.Before(w.Oldest()) || len(pr.State.People.Appointed(role)) == 0 {
			continue
		}
		summary := pr.Label(reason.New("meeting/term-ends", role))
		w.Event("term", term.Election, "DTSTART;VALUE=DATE:"+until.Format("20060102"), summary)
	}
}
