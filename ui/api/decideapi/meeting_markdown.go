package decideapi

import (
	"slices"

	"coop/ui/api/internal/mdfile"
)

// markdown returns the minutes as a Markdown document.
func (m MeetingMinutes) markdown() string {
	var w mdfile.Writer
	w.Heading(1, m.Heading)
	w.Paragraph(m.Notice + ".")
	for _, p := range slices.Concat(m.Parts, m.Addenda) {
		if p.Heading != "" {
			w.Heading(2, p.Heading)
		}
		if p.Text != "" {
			w.Quote(p.Text)
		}
		var facts [][2]string
		for _, f := range p.Facts {
			facts = append(facts, [2]string{f.Label, f.Value})
		}
		w.Facts(facts)
		for _, t := range p.Tables {
			w.Table(t.Head, t.Rows)
		}
	}
	return w.String()
}
