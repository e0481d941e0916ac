package cli

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"coop/internal/parse"
	"coop/node/format/sheet"
	"coop/ui/api"
)

// TableFlags adds the flags that say how to read a table to a command, whose RunE must be set.
func (t *Terminal) TableFlags(c *cobra.Command, l *sheet.Layout) {
	fs, run := c.Flags(), c.RunE
	columns := fs.StringArray("map", nil, "read a field from a column, as FIELD=COLUMN (repeatable)")
	fs.StringVar(&l.Sheet, "sheet", "", "name of the sheet to read, or all")
	fs.IntVar(&l.HeaderRow, "header-row", 0, "number of the row with the headings (default: detected)")
	fs.StringVar(&l.Decimals, "decimals", "", "decimal separator: comma or point (default: detected from the file)")
	EncodingFlag(c, &l.Encoding)
	c.RunE = func(c *cobra.Command, args []string) error {
		for _, typed := range *columns {
			field, column, ok := strings.Cut(typed, "=")
			if !ok {
				return UsageError("--map needs FIELD=COLUMN, such as amount=3, not %q", typed)
			}
			if l.Columns == nil {
				l.Columns = map[string]string{}
			}
			l.Columns[field] = column
		}
		l.Ask = t.canAskAboutTable(c, args)
		return run(c, args)
	}
}

// DatesFlag adds --dates to a command whose table has days.
func DatesFlag(c *cobra.Command, l *sheet.Layout) {
	c.Flags().StringVar(&l.Dates, "dates", "", "order of a date such as 01/02/27: dmy, mdy or ymd")
}

// canAskAboutTable reports whether someone can answer, and the command has a file that it can read again.
func (t *Terminal) canAskAboutTable(c *cobra.Command, args []string) bool {
	if file := c.Flags().Lookup("file"); file != nil {
		args = []string{file.Value.String()}
	}
	yes, _ := c.Flags().GetBool("yes") // false if there is no such flag
	return t.ForPerson() && t.CanPrompt() && !yes && slices.ContainsFunc(args, func(name string) bool {
		info, err := os.Stat(name)
		return err == nil && info.Mode().IsRegular()
	})
}

// AskAboutTables makes each command below c that reads a table ask its questions on a terminal. An answer sets a flag,
// and the command runs again.
func (t *Terminal) AskAboutTables(c *cobra.Command) {
	for _, sub := range c.Commands() {
		t.AskAboutTables(sub)
	}
	run := c.RunE
	if c.Flags().Lookup("map") == nil {
		return
	}
	c.RunE = func(c *cobra.Command, args []string) error {
		for asked := map[string]bool{}; ; {
			err := run(c, args)
			if err == nil || !t.canAskAboutTable(c, args) {
				return err
			}
			q := api.TableQuestionIn(t.Localize(err).Localized)
			if q == nil || asked[q.Option+q.Field] {
				return err
			}
			asked[q.Option+q.Field] = true
			if answer, ok := t.askAboutTable(q); !ok || c.Flags().Set(q.Option, answer) != nil {
				return err
			}
		}
	}
}

// askAboutTable returns the value for the question's flag. ok is false if the user has chosen nothing.
func (t *Terminal) askAboutTable(q *api.TableQuestion) (answer string, ok bool) {
	t.Note("! %s", q.Text)
	for i, choice := range q.Choices {
		label := strings.TrimPrefix(choice.Label, choice.Value+": ") // a column's number would confuse
		if choice.Sample != "" {
			label += ": " + choice.Sample
		}
		fmt.Fprintf(t.Err, "  %d) %s\n", i+1, cmp.Or(Line(label), t.Tr("all sheets")))
	}
	typed, err := t.ReadLine(t.Tr("Type the number of your choice, or nothing to cancel: "), false)
	n, _ := parse.Int[int](strings.TrimSpace(typed))
	if err != nil || n < 1 || n > len(q.Choices) {
		return "", false
	}
	answer = q.Choices[n-1].Value
	if q.Field != "" {
		answer = q.Field + "=" + answer
	}
	return answer, true
}

// PrintTableWarnings writes the warnings of an import to standard error, even with --quiet. JSON has them in a field.
func (t *Terminal) PrintTableWarnings(warnings []*api.Localized) {
	for _, w := range warnings {
		fmt.Fprintln(t.Err, t.ColourMark("! "+Line(FormatMessage(w))))
	}
}
