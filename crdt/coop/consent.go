package coop

import (
	"reflect"

	"coop/crdt/internal/consent"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/allowance"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/fund"
	"coop/crdt/rules/hours"
	"coop/crdt/rules/member"
	"coop/crdt/rules/network"
	"coop/crdt/rules/proposal"
)

// A binding ties one kind of consent to what its signer was shown. See docs/protocol/consent.md.
type binding interface {
	// bind returns the body with the terms that it has in a.
	bind(a *Acts, body []byte) []byte

	// resolve returns the body that means in a what a bound body meant to its signer. It returns any other body as it
	// is, and fails if the consent is void.
	resolve(a *Acts, body []byte) ([]byte, error)
}

// bindings has the kinds whose meaning depends on the records before them. A test classifies all other kinds.
var bindings = map[string]binding{
	proposal.KindBallot:      bound[proposal.BallotBody]{ballotTerms, resolveBallot},
	proposal.KindProxyBallot: bound[proposal.ProxyBallotBody]{proxyBallotTerms, resolveProxyBallot},
	proposal.KindCount:       bound[proposal.CountBody]{countTerms, resolveCount},
	proposal.KindConclude:    bound[proposal.ConclusionBody]{concludeTerms, resolveConclusion},
	proposal.KindSupport:     bound[proposal.SupportBody]{terms: supportTerms},
	allowance.KindReview:     bound[allowance.ReviewBody]{costTerms, resolveCosts},
	hours.KindReview:         bound[hours.ReviewBody]{terms: hoursTerms},
	bank.KindReview:          bound[bank.AnswerBody]{terms: correctionTerms},
	bank.KindConsent:         bound[bank.AnswerBody]{terms: correctionTerms},
	fund.KindJournalAnswer:   bound[fund.AnswerBody]{terms: journalTerms},
	network.KindRequest:      bound[network.RequestBody]{terms: outsideAccountTerms},
}

// bound is the [binding] of a body B, which has a field Shown.
type bound[B any] struct {
	// terms returns what b consents to. It returns none for a refusal, and if b names something that does not exist.
	terms func(a *Acts, b B) []consent.Term

	// adapt makes b mean what it meant with the shown terms. If it is nil, any change voids the consent.
	adapt func(a *Acts, b *B, shown, present []consent.Term) error
}

// decode returns a body, and a pointer to its field Shown. That is nil for a malformed body, which its rule rejects.
func (bound[B]) decode(a *Acts, body []byte) (*B, *consent.Shown) {
	b := new(B)
	if record.UnmarshalFields(body, b, a.People.Rules) != nil {
		return nil, nil
	}
	return b, reflect.ValueOf(b).Elem().FieldByName("Shown").Addr().Interface().(*consent.Shown)
}

func (k bound[B]) bind(a *Acts, body []byte) []byte {
	if b, field := k.decode(a, body); field != nil {
		if terms := k.terms(a, *b); len(terms) > 0 {
			*field = consent.Encode(terms)
			return record.MarshalFields(b)
		}
	}
	return body
}

func (k bound[B]) resolve(a *Acts, body []byte) ([]byte, error) {
	b, field := k.decode(a, body)
	if field == nil || *field == "" {
		return body, nil
	}
	shown, err := field.Terms()
	*field = ""
	switch present := k.terms(a, *b); {
	case len(present) == 0:
		err = nil
	case err != nil:
		err = reason.New(consent.OtherTerms, present[0].About)
	case k.adapt != nil:
		err = k.adapt(a, b, shown, present)
	default:
		err = consent.Compare(shown, present)
	}
	return record.MarshalFields(b), err
}

// Bind returns the act to sign for a kind and a body, so that it counts only for what it means in this state. A node
// calls it for every act. Anything other than a consent comes back unchanged.
func (a *Acts) Bind(kind string, body []byte) (string, []byte) {
	if !a.People.Has(member.BoundConsents) {
		return kind, body
	}
	if kind == proposal.KindCast {
		kind, body = a.bindableVote(body)
	}
	if k, ok := bindings[kind]; ok {
		body = k.bind(a, body)
	}
	return kind, body
}

// Bind is [Acts.Bind] for the provisional state.
func (c *Coop) Bind(kind string, body []byte) (string, []byte) {
	if _, ok := bindings[kind]; !ok && kind != proposal.KindCast {
		return kind, body
	}
	c.settle()
	return c.layer.Bind(kind, body)
}

// Fingerprint returns a hash of the terms that a consent to a poll or a cost would have now. An interface compares it
// with the one that it had when it showed that thing.
func (a *Acts) Fingerprint(id record.ID) record.ID {
	terms := append(a.pollTerms(id), costTerms(a, allowance.ReviewBody{Costs: []record.ID{id}})...)
	return record.DomainDerived.Hash(record.Marshal(terms))
}

// VoidedConsent reports whether a record was rejected because its terms had changed, and returns what it is about.
func (p Problem) VoidedConsent() (about record.ID, ok bool) {
	if p.Reason.Code != consent.OtherAmount && p.Reason.Code != consent.OtherTerms {
		return about, false
	}
	return record.ID(p.Reason.Args[0].Value), true
}

// resolveConsent returns the record that the rule of r's kind must apply.
func (s *step) resolveConsent(r *record.Record) (*record.Record, error) {
	k, ok := bindings[r.Kind]
	if !ok || !s.People.Has(member.BoundConsents) {
		return r, nil
	}
	body, err := k.resolve(s.Acts, r.Body)
	return &record.Record{Header: r.Header, ID: r.ID, Body: body}, err
}

// consentRules is the [subject] for bound consents.
type consentRules struct{ noRules }

func (consentRules) superseded() []string { return []string{consent.OtherAmount, consent.OtherTerms} }
