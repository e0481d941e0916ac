package web

import (
	"bytes"
	"encoding/json"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"coop/ui/api"
)

// A form that was refused is shown again with what is wrong on top of the page, which takes the focus. Each mistake
// leads from there to its field, which says so too. All pages are marked here, so no template has to know.

// fieldsOf has the fields in which a mistake can be, by its code or what that begins with. Of several the first counts
// that the form has; what is not here is in no field.
var fieldsOf = map[string][]string{
	"about": {"for"}, "account": {"amount"}, "address": {"peer"}, "amount": {"amount", "max", "value"},
	"backup": {"backup"}, "budget": {"line"}, "bundle": {"bundle"}, "card": {"card"}, "clause": {"value"},
	"code": {"code"}, "comment": {"text", "new"}, "coop/name": {"name"}, "date": {"expires"},
	"device/name": {"as"}, "effect/budget-purpose": {"for"}, "effect/days": {"apart"}, "effect/parts": {"parts"},
	"hide": {"why"}, "invite/uses": {"uses"},
	"join/no-name": {"as"}, "leave/name": {"coop"}, "ledger/short": {"amount"}, "listing/ended": {"expires"},
	"member/name": {"as", "name"}, "member/none": {"to", "who", "with"},
	"member/several": {"to", "who", "with"}, "note": {"note"}, "nouns": {"value", "several", "own"},
	"payment/offline-limit": {"amount"}, "payment/to-oneself": {"to"}, "photo": {"photo"},
	"phrase": {"words", "kept", "word"}, "picture": {"picture"}, "price": {"price"},
	"proposal/days": {"days"}, "proposal/patience": {"days"}, "proposal/title": {"title"},
	"proposal/title-length": {"title"}, "remove/name": {"coop"}, "rename": {"name"},
	"request/day": {"expires", "from"}, "reversal/too-much": {"amount"}, "unit": {"own", "unit"},
	"vote/option": {"option"}, "vote/reason-length": {"reason"}, "words": {"words", "kept"},
}

// naming are the codes whose first argument is the name of the field.
var naming = []string{"field/wrong", "request/number", "effect/unsaid", "effect/one-value", "effect/choice-gone"}

// Mistakes are what is wrong in a form that was refused, each by itself.
func (f frame) Mistakes() (all []api.Said) {
	if f.Err == nil {
		return nil
	}
	if f.Err.Code == "fields/wrong" && len(f.Err.Args) == 1 {
		_ = reread(f.Err.Args[0], &all) // which is such a list
	}
	if len(all) == 0 {
		all = []api.Said{f.Err.Said}
	}
	return all
}

// reread reads an argument of a reason: an answer may have come as JSON.
func reread(arg, into any) error {
	b, err := json.Marshal(arg)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, into)
}

// wrongIn are the fields in which a mistake can be, the likeliest first.
func wrongIn(why api.Said) (fields []string) {
	if slices.Contains(naming, why.Code) && len(why.Args) > 0 { // a peer may say such a code without
		name, _ := why.Args[0].(string)
		fields = append(fields, name, strings.TrimSuffix(name, "s")) // several photos come from one field
	}
	family, _, _ := strings.Cut(why.Code, "/")
	fields = append(append(fields, fieldsOf[why.Code]...), fieldsOf[family]...)
	for _, arg := range why.Args {
		var inner api.Said
		if reread(arg, &inner) == nil && inner.Code != "" {
			fields = append(fields, wrongIn(inner)...)
		}
	}
	return fields
}

// marked is a page with its mistakes and their fields leading to each other.
func (f frame) marked(page []byte) ([]byte, error) {
	root, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	fields := sent(root, f.form)
	for i, why := range f.Mistakes() {
		id := "wrong-" + strconv.Itoa(i)
		for _, name := range wrongIn(why) {
			if field := fields[name]; field != nil {
				lead(root, id, field)
				break
			}
		}
	}
	var out bytes.Buffer
	err = html.Render(&out, root)
	return out.Bytes(), err
}

// lead has a mistake lead to its field, and the field name the mistake. What hides the field is opened.
func lead(root *html.Node, mistake string, field *html.Node) {
	if of(field, "id") == "" {
		put(field, "id", "at-"+mistake)
	}
	put(field, "aria-invalid", "true")
	put(field, "aria-describedby", strings.TrimSpace(mistake+" "+of(field, "aria-describedby")))
	for n := range root.Descendants() {
		if of(n, "id") == mistake {
			put(n, "href", "#"+of(field, "id"))
		}
	}
	for n := range field.Ancestors() {
		if n.Data == "details" {
			put(n, "open", "")
		}
	}
}

// sent are the fields of the form that was posted, by name: of all forms on the page, that which says most of what was
// sent without being asked, such as by its button.
func sent(root *html.Node, posted url.Values) (fields map[string]*html.Node) {
	best := -1
	for form := range root.Descendants() {
		if form.Data != "form" || of(form, "method") != "post" {
			continue
		}
		same, own := 0, map[string]*html.Node{}
		for n := range root.Descendants() {
			name := of(n, "name")
			apart := of(n, "form") != "" && of(n, "form") == of(form, "id")
			within := apart || slices.Contains(slices.Collect(n.Ancestors()), form)
			switch {
			case name == "" || !within:
			case n.Data == "button" || of(n, "type") == "hidden":
				if slices.Contains(posted[name], of(n, "value")) {
					same++
				}
			case own[name] == nil:
				own[name] = n
			}
		}
		if same > best {
			best, fields = same, own
		}
	}
	return fields
}

// of is an attribute; "": it has none.
func of(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func put(n *html.Node, name, value string) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
	n.Attr = append(n.Attr, html.Attribute{Key: name, Val: value})
}
