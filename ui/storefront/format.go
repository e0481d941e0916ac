package storefront

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"html/template"
	"math"
	"slices"
	"strings"
	"time"

	"coop/ui/internal/markdown"
)

const defaultColour = "#2f6b3c"

func (s *Site) funcs() template.FuncMap {
	return template.FuncMap{
		"say": s.language.Say, "url": s.url, "schema": s.schema, "prose": prose, "summary": summary, "anchor": anchor,
		"date":    func(layout string, at time.Time) string { return s.language.Time(layout, at.In(s.zone)) },
		"period":  s.language.In(s.zone).Period,
		"zone":    s.zone.String,
		"has":     func(file string) bool { return s.files[file] != nil },
		"initial": func(title string) string { return strings.ToUpper(fmt.Sprintf("%.1s", title)) },
		"orderable": func(lines []line) bool {
			return slices.ContainsFunc(lines, func(l line) bool { return !l.Bookable && !l.SoldOut() })
		},
	}
}

// prose renders Markdown. The alignment of table cells becomes a class, because the attribute is obsolete.
func prose(source string) template.HTML {
	cells := strings.NewReplacer("<td align=", "<td class=", "<th align=", "<th class=")
	return template.HTML(cells.Replace(string(markdown.Render(source))))
}

// summary returns the start of a Markdown text as one plain line.
func summary(source string) string {
	return fmt.Sprintf("%.200s", strings.Join(strings.Fields(markdown.PlainText(string(markdown.Render(source)))), " "))
}

func (s *Site) style() ([]byte, error) {
	css, err := sources.ReadFile("pages/style.css")
	colour := cmp.Or(s.content.Colour, defaultColour)
	return []byte(strings.NewReplacer("ON_BRAND", textColourOn(colour), "BRAND", colour).Replace(string(css))), err
}

// textColourOn returns black or white, whichever has more contrast by WCAG's formula. That is always above 4.5.
func textColourOn(background string) string {
	var rgb [3]byte
	decoded, _ := hex.DecodeString(strings.TrimPrefix(background, "#")) // the rules have checked it
	copy(rgb[:], decoded)
	luminance := 0.0
	for i, weight := range []float64{0.2126, 0.7152, 0.0722} {
		luminance += weight * math.Pow((float64(rgb[i])/255+0.055)/1.055, 2.4)
	}
	if luminance > 0.179 {
		return "#000"
	}
	return "#fff"
}
