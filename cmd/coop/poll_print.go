package main

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"coop/crdt/tally"
	"coop/ui/api"
)

// isSimple reports whether p is answered by yes, no or abstain and decided by a majority.
func isSimple(p api.Proposal) bool { return p.Poll == nil || p.Type == string(tally.TypeSimple) }

// pollStatus returns a proposal's status for people. Only a motion passes or is rejected.
func pollStatus(t *terminal, p api.Proposal) string {
	switch kind := tally.Type(p.Type); {
	case p.Result.Sealed && p.Status == "rejected":
		return t.tr("no result")
	case p.Secret != nil && p.Secret.Stage == "counting":
		return t.tr("voting closed")
	case p.Secret.NotStarted():
		return t.tr("not started")
	case p.Poll == nil || p.Poll.Motion || p.Status == "open" || p.Status == "withdrawn":
		return t.word(p.Status)
	case kind == tally.TypeCheck || kind == tally.TypeOptIn:
		return t.tr("voting closed")
	case p.Status == "passed":
		return t.tr("decided")
	}
	return t.tr("no result")
}

// describeTurnout says how many have voted in a poll that is not simple.
func describeTurnout(t *terminal, p api.Proposal) string {
	r := p.Result
	turnout := t.tr("%d of %d voted", r.Cast, r.Electorate)
	if missing := r.Turnout.Missing; missing > 0 {
		turnout += "; " + t.tr("%d short of the quorum of %d", missing, r.Turnout.Needed)
	}
	return turnout
}

// printPollFacts prints the fields that only some proposals have.
func printPollFacts(t *terminal, p api.Proposal) {
	poll, r := p.Poll, p.Result
	for _, said := range []*api.Said{r.Warning, r.Cause} {
		if said != nil {
			t.printFields("warning", said.Text+" "+said.Hint)
		}
	}
	if poll == nil {
		return
	}
	printManagement(t, p)
	if !isSimple(p) {
		t.printFields("type", poll.Name.Text+". "+r.Summary.Text)
	}
	if poll.Revision > 1 {
		t.printFields("revision", strconv.Itoa(poll.Revision))
	}
	if poll.Extended {
		t.printFields("extended", t.tr("too few had voted by the first deadline"))
	}
	t.printFields("follows", t.describeLink(poll.Follows), "next poll", t.describeLink(poll.Next))
	if p.Secret != nil {
		printSecrecy(t, p)
	}
	if r.Sealed || p.Status == "open" && !poll.AwaitsLot {
		t.printFields("so far", formatMessage(r.Forecast))
		return
	}
	t.printFields("result", formatMessage(r.Sentence), "all voters", formatMessage(r.FirstCount))
	if r.Current != nil {
		t.printFields("members", formatMessage(r.Current.Sentence))
	}
	if p.Type == string(tally.TypeOptIn) && poll.Role != "" && p.Status == "passed" && poll.Next == nil {
		t.printFields("next poll", "coop election open "+poll.Role+" --seats N")
	}
	if r.WithLate != nil {
		t.printFields("warning", t.tr("Late votes would have changed the result: %s", r.WithLate.Text))
	}
}

// printPollCount prints the totals of a poll that is not simple, with its stages and lots.
func printPollCount(t *terminal, p api.Proposal) {
	if isSimple(p) {
		return
	}
	fmt.Fprintln(t.out)
	switch tally.Type(p.Type) {
	case tally.TypeElect:
		fmt.Fprintln(t.out, t.tr("First choices:"))
	case tally.TypeRank:
		fmt.Fprintln(t.out, t.tr("Options beaten:"))
	}
	var labels []string
	for _, o := range p.Result.Options {
		labels = append(labels, o.Label)
		printTotal(t, p, o)
	}
	switch others := joinNames(p.Result.Waiting); {
	case p.Type != string(tally.TypeDraw):
		t.printFields("waiting", others)
	case len(p.Result.Chosen) > 0:
		t.printFields("not drawn", others)
	default:
		t.printFields("entered", others)
	}
	if p.Result.Details != nil {
		printCount(t, labels, *p.Result.Details, p.Status == "passed")
	}
	if p.Result.Tickets != nil {
		fmt.Fprintf(t.out, "\n%s\n", t.tr("Seed for lots: %s", p.Result.Details.Seed))
		fmt.Fprintln(t.out, t.tr("Lot (the lowest value wins):"))
	}
	for _, ticket := range p.Result.Tickets {
		fmt.Fprintf(t.out, "  %s  %s (%x)\n", ticket.Hash, line(ticket.Person.Name), ticket.Person.ID[:])
	}
	if p.Poll.Nonces != nil {
		fmt.Fprintf(t.out, "\n%s\n", t.tr("The seed comes from the poll's ID and a random number from each teller:"))
		fmt.Fprintf(t.out, "  %x  %s\n", p.ID[:], t.tr("poll ID"))
	}
	for _, n := range p.Poll.Nonces {
		fmt.Fprintf(t.out, "  %-64s  %s\n", cmp.Or(n.Nonce, t.tr("not revealed")), line(n.Teller.Member.Name))
	}
}

// printTotal prints one answer or option with its total, and what the option would change.
func printTotal(t *terminal, p api.Proposal, o api.OptionTotal) {
	label := o.Label
	if o.Number > 0 {
		label = fmt.Sprintf("#%d %s", o.Number, o.Label)
	}
	notes := scoreCounts(t, p, o)
	if o.IfNeedBe > 0 {
		notes = append(notes, t.tr("%d if need be", o.IfNeedBe))
	}
	if o.Withdrawn {
		notes = append(notes, t.word("withdrawn"))
	}
	if o.Won {
		notes = append(notes, t.tr("winner"))
	}
	if notes != nil {
		label += " (" + strings.Join(notes, ", ") + ")"
	}
	total := strconv.Itoa(o.Votes)
	if p.Result.Sealed {
		total = "?"
	}
	fmt.Fprintf(t.out, "  %5s  %s\n", total, line(label))
	if o.Number > 0 {
		for _, e := range p.Poll.Options[o.Number-1].Effects {
			fmt.Fprintf(t.out, "         %s\n", line(t.tr("if it wins: %s", formatMessage(e.Does))))
		}
	}
}

// printProxiesAndAmendments prints what follows the votes of a proposal.
func printProxiesAndAmendments(t *terminal, p api.Proposal) {
	if p.Poll == nil {
		return
	}
	for _, proxy := range p.Poll.Proxies {
		t.printFields("proxy", t.tr("%s on behalf of %s", proxy.Holder.Name, proxy.Voter.Name))
	}
	for _, a := range p.Poll.Amendments {
		row := fmt.Sprintf("%s  %s, %s  %s", a.ID.Short(), a.Author.Name, amendmentStatus(t, a), a.Reason)
		t.printFields("amendment", strings.TrimSpace(row))
	}
	if more := p.Poll.MoreAmendments; more > 0 {
		t.printFields("amendment", t.tr("%d more are not shown", more))
	}
}

// ballotSyntax returns what follows "coop vote ID" in a type of poll.
func ballotSyntax(pollType string) string {
	kind := tally.Type(cmp.Or(pollType, string(tally.TypeSimple)))
	choices := "OPTION…"
	switch {
	case kind == tally.TypeSimple:
		return "yes|no|abstain"
	case kind == tally.TypeTime:
		choices = "OPTION=yes|if-need-be|no…"
	case kind.Shape() == tally.Numbers:
		choices = "OPTION=N…"
	case kind.Shape() == tally.One:
		var answers []string
		for _, a := range kind.Answers() {
			answers = append(answers, a.Name)
		}
		choices = strings.Join(answers, "|")
	}
	return choices
}
