package web

import (
	"fmt"
	"html/template"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// syncing is how this computer stands with others, in one of five words.
type syncing struct {
	Icon   string
	Word   template.HTML
	More   template.HTML
	To     string // the page that says more
	Urgent bool
}

// Sync says the most urgent thing first.
func (f frame) Sync() syncing {
	s, live := f.Status, f.live()
	kept := f.count("{0} not shared yet", "{0} not shared yet", s.Kept)
	switch {
	case s.Broken != nil:
		return syncing{"triangle-alert", f.say("Needs attention"), f.say("nothing can be written now"), "/computer",
			true}
	case f.trouble > 0:
		return syncing{"triangle-alert", f.say("Needs attention"),
			f.count("one new in trouble", "{0} new in trouble", f.trouble), "/trouble", true}
	case s.ShutOut != nil:
		return syncing{"triangle-alert", f.say("Needs attention"), f.say("somebody closed the door"), "/sync", true}
	case live.all == 0 && s.Alone == nil:
		return syncing{"circle-dashed", f.say("Alone"), f.say("kept here until somebody is near"), "/sync", false}
	case live.all == 0 && s.Kept > 0:
		return syncing{"circle-dashed", f.say("Alone"), f.say("since {0}, {1}", f.When(s.Alone), kept), "/sync", false}
	case live.all == 0:
		return syncing{"circle-dashed", f.say("Alone"), f.say("since {0}", f.When(s.Alone)), "/sync", false}
	case live.left > 0:
		return syncing{"refresh-cw", f.say("Syncing"), f.say("{0} left", live.left), "/sync", false}
	case s.Kept > 0:
		return syncing{"laptop", f.say("Saved here, not shared yet"), f.say("{0}", s.Kept), "/sync", false}
	case live.equal == 0 || s.Delayed != nil:
		return syncing{"refresh-cw", f.say("Syncing"), "", "/sync", false}
	}
	return syncing{"circle-check", f.say("Up to date"),
		f.count("with one computer, {1}", "with {0} computers, {1}", live.equal, f.When(live.heard)), "/sync", false}
}

// near are the computers that are connected.
type near struct {
	all, equal int
	left       uint64    // records that still come from them
	heard      time.Time // when the last of them was
}

func (f frame) live() (n near) {
	for _, p := range f.Status.Peers {
		if !p.Live {
			continue
		}
		if n.all++; p.Equal {
			n.equal++
		}
		if n.left += p.Receiving; p.Heard.After(n.heard) {
			n.heard = p.Heard
		}
	}
	return n
}

// Refused reports whether what was posted was refused with a code.
func (f frame) Refused(code string) bool { return f.Err != nil && f.Err.Code == code }

// Typed reports whether a form was posted by a button, with a value in one of its fields: it is shown
// again as it was.
func (f frame) Typed(do, field string, value any) bool {
	return f.form.Get("do") == do && do != "" && f.form.Get(field) == fmt.Sprint(value)
}

// Sentence is a reason that stands alone: words have it begin small, to go on from something.
func (f frame) Sentence(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	if text = string(unicode.ToUpper(first)) + text[size:]; !strings.HasSuffix(text, ".") {
		text += "."
	}
	return text
}

// With is the same frame with something else to say: for a part of a page.
func (f frame) With(d any) frame {
	f.D = d
	return f
}

// Waits is how many things wait for this person.
func (f frame) Waits() int {
	s := f.Status
	return len(s.ToVote) + s.More.Vote + len(s.ToConfirm) + s.More.Confirm + len(s.ToAdmit) + s.More.Admit +
		len(s.ToSettle) + s.More.Settle
}

// Today is the day, written out.
func (f frame) Today() template.HTML {
	return template.HTML(`<time datetime="` + f.now.Format(time.DateOnly) + `">` +
		f.language.Time("Monday 2 January", f.now) + `</time>`)
}

// Now is the time, written out: for what is printed.
func (f frame) Now() template.HTML {
	return template.HTML(`<time datetime="` + f.now.Format(time.RFC3339) + `">` +
		f.date("2 January 2006, 15:04", f.now) + `</time>`)
}

// Votes reports whether the person is a member, and Archive whether there is no person.
func (f frame) Votes() bool { return f.Status.Standing != "associate" && !f.Archive() }

func (f frame) Archive() bool { return f.Status.Standing == "archive" }
