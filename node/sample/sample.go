// Package sample writes the histories of the sample co-ops.
//
// A [Story] gives the same commands as the pages and the CLI, each as one of its made-up people, on days that it counts
// back from today. Every command passes the rules and is signed with that person's own device key. No node runs
// meanwhile: all people share one state machine in memory, as if they were always connected, which makes a year take a
// fraction of a second. The caller stores the resulting records in the data folders of the nodes that it wants to run.
package sample

import (
	"math/rand/v2"
	"time"

	"coop/crdt/coop"
	"coop/crdt/history"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/zone"
)

// A Story founds a co-op and plays its history.
type Story func(*Coop)

// The people in every sample. Like real names, theirs have spaces, accents and an apostrophe.
const (
	alex   = "Alex Okafor" // the founder and only teller, whom the visitor plays
	bo     = "Bo O'Brien"  // the other member of the tour
	carmen = "Carmen Núñez"
	dilek  = "Dilek Meier-Weiß"
)

// Tour has the IDs of what a story leaves for Alex and Bo to do while they are apart.
type Tour struct {
	Draft   string
	Poll    string // passes once both have voted yes, and not before
	Request string // Alex's request for a payment from Bo
}

// A Coop is a sample co-op without nodes. After the first error, its unexported methods do nothing.
type Coop struct {
	Records []*record.Record // in causal order
	Tour    Tour

	dataDir  *keys.DataDir // the founder's data folder
	language string
	state    *coop.Coop
	people   []*person // in the order of their admission
	random   *rand.Rand
	err      error

	today time.Time // the start of the story's last day
	now   time.Time
	pace  time.Duration // the time between two commands
}

// Play plays a story in a language, so that it ends before now. It writes the founder's keys and the story's photos
// into dataDir, which must be empty.
func Play(story Story, dataDir *keys.DataDir, language string, now time.Time) (*Coop, error) {
	c := &Coop{dataDir: dataDir, language: language, today: lastDay(now.Local()), random: rand.New(rand.NewPCG(1, 2))}
	c.pace = commandTime
	c.state = coop.New(c.load)
	c.state.UseZones(zone.Find)
	story(c)
	c.acknowledgeAll()
	return c, c.err
}

func (c *Coop) load(ref history.Ref) *record.Record { return c.Records[ref] }

// Secrets returns the contents of a data folder for the i-th person whom the founder admitted, counting from 1.
func (c *Coop) Secrets(i int) keys.Secrets {
	founder := c.dataDir.Secrets()
	return keys.Secrets{
		Coop: founder.Coop, Network: founder.Network, Kept: keys.Kept{Joined: true},
		Device: c.people[i].device.Seed(), Transport: newKey().Seed(),
	}
}

// text chooses the wording in the sample's language.
func (c *Coop) text(english, german, spanish string) string {
	switch c.language {
	case "de":
		return german
	case "es":
		return spanish
	}
	return english
}
