package decide

import (
	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/ui/api/decideapi"
)

// noteChangesSinceSigning prints how a meeting's minutes differ from those that its officers have signed, and reports
// whether they do.
func noteChangesSinceSigning(t *cli.Terminal, m decideapi.Meeting) (changed bool) {
	for _, s := range m.Signatures {
		if s.Since == nil || len(s.Since.Text)+len(s.Since.Added)+len(s.Since.Removed) == 0 {
			continue
		}
		changed = true
		t.Note("! changed since %s signed:", s.By.Name)
		for _, c := range s.Since.Text {
			t.Note("  %s", shared.FormatChange(c))
		}
		if len(s.Since.Added) > 0 {
			t.Note("  now listed as present: %s", cli.JoinNames(s.Since.Added))
		}
		if len(s.Since.Removed) > 0 {
			t.Note("  no longer listed as present: %s", cli.JoinNames(s.Since.Removed))
		}
	}
	return changed
}
