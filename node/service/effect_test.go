package service_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"coop/crdt/rules/proposal"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/decide"
)

func withChange(kind string, fields command.Values) decide.OpenProposal {
	return decide.OpenProposal{Title: "T", Changes: []command.Change{{Kind: kind, Fields: fields}}}
}

func (p *person) effectsOf(cmd decide.OpenProposal) []proposal.Effect {
	p.t.Helper()
	terms, err := cmd.Terms(service.NewAuthor(p.view()))
	if err != nil {
		p.t.Fatalf("%+v: %v", cmd, err)
	}
	return terms.Effects
}

// TestFieldsMatchText checks that named fields and the text syntax give the same effect.
func TestFieldsMatchText(t *testing.T) {
	ana, _ := willow(t, "Bo", "Cleo", "Dee")
	ana.join(ana, "Zoe")
	ana.commitAll()
	for typed, fields := range map[string]command.Values{
		"members:Zoe":                        {"who": {"Zoe"}},
		"office:Bo,treasurer":                {"who": {"Bo"}, "office": {"treasurer"}},
		"office:Ana,-moderator":              {"who": {"Ana"}, "office": {"moderator"}, "taken": {"-"}},
		"expel:Bo":                           {"who": {"Bo"}},
		"archive:Zoe":                        {"who": {"Zoe"}},
		"credit-limit:Bo,80,5 euro":          {"who": {"Bo"}, "amount": {"80.50"}, "unit": {"euro"}},
		"budget:Bo,12,50 euro,a, b,3,30":     {"who": {"Bo"}, "amount": {"12,50 €"}, "for": {"a, b"}, "parts": {"3"}, "apart": {"30"}},
		"budget:Bo,2 hour,rooms 1, 2, 3,0,0": {"who": {"Bo"}, "amount": {"2"}, "for": {"rooms 1, 2, 3"}},
		"bylaw:purpose=a=b, c":               {"clause": {"purpose"}, "value": {"a=b, c"}},
		"tellers:Ana,Bo,Cleo":                {"seat": {"Ana", "Bo", "Cleo"}},
	} {
		kind, _, _ := strings.Cut(typed, ":")
		want := ana.effectsOf(decide.OpenProposal{Effects: []string{typed}})
		if got := ana.effectsOf(withChange(kind, fields)); !reflect.DeepEqual(got, want) || got[0].Kind != kind {
			t.Errorf("%s: fields give %+v, text gives %+v", typed, got, want)
		}
	}
}

// TestBadFieldsAreRefused checks that no field is ignored and none runs into another.
func TestBadFieldsAreRefused(t *testing.T) {
	ana, _ := willow(t, "Bo", "Cleo")
	ana.refused(withChange("crown", nil), "effect/kind", "crown")
	ana.refused(withChange("expel", nil), "effect/unsaid", "who")
	ana.refused(withChange("expel", command.Values{"who": {"Bo", "Cleo"}}), "effect/one-value", "who")
	ana.refused(withChange("expel", command.Values{"who": {"Bo"}, "why": {"x"}}), "request/field", "why")
	ana.refused(withChange("office", command.Values{"who": {"Bo"}, "office": {"treasurer"}, "taken": {"no"}}), "effect/choice-gone")
	ana.refused(withChange("bylaw", command.Values{"clause": {"purpose=a"}, "value": {"b"}}), "clause/unknown")
	ana.refused(withChange("budget-end", command.Values{"line": {"x"}}), "effect/choice-gone", "line")
	ana.refused(withChange("recover", command.Values{"card": {"x"}}), "effect/choice-gone", "card")
}

// TestFormsOfferValidTargets checks the people that each form offers against the
// state machine, for a member and for a guest.
func TestFormsOfferValidTargets(t *testing.T) {
	ana, others := willow(t, "Bo", "Cleo", "Dee")
	guest := ana.join(ana, "Zoe")
	ana.commitAll()
	rest := map[string]command.Values{
		"office": {"office": {"treasurer"}}, "credit-limit": {"amount": {"5"}}, "budget": {"amount": {"5"}, "for": {"tea"}},
		"suspend": {"length": {"30"}}, "task": {"work": {"Sweep"}},
		"departed": {"cause": {"died"}}, "end-membership": {"cause": {"resigned"}},
	}
	for _, kind := range service.AllEffects.Kinds() {
		form, _ := service.AllEffects.Form(ana.view(), kind.Kind, nil)
		if form[0].Name != "who" {
			continue
		}
		for _, target := range []*person{others[0], guest} {
			id := target.id().String()
			fields := command.Values{"who": {id}}
			for name, values := range rest[kind.Kind] {
				fields[name] = values
			}
			_, err := ana.author().Permitted(withChange(kind.Kind, fields))
			offered := slices.ContainsFunc(form[0].Choices, func(c command.Choice) bool { return c.Value == id })
			if offered != (err == nil) {
				t.Errorf("%s for %s: offered is %v, but proposing it gives %v", kind.Kind, target.name, offered, err)
			}
		}
	}
}

// FuzzEffect checks that the text syntax never panics and keeps the kind that was typed.
func FuzzEffect(f *testing.F) {
	for _, kind := range service.AllEffects.Kinds() {
		for _, syntax := range kind.Syntax {
			f.Add(strings.NewReplacer("NAME", "Ana", "AMOUNT UNIT", "1,50 euro", "CLAUSE=VALUE", "quorum=4").Replace(syntax))
		}
	}
	f.Add("board:Board,3+Workers=2,24,budget+fund,5,50 euro,600")
	f.Add("class:Users,voting,2,50 euro,80")
	f.Add("storefront:name=a, b,shelf=yes,supplier=none,host=Ana")
	f.Fuzz(func(t *testing.T, typed string) {
		_, ana := found(t)
		terms, err := decide.OpenProposal{Effects: []string{typed}}.Terms(service.NewAuthor(ana.view()))
		if err == nil && (len(terms.Effects) != 1 || !strings.HasPrefix(typed+":", terms.Effects[0].Kind+":")) {
			t.Errorf("%q was read as %+v", typed, terms.Effects)
		}
	})
}
