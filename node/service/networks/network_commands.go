package networks

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/outside"
	"coop/node/service/decide"
	"coop/node/service/messages"
	"coop/node/view"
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

func (cmd ProposeNetwork) Records(a *command.Author) ([]command.Unsigned, error) {
	var t network.Terms
	if err := readMembershipCode(a, cmd.Code, nil, &t); err != nil {
		return nil, err
	}
	if cmd.Limit != "" && cmd.Unit != "" && t.NetworkUnit != "" && command.NamedUnit(a.State, cmd.Limit) == "" {
		cmd.Limit += " " + cmd.Unit // it takes precedence over the network's
	}
	fields := command.Values{"code": {cmd.Code}, "amount": {cmd.Limit}, "unit": {cmd.Unit}, "who": cmd.Delegates}
	return decide.OpenProposal{
		Title: cmp.Or(cmd.Title, t.Name), Changes: []command.Change{{Kind: proposal.EffectNetwork, Fields: fields}},
	}.Records(a)
}

// FinishNetworkPayment states by hand that a payment between co-ops has arrived, or returns it. It is refused where a
// delegate's computer would do that. A delegate who returns their own payment only requests that.
type FinishNetworkPayment struct {
	Payment string `json:"payment"`
	Return  bool   `json:"return,omitempty"`
}

func (cmd FinishNetworkPayment) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := view.FindPayment(a.State, cmd.Payment)
	if err == nil && a.State.Network.Steps.Has(p.ID) && !outside.NeedsHand(&a.State.Acts, a.Me, p, a.Now) {
		err = reason.New("outside/automatic")
	}
	b := network.FinishBody{Payment: p.ID}
	if cmd.Return {
		b.Refusal = network.Closed
	}
	finish := command.FieldRecord(network.KindFinish, b)
	if err != nil || !reason.Is(a.Coop.Try(a.Device, finish[0].Kind, finish[0].Body), network.OwnBenefit) {
		return finish, err
	}
	if link, _ := a.State.Network.Link(); p.To != link.Account || !link.IsDelegate(a.State.People, a.Me) {
		return finish, nil
	}
	return command.FieldRecord(network.KindRequest, network.RequestBody{
		Key: p.ID, To: p.From, Amount: a.State.Ledger.Unreturned(p), Refusal: b.Refusal,
	}), nil
}

// AnswerNetworkRequest approves money from the network for a delegate, on their word. Declining sends it back to its
// payer.
type AnswerNetworkRequest struct {
	Request string `json:"request"` // its ID, or a prefix of that
	Decline bool   `json:"decline,omitempty"`
}

func (cmd AnswerNetworkRequest) Records(a *command.Author) ([]command.Unsigned, error) {
	found := slices.DeleteFunc(a.State.Network.Requests(a.State.People), func(r network.Request) bool {
		return !parse.MatchesID(r.ID, cmd.Request)
	})
	switch len(found) {
	case 0:
		return nil, reason.New("outside/no-request")
	case 1:
		body := network.AnswerBody{Request: found[0].ID, Decline: cmd.Decline}
		return command.FieldRecord(network.KindAnswer, body), nil
	}
	return nil, reason.New("id/several", cmd.Request, len(found))
}

// maxQuestionLen leaves room in a message for an address and a title.
const maxQuestionLen = 3000

// AskNetwork sends the delegates a private question about a listing from another co-op.
type AskNetwork struct {
	Listing string `json:"listing"`
	Text    string `json:"text"` // its owner gets only this, so it should say how to reach the user
}

func (cmd AskNetwork) Records(a *command.Author) ([]command.Unsigned, error) {
	l, err := view.FindListing(a.State, cmd.Listing)
	link, linked := a.State.Network.Link()
	at, isCopy := outside.AddressIn(a.State, &l)
	question := strings.TrimSpace(text.Lines(cmd.Text))
	switch n := len([]rune(question)); {
	case !linked:
		return nil, reason.New("outside/none")
	case err != nil:
		return nil, err
	case !isCopy:
		return nil, reason.New("outside/own-coop")
	case n == 0:
		return nil, reason.New("message/empty")
	case n > maxQuestionLen:
		return nil, reason.New("sealed/long", n, maxQuestionLen)
	}
	all := link.Terms.Delegates
	first := all[max(0, slices.IndexFunc(all, func(id record.ID) bool { return id != a.Me.ID }))]
	return a.Seal(sealed.Address{Purpose: sealed.Message, To: first, About: outside.Topic, People: all},
		outside.Question(outside.Peers(&a.State.Acts).Format(at), l.Title, question))
}

// PassOnQuestion approves a member's question as a delegate. The user's computer then takes it to the other co-op.
type PassOnQuestion struct {
	ID string `json:"id"`
}

func (cmd PassOnQuestion) Records(a *command.Author) ([]command.Unsigned, error) {
	id, err := view.FindMessage(a.State, cmd.ID)
	open := NetworkQuestions(a.View)
	i := slices.IndexFunc(open, func(m *messages.Message) bool { return m.ID == id })
	if i < 0 {
		return nil, cmp.Or(err, error(reason.New("outside/no-question")))
	}
	question, err := a.Unseal(id)
	if err == nil {
		_, _, err = outside.Peers(&a.State.Acts).ReadQuestion(question)
	}
	if err != nil {
		return nil, err
	}
	link, _ := a.State.Network.Link()
	readers := append([]record.ID{open[i].From}, link.Terms.Delegates...)
	return a.Seal(sealed.Address{Purpose: sealed.Message, To: open[i].From, About: id, People: readers},
		outside.Approved+question)
}
