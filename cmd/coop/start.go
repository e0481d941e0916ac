package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/internal/host"
	"coop/crdt/record"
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
		Use: "found --name NAME --as YOU", Short: "Create a co-op",
		GroupID: "start", Args: args(cobra.NoArgs),
		Long: `Creates a co-op with you as its first member, and shows your recovery phrase.

If a co-op has permanently lost too many tellers and members, use --from to continue it as a
new one. Its name, purpose, currencies, bylaws, people and balances are copied, and you keep
your recovery phrase. Roles, limits, budgets, pending payments, drafts and open proposals
follow as people join with "coop join --from". The previous data folder is not changed, and
the new co-op gets its own. Without --yes, the command only shows a preview.`,
		Example: `coop create --name "Willow Street" --as Ana --unit hour --unit euro
coop create --from OLD-FOLDER --yes`,
		RunE: func(c *cobra.Command, _ []string) error {
			switch {
			case from != "":
				if err := t.takeFree(); err != nil {
					return err
				}
				return t.foundSuccessor(c.Context(), in, from, yes)
			case yes:
				return usage("--yes can only be used with --from")
			case in.Name == "" || in.As == "":
				return hinted(usage("give the co-op's name with --name and your name with --as"),
					`for example: coop create --name "Willow Street" --as Ana`)
			}
			if err := checkUnitNouns(in); err != nil {
				return err
			}
			return t.initHome(c.Context(), func(home *keys.Home, s *store.Store) (string, error) {
				return start.Found(home, host.AppendTo(s), in, t.now())
			}, t.tr("created %s", in.Name), msg("start Coop with: coop up"),
				msg("in another terminal, invite people with: coop invite"))
		},
	}
	fs := c.Flags()
	fs.StringVar(&in.Name, "name", "", "name of the co-op")
	fs.StringVar(&in.As, "as", "", "your name")
	deviceNameFlag(c, &in.Device)
	fs.StringVar(&in.Purpose, "purpose", "", "what the co-op is for")
	fromFlag(c, &from)
	fs.BoolVar(&yes, "yes", false, "with --from, create the co-op shown in the preview")
	fs.StringArrayVar(&in.Units, "unit", nil,
		"a currency, such as hour, euro or apple:0 for no decimals (repeatable; default: hour)")
	fs.StringArrayVar(&in.Bylaws, "bylaw", nil, "an initial bylaw, such as quorum=40 (repeatable)")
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

// initializedHome is the JSON response of "found" and "join".
type initializedHome struct {
	ID    record.ID `json:"id"`    // the co-op's ID
	Words string    `json:"words"` // the new recovery phrase, or "" if the user already has one
	Home  string    `json:"home"`
}

// initHome initializes the data folder with fill, and prints the recovery phrase if a new one was created.
func (t *terminal) initHome(
	ctx context.Context, fill host.Filler, did string, next ...string,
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
	words, err := host.Fill(home, fill)
	if err != nil {
		return err
	}
	out := initializedHome{home.Secrets().Coop, words, dir}
	return t.answer(out, func() {
		if t.quiet {
			fmt.Fprintln(t.out, out.ID)
			return
		}
		fmt.Fprintln(t.err, t.marked("✓ "+line(did)))
		t.printNewPhrase(words)
		t.next(strings.NewReplacer(), next)
	})
}

func (t *terminal) printNewPhrase(words string) {
	if words == "" {
		return
	}
	fmt.Fprintf(t.err, "\n  %s\n  %s\n\n",
		t.tr("This is your recovery phrase. Write it on paper and keep it safe."),
		t.tr("You need it if you lose your devices. Anyone who has it can act as you."))
	fmt.Fprintf(t.out, "%s\n", words)
	fmt.Fprintf(t.err, "\n  %s\n\n", t.tr("`coop words show` shows it again until you run `coop words forget`."))
}

func wordsCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{Use: "words", Short: "Manage your recovery phrase", GroupID: "people"}
	c.AddCommand(&cobra.Command{
		Use: "show", Short: "Show your recovery phrase", Args: args(cobra.NoArgs),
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
		Use: "spare [--paper -]", Short: "Set up a spare recovery phrase in case yours is stolen",
		Args: args(cobra.NoArgs),
		Long: `Shows a new phrase. Write it on paper, then enter it with --paper to activate it. It is not
stored on any device and cannot be replaced.

Anyone who has the spare phrase can take over your account, which disables your current
phrase and devices. Keep it safe, in a different place from your recovery phrase.`,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if paper == "" {
				out := api.WordsA{Words: start.NewWords(), Asked: []int{}}
				return t.answer(out, func() {
					fmt.Fprintln(t.out, out.Words)
					t.note("  next: write this phrase on paper, then activate it: coop words spare --paper -")
				})
			}
			var w wish.NameSpare
			if w.Spare, err = t.readPhrase(paper, sparePhrasePrompt); err != nil {
				return err
			}
			if w.Words, err = t.wordsFrom(words); err != nil {
				return err
			}
			return t.make(c.Context(), w, "spare recovery phrase activated")
		},
	}
	c.Flags().StringVar(&paper, "paper", "", "file with your spare recovery phrase (- to type it)")
	wordsFlag(c, &words)
	return c
}

func forgetWordsCmd(t *terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "forget [--yes]", Short: "Remove your recovery phrase from this computer after writing it down",
		Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			var q api.ForgetWordsQ
			if !yes {
				if q.Paper, err = t.askWrittenWords(c.Context()); err != nil {
					return err
				}
			}
			out, err := ask(t, c.Context(), api.ForgetWordsR, q)
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.note("✓ removed your recovery phrase from this computer") })
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that you have written it down")
	return c
}

// askWrittenWords asks the user for some words of the written recovery phrase, and returns them for the node to check.
func (t *terminal) askWrittenWords(ctx context.Context) (paper string, err error) {
	words, err := ask(t, ctx, api.WordsR, api.Nothing{})
	if err != nil {
		return "", err
	}
	if t.json || t.quiet || !t.asksPerson() {
		return "", hinted(usage("once removed, your recovery phrase cannot be shown again"),
			"if you have written it down, run the command again with --yes")
	}
	for _, n := range words.Asked {
		word, err := t.hear(t.tr("Word %d on your paper: ", n), false)
		if err != nil {
			return "", err
		}
		paper += word + " "
	}
	return paper, nil
}
