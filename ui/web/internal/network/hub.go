package network

import (
	"context"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/decide"
	"coop/node/start"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// A host is a web.Computer that runs a network's node, the hub, beside that of the co-op.
type host interface {
	// Network returns the data folder of the network with a name, or "", and its node if that runs. Without a name it
	// returns the one that the following methods added last.
	Network(name string) (dir string, hub *node.Node)
	// FoundNetwork and JoinNetwork fill a new data folder and start its node.
	FoundNetwork(context.Context, start.FoundAs) (*node.Node, error)
	JoinNetwork(context.Context, start.JoinAs) (*node.Node, error)
}

func hostOf(r *kit.Request) (host, error) {
	if machine, ok := r.Server.Host.(interface{ Computer() any }); ok {
		if h, ok := machine.Computer().(host); ok {
			return h, nil
		}
	}
	return nil, reason.New("window/none")
}

// hubStatus describes the co-op's membership of a network, according to the hub on this computer.
type hubStatus struct {
	Dir  string     // the network's data folder, or "" if this computer has none
	node *node.Node // nil unless it runs

	Name         string
	Verification string         // the code of a join request that is unanswered, or ""
	Refusal      *api.Localized // why this computer is kept out, or nil
	NoNetwork    bool           // whether the invitation was one to an ordinary co-op

	Seat       record.ID // zero unless the co-op has joined
	Unit       string
	UsualLimit int64 // the credit limit of its members, in whole units
	IsMember   bool
	MayInvite  bool
	HasPhrase  bool // whether its recovery phrase has yet to be written down
	Alone      bool // whether no other co-op has joined
	Applicants []peopleapi.Newcomer
	Admissions []admission
}

// An admission is a vote on new members that awaits the co-op.
type admission struct {
	ID    record.ID
	Title string // as it was signed
	Names string
}

// Runs reports whether the network's node is running.
func (h hubStatus) Runs() bool { return h.node != nil }

// Joined reports whether this computer can act for the co-op in a network.
func (h hubStatus) Joined() bool { return h.Seat != record.ID{} }

func (h hubStatus) code() string {
	return outside.Membership{Network: h.Name, ID: h.Seat, Unit: h.Unit}.String()
}

// readHub returns the status of the network that link names or, if it has none that is open, the one being joined. The
// hub never waits for the co-op's node, so that may wait for it.
func readHub(r *kit.Request, link network.Link) (h hubStatus) {
	machine, err := hostOf(r)
	if err != nil {
		return h
	}
	name := link.Terms.Name
	if link.Closed {
		name = ""
	}
	h.Dir, h.node = machine.Network(name)
	if h.node == nil {
		return h
	}
	h.Name = h.node.Knocks()
	hasLeft := false
	err = h.node.Read(r.Context(), func(v *view.View) {
		hasLeft = v.Known && v.Me.ID == record.ID{}
		h.fill(api.NewPresenter(v, r.Speaker()))
	})
	if err != nil {
		h.node = nil
	}
	if link.Closed && (hasLeft || h.Seat == link.Terms.ID) { // the co-op is free to join another
		return hubStatus{}
	}
	return h
}

func (h *hubStatus) fill(hub *api.Presenter) {
	status, _ := allapi.StatusRoute.Answer(hub, allapi.StatusRequest{})
	if !status.Joined {
		h.Verification = status.VerificationCode
		h.Refusal = status.ShutOut
		return
	}
	people := hub.State.People
	h.Name = people.Name
	h.NoNetwork = !people.IsNetwork()
	if h.NoNetwork {
		return
	}
	h.Seat = hub.Me.ID
	h.Unit = people.Units[0].Code
	h.UsualLimit = people.Bylaws.Number(member.CreditLimit + "/" + h.Unit)
	h.IsMember = hub.Me.Full()
	h.MayInvite = hub.Me.Holds(member.Sponsor)
	h.HasPhrase = hub.Words
	h.Alone = people.Members.Len() == 1
	for _, n := range status.JoinRequests() {
		if n.Of == nil && h.MayInvite {
			h.Applicants = append(h.Applicants, n)
		}
	}
	for _, p := range hub.OpenProposals() {
		if len(p.Effects) == 1 && p.Effects[0].Kind == proposal.EffectMembers && decide.AwaitsVote(hub.View, *p) {
			var names []string
			for _, who := range hub.Whos(p.Effects[0].Members) {
				names = append(names, who.Name)
			}
			h.Admissions = append(h.Admissions, admission{p.ID, p.Title, strings.Join(names, ", ")})
		}
	}
}

// joinedHub is like [readHub] for an action. It fails unless the co-op has joined.
func joinedHub(r *kit.Request) (h hubStatus, err error) {
	var link network.Link
	err = r.ReadView(func(home *api.Presenter) error {
		link, _ = home.State.Network.Link()
		return nil
	})
	if h = readHub(r, link); err == nil && !h.Joined() {
		err = reason.New("outside/not-here")
	}
	return h, err
}

func clientOf(r *kit.Request, hub *node.Node) *api.Client {
	return api.Direct(allapi.New(hub, r.Language, api.Process{}))
}

// signInHub is like [kit.Request.Do] for a command in the network.
func signInHub(r *kit.Request, h hubStatus, cmd command.Command) (api.CommandResult, error) {
	made, err := clientOf(r, h.node).Do(context.WithoutCancel(r.IdempotentContext()), cmd)
	r.Signed = r.Signed || err == nil
	return made, err
}
