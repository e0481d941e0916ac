// Package wish is what a member can want, each as one value: whether it was typed in a
// terminal, sent as JSON or filled into a form. A wish becomes statements to be signed, or is
// refused, by a function of what the node knows at that moment (package desk). It does no
// input and output.
//
// A wish names people, listings and payments as people do, by a name or the beginning of an
// id, and amounts as people write them. A new wish is a type here with Statements, and a line
// in the table of ui/api.
package wish

import (
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/desk"
)

// Wish is something that a member wants done. An error is the reason why not: then nothing
// is signed.
type Wish interface {
	Statements(*Author) ([]Statement, error)
}

// Author is who wants something: what their node knows, and what they can sign with.
type Author struct {
	*desk.Desk
	Key   *record.Private       // of this device
	Words string                // the 24 words of the member's root key; "": they are not on this computer
	Held  func(record.ID) int64 // since when this device has held a record, in unix milliseconds
}

// Statement is a record to be signed.
type Statement struct {
	Kind string
	Body []byte

	// Naming makes the body of a statement that names the one before it, whose id is known
	// once that is signed. Until then the body is judged without the name: zeros.
	Naming func(before record.ID) []byte
}

// Permitted returns the statements of a wish, if the rules allow each of them: what would have no
// effect is never signed.
func (a *Author) Permitted(w Wish) ([]Statement, error) {
	statements, err := w.Statements(a)
	if err != nil {
		return nil, err
	}
	for _, s := range statements {
		if err := a.checkStatement(s); err != nil {
			return nil, err
		}
	}
	return statements, nil
}

// permit says why a statement could not be signed, or would have no effect.
func (a *Author) checkStatement(s Statement) error {
	if n := len(s.Body); n > record.MaxBodyLen {
		return reason.New("record/too-long", n, record.MaxBodyLen)
	}
	if err := a.Me.MayWrite(s.Kind); err != nil {
		return err
	}
	switch s.Kind {
	case document.KindCreate, document.KindCreateText:
		c, err := document.DecodeCreate(s.Body)
		if err != nil {
			return err
		}
		return a.Coop.Library().CheckCreate(c)
	case document.KindEdit, document.KindEditText:
		e, err := document.DecodeEdit(s.Body)
		if err != nil {
			return err
		}
		return a.checkEdit(e)
	}
	return a.Coop.Try(a.Device, s.Kind, s.Body)
}

func (a *Author) checkEdit(e document.Edit) error {
	err := a.Coop.Library().CheckEdit(a.Device, a.Owner(), e)
	if reason.Is(err, "field/of-another") {
		v, _ := a.Coop.Library().Value(e.Doc)
		if maker, _ := a.State.People.Person(v.Owner); maker.ID == a.Me.ID {
			return reason.New("field/old-keys")
		}
	}
	return err
}

func singleStatement(kind string, body any) []Statement {
	return []Statement{{Kind: kind, Body: record.Marshal(body)}}
}

// edit changes a document.
func (a *Author) editDocument(doc record.ID, ops func(document.Value) ([]document.Op, error)) ([]Statement, error) {
	v, ok := a.Coop.Library().Value(doc)
	if !ok {
		return nil, reason.New("document/none", doc.Short())
	}
	list, err := ops(v)
	if err != nil {
		return nil, err
	}
	if list = a.Coop.Library().Typed(doc, list); len(list) == 0 {
		return nil, reason.New("document/nothing-changed")
	}
	return []Statement{a.editStatement(doc, list)}, nil
}

// change is an edit of a listing or a comment. Where a body may still come that changes it too, it names the version
// that it was made on: else it would mean something else then.
func (a *Author) editStatement(doc record.ID, ops []document.Op) Statement {
	e := document.Edit{Doc: doc, Ops: ops}
	if version := a.Coop.Library().Version(doc); a.Coop.HollowOf(a.Owner()) && len(version) <= record.MaxParents {
		e.Base = version
	}
	return Statement{Kind: document.KindEdit, Body: e.Encode()}
}

func createDocument(schema string, ops []document.Op) []Statement {
	return []Statement{{Kind: document.KindCreate, Body: document.Create{Schema: schema, Ops: ops}.Encode()}}
}

// trustClock says why nothing can be done now that this computer's clock decides.
func (a *Author) checkClock() error {
	if a.ClockBlocked {
		return a.Clock
	}
	return nil
}
