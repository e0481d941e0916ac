package wish

import (
	"errors"
	"regexp"
	"strings"

	"coop/crdt/reason"
	"coop/crdt/rules/proposal"
	"coop/internal/parse"
)

// errSyntax reports that the details of an effect do not match its syntax.
var errSyntax = errors.New("wrong syntax")

// scanner takes the value of the field name from the front of text, stores it in
// values, and returns the text that remains.
type scanner func(a *Author, name, text string, values Values) (rest string, err error)

// parseEffect parses an effect in the text syntax KIND:DETAILS.
func (a *Author) parseEffect(typed string) (proposal.Effect, error) {
	kind, details, _ := strings.Cut(typed, ":")
	e, err := proposal.Effect{}, errSyntax
	if spec, known := a.Effects.find(kind); known && (details != "" || spec.bare) {
		e, err = a.parseDetails(spec, details)
	}
	if err != errSyntax {
		return e, err
	}
	var usage []*reason.Reason
	for _, k := range a.Effects.Kinds() {
		usage = append(usage, reason.New("effect/usage", strings.Join(k.Syntax, " "), k.Title))
	}
	return e, reason.New("effect/form", typed, usage)
}

func (a *Author) parseDetails(spec EffectSpec, rest string) (e proposal.Effect, err error) {
	e.Kind = spec.kind
	values := Values{}
	for _, f := range spec.fields {
		if f.scan != nil {
			if rest, err = f.scan(a, f.Name, rest, values); err != nil {
				return e, err
			}
		}
		if err := f.read(a, values, &e); err != nil {
			return e, err
		}
	}
	if strings.TrimSpace(rest) != "" {
		return e, errSyntax
	}
	return e, nil
}

// syntax returns the text forms of an effect, one for each combination of the
// alternatives that its fields have.
func (s EffectSpec) syntax() []string {
	forms := []string{s.kind + ":"}
	for _, f := range s.fields {
		if f.syntax == nil {
			continue
		}
		var longer []string
		for _, form := range forms {
			for _, part := range f.syntax {
				longer = append(longer, strings.Replace(form+part, ":,", ":", 1))
			}
		}
		forms = longer
	}
	return forms
}

// scanItem takes the text up to the next comma.
func scanItem(_ *Author, name, text string, values Values) (string, error) {
	item, rest, _ := strings.Cut(text, ",")
	values.set(name, strings.TrimSpace(item))
	return rest, nil
}

// scanLastItem takes the remaining text, which must be exactly one item.
func scanLastItem(a *Author, name, text string, values Values) (string, error) {
	if strings.Contains(text, ",") {
		return "", errSyntax
	}
	return scanRest(a, name, text, values)
}

// scanRest takes the remaining text, which may contain commas but must not be blank.
func scanRest(_ *Author, name, text string, values Values) (string, error) {
	if text = strings.TrimSpace(text); text == "" {
		return "", errSyntax
	}
	values.set(name, text)
	return "", nil
}

// scanList takes all remaining comma-separated items.
func scanList(_ *Author, name, text string, values Values) (string, error) {
	for item := range strings.SplitSeq(text, ",") {
		values[name] = append(values[name], strings.TrimSpace(item))
	}
	return "", nil
}

// scanOffice takes OFFICE, or -OFFICE for a removal.
func scanOffice(a *Author, name, text string, values Values) (string, error) {
	rest, err := scanLastItem(a, name, text, values)
	if office, removed := strings.CutPrefix(values.get(name), removal); removed {
		values.set(name, office)
		values.set("taken", removal)
	}
	return rest, err
}

// scanClause takes CLAUSE=VALUE. The value may be empty.
func scanClause(_ *Author, name, text string, values Values) (string, error) {
	clause, value, ok := strings.Cut(text, "=")
	if !ok {
		return "", reason.New("effect/bylaw", text)
	}
	values.set(name, clause)
	values.set("value", value)
	return "", nil
}

// scanBudgetLine takes PROPOSAL[,LINE].
func scanBudgetLine(_ *Author, name, text string, values Values) (string, error) {
	id, line, hasLine := strings.Cut(text, ",")
	values.set(name, strings.TrimSpace(id))
	if hasLine {
		values.set("line", strings.TrimSpace(line))
	}
	return "", nil
}

// scanVersion takes a whole number.
func scanVersion(_ *Author, name, text string, values Values) (string, error) {
	if _, ok := parse.Int[int32](text); !ok {
		return "", errSyntax
	}
	values.set(name, text)
	return "", nil
}

// scanPurpose takes FOR[,PARTS,DAYS]. The purpose may contain commas, so only
// two whole numbers at the very end count as PARTS and DAYS.
func scanPurpose(_ *Author, name, text string, values Values) (string, error) {
	if items := strings.Split(text, ","); len(items) > 2 {
		n := len(items) - 2
		parts, days := strings.TrimSpace(items[n]), strings.TrimSpace(items[n+1])
		_, hasParts := parse.Int[uint32](parts)
		_, hasDays := parse.Int[uint32](days)
		if hasParts && hasDays {
			values.set("parts", parts)
			values.set("apart", days)
			text = strings.Join(items[:n], ",")
		}
	}
	values.set(name, text)
	return "", nil
}

// commaInNumber matches a comma that may be a decimal separator.
var commaInNumber = regexp.MustCompile(`\d,\d`)

// scanLeadingAmount takes an amount that is followed by more items. The amount
// may have a decimal comma if a unit follows it: "12,50 euro,rent" is 12.50 euro
// for rent, whereas "12,50,rent" is ambiguous and refused.
func scanLeadingAmount(a *Author, name, text string, values Values) (string, error) {
	first, rest, ok := strings.Cut(strings.TrimSpace(text), ",")
	if !ok {
		return "", errSyntax
	}
	decimals, afterDecimals, more := strings.Cut(rest, ",")
	whole := first + "," + decimals
	_, _, err := ReadAmount(a.State, whole, "")
	joined := commaInNumber.MatchString(whole) && namedUnit(a.State, first) == ""
	if !joined && (err != nil || !more) {
		values.set(name, first)
		return rest, nil
	}
	if err != nil || namedUnit(a.State, whole) == "" {
		return "", reason.New("amount/comma-or-list", whole, first+"."+decimals)
	}
	values.set(name, whole)
	return afterDecimals, nil
}
