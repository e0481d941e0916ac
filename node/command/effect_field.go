package command

import (
	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/crdt/text"
	"coop/internal/parse"
	"coop/node/view"
)

// Field is one typed input of an effect. The text syntax and the form both
// produce [Values], and Read is the only code that interprets them.
type Field struct {
	FormField // how a form shows it; with an empty Input, forms leave it out

	Offer  func(*view.View) []Choice // what a form offers; nil if the value is typed
	Syntax []string                  // its alternative placeholders in help, each with its leading separator
	Scan   Scanner                   // nil if the scanner of an earlier field supplies the value

	// Family, if it is not nil, returns further controls that depend on the co-op. Their names begin with the field's
	// name and a hyphen.
	Family func(*view.View) []FormField

	// Read validates the field's value and stores it in the effect. Fields are
	// read in order, so it may use what earlier fields stored.
	Read func(*Author, Values, *proposal.Effect) error
}

// Labelled returns f with another label.
func (f Field) Labelled(label *reason.Reason) Field {
	f.Label = label
	return f
}

// TextOnly returns f without a control. It is for a value that, in a form, follows
// from the choice in a later field.
func (f Field) TextOnly() Field {
	f.Input = ""
	return f
}

// AmountField is an amount that may be zero. It must be the last field.
func AmountField() Field {
	return Field{
		FormField: FormField{Name: "amount", Input: InputAmount, Label: reason.New("form/amount")},
		Syntax:    []string{",AMOUNT UNIT"},
		Scan:      ScanRest,
		Read: func(a *Author, v Values, e *proposal.Effect) error {
			u, n, err := ReadAmount(a.State, v.Get("amount"), v.Get("unit"))
			e.Unit, e.Amount = u.Code, n
			return err
		},
	}
}

// TotalField is an amount above zero that other fields follow.
func TotalField() Field {
	f := AmountField().Labelled(reason.New("form/total"))
	f.Scan = ScanLeadingAmount
	f.Read = func(a *Author, v Values, e *proposal.Effect) error {
		u, n, err := ReadPositiveAmount(a.State, v.Get("amount"), v.Get("unit"))
		e.Unit, e.Amount = u.Code, n
		return err
	}
	return f
}

// CountField is an optional whole number, which store puts into the effect.
func CountField(name, syntax string, label *reason.Reason, store func(*proposal.Effect, uint32)) Field {
	return Field{
		FormField: FormField{Name: name, Input: InputNumber, Optional: true, Label: label},
		Syntax:    []string{syntax},
		Read: func(_ *Author, v Values, e *proposal.Effect) error {
			if v.Get(name) == "" {
				return nil
			}
			n, ok := parse.Int[uint32](v.Get(name))
			if !ok {
				return reason.New("request/number", name, v.Get(name))
			}
			store(e, n)
			return nil
		},
	}
}

// TextField is a line that becomes the effect's text. It takes the rest of the text syntax.
func TextField(name, syntax string, label *reason.Reason) Field {
	return Field{
		FormField: FormField{Name: name, Input: InputLine, Label: label},
		Syntax:    []string{syntax},
		Scan:      ScanRest,
		Read: func(_ *Author, v Values, e *proposal.Effect) error {
			e.Text = text.Line(v.Get(name))
			return nil
		},
	}
}

// BodyField returns a field that is one item of the text syntax, and that read stores in a body of type B.
func BodyField[B any](form FormField, syntax string, read func(a *Author, typed string, v Values, b *B) error) Field {
	return Field{
		FormField: form, Syntax: []string{syntax}, Scan: ScanItem,
		Read: func(a *Author, v Values, e *proposal.Effect) (err error) {
			EditBody(e, func(b *B) { err = read(a, v.Get(form.Name), v, b) })
			return err
		},
	}
}

// Offering returns f with choices.
func Offering(choices func(*view.View) []Choice, f Field) Field {
	f.Offer = choices
	return f
}

// ScannedBy returns f with another scanner.
func ScannedBy(scan Scanner, f Field) Field {
	f.Scan = scan
	return f
}
