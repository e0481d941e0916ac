package web

import (
	"fmt"
	"html/template"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"coop/crdt/member"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/internal/markdown"
	"coop/ui/words"
)

// translator renders text in one language.
type translator struct{ language *words.Language }

// funcs returns the functions that templates can call. They wrap user text in <bdi>, so that right-to-left text cannot
// reorder its surroundings.
func (v translator) funcs() template.FuncMap {
	funcs := template.FuncMap{
		"say": v.say, "count": v.count, "term": v.term, "unit": v.unit, "language": v.pageLanguage,
		"amount": v.amount, "signedAmount": v.signedAmount, "amountText": v.amountText, "number": v.number,
		"input": v.input, "inputUnlessZero": v.inputUnlessZero, "price": v.displayPrice, "priceInput": v.priceInput,
		"date": v.date, "day": v.day, "shortDay": v.shortDay,
		"add": add, "sub": sub, "out": isNegative, "some": isNonzero,
		"name": v.name, "names": v.names, "plain": plainName, "mono": monogram, "office": v.roleName,
		"quote": v.quote, "isolated": isolated, "brief": shortenForCard, "prose": markdown.Render,
		"icon": icon, "command": command, "asset": assetPath, "link": link,
		"band": v.resultBar, "largeBand": v.largeResultBar, "wide": v.balanceBar, "meter": v.budgetMeter,
		"strip": v.balanceDotPlot, "notFinal": v.describePending, "field": v.field, "ways": v.conflictingValues,
		"clause": v.clauseLabel, "worth": v.clauseValue, "rule": v.describeRule, "fileSize": v.fileSize,
	}
	maps.Copy(funcs, partialFuncs)
	return funcs
}

// pageLanguage returns the page's language.
func (v translator) pageLanguage() *words.Language { return v.language }

// say translates an English sentence and replaces {0}, {1} and so on with args. See [translator.markup].
func (v translator) say(sentence string, args ...any) template.HTML {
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

// count is like [translator.say], with a singular and a plural sentence. n is {0}, and args follow it.
func (v translator) count(one, many string, n int, args ...any) template.HTML {
	if n == 1 {
		many = one
	}
	return v.say(many, append([]any{n}, args...)...)
}

// term translates a status, role or other keyword of the API.
func (v translator) term(word any) string { return v.language.Sentence(fmt.Sprint(word)) }

// translatedUnits lists the units whose names are translated. Other units have the nouns that their co-op gave them.
var translatedUnits = []string{"hour", "euro"}

// unit returns the name of a unit, for a heading or a choice.
func (v translator) unit(code string) string { return v.language.Units(code) }

// markup renders an argument of a sentence: people as links, amounts and numbers in their formats, and anything else
// as escaped text.
func (v translator) markup(arg any) template.HTML {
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

// name links to a person or the treasury.
func (v translator) name(who api.Who) template.HTML {
	if who.Name == who.ID.Short() || who.ID == (record.ID{}) { // a record can name an unknown ID, which has no page
		return isolated(who.Name)
	}
	to := "/people/" + who.ID.String()
	if who.Name == v.language.Sentence(member.Treasury) { // a person with this name would carry a mark
		to = "/treasury"
	}
	return template.HTML(`<a class="name" href="` + to + `">` +
		string(isolated(who.Name)) + `</a>`)
}

// plainName renders a name without a link, for use inside another link.
func plainName(who api.Who) template.HTML {
	return template.HTML(`<span class="name">` + string(isolated(who.Name)) + `</span>`)
}

// names links to several people: "Ana, Bo and Chi".
func (v translator) names(all []api.Who) (out template.HTML) {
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

// quote puts a line of user text in quotation marks.
func (v translator) quote(text string) template.HTML {
	return `<bdi class="words">` + v.say("“{0}”", text) + `</bdi>`
}

// maxBriefLen is the number of characters of a text that a card shows.
const maxBriefLen = 220

// shortenForCard returns the beginning of a text.
func shortenForCard(s string) string { return text.Begin(s, maxBriefLen) }

// field formats the value of a listing's field, as the API gives it in histories and conflicts.
func (v translator) field(name, value string) string {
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

// conflictingValues returns the distinct values of a field with conflicting edits. Two devices may have written the
// same one.
func (v translator) conflictingValues(a api.Apart) (all []string) {
	for _, put := range a.Values {
		said := v.language.Say("nothing")
		if put.Value != "" {
			said = shortenForCard(v.field(a.Field, put.Value))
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

// link renders a link whose text is a title that a user wrote.
func link(to, title string) template.HTML {
	return template.HTML(`<a class="words" href="` + template.HTMLEscapeString(to) + `">` +
		string(isolated(title)) + `</a>`)
}

// icon renders a decorative icon. Screen readers skip it, so it must not replace a label.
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

// monogramTints holds the CSS classes of the monogram colours, which tell apart people with the same initial.
const monogramTints = " bcde"

// monogram renders a person's monogram: their initial on one of five colours.
func monogram(who api.Who, size string) template.HTML {
	first, _ := utf8.DecodeRuneInString(who.Name)
	class := strings.Join(strings.Fields("mono "+size+" "+string(monogramTints[int(who.ID[0])%len(monogramTints)])),
		" ")
	return template.HTML(`<span class="` + class + `" aria-hidden="true">` +
		template.HTMLEscapeString(strings.ToUpper(string(first))) + `</span>`)
}
