package decide

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"coop/crdt/rules/tally"
	"coop/ui/api/decideapi"
	"coop/ui/web/internal/kit"
)

// voterGroup is a number of voters who are drawn alike, with their CSS class.
type voterGroup struct {
	class string
	count int
}

// voterGroups returns the groups of a chart in drawing order. People who can no longer vote are in none.
func voterGroups(r decideapi.Result) []voterGroup {
	if !isSimple(r) || r.Sealed {
		return pollGroups(r)
	}
	yes := []voterGroup{{"yes", r.Option("yes").Confirmed()}, {"wait", r.Option("yes").Pending}}
	others := []voterGroup{{"abs", r.Option("abstain").Votes}, {"no", r.Option("no").Votes}}
	outstanding := []voterGroup{{"sil", r.Outstanding}}
	if r.Support.Needed > 0 { // the line marks yes votes, so those who could still add one come next
		return slices.Concat(yes, outstanding, others)
	}
	return slices.Concat(yes, others, outstanding) // the line marks the turnout, so all votes come first
}

// pollGroups returns the groups of a poll that is not a yes/no vote: its answers, or else everyone who voted, in a
// colour that does not suggest support.
func pollGroups(r decideapi.Result) (groups []voterGroup) {
	isDraw := r.Method == string(tally.TypeDraw) // it may count silence as yes
	if r.Shape != string(tally.One) || r.Sealed || isDraw {
		return []voterGroup{{"abs", r.Cast}, {"sil", r.Outstanding}}
	}
	for _, o := range answersOf(r) {
		groups = append(groups, voterGroup{stanceClasses[tally.Stance(o.Stance)], o.Votes})
	}
	return append(groups, voterGroup{"sil", r.Outstanding})
}

// threshold returns the number of voters before the dashed line of a chart.
func threshold(r decideapi.Result) int {
	if r.Sealed {
		return r.Turnout.Needed
	}
	if !isSimple(r) {
		return r.Turnout.Needed
	}
	return max(r.YesNeeded(), r.Turnout.Needed)
}

// IsTie reports whether a poll was rejected although enough members voted, because yes and no had equal votes.
func (p decisionPage) IsTie() bool {
	r := p.Result
	yes := r.Option("yes").Votes
	return p.Status == "rejected" && (p.Poll == nil || p.Poll.End == "") &&
		r.Support.Needed == 0 && r.Turnout.Missing == 0 && yes > 0 &&
		yes == r.Option("no").Votes
}

// describeResult returns the text alternative of a chart.
func describeResult(v kit.Translator, r decideapi.Result) template.HTML {
	if !isSimple(r) || r.Sealed {
		return v.Say("{0} of {1} have voted.", r.Cast, r.Electorate)
	}
	said := v.Say("Yes: {0}. No: {1}. Abstained: {2}. Not voted: {3}.",
		r.Option("yes").Votes, r.Option("no").Votes, r.Option("abstain").Votes, r.Outstanding)
	if needed := r.YesNeeded(); needed > 0 {
		said += " " + v.Say("Yes votes needed: {0}.", needed)
	}
	if r.Turnout.Needed > 0 {
		said += " " + v.SayCount("At least 1 member must vote.", "At least {0} members must vote.", r.Turnout.Needed)
	}
	return said
}

// resultBar draws the votes on a proposal as a thin bar.
func resultBar(v kit.Translator, p decideapi.Proposal) template.HTML {
	return drawResult(v, p.Result, "result")
}

// largeResultBar draws the result bar on a proposal's own page.
func largeResultBar(v kit.Translator, p decideapi.Proposal) template.HTML {
	return drawResult(v, p.Result, "result large")
}

// drawResult draws a bar whose full width is the electorate.
func drawResult(v kit.Translator, r decideapi.Result, class string) template.HTML {
	percent := func(n int) float64 { return 100 * float64(n) / float64(max(1, r.Electorate)) }
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="%s" role="img"><title>%s</title>`, class, describeResult(v, r))
	drawn := 0
	for _, g := range voterGroups(r) {
		if g.count > 0 {
			fmt.Fprintf(&b, `<rect class="%s" x="%.2f%%" width="%.2f%%" height="100%%"/>`,
				g.class, percent(drawn), percent(g.count))
			drawn += g.count
		}
	}
	if n := threshold(r); n > 0 && n <= r.Electorate {
		fmt.Fprintf(&b, `<line class="need" x1="%.2f%%" x2="%.2[1]f%%" y1="-25%%" y2="125%%"/>`, percent(n))
	}
	b.WriteString("</svg>")
	return template.HTML(b.String())
}
