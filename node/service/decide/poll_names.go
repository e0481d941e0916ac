package decide

import (
	"cmp"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
	"coop/crdt/rules/proposal"
	"coop/crdt/rules/tally"
	"coop/node/view"
	"coop/node/zone"
)

// AnswerName returns the label of a fixed answer, such as "stand-aside". See [tally.Type.Answers].
func AnswerName(answer tally.Answer) *reason.Reason { return answerNames[answer.Name] }

var answerNames = map[string]*reason.Reason{
	"yes": reason.New("answer/yes"), "no": reason.New("answer/no"), "abstain": reason.New("answer/abstain"),
	"object": reason.New("answer/object"), "consent": reason.New("answer/consent"),
	"stand-aside": reason.New("answer/stand-aside"), "block": reason.New("answer/block"),
	"agree": reason.New("answer/agree"), "disagree": reason.New("answer/disagree"), "veto": reason.New("answer/veto"),
	"oppose": reason.New("answer/oppose"), "dislike": reason.New("answer/dislike"),
	"accept": reason.New("answer/accept"), "lean-yes": reason.New("answer/lean-yes"),
	"support": reason.New("answer/support"), "endorse": reason.New("answer/endorse"),
	"if-need-be": reason.New("answer/if-need-be"),
}

// ChoiceNames returns the name of each option of a poll: its person, its time and its text, as far as it has them.
// The function when formats a time, given in Unix milliseconds.
func ChoiceNames(labels *view.Labels, choices []proposal.Choice, when func(from, until int64) string) (names []string) {
	for _, c := range choices {
		var parts []string
		if c.Person != (record.ID{}) {
			parts = append(parts, labels.Name(c.Person))
		}
		if c.From != 0 {
			parts = append(parts, when(c.From, c.Until))
		}
		if c.Text != "" {
			parts = append(parts, c.Text)
		}
		names = append(names, strings.Join(parts, " "))
	}
	return names
}

// FormatSlot writes a time slot as people type it, in the local time zone.
func FormatSlot(from, until int64) string {
	return FormatSlotWith(from, until, func(t time.Time) string { return t.Format(time.DateOnly) })
}

// FormatSlotWith is like [FormatSlot] with another format for days. Before [proposal.WholeDay], a day was stored
// as a slot that begins at its author's midnight and has no end.
func FormatSlotWith(from, until int64, day func(time.Time) string) string {
	if whole, ok := (proposal.Choice{From: from, Until: until}).Day(); ok {
		return day(view.LocalDay(whole))
	}
	const clock = "15:04"
	begins, ends := time.UnixMilli(from), time.UnixMilli(until)
	start := day(begins) + " " + begins.Format(clock)
	switch {
	case until == 0 && begins.Format(clock) == "00:00":
		return day(begins)
	case until == 0:
		return start
	case begins.Format(time.DateOnly) == ends.Format(time.DateOnly):
		return start + "-" + ends.Format(clock)
	}
	return start + " .. " + day(ends) + " " + ends.Format(clock)
}

// ZonesDiffer reports whether the user's clock differs from that of a poll's author or from the co-op's.
func ZonesDiffer(v *view.View, poll proposal.Poll) bool {
	if len(poll.Choices) == 0 {
		return false
	}
	first := time.UnixMilli(poll.Choices[0].From)
	_, local := first.Zone()
	_, common := first.In(cmp.Or(zone.Find(v.State.People.Bylaws.Text(member.TimeZone)), time.Local)).Zone()
	return local != common || int64(local) != poll.Procedure.Offset
}
