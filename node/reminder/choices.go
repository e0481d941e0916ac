// Package reminder holds what a member chooses about reminders outside the app, and hands it to the always-on node.
//
// None of it is ever a record. The always-on node keeps one set of [Choices] for each member, and each [Device] keeps a
// copy together with the changes that it has yet to hand over. See docs/protocol/reminders.md.
package reminder

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/internal/parse"
)

// The topics that a member can turn on and off.
const (
	Orders    = "orders"
	Decisions = "decisions" // votes and meetings
	Money     = "money"
	Shifts    = "shifts"
	Deals     = "deals"    // deals, and listings that concern the member
	Listings  = "listings" // every new listing
	Other     = "other"    // whatever has no topic of its own
)

// Topics lists the topics in display order.
var Topics = []string{Orders, Decisions, Money, Shifts, Deals, Listings, Other}

// Choices say what a member is reminded of, and when. They apply to all of the member's devices.
type Choices struct {
	Off      []string `json:"off"` // the unwanted topics, so that a topic of a later release starts out on
	Quiet    Hours    `json:"quiet"`
	Language string   `json:"language"` // a BCP 47 tag
}

// defaultChoices returns the choices of a member who has made none.
func defaultChoices() Choices { return Choices{Off: []string{Listings}, Quiet: Hours{21 * 60, 8 * 60}} }

// Wants reports whether a topic is on.
func (c Choices) Wants(topic string) bool { return !slices.Contains(c.Off, topic) }

// Limits on [Choices]. They leave room for the topics and languages of later releases.
const (
	maxTopics  = 32
	maxNameLen = 64
)

func (c Choices) valid() bool {
	long := func(name string) bool { return len(name) > maxNameLen }
	return len(c.Off) <= maxTopics && !slices.ContainsFunc(c.Off, long) && !long(c.Language) &&
		min(c.Quiet.From, c.Quiet.Until) >= 0 && max(c.Quiet.From, c.Quiet.Until) < minutesPerDay
}

// topicsOff returns the topics that are not among the wanted ones.
func topicsOff(wanted []string) ([]string, error) {
	for _, topic := range wanted {
		if !slices.Contains(Topics, topic) {
			return nil, reason.New("reminder/topic", topic, Topics)
		}
	}
	return slices.DeleteFunc(slices.Clone(Topics), func(t string) bool { return slices.Contains(wanted, t) }), nil
}

const minutesPerDay = 24 * 60

// Hours is a part of each day, in minutes after midnight. It may span midnight, and is empty if its ends are equal.
type Hours struct {
	From  int `json:"from"`
	Until int `json:"until"`
}

// parseHours is the inverse of [Hours.String].
func parseHours(typed string) (Hours, error) {
	if typed == "" {
		return Hours{}, nil
	}
	first, second, _ := strings.Cut(typed, "-")
	from, hasFrom := parse.Clock(first)
	until, hasUntil := parse.Clock(second)
	if !hasFrom || !hasUntil || minuteOf(from) == minuteOf(until) {
		return Hours{}, reason.New("reminder/quiet")
	}
	return Hours{minuteOf(from), minuteOf(until)}, nil
}

func minuteOf(t time.Time) int { return t.Hour()*60 + t.Minute() }

// String returns the hours as in "21:00-08:00", or "" if they are empty.
func (h Hours) String() string {
	if h.From == h.Until {
		return ""
	}
	return fmt.Sprintf("%02d:%02d-%02d:%02d", h.From/60, h.From%60, h.Until/60, h.Until%60)
}

// Contains reports whether a time, read in its own location, is within the hours.
func (h Hours) Contains(t time.Time) bool {
	return (minuteOf(t)-h.From+minutesPerDay)%minutesPerDay < (h.Until-h.From+minutesPerDay)%minutesPerDay
}

const maxEmailLen = 254

var emailPattern = regexp.MustCompile(`^[\w'+=&#-]+(\.[\w'+=&#-]+)*@[a-zA-Z0-9-]+(\.[a-zA-Z0-9-]+)+$`)

// validEmail reports whether an address is empty or looks like one that a provider hands out.
func validEmail(address string) bool {
	return address == "" || (len(address) <= maxEmailLen && emailPattern.MatchString(address))
}
