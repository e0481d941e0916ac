package report

import (
	"encoding/json"
	"io"
	"strconv"
	"strings"
	"time"

	"coop/crdt/coop"
	"coop/crdt/record"
	"coop/crdt/rules/deal"
	"coop/crdt/rules/ledger"
	"coop/crdt/rules/listing"
	"coop/crdt/table"
	"coop/crdt/text"
)

// object is a node of a JSON-LD graph.
type object map[string]any

// valueFlowsContext returns the JSON-LD context. It is inline, so that reading the file needs no network.
func valueFlowsContext() object {
	const xsd = "http://www.w3.org/2001/XMLSchema#"
	context := object{
		"@vocab": "https://w3id.org/valueflows/ont/vf#", "action": object{"@type": "@vocab"},
		"purpose": object{"@type": "@vocab"}, "hasNumericalValue": object{"@type": xsd + "decimal"},
	}
	for name := range strings.FieldsSeq(`provider receiver primaryAccountable conformsTo resourceConformsTo hasUnit
		resourceInventoriedAs toResourceInventoriedAs publishes reciprocal stipulates stipulatesReciprocal satisfies
		fulfills`) {
		context[name] = object{"@type": "@id"}
	}
	for _, name := range []string{"hasPointInTime", "hasBeginning", "hasEnd"} {
		context[name] = object{"@type": xsd + "dateTimeStamp"}
	}
	return context
}

// graph writes the confirmed state as ValueFlows objects, one on each line.
type graph struct {
	Export
	acts    *coop.Acts
	w       io.Writer
	comma   string // what precedes the next object
	err     error
	agents  map[record.ID]bool // the agents that have been written
	intents map[record.ID]bool // the listings that have been written
}

func (e Export) writeValueFlows(w io.Writer) error {
	g := graph{Export: e, acts: e.State.Committed, w: w, agents: map[record.ID]bool{}, intents: map[record.ID]bool{}}
	g.write(`{"@context":`, valueFlowsContext())
	g.comma = ",\"@graph\":[\n"
	g.add("Unit", g.unitOne(), object{"label": "one", "symbol": "1", "omUnitIdentifier": "one"})
	for _, u := range g.acts.People.Units {
		g.add("ResourceSpecification", g.currency(u.Code), object{"name": u.Code, "mediumOfExchange": true})
	}
	for id := range g.acts.People.Members.All() {
		g.agent(id)
	}
	for k, a := range g.acts.Ledger.Accounts.All() {
		g.add("EconomicResource", urn(k.Owner, "account", k.Unit), object{
			"name": g.Name(k.Owner), "primaryAccountable": g.agent(k.Owner), "conformsTo": g.currency(k.Unit),
			"accountingQuantity": g.money(a.Balance, k.Unit),
		})
	}
	for _, l := range e.State.Listings.All() {
		if !e.Hidden[l.ID] {
			g.addListing(l)
		}
	}
	for _, d := range g.acts.Deals.Deals.All() {
		g.addDeal(d)
	}
	for _, entry := range table.Scan(g.acts.Ledger.Entries) {
		if entry.Change < 0 {
			g.addPayment(entry)
		}
	}
	if g.err == nil {
		_, g.err = io.WriteString(w, "\n]}\n")
	}
	return g.err
}

func (g *graph) write(prefix string, o object) {
	var b []byte
	if g.err == nil {
		b, g.err = json.Marshal(o)
	}
	if g.err == nil {
		_, g.err = g.w.Write(append([]byte(prefix), b...))
	}
}

// add writes an object without its empty strings and invisible characters, and returns its ID.
func (g *graph) add(class, id string, o object) string {
	o["@type"], o["@id"] = class, id
	for name, value := range o {
		if s, ok := value.(string); ok {
			o[name] = text.Lines(s)
		}
		if o[name] == "" {
			delete(o, name)
		}
	}
	g.write(g.comma, o)
	g.comma = ",\n"
	return id
}

// urn names a record or an account's owner, or a part of one.
func urn(id record.ID, parts ...string) string {
	return strings.Join(append([]string{"urn:coop", id.String()}, parts...), ":")
}

func (g *graph) unitOne() string             { return urn(g.acts.People.Coop, "one") }
func (g *graph) currency(code string) string { return urn(g.acts.People.Coop, "currency", code) }

func (g *graph) measure(decimal string) object {
	return object{"@type": "Measure", "hasNumericalValue": decimal, "hasUnit": g.unitOne()}
}

func (g *graph) money(n int64, code string) object {
	u, _ := g.acts.People.Unit(code)
	return g.measure(ledger.FormatAmount(n, u))
}

func timestamp(ms int64) string { return timeOf(ms).Format(time.RFC3339) }

// agent returns the ID of the agent behind an account, and writes the agent on first use.
func (g *graph) agent(owner record.ID) string {
	if m, ok := g.acts.People.Person(owner); ok {
		owner = m.ID
	}
	class := ClassOf(g.acts, owner)
	if !class.isPerson() && class != Suppliers {
		owner = g.acts.People.Coop
	}
	if g.agents[owner] {
		return urn(owner)
	}
	g.agents[owner] = true
	switch {
	case class.isPerson():
		return g.add("Person", urn(owner), object{"name": g.Name(owner)})
	case class == Suppliers:
		return g.add("Organization", urn(owner), object{"name": g.Name(owner)})
	}
	return g.add("Organization", urn(owner), object{"name": g.acts.People.Name})
}

// addListing writes a proposal with an intent, and a reciprocal one if the price is an amount of the co-op's money.
func (g *graph) addListing(l listing.Listing) {
	purpose := "offer"
	gives := "provider"
	pays := "receiver"
	if l.Kind == listing.Need {
		purpose, gives, pays = "request", pays, gives
	}
	owner := g.agent(l.Owner)
	intent := object{"name": l.Title, "action": "transfer", gives: owner, "finished": l.Status == listing.Closed}
	proposal := object{
		"name": l.Title, "note": l.Text, "purpose": purpose, "publishes": g.add("Intent", urn(l.ID, "intent"), intent),
	}
	if l.Expires != 0 {
		proposal["hasEnd"] = timestamp(l.Expires)
	}
	if _, ours := g.acts.People.Unit(l.Price.Unit); ours && l.Price.Kind == listing.PriceAmount {
		proposal["reciprocal"] = g.add("Intent", urn(l.ID, "price"), object{
			"action": "transfer", pays: owner, "resourceConformsTo": g.currency(l.Price.Unit),
			"resourceQuantity": g.measure(l.Price.From), "note": l.Price.String(),
		})
	}
	g.intents[l.ID] = true
	g.add("Proposal", urn(l.ID), proposal)
}

// addDeal writes an accepted deal as an agreement with two commitments, and the events that moved the goods.
func (g *graph) addDeal(d deal.Deal) {
	if _, ok := d.Step(deal.Event(deal.Accepted)); !ok && !d.Completed() {
		return
	}
	provider := g.agent(d.Provider())
	recipient := g.agent(d.Recipient())
	action := "transfer"
	if d.Loan {
		action = "transferCustody"
	}
	goods := func(from, to string) object {
		return object{"action": action, "provider": from, "receiver": to, "note": d.Title,
			"resourceQuantity": g.measure(strconv.FormatInt(d.Count, 10))}
	}
	promise := goods(provider, recipient)
	promise["finished"] = !d.Open()
	if g.intents[d.Listing] {
		promise["satisfies"] = urn(d.Listing, "intent")
	}
	if d.From != 0 {
		promise["hasBeginning"], promise["hasEnd"] = timestamp(d.From), timestamp(d.Until)
	}
	agreement := object{"name": d.Title, "stipulates": g.add("Commitment", urn(d.ID, "goods"), promise)}
	if d.Amount > 0 {
		agreement["stipulatesReciprocal"] = g.add("Commitment", urn(d.ID, "price"), object{
			"action": "transfer", "provider": recipient, "receiver": provider, "finished": !d.Open(),
			"resourceConformsTo": g.currency(d.Unit), "resourceQuantity": g.money(d.Amount, d.Unit),
		})
	}
	g.add("Agreement", urn(d.ID), agreement)
	if step, ok := d.Step(deal.Event(deal.Received)); ok {
		event := goods(provider, recipient)
		event["hasPointInTime"], event["fulfills"] = timestamp(step.Time), urn(d.ID, "goods")
		g.add("EconomicEvent", urn(d.ID, "receipt"), event)
	}
	if step, ok := d.Step(deal.Event(deal.Returned)); ok {
		event := goods(recipient, provider)
		event["hasPointInTime"] = timestamp(step.Time)
		g.add("EconomicEvent", urn(d.ID, "return"), event)
	}
}

func (g *graph) addPayment(entry ledger.Entry) {
	p, _ := g.acts.Ledger.Payments.Get(entry.Payment)
	event := object{
		"action": "transfer", "provider": g.agent(p.From), "receiver": g.agent(p.To), "note": g.describe(p),
		"resourceInventoriedAs":   urn(p.From, "account", p.Unit),
		"toResourceInventoriedAs": urn(p.To, "account", p.Unit),
		"resourceConformsTo":      g.currency(p.Unit), "resourceQuantity": g.money(p.Amount, p.Unit),
		"hasPointInTime": timestamp(entry.Time),
	}
	if d, ok := g.acts.Deals.Deals.Get(p.For); ok && d.Payment == p.ID && d.Amount > 0 && d.Completed() {
		event["fulfills"] = urn(d.ID, "price")
	}
	g.add("EconomicEvent", urn(p.ID), event)
}
