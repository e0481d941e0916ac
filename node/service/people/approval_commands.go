package people

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/view"
)

// Approve answers a join request in the way that the co-op admits people. A sole voter makes the applicant a member.
// Where endorsements do that, they join as a guest with the user's endorsement. Otherwise the vote starts with the
// user's yes, and they get no records until it has passed. Someone who is not a membership admin only forwards it.
type Approve struct {
	Who string `json:"who"` // the request's verification code, name or id prefix
	// approve even if the name resembles another, or the person was here before
	Sure bool `json:"yes,omitempty"`
	// only let them in as a guest, who gets all of the co-op's records at once
	Guest bool `json:"guest,omitempty"`
}

func (cmd Approve) Records(a *command.Author) ([]command.Unsigned, error) {
	admit := Admit{Who: cmd.Who, Sure: cmd.Sure}
	if cmd.Guest || !a.Me.Holds(member.Sponsor) {
		return admit.Records(a)
	}
	request, err := admit.findJoinRequest(a)
	if err != nil {
		return nil, err
	}
	plan := PlanApproval(a.View, request)
	if !plan.Admits {
		return cmd.putToVote(a, request, plan)
	}
	all, err := admit.Records(a)
	if err != nil || plan.Support == SupportNone {
		return all, err
	}
	id := a.State.People.ApplicantID(request)
	if a.AdmitsByEndorsement() {
		return append(all, command.FieldRecord(member.KindEndorse, member.EndorseBody{Person: id})...), nil
	}
	vote, err := openWithYes(a, request)
	return append(all, vote...), err
}

// putToVote returns the records that leave a request to the members, and authorize nobody.
func (cmd Approve) putToVote(a *command.Author, c member.JoinRequest, plan Approval) ([]command.Unsigned, error) {
	if plan.UnderVote() {
		p := *plan.Vote
		if poll := a.State.Proposals.PollOf(p.ID); !poll.Simple() || !decide.AwaitsVote(a.View, p) {
			return nil, reason.New("approve/under-vote", c.Name, time.UnixMilli(p.ClosesAt), p.ID)
		}
		if err := decide.CheckBallotOffered(a.View, p); err != nil {
			return nil, err
		}
		return decide.CastBallot{Proposal: p.ID.String(), Choices: []string{string(proposal.Yes)}}.Records(a)
	}
	all, err := forward(a, c, cmd.Sure)
	switch {
	case err != nil:
		return nil, err
	case plan.Support == SupportNone && all == nil:
		return nil, reason.New("class/no-vote")
	case plan.Support == SupportNone:
		return all, nil
	}
	vote, err := openWithYes(a, c)
	return append(all, vote...), err
}

// forward returns the record that lets a proposal name the author of a join request, or none if one already can.
// The invitation no longer matters once the members have been asked.
func forward(a *command.Author, c member.JoinRequest, sure bool) ([]command.Unsigned, error) {
	people := a.State.People
	id := people.ApplicantID(c)
	carried, applies := people.Applicant(id)
	isForwarded := applies && carried.Request.Device == c.Device
	if _, asked := a.AdmissionVote(id); !asked || !isForwarded {
		if err := people.CheckInvite(c); err != nil {
			return nil, err
		}
	}
	if why := view.JoinWarnings(a.State, c); why != nil && !sure {
		return nil, reason.New("newcomer/doubted", why, c.Device)
	}
	if isForwarded {
		return nil, nil
	}
	return []command.Unsigned{{Kind: member.KindIntroduce, Body: c.Encode()}}, nil
}

// openWithYes opens the vote on the author of a join request, and casts the user's yes. A secret vote cannot take a
// ballot before its key exists, so it is only opened.
func openWithYes(a *command.Author, c member.JoinRequest) ([]command.Unsigned, error) {
	admission := proposal.Effect{Kind: proposal.EffectMembers, Members: []record.ID{a.State.People.ApplicantID(c)}}
	all, err := openAdmission(a, MembersTitle([]string{c.Name}), admission)
	if err != nil || all[0].Kind != proposal.KindOpen {
		return all, err
	}
	yes := func(opened record.ID) []byte {
		return record.Marshal(proposal.CastBody{Proposal: opened, Option: proposal.Yes})
	}
	return append(all, command.Unsigned{Kind: proposal.KindCast, Body: yes(record.ID{}), Naming: yes}), nil
}

// openAdmission opens a proposal about people whom the command's earlier records may only just have brought in. Unlike
// [decide.OpenProposal], it therefore does not try the effects on the present state.
func openAdmission(a *command.Author, title string, effects ...proposal.Effect) ([]command.Unsigned, error) {
	t, err := termsOf(a, title, proposal.RuleFor(effects), effects)
	if err != nil {
		return nil, err
	}
	return decide.OpenWithText(a, t, "")
}

// termsOf returns the terms of a vote with the usual deadline. It does not try the effects.
func termsOf(a *command.Author, title string, rule proposal.Rule, effects []proposal.Effect) (proposal.Terms, error) {
	t, err := decide.OpenProposal{Title: title}.Resolve(a)
	if err != nil {
		return t, err
	}
	t.Effects = effects
	t.Rule = rule
	t.Secret = t.MustBeSecret(a.State.People)
	err = decide.SetDeadline(a, &t, 0)
	return t, err
}

// ProposeMembers opens one proposal to make guests and applicants members. It forwards their join requests if needed.
type ProposeMembers struct {
	Who []string `json:"who"` // each a guest's name or id prefix, or a request's verification code, name or id prefix
}

func (cmd ProposeMembers) Records(a *command.Author) (all []command.Unsigned, err error) {
	var ids, known []record.ID
	var names []string
	for _, typed := range cmd.Who {
		c, err := findCandidate(a, typed)
		if err != nil {
			return nil, err
		}
		if c.isKnown(a) {
			known = append(known, c.id)
		}
		if !slices.Contains(ids, c.id) {
			ids = append(ids, c.id)
			names = append(names, c.name)
			all = append(all, c.forwarding...)
		}
	}
	if known != nil {
		tried := proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(known)}
		if err := decide.CheckEffectsApply(a, []proposal.Effect{tried}); err != nil {
			return nil, err
		}
	}
	admission := proposal.Effect{Kind: proposal.EffectMembers, Members: record.SortIDs(ids)}
	opening, err := openAdmission(a, MembersTitle(names), admission)
	return append(all, opening...), err
}

// A candidate is someone whom a proposal would make a member.
type candidate struct {
	id         record.ID
	name       string
	forwarding []command.Unsigned // what must be signed before a proposal can name them
}

// isKnown reports whether effects can be tried on c. They cannot on someone whose request is yet to be forwarded.
func (c candidate) isKnown(a *command.Author) bool {
	return c.forwarding == nil || a.State.People.Chosen.Has(c.id)
}

// check refuses effects about c that would fail.
func (c candidate) check(a *command.Author, effects ...proposal.Effect) error {
	if !c.isKnown(a) {
		return nil
	}
	return decide.CheckEffectsApply(a, effects)
}

// findCandidate returns the guest whom typed identifies, or else the author of a join request, or else any other
// person, whom the proposal's checks then refuse.
func findCandidate(a *command.Author, typed string) (candidate, error) {
	people := a.State.People
	id, notFound := view.FindCandidate(a.State, typed)
	known := candidate{id: id, name: view.NameOf(a.State, id)}
	m, _ := people.Members.Get(id)
	if notFound == nil && m.Status == member.StatusAssociate {
		return known, nil
	}
	request, err := Admit{Who: typed}.findJoinRequest(a)
	switch {
	case reason.Is(err, "card/none"):
		return known, notFound
	case err != nil:
		return known, err
	}
	_, isForwarded := people.Applicant(people.ApplicantID(request)) // the vote's page then shows any doubts
	forwarding, err := forward(a, request, isForwarded)
	return candidate{people.ApplicantID(request), request.Name, forwarding},
		cmp.Or(people.Need(member.ChosenPeople), err)
}

// MembersTitle returns the title of a proposal to make people members. It lists as many of the names as fit.
func MembersTitle(names []string) string {
	if len(names) == 1 {
		return "Make " + names[0] + " a member"
	}
	title := "Make " + strings.Join(names, ", ") + " members"
	for left := len(names) - 1; utf8.RuneCountInString(title) > proposal.MaxTitleLen; left-- {
		title = fmt.Sprintf("Make %s and %d more members", strings.Join(names[:left], ", "), len(names)-left)
	}
	return title
}

// Dismiss ends a guest's access. It is for membership admins. The guest keeps their account and what they have already
// received, and can return with a new invitation.
type Dismiss struct {
	Who string `json:"who"` // a name or an ID prefix
}

func (cmd Dismiss) Records(a *command.Author) ([]command.Unsigned, error) {
	m, err := view.FindMember(a.State, cmd.Who)
	return command.FieldRecord(member.KindDismiss, member.DismissBody{Person: m.ID}), err
}
