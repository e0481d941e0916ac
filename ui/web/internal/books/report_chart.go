package books

import (
	"fmt"
	"html/template"
	"math"
	"strings"

	"coop/ui/api/booksapi"
	"coop/ui/web/internal/kit"
)

// chartBar is one bar of a chart, with its CSS class.
type chartBar struct {
	label  string
	amount string
	class  string
}

// Balances draws the closing balances of the balance sheet.
func (f reportCharts) Balances(r booksapi.ReportResponse) template.HTML {
	var bars []chartBar
	add := func(side booksapi.BalanceSide, class string) {
		for _, l := range side.Lines {
			bars = append(bars, chartBar{l.Name, l.Closing, class})
		}
	}
	add(r.Assets, "first")
	add(r.Liabilities, "second")
	add(r.Equity, "third")
	return drawBars(f.Translator, f.Say("Balance sheet"), bars, r.Unit)
}

// Flows draws the income and spending of all funds by category.
func (f reportCharts) Flows(r booksapi.ReportResponse) template.HTML {
	var bars []chartBar
	for _, l := range r.Income.Lines {
		bars = append(bars, chartBar{l.Name, l.Amount, "first"})
	}
	for _, l := range r.Spending.Lines {
		bars = append(bars, chartBar{l.Name, l.Amount, "second"})
	}
	return drawBars(f.Translator, f.Say("Income and spending"), bars, r.Unit)
}

// Turnover draws what people paid in each period.
func (f reportCharts) Turnover(r booksapi.ReportResponse) template.HTML {
	var bars []chartBar
	for _, c := range r.History {
		bars = append(bars, chartBar{f.Language.Say("Period {0}", fmt.Sprint(c.Period)), c.Turnover, "first"})
	}
	return drawBars(f.Translator, f.Say("Paid by members"), bars, r.Unit)
}

// drawBars draws the nonzero amounts as horizontal bars on one scale, each below its label. Negative ones extend to
// the left of the zero line. Widths are percentages, so that the text keeps its size on any screen.
func drawBars(v kit.Translator, title template.HTML, all []chartBar, unit string) template.HTML {
	const rowHeight, baseline, barTop, barHeight = 38, 13, 18, 12
	var bars []chartBar
	low, high := 0.0, 0.0
	for _, bar := range all {
		if n := kit.ToFloat(bar.amount); n != 0 {
			bars = append(bars, bar)
			low = min(low, n)
			high = max(high, n)
		}
	}
	if bars == nil {
		return ""
	}
	percent := func(n float64) float64 { return 100 * n / (high - low) }
	var b strings.Builder
	fmt.Fprintf(&b, `<svg class="bars" role="img" height="%d"><title>%s</title>`, rowHeight*len(bars), title)
	for i, bar := range bars {
		n, y := kit.ToFloat(bar.amount), rowHeight*i
		fmt.Fprintf(&b, `<text y="%d">%s · <tspan unicode-bidi="isolate">%s</tspan></text>`, y+baseline,
			template.HTMLEscapeString(v.AmountText(bar.amount, unit)), template.HTMLEscapeString(shortLabel(bar.label)))
		fmt.Fprintf(&b, `<rect class="%s" x="%.2f%%" width="%.2f%%" y="%d" height="%d"/>`,
			bar.class, percent(min(n, 0)-low), percent(math.Abs(n)), y+barTop, barHeight)
		fmt.Fprintf(&b, `<line x1="%.2f%%" x2="%.2[1]f%%" y1="%d" y2="%d"/>`,
			percent(-low), y+barTop-2, y+barTop+barHeight+2)
	}
	b.WriteString("</svg>")
	return template.HTML(b.String())
}

// shortLabel shortens a label to what fits a phone. The table beside the chart has all of it.
func shortLabel(label string) string {
	const maxRunes = 28
	if runes := []rune(label); len(runes) > maxRunes {
		return string(runes[:maxRunes-1]) + "…"
	}
	return label
}

// reportCharts has the template helpers for the charts of a report.
type reportCharts struct{ kit.Frame }
