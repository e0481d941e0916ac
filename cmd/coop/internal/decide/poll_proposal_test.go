package decide

import (
	"strings"
	"testing"

	"coop/cmd/coop/locale"
	"coop/crdt/rules/member"
)

// TestHelpNamesEveryRole compares the help for OFFICE with the built-in roles, in each language.
func TestHelpNamesEveryRole(t *testing.T) {
	for _, tag := range locale.Tags {
		help := locale.Translate(tag, placeholderHelp)
		for _, role := range member.OfficesIn(member.Rules) {
			if !strings.Contains(help, " "+role) {
				t.Errorf("the help in %s lacks the role %s", tag, role)
			}
		}
	}
}
