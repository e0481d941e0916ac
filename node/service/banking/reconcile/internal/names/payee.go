package names

import (
	"slices"
	"strings"
)

var (
	// paymentWords say how money was paid. Some banks put them where the other party's name belongs.
	paymentWords = wordSet(`ach atm automatic bill card cash check cheque credit debit deposit direct eft eftpos
		fastnet ib in internet mb mobile online order out payment pos standing tfr transfer withdrawal
		dauerauftrag einzahlung gutschrift kartenzahlung lastschrift sepa uberweisung
		abono adeudo ingreso recibo transferencia traspaso swish twint bizum vipps mobilepay`)

	// fillers stand around a name in a bank's text.
	fillers = wordSet(`at bacs bgc contactless dd faster for fpi fpo from instant no of on pay purchase receipt
		so sto to via
		cargo compra con de del domiciliado emitida en favor inmediata pago por recibida tarj tarjeta transf
		an fur nr von carte cb prelevement prlv vir virement bonifico da favore pagamento vostro`)

	// labels begin the part of a bank's text that follows the name.
	labels = wordSet(`inv invoice mandate memo ref reference concepto factura fra mandato referencia
		mandat rechnung referenz verwendungszweck causale facture motif omschrijving`)

	months = wordSet(`jan feb mar apr may jun jul aug sep sept oct nov dec ene abr ago dic mrz okt dez
		january february march april june july august september october november december
		enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre
		januar februar marz mai juni juli oktober dezember`)
)

// IsKindOfPayment reports whether a name only says how money was paid, so that it identifies nobody.
func IsKindOfPayment(name string) bool {
	words := Words(name)
	return len(words) > 0 && !slices.ContainsFunc(words, func(w string) bool { return !paymentWords()[w] })
}

// Payee returns the words of a bank's text that are likely to be the same in each payment of its other party, or "".
// It leaves out the kind of payment, numbers and months, and stops at a legal form or a label such as "Ref".
func Payee(text string) string {
	var kept []string
	introduced := false // without that, a single word before a label may be a kind of payment that is not listed
	words := split(text)
	for i, word := range words {
		switch {
		case labels()[word] || (legalForms()[word] && word != "the" && word != "co"):
			if len(kept) > 1 || (len(kept) == 1 && introduced) {
				return strings.Join(kept, " ")
			}
		case paymentWords()[word]:
			introduced = introduced || len(kept) == 0
		case word == "a" && i+1 < len(words) && fillers()[words[i+1]]: // otherwise it may be an initial
		case fillers()[word] || hasDigit(word) || (months()[word] && len(kept) > 0): // Julio and April are also names
		default:
			kept = append(kept, word)
		}
	}
	return strings.Join(kept, " ")
}
