package books

import (
	"fmt"
	"html/template"
	"math"
	"strings"

	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// balanceBar draws an account's balance, with one amount marked above it. The scale starts at the credit limit and has
// no fixed upper end.
func balanceBar(v kit.Translator, a booksapi.Balance, marked string) template.HTML {
	const top, labelY = 22, 70 // the label has its own line, because on a phone it is as wide as the bar
	limit := kit.ToFloat(a.Limit)
	now := kit.ToFloat(a.Balance)
	confirmed := kit.ToFloat(a.Committed)
	high := max(limit*.6, now*1.3, confirmed*1.3, 1)
	at := func(n float64) float64 { return math.Round(1000*(max(n, -limit)+limit)/(high+limit)) / 10 }
	part := func(class string, from, to, y, height float64) string {
		return fmt.Sprintf(`<rect class="%s" x="%.1f%%" width="%.1f%%" y="%.2f" height="%.1f"/>`,
			class, at(min(from, to)), at(max(from, to))-at(min(from, to)), y, height)
	}
	y, limitText := float64(top), v.AmountText(a.Limit, a.Unit)
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="bar" role="img"><title>%s</title>`+
		`<rect class="track" width="100%%" y="%d" height="14"/>`,
		v.Say("Balance {0}, credit limit {1}", v.AmountText(a.Balance, a.Unit), limitText), top)
	b.WriteString(part("room", -limit, 0, y, 14) + part("val", 0, confirmed, y, 14))
	if now != confirmed {
		b.WriteString(part("set", confirmed, now, y+.75, 12.5))
	}
	fmt.Fprintf(&b, `<path class="post" d="M1.5 %d V%d"/><line class="zero" x1="%.1f%%" x2="%.1f%%" y1="%d" y2="%d"/>`,
		top-4, top+18, at(0), at(0), top-4, top+18)
	fmt.Fprintf(&b, `<text x="0" y="%d">%s</text>`, labelY, v.Say("Credit limit {0}", limitText))
	if at(0) > labelWidth {
		fmt.Fprintf(&b, `<text class="mid" x="%.1f%%" y="%d">0</text>`, at(0), top+33)
	}
	x := at(kit.ToFloat(marked))
	fmt.Fprintf(&b, `<text class="strong %s" x="%.1f%%" y="%d">%s</text>`, labelAnchor(x), x, top-8,
		v.Markup(v.AmountText(marked, a.Unit)))
	b.WriteString("</svg>")
	return template.HTML(b.String())
}

// labelWidth is the room that a centred amount needs on each side, in percent of the bar.
const labelWidth = 14

// labelAnchor returns the CSS class that keeps a label at x percent inside the drawing.
func labelAnchor(x float64) string {
	switch {
	case x < labelWidth:
		return ""
	case x > 100-labelWidth:
		return "end"
	}
	return "mid"
}
