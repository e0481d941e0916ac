package api

import (
	"cmp"
	"context"
	"reflect"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/command"
	"coop/node/view"
)

// CommandSpec describes the endpoint of one command. See [allapi.Commands].
type CommandSpec struct {
	Name, Does string
	Type       reflect.Type
	read       func([]byte) (command.Command, error)
	prepare    func(context.Context, *Server, command.Command) (command.Command, error) // may be nil
}

// PreparedBy returns c with a step that completes or checks the decoded command before the node gets it. That is for
// what the command cannot do itself, such as reading another data folder or a translation.
func (c CommandSpec) PreparedBy(
	prepare func(context.Context, *Server, command.Command) (command.Command, error),
) CommandSpec {
	c.prepare = prepare
	return c
}

// A Catalog has what a server needs to know of all areas, apart from their routes.
type Catalog struct {
	Commands []CommandSpec

	// DoubtsBefore returns the doubts about a command that only the state before it shows.
	DoubtsBefore func(context.Context, *Server, command.Command) []*reason.Reason

	// Warn completes the result of a command that succeeded.
	Warn func(pr *Presenter, cmd command.Command, doubts []*reason.Reason, out *CommandResult)
}

type (
	// CommandResult is the response to every command.
	CommandResult struct {
		ID        record.ID   `json:"id"`                // the record that carries out the command
		IDs       []record.ID `json:"ids,omitempty"`     // all records that the command created
		Committed bool        `json:"minuted"`           // whether it is already committed
		Waits     *Localized  `json:"waits,omitempty"`   // what it waits for, if it is not committed
		Payment   *Payment    `json:"payment,omitempty"` // the payment that it made or answered
		// the person admitted; a returning member keeps their earlier identity
		Admitted *Who `json:"admitted,omitempty"`
		// set if a peer rejected this node, so the record may reach nobody
		ShutOut *Localized `json:"shut_out,omitempty"`

		// what is doubtful or unfinished although the command succeeded, such as a dividend above the surplus
		Warnings []*Localized `json:"warnings,omitempty"`
		// whether the period that it ended stays open until a second member ends it too
		NeedsWitness bool `json:"needs_witness,omitempty"`
		// how many of the records are private notes that go with the others
		PrivateNotes int `json:"private_notes,omitempty"`
	}
)

// commandNames has the name of each declared type of command, for clients.
var commandNames = map[reflect.Type]string{}

// DeclareCommand declares the endpoint of the command C. It is called only to initialize package variables.
func DeclareCommand[C command.Command](name, does string) CommandSpec {
	commandNames[reflect.TypeFor[C]()] = name
	read := func(b []byte) (command.Command, error) {
		var cmd C
		err := decodeStrict(b, &cmd)
		return cmd, err
	}
	return CommandSpec{Name: name, Does: does, Type: reflect.TypeFor[C](), read: read}
}

// pathOf returns the path to which a command is posted. It panics if the command has no endpoint.
func pathOf(cmd command.Command) string {
	if short, ok := cmd.(interface{ SentAs() command.Command }); ok {
		cmd = short.SentAs()
	}
	name, declared := commandNames[reflect.TypeOf(cmd)]
	if !declared {
		panic("api: the command has no endpoint: " + reflect.TypeOf(cmd).String())
	}
	return Base + "do/" + name
}

// DoOrTry executes a command, or only checks it. If it is not refused, report gets the records that were signed.
func (s *Server) DoOrTry(
	ctx context.Context, cmd command.Command, dryRun bool, report func(*Presenter, []record.ID),
) (err error) {
	var refusal error
	done := func(v *view.View, ids []record.ID, refused error) {
		pr := s.PresenterOf(v)
		if refused != nil {
			refusal = pr.Error(refused)
		} else {
			report(pr, ids)
		}
	}
	if dryRun {
		refused := s.Node.Try(ctx, cmd)
		err = s.Node.Read(ctx, func(v *view.View) { done(v, nil, refused) })
		return cmp.Or(refusal, refused, err)
	}
	_, err = s.Node.Do(ctx, cmd, done)
	return cmp.Or(refusal, err)
}

// NotCredited returns the warning that an approved payment from the network was refused nevertheless, or nil.
func (m CommandResult) NotCredited() *Localized {
	for _, w := range m.Warnings {
		if w.Code == "outside/not-credited" {
			return w
		}
	}
	return nil
}
