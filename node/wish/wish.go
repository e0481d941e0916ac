package wish

import (
	"cmp"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/text"
	"coop/node/desk"
)

// Wish is a command. Its Statements method returns the records to sign, or an error
// that says why the command is refused.
type Wish interface {
	Statements(*Author) ([]Statement, error)
}

// Author is the member who gives a command, with their node's read view and their keys.
type Author struct {
	*desk.Desk
	Key   *record.Private       // this device's signing key
	Words string                // the recovery phrase, or "" if it is not stored here
	Held  func(record.ID) int64 // returns when this device first held a record, in Unix milliseconds
}

// Statement is the kind and body of a record that is yet to be signed.
type Statement struct {
	Kind string
	Body []byte

	// Naming, if set, builds the final body from the id of the preceding statement, which is known
	// only once that is signed. Until then Body stands in for it, with a zero id.
	Naming func(before record.ID) []byte

	inOwnName bool // whether a helper signs it as themselves, also while acting for someone else
}

// Permitted returns the statements of w if the rules allow each in turn, so that a
// record that would be rejected is never signed. It binds each consent to what the user sees.
func (a *Author) Permitted(w Wish) ([]Statement, error) {
	statements, err := a.statementsOf(w)
	if err != nil {
		return nil, err
	}
	trial, id := a.Coop.Trial(a.Device), record.ID{}
	for i, s := range statements {
		if s.Naming != nil {
			s.Body = s.Naming(id)
		} else {
			s.Kind, s.Body = trial.Acts().Bind(s.Kind, s.Body)
			statements[i] = s
		}
		id = trial.NextID()
		if err := a.tryStatement(trial, id, s); err != nil {
			return nil, err
		}
	}
	return statements, nil
}

// checkStatement returns an error if s cannot be signed or would be rejected.
func (a *Author) checkStatement(s Statement) error {
	s, err := a.asSigned(s)
	if err != nil {
		return err
	}
	return a.tryStatement(a.Coop.Trial(a.Device), record.ID{}, s)
}

// tryStatement is like checkStatement, after the earlier acts of a trial.
func (a *Author) tryStatement(trial *coop.Trial, id record.ID, s Statement) error {
	err := a.checkRules(trial, id, s)
	switch n := len(s.Body); {
	case n <= record.MaxBodyLen, err != nil && strings.HasSuffix(reason.Of(err).Code, "/too-long"):
		return err // the limit of one field is lower than that of a record, and so is the one to name
	case s.Kind == document.KindCreateText, s.Kind == document.KindEditText:
		return reason.New("record/too-long", n, record.MaxBodyLen)
	default:
		return reason.New("record/action-too-long", n, record.MaxBodyLen)
	}
}

// checkRules is like tryStatement, whatever the size of s.
func (a *Author) checkRules(trial *coop.Trial, id record.ID, s Statement) error {
	if err := a.Me.MayWrite(s.Kind); err != nil {
		return err
	}
	switch s.Kind {
	case coop.KindAck:
		return nil
	case document.KindCreate, document.KindCreateText:
		c, err := document.DecodeCreate(s.Body)
		if err != nil {
			return err
		}
		if s.Kind == document.KindCreate {
			trial.Create(id)
		}
		return cmp.Or(a.State.People.NeedRules(coop.SchemaSince(c.Schema)), a.Coop.Library().CheckCreate(c))
	case document.KindEdit, document.KindEditText:
		e, err := document.DecodeEdit(s.Body)
		if err != nil {
			return err
		}
		return a.checkEdit(e)
	}
	return trial.Apply(id, s.Kind, s.Body)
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

// fieldStatement is like singleStatement for a body that is a field list.
func fieldStatement(kind string, body any) []Statement {
	return []Statement{{Kind: kind, Body: record.MarshalFields(body)}}
}

// editDocument returns the statement that applies the result of ops to a document. It
// refuses an edit that changes nothing.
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

// editStatement returns an edit of a listing or comment. If the bodies of some of the
// owner's records are still missing, the edit names its base version, because its
// meaning could otherwise change when they arrive.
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

// checkClock returns an error while this computer's clock is too doubtful to base a
// decision on.
func (a *Author) checkClock() error {
	if a.ClockBlocked {
		return a.Clock
	}
	return nil
}

func setIfGiven[T any](field *T, given *T) {
	if given != nil {
		*field = *given
	}
}

// setLineIfGiven is like [setIfGiven], but tidies the text with [text.Line].
func setLineIfGiven(field, given *string) {
	if given != nil {
		*field = text.Line(*given)
	}
}
