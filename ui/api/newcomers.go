package api

import (
	"context"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/desk"
)

type (
	// Newcomer is a pending join or recovery request.
	Newcomer struct {
		ID     record.Key `json:"id"` // the key of the requesting computer
		Name   string     `json:"name"`
		Device string     `json:"device"`
		Of     *Who       `json:"of,omitempty"` // for a recovery, the member who is said to have lost their keys
		Seen   time.Time  `json:"seen"`
		// the verification code, to compare by voice with the other computer's
		Words  string  `json:"words"`
		Asks   *Said   `json:"asks"`             // a description of the request, and how to answer it
		Doubts []*Said `json:"doubts,omitempty"` // whom they could be mistaken for, or who they used to be
		By     *Who    `json:"by,omitempty"`     // the member who verified the code and forwarded the request
		// how the user can make them a member on approval: alone, endorse or vote; absent if that is not the next step
		Membership string `json:"membership,omitempty"`
	}

	// NewcomersA lists the pending join and recovery requests.
	NewcomersA struct {
		Newcomers []Newcomer `json:"newcomers"`         // requests made at this node
		Hidden    int        `json:"hidden,omitempty"`  // number of recovery requests that are left out
		Carried   []Newcomer `json:"carried,omitempty"` // requests that other members forwarded
	}

	// RefuseQ refuses a join request on this computer.
	RefuseQ struct {
		Who string `json:"who"` // the request's verification code, the name in it, or a prefix of its ID
	}

	// RefuseA identifies the join request that was refused.
	RefuseA struct {
		ID   record.Key `json:"id"`
		Name string     `json:"name"`
	}
)

func listNewcomers(v *View, _ Nothing) (NewcomersA, error) {
	cards, hidden := desk.Shown(v.AtDoor())
	out := NewcomersA{Newcomers: convertAll(cards, v.joinRequest), Hidden: hidden}
	out.Carried = v.forwardedRequests()
	return out, nil
}

// forwardedRequests returns the join requests that other members forwarded. See [desk.Desk.Forwarded].
func (v *View) forwardedRequests() []Newcomer {
	return appendEach(nil, v.Forwarded(), v.forwardedRequest)
}

func (v *View) forwardedRequest(w member.Carried) Newcomer {
	by, card := v.who(w.By), desk.Card{Card: w.Card}
	out := Newcomer{
		ID: w.Card.Device, Name: w.Card.Name, Device: w.Card.DeviceName,
		Seen: time.UnixMilli(v.recordTime(w.Record)).UTC(),
		Asks: v.localize(v.Wants(card)), By: &by, Membership: v.membershipStep(w.Card),
	}
	out.Doubts = appendEach(out.Doubts, desk.Doubts(v.State, w.Card), v.localize)
	return out
}

func (v *View) joinRequest(c desk.Card) Newcomer {
	out := Newcomer{
		ID: c.Card.Device, Name: c.Card.Name, Device: c.Card.DeviceName, Seen: c.Seen.UTC(), Words: c.Words(),
		Asks: v.localize(v.Wants(c)),
	}
	if c.Recovers() {
		of := v.who(c.Card.Recovers)
		out.Of = &of
		return out
	}
	out.Doubts = appendEach(out.Doubts, desk.Doubts(v.State, c.Card), v.localize)
	out.Membership = v.membershipStep(c.Card)
	return out
}

// membershipStep returns [Newcomer.Membership] for a join request.
func (v *View) membershipStep(card member.Card) string {
	people := v.State.People
	invitation, _ := people.Invites.Get(card.Invite)
	_, claimsAccount := people.NamedWithoutDevice(card.Name)
	switch {
	case !v.Me.Holds(member.Sponsor) || !slices.Contains(people.Voters(), v.Me.ID),
		people.ForHousehold(invitation) || claimsAccount || card.DeviceName == desk.HostDeviceName,
		people.MustAgree(card.Member()) || people.Bylaws.Text(member.JoinQuestions) != "":
		return ""
	case len(people.Voters()) == 1 || people.Bylaws.Number(member.EndorsementsNeeded) == 1:
		return "alone"
	case v.AdmitsByEndorsement():
		return "endorse"
	}
	return "vote"
}

func (s *Server) refuse(ctx context.Context, q RefuseQ) (RefuseA, error) {
	card, err := s.node.Refuse(ctx, q.Who)
	return RefuseA{ID: card.Device, Name: card.Name}, err
}
