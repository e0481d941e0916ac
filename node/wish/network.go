package wish

import (
	"cmp"
	"slices"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/rules/network"
	"coop/crdt/rules/sealed"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/desk"
	"coop/node/outside"
)

// isAddress reports whether a typed payee is in another co-op. No person's name has a slash.
func (a *Author) isAddress(typed string) bool {
	if !outside.InUse(&a.State.Acts) {
		return false
	}
	id, err := desk.FindAccount(a.State, typed)
	return (err != nil && strings.Contains(typed, "/")) || a.State.Ledger.KindOf(id) == ledger.OwnerNetwork
}

// readAddressed resolves a payment to an address. Its payee is the outside account or, in a network, the other co-op.
func (a *Author) readAddressed(address, typed, code string) (p payment, err error) {
	peers := outside.Peers(&a.State.Acts)
	to, err := peers.Parse(address)
	if err != nil {
		return p, err
	}
	link, _ := a.State.Network.Link()
	peer, _ := peers.Find(to)
	if peer.ID == cmp.Or(link.Terms.ID, a.Me.ID) {
		return p, reason.New("outside/own-coop")
	}
	if err := outside.CheckUnit(&a.State.Acts, outside.UnagreedUnit(&a.State.Acts)); err != nil {
		return p, err
	}
	u, n, err := readPositivePayment(a.State, typed, cmp.Or(code, namedUnit(a.State, typed), link.Terms.Unit))
	if _, exact := outside.Rescale(n, uint32(u.Scale), peer.Scale); err == nil && !exact {
		err = reason.New("outside/decimals", peer.Name, peer.Scale)
	}
	return payment{who: cmp.Or(link.Account, peer.ID), unit: u.Code, amount: n, about: record.ID(to)}, err
}

// toAddress is [Pay.Records] for a payee in another co-op.
func (cmd Pay) toAddress(a *Author) ([]Unsigned, error) {
	if cmd.For == desk.Gift { // the payment's subject holds the address
		cmd.Note = parse.MarkGiftNote("Gift", cmd.Note)
	}
	p, err := a.readAddressed(cmd.Who, cmd.Amount, cmd.Unit)
	if err == nil {
		err = a.Offline(p.unit, a.costOf(ledger.Payment{From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount}))
	}
	switch {
	case err != nil:
		return nil, err
	case strings.TrimSpace(cmd.Message) != "":
		return nil, reason.New("outside/private-note")
	case a.State.People.IsNetwork():
		return a.payByHand(p)
	case cmd.Day != "":
		return a.datePayment(p, a.Me.ID, p.who, cmd.Note, cmd.Day)
	}
	return singleRecord(ledger.KindTransfer, ledger.TransferBody{
		To: p.who, Unit: p.unit, Amount: p.amount, Note: text.Line(cmd.Note), For: p.about,
	}), nil
}

// sendBack is [Reverse.Records] for a payment from another co-op, whose return address is at.
func (cmd Reverse) sendBack(a *Author, p ledger.Payment, at outside.Address) ([]Unsigned, error) {
	returns := outside.FindReturns(&a.State.Acts)
	left := returns.Left(&a.State.Acts, p)
	if _, isReturn := returns.Of[p.ID]; isReturn || left <= 0 {
		return nil, reason.New("outside/sent-back")
	}
	unit, _ := a.State.People.Unit(p.Unit)
	typed := cmp.Or(cmd.Amount, ledger.FormatAmount(left, unit))
	if _, n, err := readPositivePayment(a.State, typed, p.Unit); err == nil && n > left {
		return nil, reason.New("outside/send-back-less", reason.Amount{N: left, Unit: p.Unit})
	}
	address := outside.Peers(&a.State.Acts).Format(at)
	return Pay{Who: address, Amount: typed, Unit: p.Unit, Note: cmd.Note, Message: cmd.Message}.toAddress(a)
}

// payByHand signs the second step for a group that keeps its own books with other software.
func (a *Author) payByHand(p payment) ([]Unsigned, error) {
	if a.State.Network.Homes.Has(a.Me.ID) {
		return nil, reason.New("outside/automatic")
	}
	key := ledger.PartyOf(a.Device, a.State.Frontier)
	all := fieldRecord(network.KindOnce, network.OnceBody{
		Key: key, From: a.Me.ID, To: p.who, Unit: p.unit, Amount: p.amount, For: p.about,
	})
	trial := a.Coop.Trial(a.Device)
	err := trial.Apply(trial.NextID(), all[0].Kind, all[0].Body)
	if o, _ := trial.Acts().Network.Outcomes.Get(network.Key(a.Me.ID, key)); o.Refusal != "" {
		err = outside.Explain(o.Refusal)
	}
	return all, err
}

// FinishNetworkPayment states by hand that a payment between co-ops has arrived, or returns it. It is refused where a
// delegate's computer would do that. A delegate who returns their own payment only requests that.
type FinishNetworkPayment struct {
	Payment string `json:"payment"`
	Return  bool   `json:"return,omitempty"`
}

func (cmd FinishNetworkPayment) Records(a *Author) ([]Unsigned, error) {
	p, err := desk.FindPayment(a.State, cmd.Payment)
	if err == nil && a.State.Network.Steps.Has(p.ID) && !outside.NeedsHand(&a.State.Acts, a.Me, p, a.Now) {
		err = reason.New("outside/automatic")
	}
	b := network.FinishBody{Payment: p.ID}
	if cmd.Return {
		b.Refusal = network.Closed
	}
	finish := fieldRecord(network.KindFinish, b)
	if err != nil || !reason.Is(a.Coop.Try(a.Device, finish[0].Kind, finish[0].Body), network.OwnBenefit) {
		return finish, err
	}
	if link, _ := a.State.Network.Link(); p.To != link.Account || !link.IsDelegate(a.State.People, a.Me) {
		return finish, nil
	}
	return fieldRecord(network.KindRequest, network.RequestBody{
		Key: p.ID, To: p.From, Amount: a.State.Ledger.Unreturned(p), Refusal: b.Refusal,
	}), nil
}

// AnswerNetworkRequest approves money from the network for a delegate, on their word. Declining sends it back to its
// payer.
type AnswerNetworkRequest struct {
	Request string `json:"request"` // its ID, or a prefix of that
	Decline bool   `json:"decline,omitempty"`
}

func (cmd AnswerNetworkRequest) Records(a *Author) ([]Unsigned, error) {
	found := slices.DeleteFunc(a.State.Network.Requests(a.State.People), func(r network.Request) bool {
		return !parse.MatchesID(r.ID, cmd.Request)
	})
	switch len(found) {
	case 0:
		return nil, reason.New("outside/no-request")
	case 1:
		return fieldRecord(network.KindAnswer, network.AnswerBody{Request: found[0].ID, Decline: cmd.Decline}), nil
	}
	return nil, reason.New("id/several", cmd.Request, len(found))
}

// checkNetworkSettled keeps a co-op from leaving a network while it has money there.
func (a *Author) checkNetworkSettled() error {
	s := a.State
	if !s.People.IsNetwork() {
		return nil
	}
	unit := s.People.Units[0]
	balance := s.Ledger.Account(ledger.AccountKey{Unit: unit.Code, Owner: a.Me.ID}).Balance
	own, _ := outside.Peers(&s.Acts).Find(outside.At(a.Me.ID, outside.Code(a.Me.ID)))
	hasOpen := s.Network.HasOpen(a.Me.ID) || s.Committed.Network.HasOpen(a.Me.ID)
	if hasOpen || !outside.IsRemainder(balance, unit, own.Scale) {
		return reason.New("outside/unsettled")
	}
	return nil
}

// withSharing returns tags with or without the one that shares a listing. If shared is nil, that stays as in were.
func (a *Author) withSharing(tags, were []string, shared *bool) ([]string, error) {
	wanted := *cmp.Or(shared, new(slices.Contains(were, outside.SharedTag)))
	switch inUse := outside.InUse(&a.State.Acts); {
	case !inUse && shared != nil:
		return nil, reason.New("outside/none")
	case !inUse || wanted == slices.Contains(tags, outside.SharedTag):
		return tags, nil
	case wanted:
		return append(slices.Clip(tags), outside.SharedTag), nil
	}
	return slices.DeleteFunc(slices.Clone(tags), outside.IsTag), nil
}

// refuseCopy fails for a listing from another co-op, which can only be paid for and asked about.
func refuseCopy(v *desk.View, l *listing.Listing) error {
	if at, ok := outside.AddressIn(v.State, l); ok {
		return reason.New("outside/copy", outside.Peers(&v.State.Acts).Format(at))
	}
	return nil
}

// maxQuestionLen leaves room in a message for an address and a title.
const maxQuestionLen = 3000

// AskNetwork sends the delegates a private question about a listing from another co-op.
type AskNetwork struct {
	Listing string `json:"listing"`
	Text    string `json:"text"` // its owner gets only this, so it should say how to reach the user
}

func (cmd AskNetwork) Records(a *Author) ([]Unsigned, error) {
	l, err := desk.FindListing(a.State, cmd.Listing)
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
	return a.seal(sealed.Address{Purpose: sealed.Message, To: first, About: outside.Topic, People: all},
		outside.Question(outside.Peers(&a.State.Acts).Format(at), l.Title, question))
}

// PassOnQuestion approves a member's question as a delegate. The user's computer then takes it to the other co-op.
type PassOnQuestion struct {
	ID string `json:"id"`
}

func (cmd PassOnQuestion) Records(a *Author) ([]Unsigned, error) {
	id, err := desk.FindMessage(a.State, cmd.ID)
	open := a.NetworkQuestions()
	i := slices.IndexFunc(open, func(m *desk.Message) bool { return m.ID == id })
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
	return a.seal(sealed.Address{Purpose: sealed.Message, To: open[i].From, About: id, People: readers},
		outside.Approved+question)
}
