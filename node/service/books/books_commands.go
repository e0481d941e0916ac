package books

import (
	"strconv"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/command"
	"coop/node/service/decide"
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
