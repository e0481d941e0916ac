package shared

import (
	"coop/cmd/coop/internal/cli"
	"coop/node/view"
	"coop/ui/api/allapi"
)

// TaskFormat says how coop status prints one kind of task. Every field is optional: by default a task is printed
// under the label "to do" as its sentence and the command that shows its subject.
type TaskFormat struct {
	Label   string
	ListAll string                                  // the command that lists the tasks for which there is no room
	Command func(allapi.Status, allapi.Task) string // the command that does the task
	Print   func(*cli.Terminal, allapi.Task)        // replaces the default line
}

// TaskFormats holds the formats of one subject's tasks.
type TaskFormats map[view.TaskKind]TaskFormat
