package compat

import (
	"cmp"
	"regexp"
	"strings"
	"testing"

	"coop/internal/tier"
	"coop/ui/words"
)

// flagLine matches a flag in a command's help, with its shorthand and type.
var flagLine = regexp.MustCompile(`(?m)^ {2}(-\w, | {4})--([a-z0-9-]+)( \S+)?(?:  |$)`)

// listFlags returns the shorthand and type of each flag of a command.
func listFlags(l *lab, command string) map[string]string {
	flags := map[string]string{}
	help := l.try("nowhere", strings.Fields("help --all "+command)...)
	if help.Status != 0 { // up to release 0.4, the help hides nothing and has no --all
		help = l.try("nowhere", strings.Fields("help "+command)...)
	}
	if help.Status != 0 {
		l.t.Errorf("the command %q is gone", command)
	}
	for _, m := range flagLine.FindAllStringSubmatch(help.Stdout, -1) {
		flags[m[2]] = strings.TrimSpace(m[1] + m[3])
	}
	return flags
}

// listCommands returns every command with its flags. The root command is "".
func listCommands(l *lab) map[string]map[string]string {
	all := map[string]map[string]string{}
	for todo := []string{""}; len(todo) > 0; todo = todo[1:] {
		command := todo[0]
		all[command] = listFlags(l, command)
		completions := l.do("nowhere", append(strings.Fields("__complete "+command), "")...)
		for line := range strings.Lines(completions) {
			sub, _, described := strings.Cut(line, "\t")
			sub = strings.TrimSpace(command + " " + sub)
			if described && command != "help" && l.try("nowhere", strings.Fields("help "+sub)...).Status == 0 {
				todo = append(todo, sub)
			}
		}
	}
	return all
}

func TestCommandsAndFlagsRemain(t *testing.T) {
	tier.Long(t)
	current := map[string]map[string]string{}
	forEachFixture(t, func(t *testing.T, l *lab, m manifest) {
		for command, released := range m.Commands {
			if current[command] == nil {
				current[command] = listFlags(l, command)
			}
			for name, was := range released {
				if is, ok := current[command][name]; !ok {
					t.Errorf("coop %s: --%s is gone", command, name)
				} else if is != was {
					t.Errorf("coop %s: --%s was %q and is now %q", command, name, was, is)
				}
			}
		}
	})
}

// TestReasonCodesRemain checks the codes and their statuses, which determine
// exit statuses and HTTP statuses.
func TestReasonCodesRemain(t *testing.T) {
	tier.Long(t)
	forEachFixture(t, func(t *testing.T, _ *lab, m manifest) {
		for code, status := range m.Codes {
			entry, ok := words.English.Says[code]
			was, is := cmp.Or(words.Status(status), words.Refused), cmp.Or(entry.Status, words.Refused)
			if !ok {
				t.Errorf("the code %s is gone", code)
			} else if is != was {
				t.Errorf("%s had the status %q and now has %q", code, was, is)
			}
		}
	})
}
