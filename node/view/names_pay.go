package view

import (
	"slices"
	"strings"

	"coop/crdt/rules/ledger"
	"coop/crdt/text"
)

// payAccountSpellings has the translations of [payAccountName], so that people can type a name as they see it.
var payAccountSpellings = map[string][]string{
	"Pay: {0}":           {"Lohn: {0}", "Salario: {0}"},
	"Payroll deductions": {"Lohnabgaben", "Retenciones y cotizaciones"},
}

// payAccountName splits the stored name of a pay account into a sentence to translate and the worker's name.
func payAccountName(stored string) (sentence, worker string) {
	if worker, ok := strings.CutPrefix(stored, "Pay: "); ok {
		return "Pay: {0}", worker
	}
	return stored, ""
}

func (l *Labels) payAccount(stored string) string {
	sentence, worker := payAccountName(stored)
	return strings.Replace(l.translate(sentence), "{0}", worker, 1)
}

// namesPayAccount reports whether o is a pay account, and typed a translation of its name.
func namesPayAccount(o ledger.Owner, typed string) bool {
	sentence, worker := payAccountName(o.Name)
	return o.Kind == ledger.OwnerPay && slices.ContainsFunc(payAccountSpellings[sentence], func(s string) bool {
		return text.Same(strings.Replace(s, "{0}", worker, 1), typed)
	})
}
