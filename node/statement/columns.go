package statement

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"coop/crdt/reason"
)

// Layout says how to read a table whose meaning is not evident. Every field is optional.
type Layout struct {
	// Columns maps a role from [Roles] to a column's heading, or to its number counted from 1.
	Columns map[string]string `json:"columns,omitempty"`
	// Dates is "dmy" or "mdy", for dates such as 01/02/2026.
	Dates string `json:"dates,omitempty"`
	// Decimal is "point" or "comma", for amounts such as 1.250.
	Decimal string `json:"decimal,omitempty"`
}

// headings lists the headings that banks use for each role, best first, as [foldHeading] returns them.
var headings = map[string]string{
	"day": "bookingdate|postingdate|postdate|dateposted|dateprocessed|completeddate|buchungstag|buchungsdatum|" +
		"buchung|boekingsdatum|boekdatum|datumverrekening|datumzauctovani|fechacontable|fechaoperacion|" +
		"fechadeoperacion|foperacion|datedecomptabilisation|dateoperation|datedoperation|datacontabile|" +
		"bokforingsdag|bokforingsdatum|dataksiegowania|date|day|datum|fecha|data|dato|transactiondate|" +
		"transactiedatum|tranzakciodatuma|created|valuedate|valutadatum|wertstellung|fechavalor",
	"amount": "amount|betrag|buchungsbetrag|umsatz|bedrag|transactiebedrag|importe|montant|importo|belopp|belob|" +
		"kwota|castka|zauctovanacastka|tranzakcioosszege|transactionamount|monto|cantidad",
	"out": "debit|debitamount|debits|paidout|moneyout|withdrawal|withdrawals|outflow|soll|belastung|ausgang|" +
		"lastschrift|debet|debe|cargo|cargos|addebiti|uscite",
	"in": "credit|creditamount|credits|paidin|moneyin|deposit|deposits|inflow|haben|gutschrift|eingang|haber|" +
		"abono|abonos|accrediti|entrate",
	"sign": "debitcredit|creditdebit|sollhaben|sollhabenkennzeichen|sh|afbij|dc|cd|dk|drcr|crdr",
	"balance": "balance|runningbalance|runningbal|saldo|saldonachbuchung|kontostand|saldonatrn|saldonamutatie|" +
		"solde|zustatek",
	"fee": "fee",
	"currency": "currency|wahrung|waehrung|buchungswahrung|munt|muntsoort|moneda|divisa|devise|menauctu|ccy|" +
		"tranzakciodevizaneme",
	"name": "counterpartyname|name|payee|payer|beneficiary|begunstigterzahlungspflichtiger|" +
		"beguenstigterzahlungspflichtiger|namezahlungsbeteiligter|auftraggeberempfanger|partnername|empfanger|" +
		"naamtegenpartij|naamomschrijving|naam|counteraccountname|nazevprotiuctu|partnerneve|beneficiario|" +
		"ordenante|nombre|counterparty",
	"iban": "counterpartyiban|counterpartyaccount|ibanzahlungsbeteiligter|kontonummeriban|partneriban|" +
		"tegenrekeningibanbban|tegenrekening|rekeningnummertegenpartij|cisloprotiuctu|partnerszamlaszama|" +
		"counterparty|kontonummer|iban",
	"account": "ibanauftragskonto|auftragskonto|ibanauftraggeberkonto|ibanbban|rekeningnummer|rekening|accountno|" +
		"cislouctu",
	"status": "status|state|info|estado",
	"text": "reference|paymentreference|description|details|memo|narrative|purpose|text|note|notes|" +
		"transactiondescription|remittanceinformation|verwendungszweck|buchungstext|beschreibung|zahlungsreferenz|" +
		"transaktionsbeschreibung|mitteilung|omschrijving|mededelingen|betalingskenmerk|gestructureerdemededeling|" +
		"vrijemededeling|concepto|descripcion|referencia|observaciones|libelle|descrizione|causale|kozlemeny|" +
		"zprava|messageforpayee|zpravaproprijemce",
}

// Roles returns the roles that a column can have. A table needs "day", and either "amount" or "in" and "out".
func Roles() []string {
	return []string{"day", "amount", "in", "out", "sign", "fee", "balance", "currency", "iban", "name", "text",
		"account", "status"}
}

// columns maps a role to column indexes. Only "text" has more than one.
type columns map[string][]int

func (c columns) has(role string) bool { return len(c[role]) > 0 }

func (c columns) complete() bool {
	return c.has("day") && (c.has("amount") || c.has("in") && c.has("out"))
}

// cell returns a row's text for a role, or "".
func (c columns) cell(row []string, role string) string {
	var texts []string
	for _, i := range c[role] {
		if i < len(row) {
			texts = append(texts, row[i])
		}
	}
	return joinText(texts...)
}

// foldHeading keeps only the letters of a heading, in lower case and without accents.
func foldHeading(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) {
			return unicode.ToLower(r)
		}
		return -1
	}, norm.NFD.String(text))
}

// splitHeading separates a currency from a heading such as "Amount (EUR)" or "Importe en €".
func splitHeading(text string) (heading, currency string) {
	words := strings.Fields(strings.NewReplacer("(", " ", ")", " ", "[", " ", "]", " ", "_", " ").Replace(text))
	if n := len(words); n > 1 {
		if currency = currencyOf(words[n-1]); currency != "" || words[n-1] == "$" {
			if words = words[:n-1]; n > 2 && (words[n-2] == "in" || words[n-2] == "en") {
				words = words[:n-2]
			}
		}
	}
	return foldHeading(strings.Join(words, "")), currency
}

// matchColumns assigns roles to the cells of a possible header row. The layout's choices come first.
// missing is a chosen column that the row does not have.
func matchColumns(header []string, layout Layout) (c columns, missing string) {
	c = columns{}
	folded := make([]string, len(header))
	for i, h := range header {
		folded[i], _ = splitHeading(h)
	}
	for _, role := range Roles() {
		choice, chosen := layout.Columns[role]
		if !chosen {
			continue
		}
		i := slices.IndexFunc(header, func(h string) bool { return strings.EqualFold(joinText(h), joinText(choice)) })
		if n, err := strconv.Atoi(choice); err == nil && n >= 1 && n <= len(header) {
			i = n - 1
		}
		if i < 0 {
			return c, choice
		}
		c[role], folded[i] = []int{i}, ""
	}
	for _, role := range Roles() {
		if c.has(role) || role == "amount" && c.has("in") && c.has("out") {
			continue
		}
		for name := range strings.SplitSeq(headings[role], "|") {
			for i, h := range folded {
				if h == name && (role == "text" || !c.has(role)) {
					c[role], folded[i] = append(c[role], i), ""
				}
			}
		}
	}
	return c, ""
}

// check rejects a layout with an unknown role or option.
func (l Layout) check() error {
	for role := range l.Columns {
		if !slices.Contains(Roles(), role) {
			return reason.New("statement/role", role, Roles())
		}
	}
	if !slices.Contains([]string{"", "dmy", "mdy"}, l.Dates) {
		return reason.New("statement/option", l.Dates, []string{"dmy", "mdy"})
	}
	if !slices.Contains([]string{"", "point", "comma"}, l.Decimal) {
		return reason.New("statement/option", l.Decimal, []string{"point", "comma"})
	}
	return nil
}

// numbered reports whether the layout names the column of the day by its number.
func (l Layout) numbered() bool {
	_, err := strconv.Atoi(l.Columns["day"])
	return err == nil
}
