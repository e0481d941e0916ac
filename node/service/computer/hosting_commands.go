package computer

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/people"
	"coop/node/service/tellers"
)

// minMemberSeats is how many members' computers share the tellers' seats with an always-on node. With fewer, nothing
// could be confirmed while that node is down.
const minMemberSeats = 2

// AddHost proposes a computer as the co-op's always-on node, in place of any other. If its join request is waiting, it
// approves that first.
type AddHost struct {
	Name   string `json:"name"`             // its domain name
	Device string `json:"device"`           // its device key, as connect-host returned it
	Teller bool   `json:"teller,omitempty"` // also make it a teller
	App    bool   `json:"app,omitempty"`    // also make it the address of the phone app
	Title  string `json:"title,omitempty"`  // the proposal's title; defaults to the name
}

func (cmd AddHost) Records(a *command.Author) ([]command.Unsigned, error) {
	people := a.State.People
	name, err := member.TidyHostName(cmd.Name)
	if err != nil {
		return nil, err
	}
	node, admission, err := findHost(a, name, cmd.Device)
	if err != nil {
		return nil, err
	}
	var effects []proposal.Effect
	if !people.IsArchive(node.Key) {
		effects = append(effects, proposal.Effect{Kind: proposal.EffectArchive, Member: node.Member})
	}
	old, replaces := AlwaysOn(a.View)
	replaces = replaces && old.ID != node.Member
	if effects != nil || replaces || people.Bylaws.Text(member.HostName) != name {
		effects = append(effects, setText(member.HostName, name))
	}
	if app := AppAddressAt(name); cmd.App && people.Bylaws.Text(member.AppAddress) != app {
		effects = append(effects, setText(member.AppAddress, app))
	}
	others := tellers.Suggest(a.View, tellers.Excluding(old.ID, node.Member))
	switch seats := cmd.Teller && !people.IsTeller(node.Member); {
	case seats && len(others) < minMemberSeats:
		return nil, reason.New("host/few-computers")
	case seats:
		others = others[:min(len(others), max(minMemberSeats, len(people.Tellers)-1))]
		effects = append(effects, setTellers(slices.Insert(others, 0, node.Key)))
	case replaces && people.IsTeller(old.ID):
		effects = append(effects, setTellers(tellers.Suggest(a.View, tellers.Excluding(old.ID))))
	}
	if effects == nil {
		return nil, reason.New("host/unchanged", name)
	}
	if admission == nil { // otherwise the state does not know the node yet
		if err := decide.CheckEffectsApply(a, effects); err != nil {
			return nil, err
		}
	}
	opening, err := proposeHostChange(a, cmp.Or(cmd.Title, name), effects)
	return append(admission, opening...), err
}

// findHost returns the device with a key, and its admission if it is still waiting to join.
func findHost(a *command.Author, name, typed string) (member.Device, []command.Unsigned, error) {
	var key record.Key
	if key.UnmarshalText([]byte(typed)) == nil {
		if m, err := a.State.People.Author(key); err == nil {
			return member.Device{Key: key, Member: m.ID}, nil, nil
		}
		for _, c := range people.PendingJoinRequests(a) {
			if c.Device == key {
				return member.Device{Key: key, Member: c.Member()}, []command.Unsigned{people.Admission(a, c)}, nil
			}
		}
	}
	return member.Device{}, nil, reason.New("host/not-invited", name)
}

// RemoveHost proposes to stop using the always-on node: its name, and its teller's seat and the app's address if it has
// them. It stays an archive until it is expelled, which is always a proposal of its own.
type RemoveHost struct {
	Title string `json:"title,omitempty"` // the proposal's title; defaults to the node's name
}

func (cmd RemoveHost) Records(a *command.Author) ([]command.Unsigned, error) {
	people := a.State.People
	name := people.Bylaws.Text(member.HostName)
	if name == "" {
		return nil, reason.New("host/none")
	}
	effects := []proposal.Effect{setText(member.HostName, "")}
	if people.Bylaws.Text(member.AppAddress) == AppAddressAt(name) {
		effects = append(effects, setText(member.AppAddress, ""))
	}
	if node, ok := AlwaysOn(a.View); ok && people.IsTeller(node.ID) {
		effects = append(effects, setTellers(tellers.Suggest(a.View, tellers.Excluding(node.ID))))
	}
	if err := decide.CheckEffectsApply(a, effects); err != nil {
		return nil, err
	}
	return proposeHostChange(a, cmp.Or(cmd.Title, name), effects)
}

func setText(clause, value string) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectBylaw, Name: clause, Text: value}
}

func setTellers(keys []record.Key) proposal.Effect {
	return proposal.Effect{Kind: proposal.EffectTellers, Keys: keys}
}

func proposeHostChange(a *command.Author, title string, effects []proposal.Effect) ([]command.Unsigned, error) {
	t := proposal.Terms{
		OpenBody: proposal.OpenBody{Title: text.Line(title), Rule: proposal.RuleFor(effects), Effects: effects},
		Type:     tally.TypeSimple,
	}
	if err := decide.SetDeadline(a, &t, 0); err != nil {
		return nil, err
	}
	return decide.OpenWithText(a, t, "")
}
