package statement

import (
	"strings"

	"coop/crdt/lazy"
	"coop/node/format/tabular"
)

// This file has the vocabulary of banks' tables. Every word is written as [tabular.Fold] returns it.

// Headings of dates, best first.
const (
	bookingDates = "bookingdate postingdate postdate dateposted posteddate dateprocessed completeddate bookedat " +
		"datecompleted buchungstag buchungsdatum buchung boekingsdatum boekdatum datumverrekening datumzauctovani " +
		"fechacontable fechaoperacion fechadeoperacion foperacion datedecomptabilisation datecomptable " +
		"datedecriture dateoperation datedoperation datedeloperation datacontabile datadiregistrazione " +
		"dataregistrazione datadicontabilizzazione bokforingsdag bokforingsdatum dataksiegowania kirjauspaiva " +
		"dataoperazione datecompletedutc datumdesabschlusses datadicompletamento"
	plainDates = "date day datum fecha data dato transactiondate transactiedatum tranzakciodatuma created " +
		"createdutc createddateutc transaktionsdatum datatransazione executiondate erfassungsdatum auftragsdatum " +
		"postedtransactionsdate postedtransactiondate datedexecution uitvoeringsdatum datamov datamovimento " +
		"datalancamento dataoperacao"
	valueDates = "valuedate valutadatum wertstellung fechavalor datedevaleur datavaluta datadivaluta datavalor"
)

// headings lists the headings that banks use for each role, best first.
var headings = map[string]string{
	"day": bookingDates + " " + plainDates + " " + valueDates,
	"amount": "amount betrag buchungsbetrag umsatz bedrag transactiebedrag importe montant importo belopp belob " +
		"kwota castka zauctovanacastka tranzakcioosszege transactionamount monto cantidad creditdebitamount " +
		"transaktionsbetrag montantdelatransaction montantdeloperation importodellatransazione maara " +
		"gross brutto bruto brut avantcommission lordo value valor beløb beløp montante",
	"out": "debit debitamount debits paidout moneyout withdrawal withdrawals outflow soll belastung ausgang " +
		"lastschrift debet debe cargo cargos addebiti uscite belastungsbetrag addebito debito importodiaddebito " +
		"montantdebite dare",
	"in": "credit creditamount credits paidin moneyin deposit deposits inflow haben gutschrift eingang haber " +
		"abono abonos accrediti entrate gutschriftsbetrag accredito accreditamento credito importodiaccredito " +
		"montantcredite avere",
	"sign": "debitcredit creditdebit sollhaben sollhabenkennzeichen sh afbij dc cd dk drcr crdr dh debehaber " +
		"creditdebet debitkredit debitocredito belastunggutschrift addebitoaccredito",
	"balance": "balance runningbalance runningbal saldo saldonachbuchung kontostand saldonatrn saldonamutatie " +
		"solde zustatek guthaben endingbalance saldopooperacji saldopotransakcji",
	"fee": "fee fees gebuhr gebuhren comision tarifa frais tariffa commission",
	"currency": "currency wahrung waehrung buchungswahrung munt muntsoort moneda divisa devise menauctu ccy " +
		"tranzakciodevizaneme whrg monnaie monn moneta mon valutacode",
	"name": "counterpartyname name payee payer beneficiary begunstigterzahlungspflichtiger " +
		"beguenstigterzahlungspflichtiger namezahlungsbeteiligter auftraggeberempfanger partnername empfanger " +
		"naamtegenpartij naamomschrijving naam counteraccountname nazevprotiuctu partnerneve beneficiario " +
		"ordenante nombre counterparty nameauftraggeberbegunstigter namedespartners tegenrekeninghouder " +
		"merchantname merchant nom nome opname otherparty namedescription namecounterpty " +
		"nadawcaodbiorca danekontrahenta ordinante",
	"iban": "counterpartyiban counterpartyaccount ibanzahlungsbeteiligter kontonummeriban partneriban " +
		"tegenrekeningibanbban tegenrekening rekeningnummertegenpartij cisloprotiuctu partnerszamlaszama " +
		"tegenrekeningnummer kontoverbindungdespartners counterparty kontonummer iban opbankaccountnumber " +
		"counterptyibanbban",
	"account": "ibanauftragskonto auftragskonto ibanauftraggeberkonto ibanbban rekeningnummer rekening accountno " +
		"cislouctu",
	"status": "status state estado stato statut etat statetype transactionstatus",
	"text": "reference paymentreference description details memo narrative purpose text note notes " +
		"transactiondescription remittanceinformation verwendungszweck buchungstext beschreibung zahlungsreferenz " +
		"transaktionsbeschreibung mitteilung omschrijving mededelingen betalingskenmerk gestructureerdemededeling " +
		"vrijemededeling concepto descripcion referencia observaciones libelle descrizione causale kozlemeny " +
		"zprava messageforpayee zpravaproprijemce label detail subject message bookingtext bookingdetails " +
		"notificationtext avisierungstext buchungsdetails bezeichnung zahlungszweck betreff mitteilungreferenz " +
		"texte textedenotification communication testo testodiavviso testodavviso testodicontabilizzazione " +
		"testodiregistrazione dettaglio historico vwz tekst beskrivelse forklaring memodescription notifications " +
		"beskrivning referens rubrik zahlungsgrund tytuł " +
		"dettagli descrizioneoperazione descrizioneestesa viesti communications communicationlibre " +
		"communicationstructuree descricao descricaodomovimento",
}

// Headings of columns that have no role, but say something about the table.
var (
	netHeadings = wordSet("net netto neto netamount nettobetrag")
	bookingDate = wordSet(bookingDates)
	lesserDate  = wordSet(plainDates, valueDates, "valuta valutadate valeur datadellavaluta rentedatum fvalor",
		"availableon availableonutc transferdateutc automaticpayouteffectiveat automaticpayouteffectiveatutc")
	partHeadings = wordSet("betragdetail betrageinzelzahlung einzelbetrag individualamount sousmontant importosingolo")

	feeHeading  = lazy.Regexp(`fee|gebuhr|entgelt|spesen|comision|commission|frais|charges`)
	includedFee = lazy.Regexp(`^(included|ofwhich|davon|enthaltene|dont)|^(fees?|charges)included$|` +
		`^(gebuhr(en)?enthalten|comision(es)?incluidas?|fraisinclus)$`)
	typeHeading    = lazy.Regexp(`typ|tipo|art$|^sens|direction|richtung|indicator|kennzeichen`)
	cardHeading    = lazy.Regexp(`^card|creditcard|karte|carte|carta$|kaart|tarjeta`)
	cardTitle      = lazy.Regexp(`creditcard|kreditkarte|tarjeta|cartedecredit|cartadicredito|mastercard`)
	foreignHeading = lazy.Regexp(`origin|foreign|local|fremd|estero|rate$|kurs|koers|cours|cambio`)
	currencyWord   = lazy.Regexp(`currency|wahrung|waehrung`)
	accountHeading = lazy.Regexp(`^(account|konto|compte|cuenta|conto)(name)?$`)

	counterpartyHeading = lazy.Regexp(`counterp|contrepartie|contr[ao]parte|tegenpartij|gegenpartei|gegenkonto|` +
		`kontrahent|protiuct|protistran|mo[dt]part`)
	payerHeading = lazy.Regexp(`payer|sender|customer|buyer|donor|merchant|client|zahler|auftraggeber|kunde|pagador|` +
		`ordenante|remitente|payeur|emetteur|` +
		`^(paid|sent|bezahlt|gezahlt|pagado|paye|pagato|betaald)(in|with|mit|en|con)$`)
	nameHeading = lazy.Regexp(`name|naam|^nom|naz|navn|namn`)
	bankHeading = lazy.Regexp(`ban[kcq]`)
)

// partyHeadings pairs the heading of the payer with that of the payee, for tables that name both sides of a payment.
// A heading that is paired with itself names the other party in both directions.
var partyHeadings = [][2]string{
	{"payer", "payee"}, {"sourcename", "targetname"}, {"zahlungspflichtiger", "zahlungsempfangerin"},
	{"zahlungspflichtiger", "zahlungsempfanger"}, {"auftraggeberbegunstigter", "auftraggeberbegunstigter"},
	{"auftraggeberbeguenstigter", "auftraggeberbeguenstigter"}, {"auftraggebername", "empfangername"},
	{"auftraggeber", "empfanger"}, {"payername", "payeename"}, {"sendername", "recipientname"},
	{"ordenante", "beneficiario"}, {"ordinante", "beneficiario"}, {"maksaja", "saajannimi"},
	{"saajamaksaja", "saajamaksaja"},
}

// suggests reports whether banks use a heading for a role.
func suggests(heading, role string) bool {
	return heading != "" && strings.Contains(" "+headings[role]+" ", " "+heading+" ")
}

// Words in the columns of the direction and the status.
var (
	debitWords = wordSet("d dr db dbit debit debet s soll af debe cargo debito addebito belastung lastschrift",
		"ausgang ausgabe out withdrawal expense expenses gasto despesa depense uscita uitgave")
	creditWords = wordSet("c cr crdt credit k h haben bij haber abono credito accredito gutschrift kredit",
		"eingang einnahme in deposit income ingreso receita recette entrata")
	bookedWords = wordSet("booked book completed complete posted cleared settled paid succeeded executed reconciled",
		"gebucht umsatzgebucht abgeschlossen ausgefuhrt completado contabilizado realizado termine comptabilise",
		"completato contabilizzato contabilizzata eseguito voltooid geboekt processed verarbeitet procesado",
		"udført bogført utført bokført utford bokford accepte geaccepteerd")
	unbookedWords = wordSet("pending vorgemerkt umsatzvorgemerkt offen pendiente enattente inbehandeling reserved",
		"reverted declined failed cancelled canceled rejected denied void voided scheduled ausstehend storniert",
		"abgelehnt fehlgeschlagen cancelado cancelada rechazado rechazada anulado annule refuse annullato",
		"rifiutato insospeso geannuleerd geweigerd venter afventer reservert varaus")
)

// rowKind classifies a row by its label.
type rowKind int

const (
	entryRow rowKind = iota
	openingRow
	closingRow
	balanceRow // the balance at its place in the table
	totalRow
	unclearRow // a balance, or a payment whose text sounds like one
)

// rowLabels maps labels to the kind of their row.
var rowLabels = labelsOf(map[rowKind]string{
	openingRow: "openingbalance beginningbalance startingbalance previousbalance balancebroughtforward " +
		"broughtforward balanceforward balanceatstartofperiod anfangssaldo anfangsbestand saldovortrag " +
		"alterkontostand altersaldo beginsaldo saldoinicial saldoanterior soldeinitial anciensolde saldoiniziale " +
		"anciensoldecrediteur anciensoldedebiteur balancebf balancebfwd balbf",
	closingRow: "closingbalance endingbalance balancecarriedforward carriedforward balanceatendofperiod endsaldo " +
		"schlusssaldo endbestand neuerkontostand neuersaldo eindsaldo saldofinal soldefinal nouveausolde saldofinale " +
		"nouveausoldecrediteur nouveausoldedebiteur balancecf balancecfwd balcf",
	balanceRow: "kontostand tagessaldo accountbalance dailybalance currentbalance saldoactual saldododia " +
		"soldecrediteur soldedebiteur",
	totalRow:   tabular.TotalLabels,
	unclearRow: "balance saldo solde newbalance availablebalance ubertrag",
})

// labelsOf also adds each label with the words that lead to a date, as in "Balance as of 31.03.2026".
func labelsOf(kinds map[rowKind]string) map[string]rowKind {
	labels := map[string]rowKind{}
	for kind, words := range kinds {
		for word := range strings.FieldsSeq(words) {
			for _, end := range []string{"", "asof", "asat", "on", "at", "am", "per", "vom", "zum", "al", "au", "op"} {
				labels[word+end] = kind
			}
		}
	}
	return labels
}

func wordSet(lists ...string) map[string]bool {
	set := map[string]bool{}
	for word := range strings.FieldsSeq(strings.Join(lists, " ")) {
		set[word] = true
	}
	return set
}
