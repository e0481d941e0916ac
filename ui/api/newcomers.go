package api

import (
	"context"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/node/service/people"
	"coop/node/view"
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
		Words  string       `json:"words"`
		Asks   *Localized   `json:"asks"`             // a description of the request, and how to answer it
		Doubts []*Localized `json:"doubts,omitempty"` // whom they could be mistaken for, or who they used to be
		By     *Who         `json:"by,omitempty"`     // the member who verified the code and forwarded the request
		// how the user can make them a member on approval: alone, endorse or vote; absent if that is not the next step
		Membership string `json:"membership,omitempty"`
	}

	// NewcomersResponse lists the pending join and recovery requests.
	NewcomersResponse struct {
		Newcomers []Newcomer `json:"newcomers"`         // requests made at this node
		Hidden    int        `json:"hidden,omitempty"`  // number of recovery requests that are left out
		Carried   []Newcomer `json:"carried,omitempty"` // requests that other members forwarded
	}

	// RefuseRequest refuses a join request on this computer.
	RefuseRequest struct {
		Who string `json:"who"` // the request's verification code, the name in it, or a prefix of its ID
	}

	// RefuseResponse identifies the join request that was refused.
	RefuseResponse struct {
		ID   record.Key `json:"id"`
		Name string     `json:"name"`
	}
)

func listNewcomers(pr *Presenter, _ Nothing) (NewcomersResponse, error) {
	requests, hidden := view.WithoutFlood(pr.PendingJoins())
	out := NewcomersResponse{Newcomers: convertAll(requests, pr.joinRequest), Hidden: hidden}
	out.Carried = pr.forwardedRequests()
	return out, nil
}

// forwardedRequests returns the join requests that other members forwarded. See [people.Forwarded].
func (pr *Presenter) forwardedRequests() []Newcomer {
	return appendEach(nil, people.Forwarded(pr.View), pr.forwardedRequest)
}

func (pr *Presenter) forwardedRequest(w member.Carried) Newcomer {
	by, request := pr.who(w.By), view.PendingJoin{Request: w.Request}
	out := Newcomer{
		ID: w.Request.Device, Name: w.Request.Name, Device: w.Request.DeviceName,
		Seen: time.UnixMilli(pr.recordTime(w.Record)).UTC(),
		Asks: pr.localize(people.Wants(pr.View, request)), By: &by, Membership: pr.membershipStep(w.Request),
	}
	out.Doubts = appendEach(out.Doubts, view.Doubts(pr.State, w.Request), pr.localize)
	return out
}

func (pr *Presenter) joinRequest(c view.PendingJoin) Newcomer {
	out := Newcomer{
		ID: c.Request.Device, Name: c.Request.Name, Device: c.Request.DeviceName, Seen: c.Seen.UTC(), Words: c.Words(),
		Asks: pr.localize(people.Wants(pr.View, c)),
	}
	if c.Recovers() {
		of := pr.who(c.Request.Recovers)
		out.Of = &of
		return out
	}
	out.Doubts = appendEach(out.Doubts, view.Doubts(pr.State, c.Request), pr.localize)
	out.Membership = pr.membershipStep(c.Request)
	return out
}

// membershipStep returns [Newcomer.Membership] for a join request.
func (pr *Presenter) membershipStep(request member.JoinRequest) string {
	people := pr.State.People
	invitation, _ := people.Invites.Get(request.Invite)
	_, claimsAccount := people.NamedWithoutDevice(request.Name)
	switch {
	case !pr.Me.Holds(member.Sponsor) || !slices.Contains(people.Voters(), pr.Me.ID),
		people.ForHousehold(invitation) || claimsAccount || request.DeviceName == view.HostDeviceName,
		people.MustAgree(request.Member()) || people.Bylaws.Text(member.JoinQuestions) != "":
		return ""
	case len(people.Voters()) == 1 || people.Bylaws.Number(member.EndorsementsNeeded) == 1:
		return "alone"
	case pr.AdmitsByEndorsement():
		return "endorse"
	}
	return "vote"
}

func (s *Server) refuse(ctx context.Context, q RefuseRequest) (RefuseResponse, error) {
	request, err := s.node.Refuse(ctx, q.Who)
	return RefuseResponse{ID: request.Device, Name: request.Name}, err
}
