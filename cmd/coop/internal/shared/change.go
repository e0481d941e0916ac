package shared

import (
	"strings"

	"coop/ui/api"
)

// FormatChange formats a change as "old → new", with the surrounding text if there is any.
func FormatChange(c api.Change) string {
	text := strings.TrimSpace(c.Was + " → " + c.Is)
	if c.Before+c.After == "" {
		return text
	}
	return c.Before + "[" + text + "]" + c.After
}
