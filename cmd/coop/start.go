package main

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"coop/crdt/member"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node"
	"coop/node/carry"
	"coop/node/desk"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/node/wish"
	"coop/ui/api"
)

func foundCmd(t *terminal) *cobra.Command {
	var in start.FoundAs
	var from string
	var yes bool
	c := &cobra.Command{
		Use: "found --name NAME --as YOU", Short: "Make a co-op, with you as its first member",
		GroupID: "start", Args: args(cobra.NoArgs),
		Long: `Makes a co-op, with you as its first member.

If too many tellers of your co-op are gone for good, found a new one with --from and
the old home. Unless --home names another, it gets a free folder, which coop home list shows.
It takes along name, purpose, units, bylaws, and all people with their balances, as the old
home shows them; you keep your 24 words. Roles, limits, budgets, pending payments, drafts and
open proposals follow as people join, and the history stays readable with coop past.
Without --yes it only shows what the new co-op would begin with.
The others join with an invite and --from. The old home stays as it is.`,
		Example: `coop found --name "Willow Street" --as Ana --unit hour --unit euro
coop found --from OLD-HOME --yes`,
		RunE: func(c *cobra.Command, _ []string) error {
			switch {
			case from != "":
				if err := t.takeFree(); err != nil {
					return err
				}
				return t.refound(c.Context(), in, from, yes)
			case yes:
				return usage("--yes is for a co-op that goes on from another: say --from OLD-HOME")
			case in.Name == "" || in.As == "":
				return usage("say how the co-op is called, with --name, and you, with --as")
			}
			if err := checkUnitNouns(in); err != nil {
				return err
			}
			return t.begin(c.Context(), func(home *keys.Home, s *store.Store) (string, error) {
				return start.Found(home, first(s), in, t.now())
			}, in.Name+" is founded", "coop up", "in another terminal: coop invite")
		},
	}
	fs := c.Flags()
	fs.StringVar(&in.Name, "name", "", "of the co-op; with --from, if it shall have another than the old one")
	fs.StringVar(&in.As, "as", "", "your name")
	fs.StringVar(&in.Device, "device", "", "name of this computer (default: its host name)")
	fs.StringVar(&in.Purpose, "purpose", "", "what the co-op is for")
	fromFlag(c, &from, "take along people and balances")
	fs.BoolVar(&yes, "yes", false, "with --from: the new co-op shall begin as it was shown")
	fs.StringArrayVar(&in.Units, "unit", nil,
		"what it counts in, such as hour or euro; may be given many times; hour:2 has two decimals (default: hour)")
	fs.StringArrayVar(&in.Bylaws, "bylaw", nil,
		"CLAUSE=VALUE where a rule shall begin otherwise than `coop bylaws` shows; may be given many times")
	return c
}

// checkUnitNouns rejects bylaws that give two units the same name.
func checkUnitNouns(in start.FoundAs) error {
	var codes []string
	for _, unit := range in.Units {
		code, _, _ := strings.Cut(unit, ":")
		codes = append(codes, code)
	}
	for _, typed := range in.Bylaws {
		clause, nouns, _ := strings.Cut(typed, "=")
		if err := api.CheckUnitNouns(clause, nouns, codes); err != nil {
			return err
		}
	}
	return nil
}

// first appends the record with which a co-op begins.
func first(s *store.Store) func(*record.Record) error {
	return func(r *record.Record) error { return s.Append([]*record.Record{r}) }
}

// begun answers a command that filled a home.
type begun struct {
	ID    record.ID `json:"id"`    // of the co-op
	Words string    `json:"words"` // "": the person has them already
	Home  string    `json:"home"`
}

// begin fills a home that is empty, or never got into its co-op, and shows the 24 words, once.
func (t *terminal) begin(
	ctx context.Context, fill filling, did string, next ...string,
) error {
	dir, err := t.homeDir()
	if err != nil {
		return err
	}
	home, err := t.openInTurn(ctx, dir)
	if err != nil {
		return err
	}
	defer home.Close()
	words, err := fillHome(home, fill)
	if err != nil {
		return err
	}
	out := begun{home.Secrets().Coop, words, dir}
	return t.answer(out, func() {
		if t.quiet {
			fmt.Fprintln(t.out, out.ID)
			return
		}
		fmt.Fprintf(t.err, "✓ %s\n", did)
		t.showWords(words)
		t.next(strings.NewReplacer(), next)
	})
}

// filling makes a co-op in a home, or prepares it to join one. It returns the 24 words of who has none
// yet.
type filling func(*keys.Home, *store.Store) (words string, err error)

func fillHome(home *keys.Home, fill filling) (words string, err error) {
	s, err := store.Open(home.StoreDir())
	if err != nil {
		return "", err
	}
	defer s.Close()
	if home.Refilling() || home.Empty() && s.Count() > 0 {
		return "", keys.Missing(filepath.Dir(home.StoreDir()))
	}
	return fill(home, s)
}

func (t *terminal) showWords(words string) {
	if words == "" {
		return
	}
	fmt.Fprintln(t.err, "\n  Write these 24 words on paper. With them you add computers and come back if all are lost.")
	fmt.Fprintln(t.err, "  Whoever has them is you.")
	fmt.Fprintf(t.out, "%s\n", words)
	fmt.Fprintln(t.err, "\n  They also stay on this computer, for `coop words show`, until you say: coop words forget")
}

func wordsCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "words", Short: "The 24 words of your root key", GroupID: "people"}
	c.AddCommand(&cobra.Command{
		Use: "show", Short: "Show the words, to write them on paper", Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.WordsR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { fmt.Fprintln(t.out, out.Words) })
		},
	}, forgetWordsCmd(t), spareWordsCmd(t))
	return c
}

func spareWordsCmd(t *terminal) *cobra.Command {
	var paper, words string
	c := &cobra.Command{
		Use: "spare [--paper -]", Short: "Make spare words, for when yours are stolen", Args: args(cobra.NoArgs),
		Long: `Shows 24 new words. Write them on paper, then type them in with --paper: from then on they
are your spare words, and nobody can name others. No computer keeps them.

Whoever joins with them (coop join - --spare-words -) is you, and your present words and
computers are out. So keep that paper elsewhere than the other, and at least as well.`,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if paper == "" {
				out := api.WordsA{Words: start.NewWords(), Asked: []int{}}
				return t.answer(out, func() {
					fmt.Fprintln(t.out, out.Words)
					t.note("  next: write them on paper, and type them in from there: coop words spare --paper -")
				})
			}
			var w wish.NameSpare
			if w.Spare, err = t.phraseFrom(paper, "spare words"); err != nil {
				return err
			}
			if w.Words, err = t.wordsFrom(words); err != nil {
				return err
			}
			return t.make(c.Context(), w, "these are your spare words")
		},
	}
	c.Flags().StringVar(&paper, "paper", "", "file with the spare words; - asks for them, or reads standard input")
	wordsFlag(c, &words, "words")
	return c
}

func forgetWordsCmd(t *terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "forget [--yes]", Short: "Take the words off this computer, once they are on paper",
		Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			var q api.ForgetWordsQ
			if !yes {
				if q.Paper, err = t.askPaper(c.Context()); err != nil {
					return err
				}
			}
			out, err := ask(t, c.Context(), api.ForgetWordsR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.note("✓ the words are no longer on this computer") })
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "they are on paper: ask nothing")
	return c
}

// askPaper has a person read some of the 24 words from their paper.
func (t *terminal) askPaper(ctx context.Context) (paper string, err error) {
	words, err := ask(t, ctx, api.WordsR, api.Nothing{})
	if err != nil {
		return "", err
	}
	if t.json || t.quiet || !t.asksPerson() {
		return "", hinted(usage("without the paper nothing brings these words back"),
			"if they are on paper, say it again with --yes")
	}
	for _, n := range words.Asked {
		word, err := t.hear(fmt.Sprintf("Word %d on your paper: ", n), false)
		if err != nil {
			return "", err
		}
		paper += word + " "
	}
	return paper, nil
}

func upCmd(t *terminal) *cobra.Command {
	var f network
	var all bool
	c := &cobra.Command{
		Use: "up", Short: "Run the node until it is stopped", GroupID: "start", Args: args(cobra.NoArgs),
		Long: `Runs the node in the foreground: it syncs with the other members' nodes and answers
the other commands. It prints a line that begins with "ready". Stop it with Ctrl-C
or ` + "`coop down`" + `; what was acknowledged is on the disk.`,
		RunE: func(c *cobra.Command, _ []string) error {
			if t.archive && !c.Flags().Changed("photos") {
				t.photos = archivePhotos
			}
			t.noBrowser = t.noBrowser || t.archive
			if t.staging < 1 || t.staging > 1<<20 {
				return usage("--staging is 1 to %d MiB, not %d", 1<<20, t.staging)
			}
			if t.photos < 1 || t.photos > 1<<20 {
				return usage("--photos is 1 to %d MiB, not %d", 1<<20, t.photos)
			}
			if all {
				if err := t.fitsAll(c); err != nil {
					return err
				}
				return t.withNeighbours(c.Context(), f, (*neighbours).openAll)
			}
			dir, err := t.homeDir()
			if err != nil {
				return err
			}
			return t.withNeighbours(c.Context(), f, func(*neighbours) error { return t.run(c.Context(), dir, f) })
		},
	}
	f.bind(t, c)
	t.browserFlag(c)
	c.Flags().BoolVar(&all, "all", false, "run every co-op on this computer in this one process, and open no browser")
	c.Flags().Int64Var(&t.staging, "staging", node.StagedMost>>20,
		"how much of what may not be taken one person may have wait on this disk, in MiB")
	c.Flags().Int64Var(&t.photos, "photos", node.PhotosMost>>20,
		"how much of others' photos this disk keeps, in MiB")
	c.Flags().BoolVar(&t.archive, "archive", false,
		"this is an archive: open no browser, keep 16 GiB of photos, and say whether the members have decided on it")
	return c
}

const archivePhotos = 16 << 10 // MiB: half of a usual memory card

// run runs a node until it is stopped.
func (t *terminal) run(ctx context.Context, dir string, f network) error {
	return t.serve(ctx, dir, f, func(s *served) error {
		if err := t.ready(s, dir); err != nil {
			return err
		}
		return t.watch(s)
	})
}

// isReady says that the node runs, and where it can be reached.
type isReady struct {
	Ready       bool      `json:"ready"`
	Home        string    `json:"home"`
	Addrs       []string  `json:"addrs"`
	Window      string    `json:"window"`                // lets one browser of this computer in, once
	Unreachable *api.Said `json:"unreachable,omitempty"` // why no other computer can reach it
}

func (t *terminal) ready(s *served, dir string) error {
	out := isReady{Ready: true, Home: dir, Addrs: s.net.Addrs(), Window: t.window.address("")}
	if alone := s.net.Unreachable(); !alone.Zero() {
		out.Unreachable = &api.AsError(&alone).Said
	}
	return t.answer(out, func() {
		for _, a := range out.Addrs {
			t.note("  listening on %s", a)
		}
		t.warn(out.Unreachable)
		if status, err := s.status(); err == nil {
			t.warn(status.Clock)
			if t.archive && status.Joined && status.Standing != member.StatusArchive.String() {
				t.note("! this is no archive until the members have decided so")
				t.note("  next: on a member's computer: coop proposal open --title Archive --effect archive:%s",
					status.Me.ID.Short())
			}
		}
		fmt.Fprintf(t.out, "ready %s\n", dir)
		t.shows(out.Window)
	})
}

// status is what this node says of itself.
func (s *served) status() (api.Status, error) {
	return api.Ask(s.stopped, s.client, api.StatusR, api.StatusQ{})
}

// watchEvery is how often `coop up` looks whether something stops this computer from taking
// part, or does so no more.
const watchEvery = 2 * time.Second

// watch says until the node stops what keeps this computer from taking part, and that it is
// over: who sits before `coop up` would wait without knowing for what.
func (t *terminal) watch(s *served) error {
	tick := time.NewTicker(watchEvery)
	defer tick.Stop()
	var said *api.Said
	for {
		takesPart, person, coop := false, "", ""
		err := s.node.Read(s.stopped, func(d *desk.Desk) {
			takesPart = d.Broken == nil && d.Joined && d.Me.ID != (record.ID{})
			if takesPart {
				person, coop = d.Me.Name, d.State.People.Name
			}
		})
		if err == nil && takesPart { // both may have another name since
			if err := s.home.Call(person, coop); err != nil {
				t.logger().Warn("the home keeps its old name", "error", err)
			}
		}
		if err == nil && takesPart {
			if _, err := carry.Step(s.stopped, s.node); err != nil && s.stopped.Err() == nil {
				t.logger().Warn("carrying over from the previous co-op failed", "error", err)
			}
		}
		if err == nil && !(takesPart && said == nil) { // else there is nothing to say, and the status costs more
			said, err = t.sayHindrance(s, said)
		}
		if err != nil {
			return nil // the node stops
		}
		select {
		case <-tick.C:
		case <-s.stopped.Done():
			return nil
		}
	}
}

// sayHindrance says what keeps a computer from taking part where that was not said before, and
// returns it; nil if nothing does any more.
func (t *terminal) sayHindrance(s *served, before *api.Said) (now *api.Said, err error) {
	status, err := s.status()
	if err != nil {
		return nil, err
	}
	now = hindrance(status)
	switch {
	case now != nil && (before == nil || !now.Same(*before)):
		t.warn(now)
	case now == nil && before != nil:
		t.note("✓ you are in %s, as %s, and this computer signs", status.Coop.Name, status.Standing)
	}
	return now, nil
}

// hindrance is what keeps a computer from taking part, and what to do; nil if nothing.
func hindrance(s api.Status) *api.Said {
	switch {
	case s.Broken != nil:
		return s.Broken
	case s.Joined:
		return nil
	case s.ShutOut != nil:
		return &api.Said{Code: s.ShutOut.Code, Args: s.ShutOut.Args, Text: s.ShutOut.Text, Hint: anotherCode}
	}
	return &api.AsError(reason.New("node/not-admitted")).Said
}
