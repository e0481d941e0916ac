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

// A rejected form is shown again below a summary of its errors, which takes the focus. Each error links to its field,
// and the field refers back to it. This file adds those links to the rendered page, so templates need not.

// fieldsOf maps an error code, or its part before the slash, to the fields that can cause it. The first one that the
// form has is marked. Other errors belong to no field.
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
	"booking": {"from"}, "deal/count": {"count"}, "deal/day": {"day"}, "deal/moment": {"from"},
	"deal/no-price": {"amount"}, "deal/period": {"until"}, "deal/period-over": {"from"},
	"deal/settle-too-much": {"amount"}, "review/long": {"text"}, "saved-search": {"words"}, "stock/short": {"count"},
	"poll/option": {"options", "day"}, "poll/same-options": {"options", "day"}, "poll/seats": {"seats"},
	"tally/option-count": {"options", "day", "candidate"}, "tally/seats": {"seats"}, "tally/top": {"top"},
	"election/no-role": {"role"}, "election/end-of-term": {"until"}, "amend/no-change": {"text"},
	"ballot": {"option", "mark-1", "place-1"}, "choice": {"mark-1", "place-1"}, "vote/needs-reason": {"reason"},
	"vote/option": {"option"}, "vote/reason-length": {"reason"}, "words": {"words", "kept"},
}

// naming lists the error codes whose first argument is the name of the field.
var naming = []string{"field/wrong", "request/number", "effect/unsaid", "effect/one-value", "effect/choice-gone"}

// Mistakes returns the individual errors of a rejected form.
func (f frame) Mistakes() (all []api.Said) {
	if f.Err == nil {
		return nil
	}
	if f.Err.Code == "fields/wrong" && len(f.Err.Args) == 1 {
		_ = reread(f.Err.Args[0], &all) // on failure, the combined error is shown
	}
	if len(all) == 0 {
		all = []api.Said{f.Err.Said}
	}
	return all
}

// reread converts an argument of a message, which may have been decoded from JSON, to the type of into.
func reread(arg, into any) error {
	b, err := json.Marshal(arg)
	if err != nil {
		return err
	}
	return json.Unmarshal(b, into)
}

// wrongIn returns the fields that can have caused an error, most likely first.
func wrongIn(why api.Said) (fields []string) {
	if slices.Contains(naming, why.Code) && len(why.Args) > 0 { // a peer may send such a code without arguments
		name, _ := why.Args[0].(string)
		fields = append(fields, name, strings.TrimSuffix(name, "s")) // "photos" come from the field "photo"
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

// marked returns a rendered page with links between its errors and their fields.
func (f frame) marked(page []byte) ([]byte, error) {
	root, err := html.Parse(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	fields := postedFields(root, f.form)
	for i, why := range f.Mistakes() {
		id := "wrong-" + strconv.Itoa(i)
		for _, name := range wrongIn(why) {
			if field := fields[name]; field != nil {
				linkMistake(root, id, field)
				break
			}
		}
	}
	var out bytes.Buffer
	err = html.Render(&out, root)
	return out.Bytes(), err
}

// linkMistake links an error and its field to each other, and opens any <details> that hides the field.
func linkMistake(root *html.Node, mistake string, field *html.Node) {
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

// postedFields returns the visible fields of the form that was posted, by name. That is the form on the page whose
// buttons and hidden fields match most of the posted values.
func postedFields(root *html.Node, posted url.Values) (fields map[string]*html.Node) {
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

// of returns the value of an attribute, or "" if it is absent.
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
