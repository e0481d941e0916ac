package main

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/locale"
)

const exitCodesText = `0    success
1    failure on this computer, such as a full disk
2    invalid command, flag or input
3    not found, or the name or ID is ambiguous
4    Coop is not running, or the data folder is in use or unavailable
5    refused by the co-op's rules
8    pending: not approved yet, or no one could be reached in time
130  interrupted
`

func exitCodesCmd(t *cli.Terminal) *cobra.Command {
	return &cobra.Command{
		Use: "exit-codes", Short: "List the exit statuses", Args: cli.Args(cobra.NoArgs),
		Long: "Exit statuses:\n\n" + exitCodesText,
		Run:  func(*cobra.Command, []string) { fmt.Fprint(t.Out, t.Label(exitCodesText)) },
	}
}

func manCmd(t *cli.Terminal) *cobra.Command {
	var language string
	c := &cobra.Command{
		Use: "man", Short: "Print the manual page", Args: cli.Args(cobra.NoArgs),
		Example: "coop man --language de | man -l -",
		RunE: func(*cobra.Command, []string) error {
			if err := cli.CheckOneOf("language", language, locale.Tags...); err != nil {
				return err
			}
			m := manual{language: cmp.Or(language, t.LanguageTag())}
			m.write(translatedRoot(m.language))
			_, err := io.WriteString(t.Out, m.String())
			return err
		},
	}
	c.Flags().StringVar(&language, "language", "", "Language of the manual: en, de or es")
	return c
}

// environment describes the variables that the program reads.
var environment = [][2]string{
	{"COOP_HOME", cli.Msg("The data folder to use when neither --home nor --coop is given.")},
	{"COOP_LOG", cli.Msg("Set to info or debug for more detail on standard error.")},
	{"COOP_PASSPHRASE_FILE", cli.Msg("A file that holds the passphrase of your keys.")},
	{"LANGUAGE, LC_ALL, LC_MESSAGES, LANG", cli.Msg("The language: English, German or Spanish. It applies only if " +
		"standard output is a terminal, and not with --json or --quiet. Otherwise all text is in English.")},
	{"NO_COLOR", cli.Msg("Turns off colours.")},
}

// A manual builds the manual page in the format of man(7).
type manual struct {
	strings.Builder
	language string
}

func (m *manual) tr(english string) string { return locale.Translate(m.language, english) }

func (m *manual) section(title, body string) { fmt.Fprintf(m, ".SH %s\n%s", title, body) }

func (m *manual) item(term, description string) {
	fmt.Fprintf(m, ".TP\n.B %s\n%s\n", roff(term), roff(description))
}

// write adds the whole page. The commands must already be translated.
func (m *manual) write(root *cobra.Command) {
	fmt.Fprintf(m, ".TH COOP 1 \"\" \"coop %s\" \"%s\"\n", releaseName, m.tr("User Commands"))
	m.section(m.tr("NAME"), `coop \- `+roff(root.Short)+"\n")
	m.section(m.tr("SYNOPSIS"), fmt.Sprintf(".B coop\n.I %s\n.RI [ %s ]\n", m.tr("command"), m.tr("arguments")))
	m.section(m.tr("DESCRIPTION"), roffText(root.Long)+"\n")
	m.section(m.tr("OPTIONS"), "")
	m.writeFlags(root.PersistentFlags())
	m.section(m.tr("COMMANDS"), "")
	m.writeCommands(root)
	m.section(m.tr("EXIT STATUS"), roffText(m.tr(exitCodesText))+"\n")
	m.section(m.tr("ENVIRONMENT"), "")
	for _, variable := range environment {
		m.item(variable[0], m.tr(variable[1]))
	}
}

// writeCommands adds every command below c.
func (m *manual) writeCommands(c *cobra.Command) {
	for _, sub := range c.Commands() {
		if !sub.IsAvailableCommand() {
			continue
		}
		if _, group := sub.Annotations[cli.IsGroup]; sub.Runnable() && !group {
			use, _, _ := strings.Cut(sub.UseLine(), " [flags]")
			fmt.Fprintf(m, ".SS %s\n%s\n", roff(use), roffText(cmp.Or(sub.Long, sub.Short+".")))
			if sub.Example != "" {
				fmt.Fprintf(m, ".PP\n%s\n.nf\n%s\n.fi\n", m.tr("Examples:"), roffLines(sub.Example))
			}
			m.writeFlags(sub.NonInheritedFlags())
		}
		m.writeCommands(sub)
	}
}

func (m *manual) writeFlags(flags *pflag.FlagSet) {
	flags.VisitAll(func(f *pflag.Flag) {
		if f.Name != "help" && !f.Hidden {
			m.item("--"+f.Name, f.Usage)
		}
	})
}

// roff escapes one line.
func roff(s string) string {
	s = strings.NewReplacer(`\`, `\e`, "-", `\-`, "\n", " ").Replace(s)
	if strings.HasPrefix(s, ".") || strings.HasPrefix(s, "'") {
		s = `\&` + s
	}
	return s
}

// roffLines escapes each line of a text.
func roffLines(s string) string {
	lines := strings.Split(s, "\n")
	for i, l := range lines {
		lines[i] = roff(l)
	}
	return strings.Join(lines, "\n")
}

// roffText escapes paragraphs. Those with columns aligned by spaces keep their line breaks.
func roffText(s string) string {
	paragraphs := strings.Split(strings.Trim(s, "\n"), "\n\n")
	for i, p := range paragraphs {
		paragraphs[i] = roffLines(p)
		if strings.Contains(p, "  ") {
			paragraphs[i] = ".nf\n" + paragraphs[i] + "\n.fi"
		}
	}
	return strings.Join(paragraphs, "\n.PP\n")
}
