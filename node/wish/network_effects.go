package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/member"
	"coop/crdt/network"
	"coop/crdt/proposal"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// ProposeNetwork opens a vote to join a network, to change the limit or the delegates, or to close the account.
// Fields that are omitted keep their present values.
type ProposeNetwork struct {
	Title     string   `json:"title,omitempty"` // defaults to the network's name
	Code      string   `json:"code,omitempty"`  // the membership code that the network shows to this co-op
	Limit     string   `json:"limit,omitempty"` // how much the co-op may owe or be owed; 0 closes the account
	Unit      string   `json:"unit,omitempty"`
	Delegates []string `json:"delegates,omitempty"`
}

func (w ProposeNetwork) Statements(a *Author) ([]Statement, error) {
	var t network.Terms
	if err := cmp.Or(a.State.People.Need(member.Networks), readMembershipCode(a, w.Code, nil, &t)); err != nil {
		return nil, err
	}
	fields := Values{"code": {w.Code}, "amount": {w.Limit}, "unit": {w.Unit}, "who": w.Delegates}
	return OpenProposal{
		Title: cmp.Or(w.Title, t.Name), Changes: []Change{{Kind: proposal.EffectNetwork, Fields: fields}},
	}.Statements(a)
}

// networkEffects describes the effect that joins a network.
var networkEffects = []effectSpec{{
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

// readMembershipCode reads NAME/ID. It starts from the present terms if that is empty or names the same membership.
func readMembershipCode(a *Author, typed string, _ Values, t *network.Terms) (err error) {
	link, linked := a.State.Network.Link()
	if link.Closed {
		link.Terms.Limit = 0
	}
	if typed = strings.TrimSpace(typed); typed == "" && linked {
		*t = link.Terms
		return nil
	}
	slash := strings.LastIndex(typed, "/")
	if t.ID, err = record.ParseID(typed[slash+1:]); err != nil || slash < 1 {
		return reason.New("outside/code")
	}
	if t.ID == link.Terms.ID {
		*t = link.Terms
	}
	t.Name = typed[:slash]
	return nil
}

func readNetworkLimit(a *Author, typed string, v Values, t *network.Terms) error {
	if typed == "" && t.Unit != "" {
		return nil
	} else if typed == "" {
		return reason.New("outside/no-limit")
	}
	u, n, err := ReadAmount(a.State, typed, cmp.Or(t.Unit, v.get("unit")))
	t.Unit, t.Limit = u.Code, n
	return err
}

func delegatesField() field {
	f := peopleField(voters).labelled(reason.New("form/network-delegates"))
	f.Optional = true
	f.choices = func(d *desk.Desk) []Choice {
		link, _ := d.State.Network.Link()
		all := personChoices(d, d.State.People.InGoodStanding)
		for i, c := range all {
			id, _ := record.ParseID(c.Value)
			all[i].Selected = slices.Contains(link.Terms.Delegates, id)
		}
		return all
	}
	f.read = func(a *Author, v Values, e *proposal.Effect) (err error) {
		if len(v["who"]) > 0 {
			editBody(e, func(t *network.Terms) { t.Delegates, err = a.findMembers(v["who"]) })
		}
		return cmp.Or(err, proposal.BodyOf[network.Terms](*e).Check())
	}
	return f
}
