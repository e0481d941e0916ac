package apiv1

import (
	"context"
	"slices"
	"time"

	"coop/crdt/record"
	"coop/ui/api"
)

type (
	status struct {
		Coop        string      `json:"coop"`
		CoopID      string      `json:"coop_id"`
		Succeeds    string      `json:"succeeds,omitempty"`
		Member      string      `json:"member"`
		MemberID    string      `json:"member_id"`
		Standing    string      `json:"standing"`
		Offices     []string    `json:"offices"`
		Device      string      `json:"device"`
		DeviceName  string      `json:"device_name"`
		Joined      bool        `json:"joined"`
		Waits       string      `json:"waits,omitempty"`
		Records     int         `json:"records"`
		Heads       []record.ID `json:"heads"`
		Minuted     int         `json:"minuted"`
		Provisional int         `json:"provisional"`
		Waiting     string      `json:"waiting,omitempty"`
		Tellers     []teller    `json:"tellers"`
		Advice      string      `json:"advice,omitempty"`
		Reseatings  []reseating `json:"reseatings"`
		Digest      string      `json:"digest"`
		Peers       []peer      `json:"peers"`
		Problems    []problem   `json:"problems"`
		Trouble     int         `json:"trouble"`
		ToVote      []proposal  `json:"to_vote"`
		ToConfirm   []payment   `json:"to_confirm"`
		ToAdmit     []newcomer  `json:"to_admit"`
		Balances    []balance   `json:"balances"`
		Addrs       []string    `json:"addrs"`
		Words       bool        `json:"words"`
		Events      []string    `json:"events"`
		Broken      string      `json:"broken,omitempty"`
		Hint        string      `json:"hint,omitempty"`
		ShutOut     string      `json:"shut_out,omitempty"`
	}
	problem struct {
		Record record.ID `json:"record"`
		Kind   string    `json:"kind"`
		Author string    `json:"author"`
		Reason string    `json:"reason"`
	}
	peer struct {
		Member    string    `json:"member"`
		Device    string    `json:"device"`
		Addr      string    `json:"addr"`
		Live      bool      `json:"live"`
		Heard     time.Time `json:"heard"`
		Equal     bool      `json:"equal"`
		Receiving uint64    `json:"receiving"`
		Waits     string    `json:"waits,omitempty"`
		Agent     string    `json:"agent"`
	}
	peerList struct {
		Peers []peer `json:"peers"`
	}
	syncResult struct {
		Peers int `json:"peers"`
		Equal int `json:"equal"`
	}
)

// Status is the [Query] for the node's status, including the state digest.
func Status(ctx context.Context, c *api.Client, _ string) (any, error) {
	s, err := api.Ask(ctx, c, api.StatusR, api.StatusQ{Full: true})
	if err == nil {
		err = completeTasks(ctx, c, &s)
	}
	return converting(convertStatus)(s, err)
}

// completeTasks refills the task lists that the current status cuts short.
func completeTasks(ctx context.Context, c *api.Client, s *api.Status) error {
	if s.More.Vote > 0 {
		open, err := allPages(ctx, c, api.ProposalsR, api.ProposalsQ{Status: "open"})
		if err != nil {
			return err
		}
		noVoteDue := func(p api.Proposal) bool { return p.Mine == nil || !p.Mine.Asked }
		s.ToVote = slices.DeleteFunc(open.Proposals, noVoteDue)
	}
	if s.More.Confirm > 0 {
		pending, err := allPages(ctx, c, api.PaymentsR, api.PaymentsQ{Who: s.Me.ID.String(), Status: "pending"})
		if err != nil {
			return err
		}
		createdByMe := func(p api.Payment) bool { return p.Asked == (p.To.ID == s.Me.ID) }
		s.ToConfirm = reversed(slices.DeleteFunc(pending.Payments, createdByMe))
	}
	if s.More.Admit > 0 {
		waiting, err := api.Ask(ctx, c, api.NewcomersR, api.Nothing{})
		if err != nil {
			return err
		}
		s.ToAdmit = waiting.Newcomers
	}
	return nil
}

func convertStatus(s api.Status) status {
	if s.Full == nil { // the node has not joined yet
		s.Full = &api.Full{}
	}
	out := status{
		Coop: s.Coop.Name, Succeeds: idText(s.Succeeds), Member: nameOr(s.Me, ""), Standing: s.Standing,
		Offices: orEmpty(s.Offices), Device: s.Device.String(), DeviceName: s.DeviceName, Joined: s.Joined,
		Waits: text(s.Waits), Records: s.Records, Heads: orEmpty(s.Full.Heads), Minuted: s.Minuted,
		Provisional: s.Provisional, Waiting: text(s.Waiting), Tellers: each(s.Full.Tellers, convertTeller),
		Advice: textAndHint(s.Advice), Reseatings: each(s.Reseatings, convertReseating), Digest: s.Full.Digest,
		Peers: each(s.Peers, convertPeer), Problems: each(s.Full.Problems, convertProblem), Trouble: s.Trouble,
		ToVote: each(s.ToVote, convertProposal), ToConfirm: each(s.ToConfirm, convertPayment),
		ToAdmit: each(s.ToAdmit, convertNewcomer), Balances: each(s.Balances, convertBalance),
		Addrs: orEmpty(s.Addrs), Words: s.Words, ShutOut: text(s.ShutOut),
		Events: each(s.Events, func(e api.Event) string { return timeText(e.Time) + " " + text(e.What) }),
	}
	if s.Coop.ID != (record.ID{}) {
		out.CoopID = s.Coop.ID.String()
	}
	if s.Me != nil {
		out.MemberID = s.Me.ID.String()
	}
	if s.Broken != nil {
		out.Broken, out.Hint = s.Broken.Text, s.Broken.Hint
	}
	return out
}

func convertProblem(p api.Problem) problem {
	return problem{p.Record, p.Kind, name(p.Author), text(p.Reason)}
}

func convertPeer(p api.Peer) peer {
	return peer{nameOr(p.Member, ""), p.Device, p.Addr, p.Live, p.Heard, p.Equal, p.Receiving, text(p.Waits), p.Agent}
}

func convertPeerList(a api.PeersA) peerList { return peerList{each(a.Peers, convertPeer)} }

func convertSync(a api.SyncA) syncResult { return syncResult{a.Peers, a.Equal} }
