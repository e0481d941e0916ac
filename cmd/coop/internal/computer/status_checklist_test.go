package computer

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

// TestEveryStepHasACommand matters because the status skips a step that it does not know.
func TestEveryStepHasACommand(t *testing.T) {
	files, _ := filepath.Glob("../../../../node/service/*.go")
	step, found := regexp.MustCompile(`Step[A-Z]\w* += "([^"]+)"`), 0
	for _, file := range files {
		source, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range step.FindAllSubmatch(source, -1) {
			if string(m[1]) == "tellers" { // only in the JSON; see api.Status.FirstSteps
				continue
			}
			if found++; checklistSteps[string(m[1])].command == "" {
				t.Errorf("the step %q has no command", m[1])
			}
		}
	}
	if found != len(checklistSteps) {
		t.Errorf("there are %d steps, and commands for %d", found, len(checklistSteps))
	}
}
