package web

import (
	"fmt"
	"html/template"
	"math"
	"slices"
	"strconv"
	"strings"

	"coop/ui/api"
)

// strokesLeast is how many people make a drawing; fewer are said in words. strokesMost is how many each get a
// stroke; more are a band.
const strokesLeast, strokesMost = 5, 60

// strokes returns the CSS class of each voter's stroke, in drawing order. The
// classes differ in shape as well as in colour. People who can no longer vote
// get no stroke.
func strokes(r api.Result) (all []string) {
	add := func(class string, n int) { all = append(all, slices.Repeat([]string{class}, max(0, n))...) }
	add("yes", r.Option("yes").Confirmed())
	add("wait", r.Option("yes").Pending)
	if r.Support.Needed > 0 { // the line marks yes votes, so those who could still add one come next
		add("sil", r.Outstanding)
	}
	add("abs", r.Option("abstain").Votes)
	add("no", r.Option("no").Votes)
	if r.Support.Needed == 0 { // the line marks the turnout, so all votes come first
		add("sil", r.Outstanding)
	}
	return all
}

// mark returns the number of strokes before the dashed line that shows the threshold.
func mark(r api.Result) int { return max(r.Support.Needed, r.Turnout.Needed) }

// standing is the text alternative of a chart.
func (v voice) standing(r api.Result) template.HTML {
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

// scale is how large strokes are drawn.
type scale struct {
	step, gap, high int // from one stroke to the next, so much more after five, and of the whole drawing
}

var (
	inList = scale{8, 6, 25}
	inPage = scale{10, 8, 47}
)

func (s scale) at(stroke int) int { return stroke*s.step + stroke/5*s.gap }

// tally draws how a proposal stands, among others.
func (v voice) tally(p api.Proposal) template.HTML { return inList.draw(p, v) }

// tallyLarge draws it on the proposal's own page.
func (v voice) tallyLarge(p api.Proposal) template.HTML { return inPage.draw(p, v) }

func (s scale) draw(p api.Proposal, in voice) template.HTML {
	all := strokes(p.Result)
	switch {
	case len(all) < strokesLeast:
		return ""
	case len(all) > strokesMost:
		return in.band(p)
	}
	var b strings.Builder
	wide := s.at(len(all))
	fmt.Fprintf(&b, `<svg class="tally" role="img" viewBox="0 0 %d %d" width="%d" height="%d"><title>%s</title>`,
		wide, s.high, wide, s.high, in.standing(p.Result))
	for i, kind := range all {
		b.WriteString(s.stroke(kind, s.at(i)))
	}
	if n := mark(p.Result); n > 0 && n <= len(all) {
		fmt.Fprintf(&b, `<path class="need" d="M%.1f -1V%d"/>`, float64(s.at(n-1)+s.at(n)+5)/2, s.high-1)
	}
	b.WriteString("</svg>")
	return template.HTML(b.String())
}

// stroke draws one person at a place.
func (s scale) stroke(kind string, x int) string {
	switch kind {
	case "yes":
		return fmt.Sprintf(`<rect class="yes" x="%d" y="3" width="4" height="%d" rx="1"/>`, x+1, s.high-7)
	case "wait", "abs":
		return fmt.Sprintf(`<rect class="%s" x="%.1f" y="3.7" width="3.6" height="%.1f" rx="1"/>`,
			kind, float64(x)+1.7, float64(s.high)-8.4)
	case "no":
		return fmt.Sprintf(`<path class="no" d="M%d %d %.1f 4"/>`, x, s.high-5, float64(x)+6.5)
	}
	return fmt.Sprintf(`<circle class="sil" cx="%d" cy="%d" r="1.7"/>`, x+3, s.high-6)
}

// band draws how many people stand, as parts of a whole: of what is decided, and where there are too many
// for a stroke each. Who took part is framed.
func (v voice) band(p api.Proposal) template.HTML {
	var b strings.Builder
	r := p.Result
	yes, abstain, no := r.Option("yes").Votes, r.Option("abstain").Votes, r.Option("no").Votes
	share := func(n int) float64 { return math.Round(10000*float64(n)/float64(max(1, r.Electorate))) / 100 }
	part := func(class string, from, n int) {
		fmt.Fprintf(&b, `<rect %s x="%.2f%%" width="%.2f%%" height="14"/>`, class, share(from), share(n))
	}
	hatch := "h" + p.ID.Short()
	fmt.Fprintf(&b, `<svg class="band" role="img"><title>%s</title><defs><pattern id="%s" width="6" height="6" `+
		`patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="hatch" d="M0 0V6"/></pattern></defs>`,
		v.standing(r), hatch)
	part(`class="sil"`, 0, r.Cast+r.Outstanding)
	part(`class="yes"`, 0, yes)
	part(`class="abs"`, yes, abstain)
	part(`class="no"`, yes+abstain, no)
	part(`fill="url(#`+hatch+`)"`, yes+abstain, no)
	if n := mark(r); n > 0 && p.Status == "open" {
		fmt.Fprintf(&b, `<line class="need" x1="%.2f%%" x2="%.2f%%" y1="0" y2="14"/>`, share(n), share(n))
	}
	fmt.Fprintf(&b, `<rect class="frame" x=".75" y=".75" width="%.2f%%" height="12.5"/></svg>`,
		max(0, share(r.Cast)-.3))
	return template.HTML(b.String())
}

// bar draws where an account stands: from as low as it may go, and open above, for there is no upper
// limit.
func (v voice) bar(a api.Balance) template.HTML { return v.drawBar(a, "", v.minus("-"+a.Limit)) }

// wideBar is bar with more room: it says what the lowest number is, and one at which the account stands.
func (v voice) wideBar(a api.Balance, stands string) template.HTML {
	return v.drawBar(a, stands, v.say("{0}, as low as you may go", v.minus("-"+a.Limit)))
}

// drawBar draws a bar, with a number above it where the account stands; "": none. Low is what stands below
// its lowest end.
func (v voice) drawBar(a api.Balance, stands string, low any) template.HTML {
	class, top, lowAt := "bar", 22, 70 // on a line of its own: on a phone it is as wide as the bar
	if stands == "" {
		class, top, lowAt = "bar low", 6, 39
	}
	limit, now, final := number(a.Limit), number(a.Balance), number(a.Minuted)
	high := max(limit*.6, now*1.3, final*1.3, 1)
	at := func(n float64) float64 { return math.Round(1000*(max(n, -limit)+limit)/(high+limit)) / 10 }
	part := func(class string, from, to, y, height float64) string {
		return fmt.Sprintf(`<rect class="%s" x="%.1f%%" width="%.1f%%" y="%.2f" height="%.1f"/>`,
			class, at(min(from, to)), at(max(from, to))-at(min(from, to)), y, height)
	}
	y := float64(top)
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="%s" role="img"><title>%s</title>`+
		`<rect class="track" width="100%%" y="%d" height="14"/>`, class,
		v.say("{0} {2}. You may go down to {1}.", v.minus(a.Balance), v.minus("-"+a.Limit), v.unit(a.Unit)), top)
	b.WriteString(part("room", -limit, 0, y, 14) + part("val", 0, final, y, 14))
	if now != final {
		b.WriteString(part("set", final, now, y+.75, 12.5))
	}
	fmt.Fprintf(&b, `<path class="post" d="M1.5 %d V%d"/><line class="zero" x1="%.1f%%" x2="%.1f%%" y1="%d" y2="%d"/>`,
		top-4, top+18, at(0), at(0), top-4, top+18)
	fmt.Fprintf(&b, `<text x="0" y="%d">%s</text>`, lowAt, v.markup(low))
	if at(0) > 3*numberWide {
		fmt.Fprintf(&b, `<text class="mid" x="%.1f%%" y="%d">0</text>`, at(0), top+33)
	}
	if x := at(number(stands)); stands != "" {
		fmt.Fprintf(&b, `<text class="strong %s" x="%.1f%%" y="%d">%s</text>`, anchor(x), x, top-8, v.minus(stands))
	}
	b.WriteString("</svg>")
	return template.HTML(b.String())
}

// numberWide is how much room a number needs in a drawing, in percent.
const numberWide = 8

// anchor keeps a number within a drawing that stands at a place of it, in percent.
func anchor(at float64) string {
	switch {
	case at < numberWide:
		return ""
	case at > 100-numberWide:
		return "end"
	}
	return "mid"
}

// number is an amount as far as a drawing needs it.
func number(amount string) float64 {
	n, _ := strconv.ParseFloat(amount, 64)
	return n
}
