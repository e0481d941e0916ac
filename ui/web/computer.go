package web

import (
	"context"

	"coop/node/start"
	"coop/ui/web/internal/computer"
)

// Computer gives the pages access to the machine that they run on: its other data folders and its startup settings.
type Computer interface {
	// Homes returns the data folders of the operating system's user.
	Homes() []Home
	// Open returns an address that signs a browser in to the pages of a data folder, starting its node if necessary.
	// If home is "", it opens an empty folder in which to create or join a co-op.
	Open(ctx context.Context, home, passphrase string) (address string, err error)
	// Folder returns the data folder that this server shows.
	Folder() string
	// Habits returns the startup settings.
	Habits() Habits
	// Take saves the startup settings.
	Take(context.Context, Habits) error
}

// Home describes a data folder, which holds one person's account in one co-op.
type Home struct {
	Dir    string // identifies the folder to [Computer.Open]
	Name   string // the folder's name, shown if Person is empty
	Person string // the account's owner; empty if only an older version has opened the folder
	Coop   string // the co-op's name
	Anew   bool   // whether the co-op is the successor of another
	Here   bool   // whether this server shows the folder
	Why    error  // why the folder could not be opened, or nil

	Upgrade *Upgrade // set if the folder must be upgraded before it can be opened
}

// Habits are the startup settings of a [Computer].
type Habits struct {
	Menu  bool // whether Coop is in the applications menu and opens invitation links
	Login bool // whether the node starts when the user logs in
	May   bool // whether starting at login is supported

	NoMenu bool // whether adding Coop to the applications menu is unsupported
}

// Sampler is a [Computer] that can run a sample co-op for a visitor to explore.
type Sampler interface {
	// OpenSample returns an address that lets a browser into the sample co-op. If
	// there is none yet, it creates one with its text in the given language.
	OpenSample(ctx context.Context, language string) (address string, err error)
}

// TemplateSampler is a [Sampler] that has several kinds of sample.
type TemplateSampler interface {
	// OpenSampleOf is like [Sampler.OpenSample] for the kind of co-op that a founding
	// template describes. It replaces a sample of another kind. "" accepts any kind.
	OpenSampleOf(ctx context.Context, template, language string) (address string, err error)
}

// Sample is the [Computer] of the sample co-op's own pages.
type Sample interface {
	// RemoveSample deletes the sample co-op. It returns an address that lets a
	// browser back into the pages from which the sample was opened.
	RemoveSample(context.Context) (address string, err error)
}

// tourStarter is a [Sampler] whose samples have a [computer.Tour].
type tourStarter interface {
	// StartTour is like [Sampler.OpenSample], and also takes Bo offline.
	StartTour(ctx context.Context, language string) (address string, err error)
}

// Upgrader is a [Computer] that can upgrade the data folders of an earlier format.
type Upgrader interface {
	// Upgrade upgrades the folder home, starts its node, and returns an address
	// that lets a browser in.
	Upgrade(ctx context.Context, home string, in start.UpgradeAs) (address string, err error)
}

// Upgrade says what upgrading a [Home] takes.
type Upgrade struct {
	First      string // the member who upgrades first
	Computer   string // the computer on which they do so
	Here       bool   // whether that is this folder; if not, it needs an invitation code
	NeedsWords bool   // whether the folder lacks the recovery phrase
}

// On sets the server's [Computer]. It must be called before [Server.Handler] serves a request.
func (s *Server) On(c Computer) {
	s.pages.Host = nil
	if c != nil {
		s.pages.Host = hostOf(c)
	}
	_, s.pages.Sample = c.(Sample)
	s.pages.TourOrigin = ""
	if c, ok := c.(computer.Tour); ok {
		s.pages.TourOrigin = c.Origins()[0]
	}
}

// hostOf converts c for the pages, which cannot import this package.
func hostOf(c Computer) computer.Host {
	host := computer.Host{
		Open:   c.Open,
		Folder: c.Folder,
		Homes:  func() []computer.Home { return convertHomes(c.Homes()) },
		Habits: func() computer.Habits { return computer.Habits(c.Habits()) },
		Take:   func(ctx context.Context, h computer.Habits) error { return c.Take(ctx, Habits(h)) },

		Machine: c,
	}
	if c, ok := c.(Sampler); ok {
		host.OpenSample = c.OpenSample
	}
	if c, ok := c.(TemplateSampler); ok {
		host.OpenSampleOf = c.OpenSampleOf
	}
	if c, ok := c.(Sample); ok {
		host.RemoveSample = c.RemoveSample
	}
	if c, ok := c.(tourStarter); ok {
		host.StartTour = c.StartTour
	}
	host.Tour, _ = c.(computer.Tour)
	if c, ok := c.(Upgrader); ok {
		host.Upgrade = c.Upgrade
	}
	return host
}

func convertHomes(homes []Home) (all []computer.Home) {
	for _, h := range homes {
		all = append(all, computer.Home{
			Dir: h.Dir, Name: h.Name, Person: h.Person, Coop: h.Coop, Anew: h.Anew, Here: h.Here, Why: h.Why,
			Upgrade: (*computer.Upgrade)(h.Upgrade),
		})
	}
	return all
}
