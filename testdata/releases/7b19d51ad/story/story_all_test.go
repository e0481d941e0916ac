package compat

import (
	"os"
	"strings"
)

// A chapter is the story of one co-op, which has the latest rules. Chapters spell commands and flags as the help does.
type chapter struct {
	name   string
	folder string   // in a fixture
	homes  []string // the data folders that a fixture keeps
	tell   func(*story)
}

var chapters = []chapter{
	{"members", "", []string{"ana", "bo", "cleo", "dee3", "shop"}, tellMembers},
	{"trade", "trade/", []string{"eva", "max"}, tellTrade},
	{"officers", "officers/", []string{"eva"}, tellOfficers},
	{"disputes", "disputes/", []string{"eva"}, tellDisputes},
	{"work", "work/", []string{"eva"}, tellWork},
	{"network", "network/", []string{"valley", "ring"}, tellNetwork},
	{"tax", "tax/", []string{"eva"}, tellTaxReturns},
	{"budgets", "budgets/", []string{"eva"}, tellBudgets},
	{"standing", "standing/", []string{"eva"}, tellStanding},
}

// A story is a chapter that is being played.
type story struct {
	*lab
	queries []query // what a fixture records afterwards
	photo   string  // the listing that has one
}

// A query is a command that changes nothing. It names the chapter's folder "files/" as "@".
type query struct{ home, command string }

// args returns the query's arguments, for a chapter that is in the given folder.
func (q query) args(folder string) []string {
	return strings.Fields(strings.ReplaceAll(q.command, "@", folder+"files/"))
}

// play tells a chapter in a lab, and stops its nodes.
func (c chapter) play(l *lab) *story {
	s := &story{lab: l}
	check(l.t, os.Mkdir(l.path("files"), 0o700))
	c.tell(s)
	l.downAll()
	return s
}

func (s *story) ask(home string, commands ...string) {
	for _, command := range commands {
		s.queries = append(s.queries, query{home, command})
	}
}

// restartLater starts stopped nodes with a clock that is slow by lag. The first is the sole teller, who would wait a
// week for absent voters unless she closes the votes herself.
func (s *story) restartLater(lag days, homes ...string) {
	s.lag = lag.duration()
	for _, home := range homes {
		s.up(home)
		s.do(home, "clock", "ok")
	}
	s.closeOverdue(homes[0])
}
