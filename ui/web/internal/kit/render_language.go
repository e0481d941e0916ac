package kit

import (
	"html/template"
	"strings"

	"coop/ui/api"
)

// RenderIn executes one template of a page in the language with a tag, or else in the user's. It is for a document that
// someone else will read, such as an invoice. The template gets a frame with the data, and without a status.
func (r *Request) RenderIn(pr *api.Presenter, tag, file, name string, data any) (template.HTML, error) {
	f := Frame{Translator: r.Translator, Time: r.Now, D: data}
	for _, l := range r.Server.deviceLanguages() {
		if l.Tag == tag {
			f.Translator = r.Server.withNouns(Translator{l}, pr.Nouns)
		}
	}
	var out strings.Builder
	err := r.Server.Site.Template(f.Translator, file).ExecuteTemplate(&out, name, f)
	return template.HTML(out.String()), err
}
