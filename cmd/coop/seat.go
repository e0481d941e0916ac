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
		Use: "revoke NAME [--seat-to OTHER] [--yes]", Short: "Remove a lost or stolen device",
		Args: args(cobra.ExactArgs(1)),
		Long: `Removes one of your devices. Anything it signs afterwards has no effect. This cannot be
undone.

If the device is a teller, use --seat-to to move that role to another of your devices.
Unless you run the command on the teller itself, this requires your recovery phrase.`,
		Example: "coop device revoke laptop --seat-to phone --words -",
		RunE: func(c *cobra.Command, a []string) (err error) {
			if w.Words, err = t.wordsFrom(words); err != nil {
				return err
			}
			w.Device = a[0]
			done := t.tr("removed %s", w.Device)
			if w.SeatTo != "" {
				done = t.tr("removed %s and made %s a teller", w.Device, w.SeatTo)
			}
			return t.make(c.Context(), w, done)
		},
	}
	c.Flags().StringVar(&w.SeatTo, "seat-to", "", "your device that takes over as teller")
	c.Flags().BoolVar(&w.Here, "yes", false, "confirm that you want to remove the computer you are using")
	wordsFlag(c, &words)
	return c
}

func deviceSeatCmd(t *terminal) *cobra.Command {
	var words string
	c := &cobra.Command{
		Use: "seat NAME", Short: "Move your teller role to another of your devices", Args: args(cobra.ExactArgs(1)),
		Long: `Makes another of your devices confirm payments and votes instead of the current one.
Unless you run the command on the teller itself, this requires your recovery phrase.`,
		RunE: func(c *cobra.Command, a []string) error {
			phrase, err := t.wordsFrom(words)
			if err != nil {
				return err
			}
			return t.make(c.Context(), wish.PassSeat{To: a[0], Words: phrase}, t.tr("made %s a teller", a[0]))
		},
	}
	wordsFlag(c, &words)
	return c
}

func deviceNameFlag(c *cobra.Command, name *string) {
	c.Flags().StringVar(name, "device", "", "name for this device (default: its host name)")
}

// wordsFlag adds --words, whose value is meant for [terminal.wordsFrom].
func wordsFlag(c *cobra.Command, file *string) {
	c.Flags().StringVar(file, "words", "", "file with your recovery phrase (- to type it)")
}

// Prompts for [terminal.readPhrase].
var (
	phrasePrompt      = msg("Enter the 24 words of your recovery phrase (hidden): ")
	sparePhrasePrompt = msg("Enter the 24 words of your spare recovery phrase (hidden): ")
)

// wordsInPhrase is the number of words in a recovery phrase.
const wordsInPhrase = 24

// wordsFrom reads a recovery phrase from a file, or from standard input if file is "-". The phrase may span several
// lines. It returns "" if file is empty.
func (t *terminal) wordsFrom(file string) (string, error) { return t.readPhrase(file, phrasePrompt) }

// readPhrase is like [terminal.wordsFrom] with a choice of prompt.
func (t *terminal) readPhrase(file, prompt string) (string, error) {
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
		next = func() (string, error) { return t.hear(prompt, true) }
	}
	text, n := "", 0
	for err := error(nil); n < wordsInPhrase && err == nil; {
		var line string
		line, err = next()
		text += line + "\n"
		n += len(strings.FieldsFunc(line, func(c rune) bool { return !unicode.IsLetter(c) }))
	}
	if n == 0 && file == "-" {
		return "", usage("no recovery phrase was entered")
	}
	if n == 0 {
		return "", usage("%s does not contain a recovery phrase", file)
	}
	return text, nil
}
