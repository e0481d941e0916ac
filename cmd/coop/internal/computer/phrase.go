package computer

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

	"coop/cmd/coop/internal/cli"
	"coop/crdt/reason"
	"coop/node/format/charset"
	"coop/node/service/computer"
	"coop/node/start"
	"coop/ui/api"
	"coop/ui/api/computerapi"
)

func printNewPhrase(t *cli.Terminal, words string) {
	if words == "" {
		return
	}
	fmt.Fprintf(t.Err, "\n  %s\n  %s\n\n",
		t.Tr("This is your recovery phrase. Write it on paper and keep it safe."),
		t.Tr("You need it if you lose your devices. Anyone who has it can act as you."))
	fmt.Fprintf(t.Out, "%s\n", words)
	fmt.Fprintf(t.Err, "\n  %s\n\n", t.Tr("`coop words show` shows it again until you run `coop words forget`."))
}

func phraseCmd(t *cli.Terminal) *cobra.Command {
	c := &cobra.Command{
		Use: "words", Short: "Manage your recovery phrase", Aliases: []string{"phrase"},
	}
	c.AddCommand(cli.QueryCmd(t, computerapi.WordsRoute, printPhrase, &cobra.Command{
		Use: "show", Short: "Show your recovery phrase",
	}, nil), forgetPhraseCmd(t), sparePhraseCmd(t))
	return c
}

func printPhrase(t *cli.Terminal, out computerapi.WordsResponse) { fmt.Fprintln(t.Out, out.Words) }

func sparePhraseCmd(t *cli.Terminal) *cobra.Command {
	var paper, words string
	c := &cobra.Command{
		Use: "spare [--spare-words -]", Short: "Set up a spare recovery phrase in case yours is stolen",
		Args: cli.Args(cobra.NoArgs),
		Long: `Shows a new phrase. Write it on paper, then enter it with --spare-words to activate it. It is not
stored on any device and cannot be replaced.

Anyone who has the spare phrase can take over your account, which disables your current
phrase and devices. Keep it safe, in a different place from your recovery phrase.`,
		RunE: func(c *cobra.Command, _ []string) (err error) {
			if paper == "" {
				out := computerapi.WordsResponse{Words: start.NewWords(), Asked: []int{}}
				return t.PrintResult(out, func() {
					fmt.Fprintln(t.Out, out.Words)
					t.Note("  next: write this phrase on paper, then activate it: coop words spare --spare-words -")
				})
			}
			var cmd computer.NameSpare
			if cmd.Spare, err = readPhrase(t, paper, sparePhrasePrompt); err != nil {
				return err
			}
			if cmd.Words, err = readRecoveryPhrase(t, words); err != nil {
				return err
			}
			return t.Sign(c.Context(), cmd, "spare recovery phrase activated")
		},
	}
	c.Flags().StringVar(&paper, "spare-words", "", "file with your spare recovery phrase (- to type it)")
	phraseFlag(c, &words)
	return c
}

func forgetPhraseCmd(t *cli.Terminal) *cobra.Command {
	var yes bool
	c := &cobra.Command{
		Use: "forget [--yes]", Short: "Remove your recovery phrase from this computer after writing it down",
		Args: cli.Args(cobra.NoArgs),
		RunE: func(c *cobra.Command, _ []string) (err error) {
			var q computerapi.ForgetWordsRequest
			if !yes {
				if q.Paper, err = askPhraseWords(t, c.Context()); err != nil {
					return err
				}
			}
			out, err := cli.CallRoute(t, c.Context(), computerapi.ForgetWordsRoute, q)
			if err != nil {
				return err
			}
			return t.PrintResult(out, func() { t.Note("✓ removed your recovery phrase from this computer") })
		},
	}
	c.Flags().BoolVar(&yes, "yes", false, "confirm that you have written it down")
	return c
}

// askPhraseWords asks the user for some words of the written recovery phrase, and returns them for the node to check.
func askPhraseWords(t *cli.Terminal, ctx context.Context) (paper string, err error) {
	words, err := cli.CallRoute(t, ctx, computerapi.WordsRoute, api.Nothing{})
	if err != nil {
		return "", err
	}
	if t.JSON || t.Quiet || !t.CanPrompt() {
		return "", cli.WithHint(cli.UsageError("once removed, your recovery phrase cannot be shown again"),
			"if you have written it down, run the command again with --yes")
	}
	for _, n := range words.Asked {
		word, err := t.ReadLine(t.Tr("Word %d on your paper: ", n), false)
		if err != nil {
			return "", err
		}
		paper += word + " "
	}
	return paper, nil
}

// phraseFlag adds --words, whose value is meant for [readRecoveryPhrase].
func phraseFlag(c *cobra.Command, file *string) {
	c.Flags().StringVar(file, "words", "", "file with your recovery phrase (- to type it)")
}

// Prompts for [readPhrase].
var (
	phrasePrompt      = cli.Msg("Enter the 24 words of your recovery phrase (hidden): ")
	sparePhrasePrompt = cli.Msg("Enter the 24 words of your spare recovery phrase (hidden): ")
)

// wordsInPhrase is the number of words in a recovery phrase.
const wordsInPhrase = 24

// readRecoveryPhrase reads a recovery phrase from a file, or from standard input if file is "-". The phrase may span
// several lines. It returns "" if file is empty.
func readRecoveryPhrase(t *cli.Terminal, file string) (string, error) {
	return readPhrase(t, file, phrasePrompt)
}

// readPhrase is like [readRecoveryPhrase] with a choice of prompt.
func readPhrase(t *cli.Terminal, file, prompt string) (string, error) {
	if file == "" {
		return "", nil
	}
	in := t.In
	if file != "-" {
		f, err := os.Open(file)
		if err != nil {
			return "", cli.UsageError("%v", err)
		}
		defer f.Close()
		in = f
	}
	lines := bufio.NewReader(io.LimitReader(in, 1<<16))
	next := func() (string, error) { return lines.ReadString('\n') }
	if file == "-" && t.CanPrompt() {
		next = func() (string, error) { return t.ReadLine(prompt, true) }
	} else if begin, _ := lines.Peek(2); !utf8.Valid(begin) || slices.Contains(begin, 0) {
		// A byte order mark or UTF-16: the lines cannot be told apart before the whole text is decoded.
		b, err := io.ReadAll(lines)
		decoded, undecodable := charset.Text(b, "")
		if reason.Is(undecodable, charset.Question) { // it would quote the phrase
			undecodable = reason.New("charset/damaged", 1, "UTF-8")
		}
		if err = cmp.Or(err, undecodable); err != nil {
			return "", err
		}
		lines.Reset(strings.NewReader(decoded))
	}
	text, n := "", 0
	for err := error(nil); n < wordsInPhrase && err == nil; {
		var line string
		line, err = next()
		text += line + "\n"
		n += len(strings.FieldsFunc(line, func(c rune) bool { return !unicode.IsLetter(c) }))
	}
	if n == 0 && file == "-" {
		return "", cli.UsageError("no recovery phrase was entered")
	}
	if n == 0 {
		return "", cli.UsageError("%s does not contain a recovery phrase", file)
	}
	return text, nil
}
