package web

import (
	"fmt"
	"html/template"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/member"
	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/words"
)

// voice is how pages speak in a language.
type voice struct{ language *words.Language }

// funcs are what templates can say. Whatever people wrote comes out in <bdi>, so that letters which
// run from right to left turn nothing beside them.
func (v voice) funcs() template.FuncMap {
	return template.FuncMap{
		"say": v.say, "count": v.count, "term": v.term, "unit": v.unit, "behind": v.behind,
		"amount": v.amount, "minus": v.minus, "quote": v.quote,
		"names": v.names, "largeBand": v.largeBand, "band": v.band,
		"wide": v.wideBar, "meter": v.meter, "strip": v.strip, "signed": v.signed,
		"notFinal": v.notFinal, "clause": v.clause, "worth": v.worth, "rule": v.rule, "office": v.office,
		"language": v.speaks, "date": v.date, "price": v.displayPrice, "field": v.field, "ways": v.ways,
		"signedAmount": v.signedAmount, "amountText": v.amountText, "number": v.number, "input": v.input,
		"priceInput": v.price, "day": v.day, "shortDay": v.shortDay,
		"out": out, "some": some,
		"icon": icon, "command": command, "asset": assetPath, "mono": mono, "link": link, "prose": prose,
		"name": v.name, "plain": plain, "isolated": isolated, "brief": brief, "add": add, "sub": sub,
	}
}

// speaks is the language of a page.
func (v voice) speaks() *words.Language { return v.language }

// say fills a sentence: {0} is the first argument. A sentence in a template is in English, and is what a
// translation goes by.
func (v voice) say(sentence string, args ...any) template.HTML {
	sentence = v.language.Sentence(sentence)
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(sentence, "{")
		b.WriteString(template.HTMLEscapeString(before))
		if !found {
			return template.HTML(b.String())
		}
		var place string
		place, sentence, _ = strings.Cut(rest, "}")
		if i, err := strconv.Atoi(place); err == nil && i < len(args) {
			b.WriteString(string(v.markup(args[i])))
		}
	}
}

// count says a sentence about one thing, or about n: {0}.
func (v voice) count(one, many string, n int, args ...any) template.HTML {
	if n == 1 {
		many = one
	}
	return v.say(many, append([]any{n}, args...)...)
}

// term is one of the words that answers have for how a thing is, and for what a person is.
func (v voice) term(word any) string { return v.language.Sentence(fmt.Sprint(word)) }

// units are those that languages have words for. Others have nouns that people gave them.
var units = []string{"hour", "euro"}

// unit is what a unit is called that stands above numbers.
func (v voice) unit(code string) string { return v.language.Units(code) }

// behind is what a unit is called behind a number.
func (v voice) behind(n, code string) string { return v.language.Unit(n, code) }

// markup is an argument of a sentence as it stands in a page.
func (v voice) markup(arg any) template.HTML {
	switch a := arg.(type) {
	case template.HTML:
		return a
	case api.Who:
		return v.name(a)
	case *api.Who:
		return v.name(*a)
	case api.Amount:
		return v.amount(a.Amount, a.Unit)
	case int, int64, uint64:
		return template.HTML(v.number(a))
	case []api.Who:
		return v.names(a)
	}
	return template.HTML(template.HTMLEscapeString(fmt.Sprint(arg)))
}

// name leads to somebody, or to the treasury.
func (v voice) name(who api.Who) template.HTML {
	if who.Name == who.ID.Short() { // a record can name an id that is nobody's, and has no page
		return isolated(who.Name)
	}
	to := "/people/" + who.ID.String()
	if who.Name == v.language.Sentence(member.Treasury) { // people who are called so, or nearly, are marked
		to = "/treasury"
	}
	return template.HTML(`<a class="name" href="` + to + `">` +
		string(isolated(who.Name)) + `</a>`)
}

// plain is somebody's name where a link would stand in another.
func plain(who api.Who) template.HTML {
	return template.HTML(`<span class="name">` + string(isolated(who.Name)) + `</span>`)
}

// names are several people: "Ana, Bo and Chi".
func (v voice) names(all []api.Who) (out template.HTML) {
	for i, who := range all {
		switch {
		case i == 0:
			out = v.name(who)
		case i == len(all)-1:
			out = v.say(v.language.And(who.Name), out, v.name(who))
		default:
			out += ", " + v.name(who)
		}
	}
	return out
}

func isolated(text string) template.HTML {
	return template.HTML("<bdi>" + template.HTMLEscapeString(text) + "</bdi>")
}

// quote is what somebody wrote on one line.
func (v voice) quote(text string) template.HTML {
	return `<bdi class="words">` + v.say("“{0}”", text) + `</bdi>`
}

// briefMost is how many letters of a text stand on a card.
const briefMost = 220

// brief is how a text begins.
func brief(s string) string { return text.Begin(s, briefMost) }

// field is what stands in a field of an offer or a need, as answers about its history have it.
func (v voice) field(name, value string) string {
	switch name {
	case "kind", "status":
		return v.term(value)
	case "price":
		return v.displayPrice(value)
	case "photos":
		return v.language.Say("a photo")
	case "expires":
		if day, err := time.Parse(time.RFC3339, value); err == nil {
			return v.day(day)
		}
		return v.language.Say("never")
	}
	return value
}

// ways are what a field was changed to, each once, as a list shows it: two computers may have said the same.
func (v voice) ways(a api.Apart) (all []string) {
	for _, put := range a.Values {
		said := v.language.Say("nothing")
		if put.Value != "" {
			said = brief(v.field(a.Field, put.Value))
		}
		if !slices.Contains(all, said) {
			all = append(all, said)
		}
	}
	return all
}

func add(all ...int) (sum int) {
	for _, n := range all {
		sum += n
	}
	return sum
}

func sub(a, b int) int { return a - b }

// link leads to a thing that people gave a title.
func link(to, title string) template.HTML {
	return template.HTML(`<a class="words" href="` + template.HTMLEscapeString(to) + `">` +
		string(isolated(title)) + `</a>`)
}

// signed is what came in or went out of an account.
func (v voice) signed(change string) template.HTML {
	if !out(change) && some(change) {
		change = "+" + change
	}
	return template.HTML(template.HTMLEscapeString(v.minus(change)))
}

// minus is a number without its unit.
func (v voice) minus(n string) string { return v.number(n) }

// icon is a drawing that says what words beside it say too.
func icon(id string) template.HTML {
	return template.HTML(`<svg class="i" aria-hidden="true"><use href="` + assetPath("icons.svg") + `#` + id +
		`"/></svg>`)
}

// command marks up something to type in a terminal.
func command(text string) template.HTML {
	return template.HTML("<code>" + template.HTMLEscapeString(text) + "</code>")
}

func assetPath(file string) string {
	_, below := assets()
	return below + file
}

// tints tells people apart whose names begin alike.
const tints = " bcde"

// mono is a person's sign: the first letter of the name on one of five colours. There are no faces.
func mono(who api.Who, size string) template.HTML {
	first, _ := utf8.DecodeRuneInString(who.Name)
	class := strings.Join(strings.Fields("mono "+size+" "+string(tints[int(who.ID[0])%len(tints)])), " ")
	return template.HTML(`<span class="` + class + `" aria-hidden="true">` +
		template.HTMLEscapeString(strings.ToUpper(string(first))) + `</span>`)
}
