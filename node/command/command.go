package command

import (
	"cmp"
	"strings"

	"coop/crdt/coop"
	"coop/crdt/document"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/node/keys"
	"coop/node/view"
)

// A Command is something that a member asks to have signed. Records returns the records to sign, or an error that
// says why the command is refused.
//
// A command may also have these methods:
//
//   - WorksBeforeUpgrade() bool, if it is no new business. It must then sign what every version of the rules accepts.
//   - PrivateNote(*Author) ([]Unsigned, error), if a sealed message can follow its records.
type Command interface {
	Records(*Author) ([]Unsigned, error)
}

// Author is the member who gives a command, with their node's read view and their keys.
type Author struct {
	*view.View
	// the kinds of effect that a proposal may have; only a command that reads one needs them
	Effects   Effects
	EditTypes Edits                 // or nil, for an author whose acts cannot meet a concurrent edit
	Key       *record.Private       // this device's signing key
	Words     string                // the recovery phrase, or "" if it is not stored here
	Held      func(record.ID) int64 // returns when this device first held a record, in Unix milliseconds
}

// Permitted returns the records of cmd if the rules allow each in turn, so that a
// record that would be rejected is never signed. It binds each consent and each edit to what the user sees.
func (a *Author) Permitted(cmd Command) ([]Unsigned, error) {
	records, err := a.recordsOf(cmd)
	if err != nil {
		return nil, err
	}
	trial, id := a.Coop.Trial(a.Device), record.ID{}
	for i, s := range records {
		if s.Naming != nil {
			s.Body = s.Naming(id)
		} else {
			s.Kind, s.Body = trial.Acts().Bind(s.Kind, s.Body)
		}
		s = a.withBase(trial.Acts(), s)
		records[i] = s
		id = trial.NextID()
		if err := a.tryRecord(trial, id, s); err != nil {
			return nil, err
		}
	}
	return records, nil
}

// recordsOf returns the records of cmd, followed by its private note if it has one. If that cannot be sealed, the
// whole command is refused.
func (a *Author) recordsOf(cmd Command) ([]Unsigned, error) {
	all, err := a.GatedRecords(cmd)
	noted, hasNote := cmd.(interface {
		PrivateNote(*Author) ([]Unsigned, error)
	})
	if err != nil || !hasNote {
		return all, err
	}
	note, err := noted.PrivateNote(a)
	if err != nil {
		return nil, err
	}
	return append(all, note...), nil
}

// CheckRecord returns an error if s cannot be signed or would be rejected.
func (a *Author) CheckRecord(s Unsigned) error {
	s, err := a.asSigned(s)
	if err != nil {
		return err
	}
	return a.tryRecord(a.Coop.Trial(a.Device), record.ID{}, s)
}

// tryRecord is like CheckRecord, after the earlier acts of a trial.
func (a *Author) tryRecord(trial *coop.Trial, id record.ID, s Unsigned) error {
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

// checkRules is like tryRecord, whatever the size of s.
func (a *Author) checkRules(trial *coop.Trial, id record.ID, s Unsigned) error {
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

// CheckClock returns an error while this computer's clock is too doubtful to base a
// decision on.
func (a *Author) CheckClock() error {
	if a.ClockBlocked {
		return a.Clock
	}
	return nil
}

// Root derives this member's root key from the recovery phrase words, or from the
// stored phrase if words is empty. It refuses someone else's phrase.
func (a *Author) Root(words string) (*record.Private, error) {
	if words == "" {
		words = a.Words
	}
	if words == "" {
		return nil, reason.New("words/needed")
	}
	phrase, err := keys.ParsePhrase(words)
	if err != nil {
		return nil, err
	}
	if phrase.Root().Public() != a.Me.Root {
		return nil, reason.New("words/of-another", a.Me.Name)
	}
	return phrase.Root(), nil
}
