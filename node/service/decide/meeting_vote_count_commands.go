package decide

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/command"
	"coop/node/internal/input"
)

// countersign signs what another scrutineer has signed in the record whose ID starts with typed.
func countersign(a *command.Author, kind string, pair proposal.Pair, typed string) ([]command.Unsigned, error) {
	body, err := findWaiting(a, pair, typed)
	if err != nil {
		return nil, err
	}
	return signPair(a, kind, pair, body)
}

func findWaiting(a *command.Author, pair proposal.Pair, typed string) ([]byte, error) {
	id, err := a.FindRecord(typed)
	for _, s := range pair.Waiting {
		if s.Record == id {
			return s.Body, nil
		}
	}
	return nil, cmp.Or(err, error(reason.New("room/not-waiting")))
}

// SignAttendance signs who is in a meeting's room, as a scrutineer. A second one must sign the same list.
type SignAttendance struct {
	Meeting string   `json:"meeting"`
	Present []string `json:"present,omitempty"` // names or IDs
	Proxies []string `json:"proxies,omitempty"` // the written proxies, each as MEMBER=HOLDER
	Confirm string   `json:"confirm,omitempty"` // the ID of another scrutineer's list, to sign that instead
}

func (cmd SignAttendance) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := FindMeeting(a.State, cmd.Meeting)
	assembly, _ := a.State.Proposals.Assemblies.Get(m.ID)
	switch {
	case err != nil:
		return nil, err
	case !TakesAttendance(a.View, m):
		return nil, reason.New("meeting/not-begun", time.UnixMilli(m.Start))
	case cmd.Confirm != "" && len(cmd.Present)+len(cmd.Proxies) > 0:
		return nil, reason.New("room/confirm-alone")
	case cmd.Confirm != "":
		return countersign(a, proposal.KindRoll, assembly.Roll, cmd.Confirm)
	}
	names := slices.Clone(cmd.Present)
	for _, typed := range cmd.Proxies {
		absent, holder, _ := strings.Cut(typed, "=")
		if absent == "" || holder == "" {
			return nil, reason.New("room/proxy-form")
		}
		names = append(names, absent, holder)
	}
	ids, err := findAttendees(a.State, names)
	if err != nil {
		return nil, err
	}
	b := proposal.RollBody{Meeting: m.ID, Present: record.SortIDs(ids[:len(cmd.Present)])}
	for pair := range slices.Chunk(ids[len(cmd.Present):], 2) {
		b.Proxies = append(b.Proxies, proposal.WrittenProxy{Member: pair[0], Holder: pair[1]})
	}
	slices.SortFunc(b.Proxies, func(p, q proposal.WrittenProxy) int { return p.Member.Compare(q.Member) })
	return signPair(a, proposal.KindRoll, assembly.Roll, record.MarshalFields(b))
}

// SignCount signs the votes that were cast in a meeting's room, as a scrutineer. A second one must sign the same. Until
// the result takes effect, two scrutineers can replace or remove it.
type SignCount struct {
	Proposal string   `json:"proposal"`
	Totals   []string `json:"totals,omitempty"`   // each as ANSWER=N or OPTION=N; those left out have no votes
	Voters   uint32   `json:"voters,omitempty"`   // how many voted in an approval poll
	OnPaper  bool     `json:"on_paper,omitempty"` // whether the totals come from papers instead of a show of hands
	BLT      string   `json:"blt,omitempty"`      // the text of a BLT file with the ranked papers
	// in its place, one line for each ranked paper, with the numbers of the options in order of preference
	Papers   string   `json:"papers,omitempty"`
	RunOff   []string `json:"run_off,omitempty"`  // the second round among tied options, each as OPTION=N
	Lot      uint32   `json:"lot,omitempty"`      // a number that was drawn in the room, to break ties
	Confirm  string   `json:"confirm,omitempty"`  // the ID of another scrutineer's count, to sign that instead
	Revision int      `json:"revision,omitempty"` // if set, the count is refused after a further amendment

	None    uint32 `json:"none,omitempty"`    // the votes for none of the candidates; voters includes them
	Blank   uint32 `json:"blank,omitempty"`   // the blank papers; those in a BLT file are added
	Spoiled uint32 `json:"spoiled,omitempty"` // the spoiled papers

	// adds the open ballots from the app. The totals then have only the votes of those who did not vote there
	FromApp bool `json:"from_app,omitempty"`
	Remove  bool `json:"remove,omitempty"` // removes the result in force

	CastingVote string `json:"casting_vote,omitempty"` // the chair's vote on a tied motion: yes or no
	// whether the first round needs more than half of the votes cast; run_off then fills the remaining seats
	Majority bool `json:"majority,omitempty"`
	// refuses a correction whose figures fit only a later attendance list, unless it has a run-off
	KeepList bool `json:"keep_list,omitempty"`
}

func (cmd SignCount) Records(a *command.Author) ([]command.Unsigned, error) {
	s, people := a.State.Proposals, a.State.People
	p, poll, err := findItem(a, cmd.Proposal, cmd.Revision)
	if err == nil && poll.Declared.Applies {
		all, err := cmd.declare(a, p, poll)
		if err == nil && cmd.KeepList && len(cmd.RunOff) == 0 {
			item, _ := s.Items.Get(p.ID)
			if was, now := CorrectedAttendance(item, all[0].Body); now > was {
				return nil, reason.New("room/other-list", was)
			}
		}
		return all, err
	} else if cmd.FromApp || cmd.Remove || cmd.Majority || cmd.CastingVote != "" {
		return nil, cmp.Or(err, error(reason.New("room/older-item")))
	}
	item, _ := s.Items.Get(p.ID)
	err = cmp.Or(err, checkMeetingBegun(a, poll.Meeting), s.CheckCountable(people, p))
	switch err := cmp.Or(err, s.CheckScrutineer(people, a.Me.ID, p)); {
	case err != nil:
		return nil, err
	case cmd.Confirm != "" && cmd.hasFigures():
		return nil, reason.New("room/confirm-alone")
	case cmd.Confirm != "":
		return countersign(a, proposal.KindCount, item.Count, cmd.Confirm)
	}
	b, err := cmd.body(newBallotReader(a, poll))
	if err != nil {
		return nil, err
	}
	assembly, _ := s.Assemblies.Get(poll.Meeting)
	// A correction keeps the attendance of its vote, unless it fits only the present list.
	b.Roll = cmp.Or(proposal.SignedBody[proposal.CountBody](item.Count.Body).Roll, assembly.Roll.Record)
	first, err := s.TryCount(people, p, b)
	if err != nil && item.Count.Agreed() {
		b.Roll = assembly.Roll.Record
		first, err = s.TryCount(people, p, b)
	}
	if err == nil {
		err = cmd.breakTies(newBallotReader(a, poll), &b, first.Outcome)
	}
	if err != nil {
		return nil, err
	}
	return signPair(a, proposal.KindCount, item.Count, record.MarshalFields(b))
}

// body returns the votes of the first round.
func (cmd SignCount) body(r input.BallotReader) (proposal.CountBody, error) {
	return r.Count(input.Figures{
		Totals: cmd.Totals, BLT: cmd.BLT, Papers: cmd.Papers, OnPaper: cmd.OnPaper,
		Voters: cmd.Voters, None: cmd.None, Blank: cmd.Blank, Spoiled: cmd.Spoiled,
	})
}

// breakTies adds the run-off and the lot to b, whose first round has the outcome first.
func (cmd SignCount) breakTies(r input.BallotReader, b *proposal.CountBody, first tally.Outcome) error {
	if b.Lot = cmd.Lot; cmd.Lot == 0 && len(first.Lots) > 0 {
		return reason.New("room/needs-lot")
	}
	totals, err := r.Totals(cmd.RunOff)
	if err != nil || len(cmd.RunOff) == 0 {
		return err
	}
	for option, n := range totals {
		if slices.Contains(first.Tied, option) {
			b.RunOff = append(b.RunOff, n)
		} else if n > 0 {
			return reason.New("room/run-off")
		}
	}
	return nil
}
