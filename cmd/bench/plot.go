package main

import (
	"bytes"
	"fmt"
	"math"
	"os"
	"slices"
)

// plotted names the lines that the plot shows against the size of the co-op. W1 is shown per item.
var plotted = []string{
	grownLine("W1"), grownLine("W2 p50"), grownLine("W3"), grownLine("W4"), grownLine("W5"), grownLine("W6 p50"),
	"town: start", "town: append", "town: status after a record", "town: page of listings",
}

// plot writes an SVG with one small chart per measurement. The charts share a scale, so their slopes are comparable.
func plot(path string, all []result) error {
	const wide, high, columns = 190, 160, 5
	var svg bytes.Buffer
	fmt.Fprintf(&svg, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" font-family="sans-serif" `+
		`font-size="11" text-anchor="middle"><title>Milliseconds against records held</title>`+
		`<rect width="100%%" height="100%%" fill="#fff"/>`+"\n", columns*wide, (len(plotted)+columns-1)/columns*high)
	for i, name := range plotted {
		fmt.Fprintf(&svg, `<g transform="translate(%d %d)">`, i%columns*wide, i/columns*high)
		chart(&svg, name, slices.DeleteFunc(slices.Clone(all), func(r result) bool { return r.Work != name }))
		svg.WriteString("</g>\n")
	}
	svg.WriteString("</svg>\n")
	return os.WriteFile(path, svg.Bytes(), 0o644)
}

// chart draws one measurement on logarithmic axes.
func chart(svg *bytes.Buffer, name string, points []result) {
	unit, line := "ms", ""
	for _, p := range points {
		if p.Unit == "s" {
			p.Value *= 1000
		}
		first := points[0].Value * map[string]float64{"s": 1000, "ms": 1}[p.Unit]
		if name == grownLine("W1") {
			unit = "µs an item"
			p.Value = 1000 * p.Value / float64(p.Held)
			first = 1000 * first / float64(points[0].Held)
		}
		x := 25 + 46*math.Log10(float64(p.Held)/float64(points[0].Held))
		y := min(max(115-40*math.Log10(p.Value/first), 38), 135)
		line += fmt.Sprintf("%.0f,%.0f ", x, y)
		fmt.Fprintf(svg, `<circle cx="%.0f" cy="%.0f" r="3" fill="#176b4d"/>`+
			`<text x="%.0[1]f" y="%.0[3]f">%[4]g</text>`+
			`<text x="%.0[1]f" y="152" fill="#555">%[5]gk</text>`, x, y, y-7, round(p.Value), float64(p.Held)/1000)
	}
	fmt.Fprintf(svg, `<polyline points="%s" fill="none" stroke="#176b4d"/><path d="M10 139h170" stroke="#999"/>`+
		`<text x="95" y="16" font-weight="bold">%s</text><text x="95" y="29" fill="#555">%s</text>`, line, name, unit)
}
