package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

func tellersCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "tellers", Short: "Who keeps the minutes, and what to do when they are gone",
		GroupID: "decide", Args: args(cobra.NoArgs),
		Long: `Shows the tellers, when each last wrote something that is here, and the re-seatings
there were. Tellers are changed by a proposal: coop proposal open --effect
tellers:NAME,NAME. If so many are gone for good that nothing gets into the minutes, two
thirds of the members put others in their place: coop tellers replace.`,
		RunE: func(c *cobra.Command, _ []string) error {
			out, err := ask(t, c.Context(), api.TellersR, api.Nothing{})
			if err != nil {
				return err
			}
			return t.answer(out, func() { t.tellers(out) })
		},
	}
	c.AddCommand(tellersReplaceCmd(t), tellersSignCmd(t))
	return c
}

// whereTeller says whether a teller is there now.
func whereTeller(s api.Teller) string {
	switch {
	case s.Here || s.Connected:
		return "here now"
	case s.Reached:
		return "reached through others"
	}
	return ""
}

// wrote says when a teller last wrote.
func (t *terminal) wrote(s api.Teller) string {
	if s.Wrote == nil {
		return "nothing of theirs is here"
	}
	return t.when(*s.Wrote)
}

func (t *terminal) tellers(out api.TellersA) {
	var rows [][]string
	for _, s := range out.Tellers {
		rows = append(rows, []string{line(s.Member.Name), line(s.Device), t.wrote(s), whereTeller(s)})
	}
	t.table([]string{"NAME", "COMPUTER", "LAST WROTE", ""}, rows)
	needs := "nothing gets into the minutes without this computer"
	if out.Needs > 1 {
		needs = fmt.Sprintf("%d of them must be able to talk to each other", out.Needs)
	}
	t.note("  %s; %s %s for the minutes", needs, count(out.Provisional, "act"), oneOr(out.Provisional, "waits", "wait"))
	if out.Advice != nil {
		t.note("  advice: %s", said(out.Advice))
	}
	for _, r := range out.Reseatings {
		t.note("! %s", reseated(r))
		for _, id := range r.Took {
			t.note("    %s", t.id(id.String()))
		}
	}
}

// reseated says what a re-seating did.
func reseated(r api.Reseating) string {
	text := fmt.Sprintf("%s signed %s into the tellers' place", names(r.Signed), seats(r.Tellers))
	if len(r.Took) > 0 {
		text += fmt.Sprintf("; that took %s out of the minutes that had been final, to be ordered anew",
			count(len(r.Took), "act"))
	}
	return text
}

// seats writes tellers for people.
func seats(ts []api.Seat) string {
	var out []string
	for _, s := range ts {
		out = append(out, fmt.Sprintf("%s (%s)", line(s.Member.Name), line(s.Device)))
	}
	return strings.Join(out, ", ")
}

const reseatMeans = `It takes two thirds of the members, and it cannot be undone but by another one. What is in
the minutes stays; what waits is minuted by the new tellers. Should the old ones have
brought more into the minutes than anybody here knows, that is taken back and ordered
anew. So first try to reach them. Where more than a third of the members are lost, it cannot
be done: those who are left found the co-op anew, coop found --from.`

func tellersReplaceCmd(t *terminal) *cobra.Command {
	var yes bool
	var in wish.ReplaceTellers
	c := &cobra.Command{
		Use: "replace FILE WHO… --yes", Short: "Put others in the tellers' place: make a file that the members sign",
		Args: args(cobra.MinimumNArgs(2)),
		Long: `Makes FILE, which says that these are the tellers from now on, and signs it. WHO is NAME or
NAME/COMPUTER. Hand FILE from member to member, by a message or on a stick; each says
coop tellers sign FILE. When enough have signed it is done by itself.

` + reseatMeans,
		RunE: func(c *cobra.Command, a []string) error {
			in.Tellers = a[1:]
			if !yes {
				return usage("this puts %s in the place of the tellers, and you sign it: to do that, say --yes",
					strings.Join(in.Tellers, ", "))
			}
			if _, err := os.Lstat(a[0]); err == nil {
				return usage("%s exists: choose another name", a[0])
			}
			if !in.Force && !t.running() { // only a node that runs can look whether the tellers are there
				return failure(words.Unavailable,
					"start it with `coop up`, give it a minute to find them, and say this again; "+
						"if you know that they are gone: --force",
					"no node runs on this home, so it is not known whether the tellers can be reached")
			}
			return sign(t, c.Context(), a[0], api.ReplaceTellersR, in)
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "you mean it, and sign it")
	c.Flags().BoolVar(&in.Force, "force", false,
		"although the tellers can be reached, or no node runs that could look: "+
			"they are gone, or in the hands of others")
	againFlag(c, &in.Again)
	return c
}

func tellersSignCmd(t *terminal) *cobra.Command {
	var yes bool
	var in wish.SignReseat
	c := &cobra.Command{
		Use: "sign FILE [--yes]", Short: "Sign others into the tellers' place", Args: args(cobra.ExactArgs(1)),
		Long: `Shows what FILE says, and with --yes signs it and writes it back. When enough members have
signed it is done by itself.

` + reseatMeans,
		RunE: func(c *cobra.Command, a []string) (err error) {
			if in.File, err = os.ReadFile(a[0]); err != nil {
				return usage("%v", err)
			}
			if yes {
				return sign(t, c.Context(), a[0], api.SignReseatR, in)
			}
			in.Look = true
			out, err := ask(t, c.Context(), api.SignReseatR, in)
			if err != nil {
				return err
			}
			return t.answer(out, func() {
				t.fields("tellers", seats(out.Tellers), "signed", names(out.Signed), "not yet", names(out.Missing),
					"needs", fmt.Sprintf("%d members", out.Needs))
				t.note("  to sign it, which cannot be taken back: coop tellers sign %s --yes", a[0])
			})
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "sign it")
	againFlag(c, &in.Again)
	return c
}

func againFlag(c *cobra.Command, again *bool) {
	c.Flags().BoolVar(again, "again", false, "although this computer signed other tellers: nobody will finish that")
}

// sign has the node sign and writes what it signed to a file, whole, or says that it is done.
// What cannot be written, and so not handed on, is not signed.
func sign[Q any](t *terminal, ctx context.Context, path string, r api.Route[Q, api.ReseatA], q Q) error {
	var out api.ReseatA
	err := replaceWhole(path, func(to io.Writer) (err error) {
		if out, err = ask(t, ctx, r, q); err == nil {
			_, err = to.Write(out.File)
		}
		return err
	})
	if err != nil {
		return err
	}
	return t.answer(out, func() {
		t.signed(path, out)
		t.shutOut(out.ShutOut)
	})
}

// signed says how far a re-seating has come.
func (t *terminal) signed(path string, out api.ReseatA) {
	if out.ID != nil {
		t.note("✓ enough have signed: the tellers are %s", seats(out.Tellers))
		return
	}
	left := out.Needs - len(out.Signed)
	t.note("✓ signed; %d of %d members have: %s", len(out.Signed), out.Needs, names(out.Signed))
	t.note("  next: hand %s to %s of those who have not signed yet (%s), who %s: coop tellers sign %[1]s",
		path, count(left, "member"), names(out.Missing), oneOr(left, "says", "say"))
}
