package main

import (
	"bufio"
	"io"
	"os"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"coop/node/wish"
)

func deviceRevokeCmd(t *terminal) *cobra.Command {
	var w wish.RevokeDevice
	var words string
	c := &cobra.Command{
		Use: "revoke NAME [--seat-to OTHER] [--yes]", Short: "Take a lost or stolen computer out",
		Args: args(cobra.ExactArgs(1)),
		Long: `Takes a computer of yours out: from there on nothing it signs counts. One that
keeps the minutes passes its seat to another computer of yours in the same step.
Where that seat is not this computer's own, it takes your 24 words, if they are
not on this computer. The computer on which you type this is taken out only with
--yes.`,
		Example: "coop device revoke laptop --seat-to phone --words -",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if w.Words, err = t.wordsFrom(words); err != nil {
				return err
			}
			w.Device = a[0]
			done := "revoked " + w.Device
			if w.SeatTo != "" {
				done += "; " + w.SeatTo + " keeps the minutes"
			}
			return t.make(c.Context(), w, done)
		},
	}
	c.Flags().StringVar(&w.SeatTo, "seat-to", "", "the computer of yours that keeps the minutes from now on")
	c.Flags().BoolVar(&w.Here, "yes", false, "you mean it, even if it is this very computer")
	wordsFlag(c, &words, "words")
	return c
}

func deviceSeatCmd(t *terminal) *cobra.Command {
	var words string
	c := &cobra.Command{
		Use: "seat NAME", Short: "Let another computer of yours keep the minutes", Args: args(cobra.ExactArgs(1)),
		Long: `Passes your teller's seat to another computer of yours. The computer that has
the seat can do so by itself; from another it takes your 24 words, if they are
not on that one.`,
		RunE: func(c *cobra.Command, a []string) error {
			phrase, err := t.wordsFrom(words)
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.PassSeat{To: a[0], Words: phrase}, a[0]+" keeps the minutes")
		},
	}
	wordsFlag(c, &words, "words")
	return c
}

func wordsFlag(c *cobra.Command, words *string, name string) {
	of := map[string]string{"old-words": " of before: of the co-op that this one goes on from, or that you left"}[name]
	c.Flags().StringVar(words, name, "", "file with your 24 words"+of+"; - asks for them, or reads standard input")
}

// wordsInPhrase is how many words are read from a person who types them.
const wordsInPhrase = 24

// wordsFrom reads the 24 words from a file, or with "-" from standard input: as
// many lines as they take.
func (t *terminal) wordsFrom(file string) (string, error) { return t.phraseFrom(file, "words") }

// phraseFrom is wordsFrom, and says which words it asks for.
func (t *terminal) phraseFrom(file, which string) (string, error) {
	if file == "" {
		return "", nil
	}
	in := t.in
	if file != "-" {
		f, err := os.Open(file)
		if err != nil {
			return "", usage("%v", err)
		}
		defer f.Close()
		in = f
	}
	lines := bufio.NewReader(io.LimitReader(in, 1<<16))
	next := func() (string, error) { return lines.ReadString('\n') }
	if file == "-" && t.asksPerson() {
		next = func() (string, error) {
			return t.hear("Type your 24 "+which+", in their order, on one line or more. They are not shown: ", true)
		}
	}
	text, n := "", 0
	for err := error(nil); n < wordsInPhrase && err == nil; {
		var line string
		line, err = next()
		text += line + "\n"
		n += len(strings.FieldsFunc(line, func(c rune) bool { return !unicode.IsLetter(c) }))
	}
	if n == 0 {
		return "", usage("there are no words in %s", map[bool]string{true: "standard input", false: file}[file == "-"])
	}
	return text, nil
}
