package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/node/desk"
	"coop/node/outside"
)

// ProposeNetwork opens a vote to join a network, to change the limit or the delegates, or to close the account.
// Fields that are omitted keep their present values.
type ProposeNetwork struct {
	Title     string   `json:"title,omitempty"` // defaults to the network's name
	Code      string   `json:"code,omitempty"`  // the membership code that the network shows to this co-op
	Limit     string   `json:"limit,omitempty"` // how much the co-op may owe or be owed; 0 closes the account
	Unit      string   `json:"unit,omitempty"`  // defaults to the network's, if the co-op has that
	Delegates []string `json:"delegates,omitempty"`
}

func (cmd ProposeNetwork) Records(a *Author) ([]Unsigned, error) {
	var t network.Terms
	if err := readMembershipCode(a, cmd.Code, nil, &t); err != nil {
		return nil, err
	}
	if cmd.Limit != "" && cmd.Unit != "" && t.NetworkUnit != "" && namedUnit(a.State, cmd.Limit) == "" {
		cmd.Limit += " " + cmd.Unit // it takes precedence over the network's
	}
	fields := Values{"code": {cmd.Code}, "amount": {cmd.Limit}, "unit": {cmd.Unit}, "who": cmd.Delegates}
	return OpenProposal{
		Title: cmp.Or(cmd.Title, t.Name), Changes: []Change{{Kind: proposal.EffectNetwork, Fields: fields}},
	}.Records(a)
}

// networkEffects describes the effect that joins a network.
var networkEffects = []EffectSpec{{
	kind: proposal.EffectNetwork, group: moneyGroup, title: reason.New("propose/network"),
	fields: []field{
		bodyField(FormField{Name: "code", Input: InputLine, Optional: true, Label: reason.New("form/network-code")},
			",CODE", readMembershipCode),
		scannedBy(scanLeadingAmount, bodyField(
			FormField{Name: "amount", Input: InputAmount, Optional: true, Label: reason.New("form/network-limit")},
			",LIMIT", readNetworkLimit)),
		delegatesField(),
	},
}}

// readMembershipCode starts from the present terms if the code is empty or names the same membership.
func readMembershipCode(a *Author, typed string, _ Values, t *network.Terms) error {
	present, linked := presentTerms(a)
	if strings.TrimSpace(typed) == "" && linked {
		*t = present
		return nil
	}
	m, err := outside.ParseMembership(typed)
	if err != nil {
		return err
	}
	if m.ID == present.ID {
		*t = present
	}
	t.ID = m.ID
	t.Name = m.Network
	t.NetworkUnit = m.Unit
	return nil
}

// presentTerms returns the terms that would change nothing.
func presentTerms(a *Author) (_ network.Terms, linked bool) {
	link, linked := a.State.Network.Link()
	if link.Closed {
		link.Terms.Limit = 0
	}
	return link.Terms, linked
}

// readNetworkLimit also chooses the unit. An account keeps its own, and a new one gets that of the network if the co-op
// has it. A unit that is typed with the limit comes first, if the account can still take it.
func readNetworkLimit(a *Author, typed string, v Values, t *network.Terms) error {
	if typed == "" && t.Unit != "" {
		return nil
	} else if typed == "" {
		return reason.New("outside/no-limit")
	}
	unit := t.Unit
	if unit == "" || a.State.Network.MayChangeUnit(a.State.People, a.State.Ledger) {
		matching := desk.MatchingUnit(a.State, t.NetworkUnit)
		if named := namedUnit(a.State, typed); named != "" && (matching != "" || unit != "") {
			matching = named
		}
		unit = cmp.Or(matching, unit, v.get("unit"))
	}
	u, n, err := ReadAmount(a.State, typed, unit)
	t.Unit, t.Limit = u.Code, n
	return err
}

// markKeptTerms marks the terms that t does not change.
func markKeptTerms(a *Author, t *network.Terms) {
	present, _ := presentTerms(a)
	if t.ID == present.ID {
		t.KeepsLimit = t.Limit == present.Limit && t.Unit == present.Unit
		t.KeepsDelegates = slices.Equal(t.Delegates, present.Delegates)
	}
}

func delegatesField() field {
	f := peopleField(VoterStatuses).labelled(reason.New("form/network-delegates"))
	f.Optional = true
	f.choices = func(v *desk.View) []Choice {
		link, _ := v.State.Network.Link()
		all := personChoices(v, v.State.People.InGoodStanding)
		for i, c := range all {
			id, _ := record.ParseID(c.Value)
			all[i].Selected = slices.Contains(link.Terms.Delegates, id)
		}
		return all
	}
	f.read = func(a *Author, v Values, e *proposal.Effect) (err error) {
		editBody(e, func(t *network.Terms) {
			if len(v["who"]) > 0 {
				t.Delegates, err = a.findMembers(v["who"])
			}
			err = cmp.Or(err, t.Check())
			markKeptTerms(a, t)
		})
		return err
	}
	return f
}
