package web

import (
	"cmp"
	"fmt"
	"html/template"
	"math"
	"slices"
	"strings"
	"time"

	"coop/ui/api"
)

// course is how an account went over some time.
type balanceChart struct {
	Unit          string
	From, Until   time.Time
	Before, Now   string
	Steps         []api.Movement // the last of each day, the oldest first
	Least, Most   api.Movement   // where it stood lowest and highest
	Pencil        bool           // the last steps are not final
	least, height float64        // of what is drawn
}

// courseOf returns how one's account went lately; nil where nothing moved it.
func newBalanceChart(v *api.View, unit string) (*balanceChart, error) {
	from := v.Now.Local().AddDate(0, -courseMonths, 0)
	s, err := api.StatementR.Answer(v, api.StatementQ{Unit: unit, From: from.Format(time.DateOnly), Daily: true})
	if err != nil || len(s.Movements) == 0 {
		return nil, err
	}
	slices.Reverse(s.Movements)
	c := &balanceChart{Unit: s.Unit, From: from, Until: v.Now, Before: s.Before, Now: s.After, Steps: s.Movements}
	byBalance := func(a, b api.Movement) int { return cmp.Compare(number(a.Balance), number(b.Balance)) }
	c.Least, c.Most = slices.MinFunc(c.Steps, byBalance), slices.MaxFunc(c.Steps, byBalance)
	c.Pencil = !c.Steps[len(c.Steps)-1].Minuted
	c.least = min(number(s.Before), number(c.Least.Balance), 0)
	c.height = max(number(s.Before), number(c.Most.Balance), 0) - c.least
	return c, nil
}

// courseHigh is how high the drawing is, in units of its own and in pixels.
const courseHigh, courseTall = 40, 98

// y is where a balance stands in the drawing, from its top.
func (c *balanceChart) y(balance string) float64 {
	return 1 + (courseHigh-2)*(1-(number(balance)-c.least)/c.height)
}

// paths are the line of what is final, that of what is not, and where the first ends.
func (c *balanceChart) paths() (ink, pencil string, ends float64) {
	x, y := 0., c.y(c.Before)
	ink = fmt.Sprintf("M0 %.2f", y)
	line := &ink
	for _, m := range c.Steps {
		at := 100 * float64(m.Time.Sub(c.From)) / float64(c.Until.Sub(c.From))
		x = min(max(x, at), 99) // clocks differ, and what is of today must be seen
		if !m.Minuted && line == &ink {
			ink += fmt.Sprintf("H%.2f", x)
			pencil, ends, line = fmt.Sprintf("M%.2f %.2f", x, y), x, &pencil
		}
		y = c.y(m.Balance)
		*line += fmt.Sprintf("H%.2fV%.2f", x, y)
	}
	*line += "H100"
	if line == &ink {
		ends = 100
	}
	return ink, pencil, ends
}

// course draws how an account went, as steps.
func (v voice) course(c *balanceChart) template.HTML {
	ink, pencil, ends := c.paths()
	zero, begins := c.y("0"), v.date("2 January", c.From)
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="spark" role="img"><title>%s</title><svg viewBox="0 0 100 %d" `+
		`preserveAspectRatio="none" width="100%%" height="%d" y="0">`,
		v.say("Your account from {0} until now: lowest {1}, highest {2}, now {3} {4}.", begins,
			v.minus(c.Least.Balance), v.minus(c.Most.Balance), v.minus(c.Now), v.unit(c.Unit)), courseHigh, courseTall)
	fmt.Fprintf(&b, `<path class="area" d="%sV%.2fH0Z"/><path class="zero" d="M0 %.2fH100"/>`+
		`<path class="path" d="%s"/>`, ink, zero, zero, ink)
	if ends < 100 {
		fmt.Fprintf(&b, `<path class="lead" d="%s"/>`, pencil)
	}
	fmt.Fprintf(&b, `</svg><circle class="dot" cx="99.3%%" cy="%.1f" r="5"/><text x="0" y="118">%s</text>`+
		`<text class="end" x="100%%" y="118">%s</text></svg>`,
		c.y(c.Now)*courseTall/courseHigh, begins, v.say("today"))
	return template.HTML(b.String())
}

const (
	stripPlaces = 50 // places beside each other in the drawing of all accounts
	stripTall   = 38 // pixels for those above one another
	dotApart    = 9.5
)

// strip draws all accounts of a unit as dots, with zero in the middle.
func (v voice) strip(all []api.Balance, me, treasury api.Who) template.HTML {
	far := 1.
	for _, b := range all {
		far = max(far, math.Abs(number(b.Balance)))
	}
	place := func(balance string) int { return int((1 + number(balance)/far) / 2 * stripPlaces) }
	at := func(place int) float64 { return 2 + 96*float64(place)/stripPlaces }
	counts, tallest := map[int]int{}, 1
	for _, b := range all {
		counts[place(b.Balance)]++
		tallest = max(tallest, counts[place(b.Balance)])
	}
	apart := min(dotApart, stripTall/float64(max(tallest-1, 1)))
	var b strings.Builder
	zero := at(place("0"))
	fmt.Fprintf(&b, `<svg class="strip" role="img"><title>%s</title>`+
		`<line class="axis" x1="0" x2="100%%" y1="53" y2="53"/>`+
		`<line class="zero" x1="%.1f%%" x2="%.1f%%" y1="4" y2="58"/>`,
		v.count("One account.", "{0} accounts, from the lowest to the highest.", len(all)), zero, zero)
	above := map[int]int{}
	for _, one := range all {
		class, p := "", place(one.Balance)
		switch one.Who.ID {
		case me.ID:
			class = "you"
		case treasury.ID:
			class = "co"
		}
		fmt.Fprintf(&b, `<circle class="%s" cx="%.1f%%" cy="%.1f" r="4"/>`, class, at(p), 46-apart*float64(above[p]))
		above[p]++
	}
	fmt.Fprintf(&b, `<text x="%.1f%%" y="74">0</text></svg>`, zero)
	return template.HTML(b.String())
}

// meter draws how much of a budget line was paid.
func (v voice) meter(line api.Budget) template.HTML {
	paid := int(100 * number(line.Paid) / max(number(line.Total), 1e-9))
	return template.HTML(fmt.Sprintf(`<svg class="meter" role="img"><title>%s</title>`+
		`<rect class="track" x=".5" y=".5" width="99%%" height="7"/><rect class="val" width="%d%%" height="8"/></svg>`,
		v.say("{0} of 100 paid", paid), paid))
}
