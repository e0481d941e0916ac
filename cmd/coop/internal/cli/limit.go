package cli

import (
	"reflect"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"coop/internal/parse"
)

// listFields is the annotation of a command that prints a list. See [ListOf].
const listFields = "list"

// ListOf returns the annotations of a command that prints a list, and so takes --limit. The fields are the slices of
// its response that hold the rows, in the order of the table, as in "Payouts" or "Classes.Register". The default is the
// first slice, for which a [ListCmd] needs no annotation.
func ListOf(fields ...string) map[string]string {
	return map[string]string{listFields: strings.Join(fields, " ")}
}

// rowLimit is the value of --limit.
type rowLimit struct {
	rows   int      // 0 means all
	fields []string // see [ListOf]
}

// AddLimitFlags adds --limit to each list at or below c. [Terminal.PrintTable] and [Terminal.PrintResult] apply it.
func (t *Terminal) AddLimitFlags(c *cobra.Command) {
	if fields, ok := c.Annotations[listFields]; ok {
		c.Flags().Func("limit", Msg("show only the first `N` rows (default: all)"), func(typed string) error {
			n, ok := parse.Int[int](typed)
			if !ok || n < 0 {
				return strconv.ErrSyntax
			}
			t.limit = rowLimit{n, strings.Fields(fields)}
			return nil
		})
	}
	for _, sub := range c.Commands() {
		t.AddLimitFlags(sub)
	}
}

// Limited returns a response with only the rows that --limit allows. It is for a list that is not printed as one table,
// so later tables are not cut again.
func Limited[A any](t *Terminal, response A) A {
	if t.limit.rows == 0 {
		return response
	}
	limit := t.limit
	t.limit = rowLimit{}
	return limit.apply(response).(A)
}

func (l rowLimit) apply(response any) any {
	out := reflect.New(reflect.TypeOf(response)).Elem()
	out.Set(reflect.ValueOf(response))
	for _, f := range reflect.VisibleFields(out.Type()) {
		if len(l.fields) == 0 && f.Type.Kind() == reflect.Slice {
			l.fields = []string{f.Name}
		}
	}
	left := l.rows
	for _, path := range l.fields {
		left -= keepRows(out, path, left)
	}
	return out.Interface()
}

// keepRows shortens the slices at a path in the struct v to n elements in all, and returns how many they still have.
func keepRows(v reflect.Value, path string, n int) (kept int) {
	name, below, nested := strings.Cut(path, ".")
	rows := v.FieldByName(name)
	if !nested {
		rows.SetLen(min(n, rows.Len()))
		return rows.Len()
	}
	for i := range rows.Len() {
		kept += keepRows(rows.Index(i), below, n-kept)
	}
	return kept
}
