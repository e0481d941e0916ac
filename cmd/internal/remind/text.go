package remind

import (
	"slices"
	"strings"
	"time"
	"unicode"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/mail"
	"coop/node/reminder"
	"coop/ui/words"
)

// Limits on text. Those of an alert keep it within a push message, even if JSON needs six bytes for each character.
const (
	maxTitleRunes  = 40
	maxAlertLines  = 3
	maxAlertRunes  = 120 // of one line
	maxDigestLines = 30  // under one heading
	maxDigestRunes = 400
)

// alert is the text of a push message or a desktop notification. The phone app's service worker reads its JSON.
type alert struct {
	Title    string `json:"title"`
	Body     string `json:"body"`
	Language string `json:"lang"`

	Path  string         `json:"path"`           // the page of the app that it opens
	Quiet reminder.Hours `json:"quiet,omitzero"` // when a phone shows it without a sound

	lifetime time.Duration
	urgent   bool
}

// A writer words messages in one language.
type writer struct{ language *words.Language }

// writerFor returns the writer for a language tag, or the English one.
func writerFor(tag string) writer { return writer{words.LanguageByTag(tag)} }

func (w writer) say(r *reason.Reason) string {
	return words.Capitalize(oneLine(words.Speaker{Language: w.language}.Text(*r), maxDigestRunes))
}

// oneLine shortens text in the middle, since a sentence often ends with its deadline. It also blanks the characters
// with which a member's text could pass for a line of its own.
func oneLine(text string, maxRunes int) string {
	runes := []rune(strings.Map(func(c rune) rune {
		if unicode.In(c, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) {
			return ' '
		}
		return c
	}, text))
	if len(runes) > maxRunes {
		return string(runes[:maxRunes/2-1]) + "…" + string(runes[len(runes)-maxRunes/2:])
	}
	return string(runes)
}

// lines words items. It leaves out an announcement whose subject also has a task or a deadline among them.
func (w writer) lines(items []reminder.Item, maxLines, maxRunes int) (lines []string) {
	open := map[record.ID]bool{}
	for _, item := range items {
		if item.Kind != reminder.Event {
			open[item.About] = item.About != record.ID{}
		}
		line := words.Capitalize(oneLine(item.Text, maxRunes))
		if !(item.General && open[item.About]) && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	if more := len(lines) - maxLines; more > 0 {
		return append(lines[:maxLines], w.say(reason.New("reminder/more", more)))
	}
	return lines
}

func (w writer) alert(coop string, items []reminder.Item) alert {
	body := strings.Join(w.lines(items, maxAlertLines, maxAlertRunes), "\n")
	return alert{Title: oneLine(coop, maxTitleRunes), Body: body, Language: w.language.Tag, Path: pathOf(items)}
}

// pathOf returns the page of the app for items: that of their subject if they have only one, and otherwise Home.
func pathOf(items []reminder.Item) string {
	about := items[0].About
	if about == (record.ID{}) || slices.ContainsFunc(items, func(i reminder.Item) bool { return i.About != about }) {
		return "/"
	}
	return "/news?about=" + about.String()
}

// digest returns the email with what is new, and with the tasks that an earlier one has already named.
func (w writer) digest(list List, fresh, waiting []reminder.Item, unsubscribe string) mail.Message {
	bullets := func(items []reminder.Item) string {
		return "- " + strings.Join(w.lines(items, maxDigestLines, maxDigestRunes), "\n- ")
	}
	parts := []string{w.say(reason.New("reminder/digest-new", list.Member, list.Coop)), bullets(fresh)}
	if len(waiting) > 0 {
		parts = append(parts, w.say(reason.New("reminder/digest-waiting")), bullets(waiting))
	}
	open := w.say(reason.New("reminder/digest-open")) + "."
	if list.App != "" {
		open += "\n" + strings.TrimSuffix(list.App, "/") + pathOf(fresh)
	}
	parts = append(parts, open, "-- \n"+w.say(reason.New("reminder/digest-stop"))+"\n"+unsubscribe+"\n")
	return mail.Message{FromName: list.Coop, Subject: w.lines(fresh, 1, maxAlertRunes)[0],
		Body: strings.Join(parts, "\n\n"), Unsubscribe: unsubscribe}
}

// confirmation returns the email that asks whether an address is the member's. It may reach a stranger, so it names
// only the co-op.
func (w writer) confirmation(coop, confirm, unsubscribe string) mail.Message {
	return mail.Message{FromName: coop, Unsubscribe: unsubscribe,
		Subject: w.say(reason.New("reminder/confirm-subject")),
		Body: w.say(reason.New("reminder/confirm-body", coop, confirmDays)) + "\n" + confirm + "\n\n" +
			w.say(reason.New("reminder/confirm-ignore")) + "\n" + unsubscribe + "\n"}
}
