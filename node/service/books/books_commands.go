package books

import (
	"cmp"
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/decide"
	"coop/node/service/payments"
	"coop/node/view"
)

// ProposePeriods opens a proposal that sets the start and the length of the accounting periods.
type ProposePeriods struct {
	Title  string `json:"title"`
	First  string `json:"first"`  // the month in which they start, such as "2027-01"
	Months int    `json:"months"` // 1 to 12
}

// maxOverduePeriods guards against a mistyped year, because each period that has already ended closes at once
// and charges the dues.
const maxOverduePeriods = 12

func (cmd ProposePeriods) Records(a *command.Author) ([]command.Unsigned, error) {
	first, ok := parse.Month(cmd.First)
	if !ok {
		return nil, reason.New("period/month", cmd.First)
	}
	if cmd.Months > 0 && first.AddDate(0, (maxOverduePeriods+1)*cmd.Months, 0).Before(a.Now) {
		return nil, reason.New("period/long-ago", cmd.First, maxOverduePeriods)
	}
	clause := func(name, value string) command.Change {
		return command.Change{Kind: proposal.EffectBylaw, Fields: command.Values{"clause": {name}, "value": {value}}}
	}
	return decide.OpenProposal{Title: cmd.Title, Changes: []command.Change{
		clause(member.PeriodMonths, strconv.Itoa(cmd.Months)), clause(member.PeriodFirst, first.Format("200601")),
	}}.Records(a)
}

// ClosePeriod states, as a teller, that the open period is over. A running node does that by itself when the time
// comes.
type ClosePeriod struct {
	Period string `json:"period,omitempty"` // its number, so that no later one is closed by mistake
	Early  bool   `json:"early,omitempty"`  // whether to do so before its last month has ended
}

func (cmd ClosePeriod) Records(a *command.Author) ([]command.Unsigned, error) {
	open, ok := a.State.Books.Open(a.State.People)
	if !ok {
		return nil, reason.New("period/unset")
	}
	if cmd.Period != "" {
		named, err := FindPeriod(a.State, cmd.Period)
		if err != nil {
			return nil, err
		}
		if named.Number != open.Number {
			return nil, reason.New("period/not-open", uint32(named.Number), uint32(open.Number))
		}
	}
	if begin := a.Coop.MonthStart(open.First); begin.After(a.Now) {
		return nil, reason.New("period/not-begun", uint32(open.Number), begin.Add(12*time.Hour))
	}
	if !cmd.Early {
		if err := a.CheckClock(); err != nil {
			return nil, err
		}
		if end := a.Coop.MonthStart(open.Until); end.After(a.Now) {
			return nil, reason.New("period/not-over", uint32(open.Number), end.Add(-12*time.Hour))
		}
	}
	return command.FieldRecord(period.KindEnd, a.Coop.PeriodEnd(open)), nil
}

// SignPeriod approves a closed period and all earlier ones, as an auditor.
type SignPeriod struct {
	Period string `json:"period"`           // its number or ID
	Digest string `json:"digest,omitempty"` // if given, the period must still have this digest
	Note   string `json:"note,omitempty"`
}

func (cmd SignPeriod) Records(a *command.Author) ([]command.Unsigned, error) {
	p, err := FindPeriod(a.State, cmd.Period)
	if err != nil {
		return nil, err
	}
	if cmd.Digest != "" && cmd.Digest != p.Digest.String() {
		return nil, reason.New("period/other-digest", uint32(p.Number))
	}
	b := period.SignBody{Period: p.Number, Digest: p.Digest, Note: text.Line(cmd.Note)}
	return command.FieldRecord(period.KindSign, b), nil
}

// BuyShares buys member shares from the co-op.
type BuyShares struct {
	Count string `json:"count"`
	Class string `json:"class,omitempty"` // needed only if the co-op has several classes
	Price string `json:"price,omitempty"` // if given, a share must still cost this much
}

func (cmd BuyShares) Records(a *command.Author) ([]command.Unsigned, error) {
	c, count, err := readShares(a, cmd.Class, cmd.Count)
	if err != nil {
		return nil, err
	}
	b := period.BuyBody{Code: c.Code, Count: count, Price: c.Price}
	if u, _ := a.State.People.Unit(c.Unit); cmd.Price != "" && cmd.Price != ledger.FormatAmount(c.Price, u) {
		return nil, reason.New("share/other-price", reason.Amount{N: c.Price, Unit: c.Unit})
	}
	return command.FieldRecord(period.KindShareBuy, b), payments.Offline(a.View, c.Unit, count*c.Price)
}

// ReturnShares gives notice to have shares redeemed.
type ReturnShares struct {
	Count string `json:"count"`
	Class string `json:"class,omitempty"` // needed only if the co-op has several classes
	Gift  bool   `json:"gift,omitempty"`  // whether the co-op keeps their price

	// the member without a device, or the former member, for whom two officers sign; a count of 0 withdraws that
	Holder string `json:"holder,omitempty"`
}

func (cmd ReturnShares) Records(a *command.Author) ([]command.Unsigned, error) {
	k, count, err := readHolding(a, cmd.Holder, cmd.Class, cmd.Count)
	if err != nil {
		return nil, err
	}
	b := period.ReturnBody{Code: k.Code, Count: count, Gift: cmd.Gift, Holder: k.Holder}
	b.Confirms = a.State.Books.Awaits(period.Instruction{Code: k.Code, Holder: k.Holder, Count: count})
	return command.FieldRecord(period.KindShareReturn, b), nil
}

// TransferShares gives shares to another member, without payment.
type TransferShares struct {
	Who   string `json:"who"` // the recipient: a name or an ID prefix
	Count string `json:"count"`
	Class string `json:"class,omitempty"` // needed only if the co-op has several classes

	// the member without a device, or the former member, for whom two officers sign; a count of 0 withdraws that
	Holder string `json:"holder,omitempty"`
}

func (cmd TransferShares) Records(a *command.Author) ([]command.Unsigned, error) {
	k, count, err := readHolding(a, cmd.Holder, cmd.Class, cmd.Count)
	to, unknown := view.FindMember(a.State, cmd.Who)
	if err := cmp.Or(err, unknown); err != nil {
		return nil, err
	}
	b := period.TransferBody{Code: k.Code, Count: count, To: to.ID, Holder: k.Holder}
	b.Confirms = a.State.Books.Awaits(period.Instruction{Code: k.Code, Holder: k.Holder, To: to.ID, Count: count})
	return command.FieldRecord(period.KindShareTransfer, b), nil
}

// readHolding is like [readShares], and also resolves their holder, who is zero for the user.
func readHolding(a *command.Author, holder, class, typed string) (period.HoldingKey, int64, error) {
	c, count, err := readShares(a, class, typed)
	if holder == "" {
		return period.HoldingKey{Code: c.Code}, count, err
	}
	if typed == "0" && c.Code != "" {
		err = nil
	}
	m, unknown := view.FindMember(a.State, holder)
	return period.HoldingKey{Code: c.Code, Holder: m.ID}, count, cmp.Or(unknown, err)
}

// readShares resolves a class of shares, and a number of them whose price fits into one payment.
func readShares(a *command.Author, class, typed string) (c period.ShareClass, count int64, err error) {
	if c, err = FindShareClass(a.State, class); err != nil {
		return c, 0, err
	}
	count, ok := parse.Int[int64](typed)
	if !ok || count < 1 || count > ledger.MaxAmount/c.Price {
		return c, 0, reason.New("share/count", typed, ledger.MaxAmount/c.Price)
	}
	return c, count, nil
}
