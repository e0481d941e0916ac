package main

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"coop/node/charset"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
)

func printNewPhrase(t *terminal, words string) {
	if words == "" {
		return
	}
	fmt.Fprintf(t.err, "\n  %s\n  %s\n\n",
		t.tr("This is your recovery phrase. Write it on paper and keep it safe."),
		t.tr("You need it if you lose your devices. Anyone who has it can act as you."))
	fmt.Fprintf(t.out, "%s\n", words)
	fmt.Fprintf(t.err, "\n  %s\n\n", t.tr("`coop words show` shows it again until you run `coop words forget`."))
}

func phraseCmd(t *terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "words", Short: "Manage your recovery phrase", GroupID: "people", Aliases: []string{"phrase"},
	}
	c.AddCommand(queryCmd(t, api.WordsR, printPhrase, &cobra.Command{
		Use: "show", Short: "Show your recovery phrase",
	}, nil), forgetPhraseCmd(t), sparePhraseCmd(t))
	return c
}

func printPhrase(t *terminal, out api.WordsA) { fmt.Fprintln(t.out, out.Words) }

func sparePhraseCmd(t *terminal) *cobra.Command {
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
				return t.printResult(out, func() {
					fmt.Fprintln(t.out, out.Words)
					t.note("  next: write this phrase on paper, then activate it: coop words spare --paper -")
				})
			}
			var w wish.NameSpare
			if w.Spare, err = t.readPhrase(paper, sparePhrasePrompt); err != nil {
				return err
			}
			if w.Words, err = t.readRecoveryPhrase(words); err != nil {
				return err
			}
			return t.sign(c.Context(), w, "spare recovery phrase activated")
		},
	}
	c.Flags().StringVar(&paper, "paper", "", "file with your spare recovery phrase (- to type it)")
	phraseFlag(c, &words)
	return c
}

func forgetPhraseCmd(t *terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "forget [--yes]", Short: "Remove your recovery phrase from this computer after writing it down",
		Args: args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			var q api.ForgetWordsQ
			if !yes {
				if q.Paper, err = askPhraseWords(t, c.Context()); err != nil {
					return err
				}
			}
			out, err := callRoute(t, c.Context(), api.ForgetWordsR, q)
			if err != nil {
				return err
			}
			return t.printResult(out, func() { t.note("✓ removed your recovery phrase from this computer") })
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that you have written it down")
	return c
}

// askPhraseWords asks the user for some words of the written recovery phrase, and returns them for the node to check.
func askPhraseWords(t *terminal, ctx context.Context) (paper string, err error) {
	words, err := callRoute(t, ctx, api.WordsR, api.Nothing{})
	if err != nil {
		return "", err
	}
	if t.json || t.quiet || !t.canPrompt() {
		return "", withHint(usage("once removed, your recovery phrase cannot be shown again"),
			"if you have written it down, run the command again with --yes")
	}
	for _, n := range words.Asked {
		word, err := t.readLine(t.tr("Word %d on your paper: ", n), false)
		if err != nil {
			return "", err
		}
		paper += word + " "
	}
	return paper, nil
}

// phraseFlag adds --words, whose value is meant for [terminal.readRecoveryPhrase].
func phraseFlag(c *cobra.Command, file *string) {
	c.Flags().StringVar(file, "words", "", "file with your recovery phrase (- to type it)")
}

// Prompts for [terminal.readPhrase].
var (
	phrasePrompt      = msg("Enter the 24 words of your recovery phrase (hidden): ")
	sparePhrasePrompt = msg("Enter the 24 words of your spare recovery phrase (hidden): ")
)

// wordsInPhrase is the number of words in a recovery phrase.
const wordsInPhrase = 24

// readRecoveryPhrase reads a recovery phrase from a file, or from standard input if file is "-". The phrase may span
// several lines. It returns "" if file is empty.
func (t *terminal) readRecoveryPhrase(file string) (string, error) {
	return t.readPhrase(file, phrasePrompt)
}

// readPhrase is like [terminal.readRecoveryPhrase] with a choice of prompt.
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
	if file == "-" && t.canPrompt() {
		next = func() (string, error) { return t.readLine(prompt, true) }
	} else if begin, _ := lines.Peek(2); !utf8.Valid(begin) || slices.Contains(begin, 0) {
		// A byte order mark or UTF-16: the lines cannot be told apart before the whole text is decoded.
		b, err := io.ReadAll(lines)
		d, undecodable := charset.Decode(b, "")
		if err = cmp.Or(err, undecodable); err != nil {
			return "", err
		}
		lines.Reset(strings.NewReader(d.Text))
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
