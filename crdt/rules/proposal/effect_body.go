package proposal

import (
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/member"
)

// NewEffect returns an effect of a kind that has a body type of its own.
func NewEffect(kind string, body any) Effect {
	return Effect{Kind: kind, Body: record.MarshalFields(body)}
}

// BodyOf returns the body that [NewEffect] stored in e, or the zero value if it is not a valid B.
func BodyOf[B any](e Effect) (body B) {
	var b B
	if record.UnmarshalFields(e.Body, &b, member.Rules) == nil {
		body = b
	}
	return body
}

// withBody completes the definition of an effect that rules version 2 added, whose body has the
// type B. The function check validates a body without any state.
func withBody[B any](spec effectSpec, check func(B) error) effectSpec {
	spec.since, spec.hasBody = 2, true
	spec.usedFields = func(e Effect) Effect { return Effect{Body: e.Body} }
	spec.checkBody = func(e Effect, rules int64) error {
		var b B
		if err := record.UnmarshalFields(e.Body, &b, rules); err != nil {
			return reason.New("act/unreadable", e.Kind, err)
		}
		return check(b)
	}
	return spec
}

// EncodedEffect is an effect as a [KindPoll] record carries it.
type EncodedEffect struct {
	_    struct{} `cbor:",toarray"`
	Kind string
	Body []byte // a field list
}

func encodeEffects(effects []Effect) (all []EncodedEffect) {
	for _, e := range effects {
		body := e.Body
		if !effectSpecs[e.Kind].hasBody {
			body = record.MarshalFields(e)
		}
		all = append(all, EncodedEffect{Kind: e.Kind, Body: body})
	}
	return all
}

// decodeEffects reverses encodeEffects. The caller must validate the result with checkEffects.
func decodeEffects(encoded []EncodedEffect, rules int64) (all []Effect, err error) {
	for _, in := range encoded {
		e := Effect{Kind: in.Kind}
		if effectSpecs[in.Kind].hasBody && e.Since() <= rules { // a later kind is read as an unknown one
			e.Body = in.Body
		} else if err := record.UnmarshalFields(in.Body, &e, rules); err != nil {
			return nil, reason.New("act/unreadable", in.Kind, err)
		}
		all = append(all, e)
	}
	return all, nil
}
