package service

import (
	"cmp"
	"slices"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/node/command"
	"coop/node/format/movein"
	"coop/node/service/decide"
	"coop/node/service/people"
)

// earlierBalance is a balance that a decision has carried over, or that an open proposal would.
type earlierBalance struct {
	proposal record.ID
	status   MoveStatus
	account  record.ID
	sum      reason.Amount
}

// earlierBalances returns those of the balances that were imported before, by key.
func earlierBalances(a *command.Author, source movein.Source, balances []movein.Balance) map[string]earlierBalance {
	all := map[string]earlierBalance{}
	for _, p := range a.OpenProposals() {
		for _, e := range p.Effects {
			if e.Kind != proposal.EffectBalances {
				continue
			}
			if b := proposal.BodyOf[period.BalancesBody](e); b.Source == string(source) {
				for _, o := range b.Balances {
					all[o.Key] = earlierBalance{p.ID, MoveProposed, o.Account, reason.Amount{N: o.Amount, Unit: b.Unit}}
				}
			}
		}
	}
	for _, b := range balances {
		if p, ok := a.State.BooksEnv().Carried(string(source), b.Key); ok {
			earlier := earlierBalance{p.For, MoveKnown, p.To, reason.Amount{N: p.Amount, Unit: p.Unit}}
			if p.To == a.State.People.Coop {
				earlier.account, earlier.sum.N = p.From, -p.Amount
			}
			all[b.Key] = earlier
		}
	}
	return all
}

// moveBalances proposes to carry over the balance of each matched account that was not imported before.
func (cmd MoveIn) moveBalances(
	a *command.Author, source movein.Source, balances []movein.Balance, out *Move,
) (_ []command.Unsigned, err error) {
	holders, numbers := make([]movein.Holder, len(balances)), make([]int, len(balances))
	for i, b := range balances {
		holders[i], numbers[i] = b.Holder, b.Row
	}
	out.Rows, err = cmd.matchHolders(a.State, holders, numbers)
	earlier := earlierBalances(a, source, balances)
	if cmd.WithoutDevice {
		cmd.register(a, earlier, out)
	}
	var fresh []MovedRow
	for i, b := range balances {
		r := &out.Rows[i]
		switch r.Amount = b.Amount; {
		case earlier[b.Key].status != "":
			out.noteEarlier(r, earlier[b.Key])
		case r.Status == MoveProposed:
		case (b.Amount == 0 && !r.Admits) || r.Account == a.State.People.Coop:
			r.Status = MoveEmpty
		case r.Account == record.ID{}:
			r.Status = MoveUnmatched
		default:
			r.Status, out.Treasury = MoveNew, out.Treasury-b.Amount
			fresh = append(fresh, *r)
		}
	}
	day, badDay := a.ReadDecidedDay(cmd.Day)
	if err := cmp.Or(err, badDay); err != nil {
		return nil, err
	}
	proposals, err := cmd.decisions(a, period.BalancesBody{Source: string(source), Unit: out.Unit, Day: day}, fresh)
	if err != nil {
		return nil, err
	}
	out.Proposals, out.Warnings = len(proposals), append(out.Warnings, movedBalanceWarnings(a.View, out.Unit, fresh)...)
	if source == movein.Foodsoft && len(fresh) > 0 { // the other programs have mutual credit, which no bank holds
		out.Warnings = append(out.Warnings, unopenedBanks(a.View, out.Unit, nil)...)
	}
	return decide.ProposeEach(a, cmp.Or(text.Line(cmd.Title), string(source)), proposals)
}

// decisions returns the effects of each proposal that the rows need. empty names their source and unit.
func (cmd MoveIn) decisions(
	a *command.Author, empty period.BalancesBody, rows []MovedRow,
) (all [][]proposal.Effect, err error) {
	var helpers []member.HelperTerms
	size := period.MaxBalances
	if cmd.WithoutDevice {
		size = maxRegisterRows
		if len(cmd.Helpers) == 0 {
			cmd.Helpers = []string{a.Me.ID.String()}
		}
		helpers, err = people.ReadHelpers(a, cmd.Helpers, cmd.Powers)
	}
	for part := range slices.Chunk(rows, size) {
		admit, b := member.DevicelessBody{Helpers: helpers}, empty
		for _, r := range part {
			if r.Admits {
				admit.Names = append(admit.Names, r.Who)
			}
			if r.Amount != 0 {
				b.Balances = append(b.Balances, period.OpeningBalance{Key: r.Key, Account: r.Account, Amount: r.Amount})
			}
		}
		var effects []proposal.Effect
		if len(admit.Names) > 0 {
			effects = append(effects, proposal.NewEffect(proposal.EffectDeviceless, admit))
		}
		if len(b.Balances) > 0 {
			effects = append(effects, proposal.NewEffect(proposal.EffectBalances, b))
		}
		all = append(all, effects)
	}
	return all, err
}

// noteEarlier completes a row whose balance was imported before, and warns if it has changed since.
func (out *Move) noteEarlier(r *MovedRow, earlier earlierBalance) {
	r.Status = earlier.status
	r.Account = earlier.account
	r.Proposal = earlier.proposal
	if sum := (reason.Amount{N: r.Amount, Unit: out.Unit}); sum != earlier.sum {
		differs := reason.New("movein/differs", earlier.sum, sum)
		out.LeftOut = append(out.LeftOut, reason.New("import/row", r.Row, differs))
	}
}
