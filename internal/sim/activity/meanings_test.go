package activity_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
	"coop/crdt/rules/period"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
)

// A fact is one thing that an act consented to. Its fault is what to report if the signer had not seen it.
type fact struct{ fault, what string }

const (
	faultOtherChoice   = "a ballot counts for another option"
	faultOtherMotion   = "a signature counts for another motion"
	faultOtherDividend = "a dividend uses hours that a voter did not see"
	faultOtherCost     = "an approval covers another amount"
	faultOtherDebit    = "an act takes other money from its signer"
)

// meanings reads what a consent has counted for from the state after it, and not from what the consent says that its
// signer saw. Any other kind of act consents to what it takes from its signer's account.
var meanings = map[string]func(change) []fact{
	proposal.KindCast:        ballotFacts,
	proposal.KindBallot:      ballotFacts,
	proposal.KindProxyBallot: proxyBallotFacts,
	proposal.KindCount:       countFacts,
	proposal.KindConclude:    func(c change) []fact { return c.motionFacts(fields[proposal.ConclusionBody](c.act).Poll) },
	allowance.KindReview:     costFacts,
	hours.KindReview:         hoursFacts,
	bank.KindReview:          correctionFacts,
	bank.KindConsent:         correctionFacts,
	fund.KindJournalAnswer:   journalFacts,
}

func fields[B any](r *record.Record) (b B) {
	must(record.UnmarshalFields(r.Body, &b, member.Rules))
	return b
}

func (c change) facts() (all []fact) {
	if read, ok := meanings[c.act.Kind]; ok {
		return read(c)
	}
	_, _, owner := c.author()
	for _, p := range c.payments() {
		if need, known := powerOver(c.label(p)); p.From == owner && known && need.byPayer && !c.decides() {
			all = append(all, fact{faultOtherDebit, fmt.Sprint(p.To.Short(), " gets ", p.Amount, p.Unit)})
		}
	}
	return all
}

func (c change) motionFacts(id record.ID) []fact {
	p, _ := c.after.Proposals.Proposals.Get(id)
	all := []fact{{faultOtherMotion, fmt.Sprint(p.Title, p.Version, p.Effects)}}
	env := c.after.BooksEnv()
	env.Opened = p.Since
	for _, e := range p.Effects {
		if e.Kind == proposal.EffectDividend {
			_, portions, _ := env.Plan(proposal.BodyOf[period.DividendBody](e))
			all = append(all, fact{faultOtherDividend, fmt.Sprint(portions)})
		}
	}
	return all
}

// markFacts returns none for a ballot that opposes, since opposition outlasts any change.
func (c change) markFacts(id record.ID, m proposal.Marking) (all []fact) {
	poll := c.after.Proposals.PollOf(id)
	if m.Lapsed || poll.Type.Stance(m.Marks).Opposes() {
		return nil
	}
	for i, mark := range m.Marks {
		switch numbers := poll.Type.Shape() == tally.Numbers || poll.Type == tally.TypeRank; {
		case len(poll.Choices) == 0:
		case !numbers:
			all = append(all, fact{faultOtherChoice, fmt.Sprint(poll.Choices[mark])})
		case mark > 0:
			all = append(all, fact{faultOtherChoice, fmt.Sprint(poll.Choices[i], mark)})
		}
	}
	return append(all, c.motionFacts(id)...)
}

func ballotFacts(c change) []fact {
	voter, _, _ := c.author()
	id := proposal.VotedOn(c.act)
	if v, ok := c.after.Proposals.LastVote(id, voter); ok && v.ID == c.act.ID {
		return c.markFacts(id, c.after.Proposals.MarkingOf(v))
	}
	return nil // it was late
}

// lateBallotFacts returns what a late ballot says. It counts after all if whatever made it late is ordered after it.
func lateBallotFacts(c change) []fact {
	voter, _, _ := c.author()
	id := proposal.VotedOn(c.act)
	ballot, _ := c.after.Proposals.Ballots.Get(proposal.BallotKey{Proposal: id, Voter: voter})
	if n := len(ballot.Votes) - 1; n >= 0 && ballot.Votes[n].ID == c.act.ID && ballot.Votes[n].Late {
		return c.markFacts(id, c.after.Proposals.MarkingOf(ballot.Votes[n]))
	}
	return nil
}

func proxyBallotFacts(c change) []fact {
	return c.markFacts(fields[proposal.ProxyBallotBody](c.act).Poll, c.after.Proposals.MarkingOf(proposal.Vote{ID: c.act.ID}))
}

// resolvedCount returns the count that the act signed, as the rules have stored it.
func (c change) resolvedCount() proposal.CountBody {
	item, _ := c.after.Proposals.Items.Get(fields[proposal.CountBody](c.act).Poll)
	body := item.Count.Body
	if n := len(item.Count.Waiting); n > 0 {
		body = item.Count.Waiting[n-1].Body
	}
	return proposal.SignedBody[proposal.CountBody](body)
}

func countFacts(c change) []fact {
	id := fields[proposal.CountBody](c.act).Poll
	if c.after.Proposals.PollOf(id).Declared.Applies {
		return nil // it contains its wording and candidates; see [judge.checkDeclaration]
	}
	all, totals := c.motionFacts(id), c.resolvedCount().Totals
	for i, choice := range c.after.Proposals.PollOf(id).Choices {
		if i < len(totals) && totals[i] > 0 {
			all = append(all, fact{faultOtherChoice, fmt.Sprint(choice, totals[i])})
		}
	}
	return all
}

func costFacts(c change) (all []fact) {
	for _, id := range fields[allowance.ReviewBody](c.act).Costs {
		if cost, _ := c.after.Allowances.Costs.Get(id); cost.Status == allowance.Approved {
			all = append(all, fact{faultOtherCost, fmt.Sprint(cost.By.Short(), cost.To.Short(), " gets ", cost.Amount)})
		}
	}
	return all
}

func hoursFacts(c change) (all []fact) {
	for _, seen := range fields[hours.ReviewBody](c.act).Entries {
		if e, _ := c.after.Hours.Entries.Get(seen.Entry); e.Status == hours.Confirmed {
			all = append(all, fact{faultOtherCost, fmt.Sprint(e.Worker.Short(), e.Day, e.Minutes)})
		}
	}
	return all
}

func correctionFacts(c change) []fact {
	b := fields[bank.AnswerBody](c.act)
	if x, ok := c.after.Bank.Corrections.Get(b.ID); ok && b.Agree {
		return []fact{{faultOtherCost, fmt.Sprint(x.Debtor.Short(), x.WasOther.Short(), x.Change.Other.Short())}}
	}
	return nil
}

func journalFacts(c change) []fact {
	b := fields[fund.AnswerBody](c.act)
	if j, _ := c.after.Funds.Journals.Get(b.ID); b.Yes {
		return []fact{{faultOtherDebit, fmt.Sprint(j.Changes())}}
	}
	return nil
}

// noteMeaning remembers what an act means on its own ancestors.
func (j *judge) noteMeaning(c change) {
	j.meant[c.act.ID] = append(c.facts(), lateBallotFacts(c)...)
	j.counts[c.act.ID] = c.countResult()
	j.noteAdmission(c)
}

// compareMeaning reports what an act consents to beyond what it meant on its own ancestors.
func (j *judge) compareMeaning(c change) {
	meant, known := j.meant[c.act.ID]
	for _, f := range c.facts() {
		if j.compared[c.act.Kind]++; known && !slices.Contains(meant, f) && !c.approvesFallenCost(f, meant) {
			j.report(f.fault, "a %s counts for %.120s", c.act.Kind, f.what)
		}
	}
}

// approvesFallenCost reports whether f approves a cost that was posted already, and has only fallen since its signer saw
// it. From [member.SettledOrders] on, such an approval stands.
func (c change) approvesFallenCost(f fact, meant []fact) bool {
	if c.act.Kind != allowance.KindReview || !c.before.People.Has(member.SettledOrders) {
		return false
	}
	for _, id := range fields[allowance.ReviewBody](c.act).Costs {
		cost, _ := c.before.Allowances.Costs.Get(id)
		parties := cost.By.Short() + cost.To.Short() + " gets "
		wasHigher := func(seen fact) bool {
			amount, same := strings.CutPrefix(seen.what, parties)
			n, _ := strconv.ParseInt(amount, 10, 64)
			return same && n > cost.Amount
		}
		posted := cost.Status == allowance.Spent || cost.Status == allowance.Approved
		if posted && f.what == fmt.Sprint(parties, cost.Amount) && slices.ContainsFunc(meant, wasHigher) {
			return true
		}
	}
	return false
}
