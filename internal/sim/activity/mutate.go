package activity

import (
	"math"
	"reflect"

	"coop/crdt/record"
	"coop/crdt/rules/ledger"
)

// Copy returns a deep copy of a body. It calls visit with each value in the copy that is neither a struct nor a slice.
// The caller may set those values.
func Copy(fields any, visit func(reflect.Value)) reflect.Value {
	var walk func(v reflect.Value)
	walk = func(v reflect.Value) {
		switch v.Kind() {
		case reflect.Struct:
			for i := range v.NumField() {
				if v.Type().Field(i).IsExported() {
					walk(v.Field(i))
				}
			}
		case reflect.Slice:
			v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v))
			for i := range v.Len() {
				walk(v.Index(i))
			}
		default:
			visit(v)
		}
	}
	body := reflect.New(reflect.TypeOf(fields)).Elem()
	body.Set(reflect.ValueOf(fields))
	walk(body)
	return body
}

var extremes = []int64{math.MinInt64, -ledger.MaxAmount, -1, 0, 1, ledger.MaxAmount, record.MaxTime, math.MaxInt64}

// Distort returns a copy of a body in which one value is extreme, or names a thing of another sort. It leaves an
// encoded body as it is.
func (a *Actor) Distort(fields any) any {
	var all []reflect.Value
	body := Copy(fields, func(v reflect.Value) {
		if v.Kind() != reflect.Uint8 {
			all = append(all, v)
		}
	})
	if len(all) == 0 {
		return fields
	}
	switch v := oneOf(a, all...); {
	case v.Type() == reflect.TypeFor[record.ID]():
		v.Set(reflect.ValueOf(a.anyID()))
	case v.CanInt():
		v.SetInt(oneOf(a, extremes...))
	case v.CanUint():
		v.SetUint(oneOf[uint64](a, 0, 1, 2, math.MaxUint64))
	case v.Kind() == reflect.Bool:
		v.SetBool(!v.Bool())
	case v.Kind() == reflect.String:
		v.SetString(oneOf(a, "", "treasury", "two\nlines", bankName, shareCode, a.unit()))
	}
	return body.Interface()
}

// anyID returns the ID of a record, a person, an account or nothing. Some are derived, and so name no record.
func (a *Actor) anyID() record.ID {
	payment, _ := pick(a, recentPayments(a))
	decision, _ := pick(a, keys(a.Proposals.Proposals.From(a.randomID())))
	return oneOf(a, record.ID{}, a.randomID(), a.account(), a.erasable(), payment.ID, decision, a.Last)
}
