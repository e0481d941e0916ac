package web

import (
	"fmt"
	"html/template"
	"slices"
	"strings"

	"coop/ui/api"
)

// A tally has one stroke for each voter. Outside these bounds it is drawn as a bar.
const minStrokes, maxStrokes = 5, 60

// voterGroup is a number of voters who are drawn alike, with their CSS class.
type voterGroup struct {
	class string
	count int
}

// voterGroups returns the groups of a chart in drawing order. People who can no longer vote are in none.
func voterGroups(r api.Result) []voterGroup {
	yes := []voterGroup{{"yes", r.Option("yes").Confirmed()}, {"wait", r.Option("yes").Pending}}
	others := []voterGroup{{"abs", r.Option("abstain").Votes}, {"no", r.Option("no").Votes}}
	outstanding := []voterGroup{{"sil", r.Outstanding}}
	if r.Support.Needed > 0 { // the line marks yes votes, so those who could still add one come next
		return slices.Concat(yes, outstanding, others)
	}
	return slices.Concat(yes, others, outstanding) // the line marks the turnout, so all votes come first
}

// threshold returns the number of voters before the dashed line of a chart.
func threshold(r api.Result) int { return max(r.Support.Needed, r.Turnout.Needed) }

// describeResult returns the text alternative of a chart.
func (v voice) describeResult(r api.Result) template.HTML {
	said := v.say("Yes: {0}. No: {1}. Abstained: {2}. Not voted: {3}.",
		r.Option("yes").Votes, r.Option("no").Votes, r.Option("abstain").Votes, r.Outstanding)
	if r.Support.Needed > 0 {
		said += " " + v.say("Yes votes needed: {0}.", r.Support.Needed)
	}
	if r.Turnout.Needed > 0 {
		said += " " + v.say("Votes needed: {0}.", r.Turnout.Needed)
	}
	return said
}

// The geometry of a tally, in pixels.
const strokeStep, strokeGroupGap, tallyHeight = 8, 6, 25

// strokeX returns the position of a stroke. Strokes come in groups of five.
func strokeX(i int) int { return i*strokeStep + i/5*strokeGroupGap }

// tally draws the votes on a proposal in a list.
func (v voice) tally(p api.Proposal) template.HTML {
	var strokes []string
	for _, g := range voterGroups(p.Result) {
		strokes = append(strokes, slices.Repeat([]string{g.class}, max(0, g.count))...)
	}
	if len(strokes) < minStrokes || len(strokes) > maxStrokes {
		return v.band(p)
	}
	var b strings.Builder
	width := strokeX(len(strokes))
	fmt.Fprintf(&b, `<svg class="tally" role="img" viewBox="0 0 %d %d" width="%d" height="%d"><title>%s</title>`,
		width, tallyHeight, width, tallyHeight, v.describeResult(p.Result))
	for i, class := range strokes {
		b.WriteString(drawStroke(class, strokeX(i)))
	}
	if n := threshold(p.Result); n > 0 && n <= len(strokes) {
		fmt.Fprintf(&b, `<path class="need" d="M%.1f -1V%d"/>`, float64(strokeX(n-1)+strokeX(n)+5)/2, tallyHeight-1)
	}
	b.WriteString("</svg>")
	return template.HTML(b.String())
}

// drawStroke draws one voter. The classes differ in shape as well as in colour.
func drawStroke(class string, x int) string {
	switch class {
	case "yes":
		return fmt.Sprintf(`<rect class="yes" x="%d" y="3" width="4" height="%d" rx="1"/>`, x+1, tallyHeight-7)
	case "wait", "abs":
		return fmt.Sprintf(`<rect class="%s" x="%.1f" y="3.7" width="3.6" height="%.1f" rx="1"/>`,
			class, float64(x)+1.7, tallyHeight-8.4)
	case "no":
		return fmt.Sprintf(`<path class="no" d="M%d %d %.1f 4"/>`, x, tallyHeight-5, float64(x)+6.5)
	}
	return fmt.Sprintf(`<circle class="sil" cx="%d" cy="%d" r="1.7"/>`, x+3, tallyHeight-6)
}

// band draws the votes on a proposal as a thin bar.
func (v voice) band(p api.Proposal) template.HTML { return v.drawResult(p.Result, "result") }

// tallyLarge draws the result bar on a proposal's own page.
func (v voice) tallyLarge(p api.Proposal) template.HTML {
	return v.drawResult(p.Result, "result large")
}

// drawResult draws a bar whose full width is the electorate.
func (v voice) drawResult(r api.Result, class string) template.HTML {
	percent := func(n int) float64 { return 100 * float64(n) / float64(max(1, r.Electorate)) }
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="%s" role="img"><title>%s</title>`, class, v.describeResult(r))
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
