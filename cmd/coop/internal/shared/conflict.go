package shared

import (
	"cmp"
	"fmt"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
)

// DescribeConflict describes the conflicting values of a field, each with its source and time.
func DescribeConflict(t *cli.Terminal, a api.Apart) string {
	var values []string
	for _, v := range a.Values {
		by := v.Device
		if (v.Author != nil && v.Author.ID != a.Values[0].Author.ID) || a.Field == "text" {
			by = cli.NameOf(v.Author)
		}
		values = append(values, fmt.Sprintf("%s (%s, %s)", cmp.Or(v.Value, t.Tr("empty")), by, t.OptionalTime(v.Time)))
	}
	return t.Label(a.Field) + ": " + t.List(values)
}
