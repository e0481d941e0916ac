package main_test

import (
	"bytes"
	"mime/multipart"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
)

// formUser simulates a person with a browser that has no JavaScript. It finds links, buttons and
// fields by their visible labels.
type formUser struct {
	*webSession
	used func(label string) // called with every label that is looked up
	url  *url.URL           // address of the open page
	page *html.Node         // the open page, including what was typed into it
}

// newFormUser returns a reader on the session's first page.
func (s *webSession) newFormUser(used func(string)) *formUser {
	s.t.Helper()
	r := &formUser{webSession: s, used: used}
	r.open(s.address + "/")
	return r
}

// open loads a page and follows its redirects.
func (r *formUser) open(address string) {
	r.t.Helper()
	r.setPage(r.browser.Get(address))
}

// setPage makes a response the open page. If the response is a download, it returns the content instead.
func (r *formUser) setPage(resp *http.Response, err error) (file string) {
	r.t.Helper()
	body := r.read(resp, err)
	if !strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html") {
		return body
	}
	if r.url, r.page = resp.Request.URL, nil; err == nil {
		r.page, err = html.ParseWithOptions(strings.NewReader(body), html.ParseOptionEnableScripting(false))
	}
	if err != nil {
		r.t.Fatal(err)
	}
	if _, to, leads := strings.Cut(resp.Header.Get("Refresh"), "url="); leads {
		r.open(to)
	}
	return ""
}

// press activates a link, button or disclosure by its label. It returns the downloaded file, if any.
func (r *formUser) press(name string) (file string) {
	r.t.Helper()
	at := r.findByLabel(name, "a", "button", "summary")
	switch at.Data {
	case "summary":
		setAttribute(at.Parent, "open", "")
		return ""
	case "a":
		to, err := r.url.Parse(attribute(at, "href"))
		if err != nil {
			r.t.Fatal(err)
		}
		return r.setPage(r.browser.Get(to.String()))
	}
	return r.send(at)
}

// findByLabel returns the visible element whose label is name or, failing that, begins with name.
func (r *formUser) findByLabel(name string, kinds ...string) *html.Node {
	r.t.Helper()
	r.used(name)
	var begins *html.Node
	for n := range r.page.Descendants() {
		if !slices.Contains(kinds, n.Data) || !visible(n) {
			continue
		}
		switch says := label(n); {
		case says == name:
			return n
		case begins == nil && strings.HasPrefix(says, name):
			begins = n
		}
	}
	if begins == nil {
		r.t.Fatalf("%s has no %s labelled %q:\n%s", r.url.Path, strings.Join(kinds, " or "), name, collapsedText(r.page))
	}
	return begins
}

// label returns the accessible name of an element.
func label(n *html.Node) string {
	if own := attribute(n, "aria-label"); own != "" {
		return own
	}
	return collapsedText(n)
}

// field returns the form control with the given label.
func (r *formUser) field(name string) *html.Node {
	r.t.Helper()
	for n := range r.page.Descendants() {
		if n.Data == "input" && visible(n) && strings.HasPrefix(attribute(n, "aria-label"), name+":") {
			return n
		}
	}
	of := r.findByLabel(name, "label")
	for n := range of.Descendants() {
		if n.Data == "input" {
			return n
		}
	}
	id := attribute(of, "for")
	return r.findFirst("field "+name, func(n *html.Node) bool { return hasAttribute(n, "id") && attribute(n, "id") == id })
}

// fill fills in a field. For a select, text is an option's label. For a file input, it is the content.
func (r *formUser) fill(name, text string) {
	r.t.Helper()
	switch at := r.field(name); at.Data {
	case "textarea":
		for at.FirstChild != nil {
			at.RemoveChild(at.FirstChild)
		}
		at.AppendChild(&html.Node{Type: html.TextNode, Data: text})
	case "select":
		for n := range at.Descendants() {
			if removeAttribute(n, "selected"); n.Data == "option" && collapsedText(n) == text {
				setAttribute(n, "selected", "")
			}
		}
	default:
		setAttribute(at, "value", text)
	}
}

// choose checks a checkbox or radio button.
func (r *formUser) choose(name string) {
	r.t.Helper()
	at := r.field(name)
	for n := range r.page.Descendants() {
		if attribute(at, "type") == "radio" && attribute(n, "name") == attribute(at, "name") {
			removeAttribute(n, "checked")
		}
	}
	setAttribute(at, "checked", "")
}

// wantText checks that the page contains the texts.
func (r *formUser) wantText(texts ...string) {
	r.t.Helper()
	for _, text := range texts {
		r.used(text)
		if !strings.Contains(collapsedText(r.page), text) {
			r.t.Errorf("%s does not say %q:\n%s", r.url.Path, text, collapsedText(r.page))
		}
	}
}

// waitForText reloads the page until it contains text, and ends the test if it never does.
func (r *formUser) waitForText(text string) {
	r.t.Helper()
	r.used(text)
	for end := time.Now().Add(maxSyncWait); !strings.Contains(collapsedText(r.page), text); r.open(r.url.String()) {
		if time.Now().After(end) {
			r.t.Fatalf("timed out waiting for %q on %s:\n%s", text, r.url.Path, collapsedText(r.page))
		}
		time.Sleep(50 * time.Millisecond)
	}
}

// findFirst returns the first node that matches. If there is none, it ends the test and names what is missing.
func (r *formUser) findFirst(what string, such func(*html.Node) bool) *html.Node {
	r.t.Helper()
	for n := range r.page.Descendants() {
		if such(n) {
			return n
		}
	}
	r.t.Fatalf("%s has no %s:\n%s", r.url.Path, what, collapsedText(r.page))
	return nil
}

// byClass returns the first element with a CSS class.
func (r *formUser) byClass(class string) *html.Node {
	r.t.Helper()
	return r.findFirst(class, func(n *html.Node) bool {
		return slices.Contains(strings.Fields(attribute(n, "class")), class)
	})
}

// inItem returns a reader that sees only the first list item that contains text.
func (r *formUser) inItem(text string) *formUser {
	r.t.Helper()
	item := *r
	item.page = r.findFirst("item with "+text, func(n *html.Node) bool {
		return n.Data == "li" && strings.Contains(collapsedText(n), text)
	})
	return &item
}

// send submits a button's form as a browser would. It returns the downloaded file, if any.
func (r *formUser) send(button *html.Node) (file string) {
	r.t.Helper()
	form := r.formOf(button)
	fields, files := url.Values{}, url.Values{}
	for n := range r.page.Descendants() {
		if name := attribute(n, "name"); name != "" && r.formOf(n) == form && (n == button || n.Data != "button") {
			of := fields
			if attribute(n, "type") == "file" {
				of = files
			}
			value, given := valueOf(n)
			if given {
				of.Add(name, value)
			}
			if hasAttribute(n, "required") && of.Get(name) == "" && attribute(n, "type") != "radio" {
				r.t.Fatalf("the required field %s is empty", name)
			}
		}
	}
	to, err := r.url.Parse(attribute(form, "action"))
	if err != nil {
		r.t.Fatal(err)
	}
	switch {
	case attribute(form, "method") != "post":
		to.RawQuery = fields.Encode()
		return r.setPage(r.browser.Get(to.String()))
	case attribute(form, "enctype") == "":
		return r.setPage(r.browser.PostForm(to.String(), fields))
	}
	var b bytes.Buffer
	w := multipart.NewWriter(&b) // writing to memory cannot fail
	for name, all := range fields {
		for _, value := range all {
			_ = w.WriteField(name, value)
		}
	}
	for name := range files {
		part, _ := w.CreateFormFile(name, name)
		_, _ = part.Write([]byte(files.Get(name)))
	}
	w.Close()
	return r.setPage(r.browser.Post(to.String(), w.FormDataContentType(), &b))
}

// formOf returns the form to which a node belongs, or nil.
func (r *formUser) formOf(n *html.Node) *html.Node {
	if id := attribute(n, "form"); id != "" {
		for f := range r.page.Descendants() {
			if f.Data == "form" && attribute(f, "id") == id {
				return f
			}
		}
	}
	for ; n != nil; n = n.Parent {
		if n.Data == "form" {
			return n
		}
	}
	return nil
}

// valueOf returns the value that a control submits, and whether it submits one.
func valueOf(n *html.Node) (value string, given bool) {
	switch value = attribute(n, "value"); {
	case n.Data == "textarea":
		return text(n), true
	case n.Data == "select":
		for o := range n.Descendants() {
			if o.Data == "option" && (!given || hasAttribute(o, "selected")) {
				value, given = attribute(o, "value"), true
			}
		}
		return value, given
	case attribute(n, "type") == "radio" || attribute(n, "type") == "checkbox":
		return value, hasAttribute(n, "checked")
	case attribute(n, "type") == "file":
		return value, value != ""
	}
	return value, n.Data == "input" || n.Data == "button"
}

// visible reports whether a node is neither hidden nor inside a closed disclosure.
func visible(n *html.Node) bool {
	for in := n; in != nil; in = in.Parent {
		fold := in.Data == "details" && !hasAttribute(in, "open") && (n.Data != "summary" || n.Parent != in)
		if fold || hasAttribute(in, "hidden") {
			return false
		}
	}
	return true
}

// text returns the text content of a node.
func text(n *html.Node) string {
	var all strings.Builder
	for c := range n.Descendants() {
		if c.Type == html.TextNode {
			all.WriteString(c.Data)
		}
	}
	return all.String()
}

// collapsedText returns the text content of a node, with white space collapsed.
func collapsedText(n *html.Node) string { return strings.Join(strings.Fields(text(n)), " ") }

func attribute(n *html.Node, name string) string {
	if i := attributeIndex(n, name); i >= 0 {
		return n.Attr[i].Val
	}
	return ""
}

func hasAttribute(n *html.Node, name string) bool { return attributeIndex(n, name) >= 0 }

func attributeIndex(n *html.Node, name string) int {
	return slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}

func setAttribute(n *html.Node, name, value string) {
	removeAttribute(n, name)
	n.Attr = append(n.Attr, html.Attribute{Key: name, Val: value})
}

func removeAttribute(n *html.Node, name string) {
	n.Attr = slices.DeleteFunc(n.Attr, func(a html.Attribute) bool { return a.Key == name })
}
