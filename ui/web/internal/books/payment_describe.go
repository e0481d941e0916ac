package books

import (
	"html/template"
	"strings"

	"coop/ui/api/computerapi"
	"coop/ui/web/internal/kit"
)

// describePending says that an operation is pending, and which tellers on other computers have to confirm it.
func describePending(v kit.Translator, all computerapi.TellersResponse) template.HTML {
	var others []string
	needed := all.Needs
	for _, t := range all.Tellers {
		if t.Here {
			needed--
		} else {
			others = append(others, string(kit.Isolated(t.Member.Name)))
		}
	}
	names := template.HTML(strings.Join(others, ", "))
	switch {
	case needed <= 0 || len(others) == 0:
		return v.Say("Pending confirmation")
	case needed >= len(others):
		return v.Say("Pending until confirmed by {0}", names)
	case needed == 1:
		return v.Say("Pending until confirmed by one of: {0}", names)
	}
	return v.Say("Pending until confirmed by {0} of: {1}", needed, names)
}
