package kit

import (
	"fmt"
	"html/template"
	"maps"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/text"
	"coop/ui/api"
	"coop/ui/internal/help"
	"coop/ui/internal/markdown"
	"coop/ui/words"
)

// Translator renders text in one language.
type Translator struct{ Language *words.Language }

// funcs returns the functions that templates can call. They wrap user text in <bdi>, so that right-to-left text cannot
// reorder its surroundings.
func (v Translator) funcs() template.FuncMap {
	funcs := template.FuncMap{
		"say": v.Say, "count": v.SayCount, "term": v.Term, "unit": v.unit, "language": v.pageLanguage,
		"amount": v.FormatAmount, "signedAmount": v.signedAmount, "amountText": v.AmountText, "number": v.FormatNumber,
		"input": v.FormatInput, "inputUnlessZero": v.FormatInputUnlessZero,
		"date": v.FormatDate, "day": v.FormatDay, "shortDay": v.FormatShortDay,
		"add": add, "sub": sub, "out": IsNegative, "some": IsNonzero,
		"name": v.name, "names": v.names, "plain": PlainName, "mono": Monogram,
		"quote": v.Quote, "isolated": Isolated, "brief": ShortenForCard, "prose": markdown.Render,
		"sentence": v.Sentence, "icon": Icon, "command": commandHTML, "asset": assetPath, "link": v.link,
		"helpAddress": func(reference string) string { return help.Embedded().Address(reference) },
		"titled":      v.titled, "userTitle": v.userTitle,
		"deliveryMark": v.deliveryMark, "waitingMark": v.waitingMark,
	}
	maps.Copy(funcs, partialFuncs)
	return funcs
}

// pageLanguage returns the page's language.
func (v Translator) pageLanguage() *words.Language { return v.Language }

// Say translates an English sentence and replaces {0}, {1} and so on with args. See [Translator.Markup].
func (v Translator) Say(sentence string, args ...any) template.HTML {
	sentence = v.Language.Sentence(sentence)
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
			b.WriteString(string(v.Markup(args[i])))
		}
	}
}

// SayCount is like [Translator.Say], with a singular and a plural sentence. n is {0}, and args follow it.
func (v Translator) SayCount(one, many string, n int, args ...any) template.HTML {
	if n == 1 {
		many = one
	}
	return v.Say(many, append([]any{n}, args...)...)
}

// Term translates a status, role or other keyword of the API.
func (v Translator) Term(word any) string { return v.Language.Sentence(fmt.Sprint(word)) }

// unit returns the name of a unit, for a heading or a choice.
func (v Translator) unit(code string) string { return v.Language.Units(code) }

// Markup renders an argument of a sentence: people as links, amounts and numbers in their formats, and anything else
// as escaped text.
func (v Translator) Markup(arg any) template.HTML {
	switch a := arg.(type) {
	case template.HTML:
		return a
	case api.Who:
		return v.name(a)
	case *api.Who:
		return v.name(*a)
	case api.Amount:
		return v.FormatAmount(a.Amount, a.Unit)
	case int, int64, uint64:
		return template.HTML(v.FormatNumber(a))
	case []api.Who:
		return v.names(a)
	}
	return template.HTML(template.HTMLEscapeString(fmt.Sprint(arg)))
}

// name links to a person or the treasury.
func (v Translator) name(who api.Who) template.HTML {
	if who.Name == who.ID.Short() || who.ID == (record.ID{}) { // a record can name an unknown ID, which has no page
		return Isolated(who.Name)
	}
	to := "/people/" + who.ID.String()
	if who.Name == v.Language.Sentence(member.Treasury) { // a person with this name would carry a mark
		to = "/treasury"
	}
	return template.HTML(`<a class="name" href="` + to + `">` + string(Isolated(shownName(who))) + `</a>`)
}

// PlainName renders a name without a link, for use inside another link.
func PlainName(who api.Who) template.HTML {
	return template.HTML(`<span class="name">` + string(Isolated(shownName(who))) + `</span>`)
}

// shownName writes the treasury's keyword as a name.
func shownName(who api.Who) string {
	if who.Name == member.Treasury {
		return words.Capitalize(who.Name)
	}
	return who.Name
}

// names links to several people: "Ana, Bo and Chi".
func (v Translator) names(all []api.Who) (out template.HTML) {
	for i, who := range all {
		switch {
		case i == 0:
			out = v.name(who)
		case i == len(all)-1:
			out = v.Say(v.Language.And(who.Name), out, v.name(who))
		default:
			out += ", " + v.name(who)
		}
	}
	return out
}

// Isolated escapes user text, and keeps it from changing the direction of the text around it.
func Isolated(text string) template.HTML {
	return template.HTML("<bdi>" + template.HTMLEscapeString(text) + "</bdi>")
}

// Quote puts a line of user text in quotation marks.
func (v Translator) Quote(text string) template.HTML {
	return `<bdi class="words">` + v.Say("“{0}”", v.spellTitleDays(text)) + `</bdi>`
}

// maxBriefLen is the number of characters of a text that a card shows.
const maxBriefLen = 220

// ShortenForCard returns the beginning of a text.
func ShortenForCard(s string) string { return text.Begin(s, maxBriefLen) }

func add(all ...int) (sum int) {
	for _, n := range all {
		sum += n
	}
	return sum
}

func sub(a, b int) int { return a - b }

// Link renders a link whose text is a title that a user wrote.
func Link(to, title string) template.HTML {
	return template.HTML(`<a class="words" href="` + template.HTMLEscapeString(to) + `">` +
		string(Isolated(title)) + `</a>`)
}

// link is [Link] for any title, including that of an order.
func (v Translator) link(to, title string) template.HTML { return Link(to, v.spellTitleDays(title)) }

// titled is [Isolated] for the title of an order.
func (v Translator) titled(title string) template.HTML { return Isolated(v.spellTitleDays(title)) }

// Icon renders a decorative icon. Screen readers skip it, so it must not replace a label.
func Icon(id string) template.HTML {
	return template.HTML(`<svg class="i" aria-hidden="true"><use href="` + assetPath("icons.svg") + `#` + id +
		`"/></svg>`)
}

// commandHTML marks up something to type in a terminal.
func commandHTML(text string) template.HTML {
	return template.HTML("<code>" + template.HTMLEscapeString(text) + "</code>")
}

func assetPath(file string) string {
	_, below := assets()
	return below + file
}

// monogramTints holds the CSS classes of the monogram colours, which tell apart people with the same initial.
const monogramTints = " bcde"

// Monogram renders a person's monogram: their initial on one of five colours.
func Monogram(who api.Who, size string) template.HTML {
	class := strings.Join(strings.Fields("mono "+size+" "+string(monogramTints[int(who.ID[0])%len(monogramTints)])),
		" ")
	return template.HTML(`<span class="` + class + `" aria-hidden="true">` +
		template.HTMLEscapeString(initials(who.Name)) + `</span>`)
}

// initials returns the first letters of a name's first two words.
func initials(name string) string {
	first, _ := utf8.DecodeRuneInString(name)
	_, rest, _ := strings.Cut(name, " ")
	if second, _ := utf8.DecodeRuneInString(rest); unicode.IsUpper(second) {
		return strings.ToUpper(string([]rune{first, second}))
	}
	return strings.ToUpper(string(first))
}
