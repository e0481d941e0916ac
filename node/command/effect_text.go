package command

import (
	"errors"
	"regexp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
)

// ErrSyntax reports that the details of an effect do not match its syntax.
var ErrSyntax = errors.New("wrong syntax")

// Scanner takes the value of the field name from the front of text, stores it in
// values, and returns the text that remains.
type Scanner func(a *Author, name, text string, values Values) (rest string, err error)

// ParseEffect parses an effect in the text syntax KIND:DETAILS.
func (a *Author) ParseEffect(typed string) (proposal.Effect, error) {
	kind, details, _ := strings.Cut(typed, ":")
	e, err := proposal.Effect{}, ErrSyntax
	if spec, known := a.Effects.find(kind); known && (details != "" || spec.Bare) {
		e, err = a.parseDetails(spec, details)
	}
	if err != ErrSyntax {
		return e, err
	}
	var usage []*reason.Reason
	for _, k := range a.Effects.Kinds() {
		usage = append(usage, reason.New("effect/usage", strings.Join(k.Syntax, " "), k.Title))
	}
	return e, reason.New("effect/form", typed, usage)
}

func (a *Author) parseDetails(spec EffectSpec, rest string) (e proposal.Effect, err error) {
	e.Kind = spec.Kind
	values := Values{}
	for _, f := range spec.Fields {
		if f.Scan != nil {
			if rest, err = f.Scan(a, f.Name, rest, values); err != nil {
				return e, err
			}
		}
		if err := f.Read(a, values, &e); err != nil {
			return e, err
		}
	}
	if strings.TrimSpace(rest) != "" {
		return e, ErrSyntax
	}
	return e, nil
}

// syntax returns the text forms of an effect, one for each combination of the
// alternatives that its fields have.
func (s EffectSpec) syntax() []string {
	forms := []string{s.Kind + ":"}
	for _, f := range s.Fields {
		if f.Syntax == nil {
			continue
		}
		var longer []string
		for _, form := range forms {
			for _, part := range f.Syntax {
				longer = append(longer, strings.Replace(form+part, ":,", ":", 1))
			}
		}
		forms = longer
	}
	return forms
}

// ScanItem takes the text up to the next comma.
func ScanItem(_ *Author, name, text string, values Values) (string, error) {
	item, rest, _ := strings.Cut(text, ",")
	values.Set(name, strings.TrimSpace(item))
	return rest, nil
}

// ScanLastItem takes the remaining text, which must be exactly one item.
func ScanLastItem(a *Author, name, text string, values Values) (string, error) {
	if strings.Contains(text, ",") {
		return "", ErrSyntax
	}
	return ScanRest(a, name, text, values)
}

// ScanRest takes the remaining text, which may contain commas but must not be blank.
func ScanRest(_ *Author, name, text string, values Values) (string, error) {
	if text = strings.TrimSpace(text); text == "" {
		return "", ErrSyntax
	}
	values.Set(name, text)
	return "", nil
}

// ScanOptionalRest takes the remaining text, which may be blank.
func ScanOptionalRest(_ *Author, name, typed string, values Values) (rest string, err error) {
	values.Set(name, strings.TrimSpace(typed))
	return "", nil
}

// ScanList takes all remaining comma-separated items.
func ScanList(_ *Author, name, text string, values Values) (string, error) {
	for item := range strings.SplitSeq(text, ",") {
		values[name] = append(values[name], strings.TrimSpace(item))
	}
	return "", nil
}

// commaInNumber matches a comma that may be a decimal separator.
var commaInNumber = regexp.MustCompile(`\d,\d`)

// ScanLeadingAmount takes an amount that is followed by more items. The amount
// may have a decimal comma if a unit follows it: "12,50 euro,rent" is 12.50 euro
// for rent, whereas "12,50,rent" is ambiguous and refused.
func ScanLeadingAmount(a *Author, name, text string, values Values) (string, error) {
	first, rest, ok := strings.Cut(strings.TrimSpace(text), ",")
	if !ok {
		return "", ErrSyntax
	}
	decimals, afterDecimals, more := strings.Cut(rest, ",")
	whole := first + "," + decimals
	_, _, err := ReadAmount(a.State, whole, "")
	joined := commaInNumber.MatchString(whole) && NamedUnit(a.State, first) == ""
	if !joined && (err != nil || !more) {
		values.Set(name, first)
		return rest, nil
	}
	if err != nil || NamedUnit(a.State, whole) == "" {
		return "", reason.New("amount/comma-or-list", whole, first+"."+decimals)
	}
	values.Set(name, whole)
	return afterDecimals, nil
}

// ScanGrant takes an amount that a purpose may follow.
func ScanGrant(a *Author, name, typed string, values Values) (rest string, err error) {
	if _, _, err := ReadAmount(a.State, typed, ""); err == nil || !strings.Contains(typed, ",") {
		return ScanRest(a, name, typed, values)
	}
	return ScanLeadingAmount(a, name, typed, values)
}
