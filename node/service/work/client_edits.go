package work

import (
	"maps"
	"slices"
	"strconv"

	"coop/crdt/coop"
	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/crdt/rules/bank"
	"coop/crdt/rules/client"
	"coop/crdt/rules/member"
	"coop/node/command"
	"coop/node/edit"
	"coop/node/view"
)

func clientAt(a *coop.Acts, key edit.Key) client.Client {
	c, _ := a.Clients.Clients.Get(key.In)
	return c
}

func mayEditClient(v *view.View, m member.Member, _ edit.Key) bool {
	return client.MayEdit(v.State.People, m)
}

// ClientDetailsEdits compares edits of a client's billing details. The edit that holds has erased the details that
// both started from, so a person decides.
var ClientDetailsEdits = edit.Declare(edit.Type[client.Details]{
	Name: "client-details", Kind: client.KindEdit, Asks: true, Erasable: true,
	Parts: []edit.Part[client.Details]{
		edit.Plain[client.Details]("Name", reason.New("edit/part-legal-name")),
		edit.Plain[client.Details]("Address", reason.New("edit/part-address")),
		edit.Plain[client.Details]("TaxNumber", reason.New("edit/part-tax-number")),
		edit.Plain[client.Details]("Email", reason.New("edit/part-email")),
		edit.Plain[client.Details]("Reference", reason.New("edit/part-reference")),
	},
	Writes: func(v *view.View, act edit.Act) []edit.Write[client.Details] {
		b := edit.BodyOf[client.EditBody](act)
		w := edit.Write[client.Details]{Key: edit.Key{In: b.Client}, Doc: b.Details}
		switch typed, isTyped := act.Text.(client.Details); {
		case !b.SetDetails:
			return nil
		case isTyped:
			w.Value = typed
		case b.Details == record.ID{}:
			w.Removes = true
		default:
			w.Value = ClientDetails(v, client.Client{Details: b.Details})
			if w.Value == (client.Details{}) {
				w.Err = reason.New("edit/text-gone")
			}
		}
		return []edit.Write[client.Details]{w}
	},
	Stored: func(v *view.View, a *coop.Acts, key edit.Key) (client.Details, bool) {
		return ClientDetails(v, clientAt(a, key)), true
	},
	Save: func(a *command.Author, all []edit.Merged[client.Details]) ([]command.Unsigned, error) {
		d := all[0].Value
		return SaveClient{
			Client: all[0].Key.In.String(), BillingName: &d.Name, Address: &d.Address, TaxNumber: &d.TaxNumber,
			Email: &d.Email, Reference: &d.Reference,
		}.Records(a)
	},
	MayEdit: mayEditClient,
	Title: func(v *view.View, key edit.Key, _ client.Details) *reason.Reason {
		return reason.New("edit/of-client", clientAt(&v.State.Acts, key).Name)
	},
})

// clientNotes has the text of a client's notes.
type clientNotes struct{ Text string }

func openClientNotes(v *view.View, key edit.Key) (n clientNotes, err error) {
	doc := clientAt(&v.State.Acts, key).Notes
	if doc != (record.ID{}) && !v.State.Erasures.Has(doc) {
		n.Text, err = v.Unseal(doc)
	}
	return n, err
}

// ClientNotesEdits is like [ClientDetailsEdits] for the notes of those who work for a client.
var ClientNotesEdits = edit.Declare(edit.Type[clientNotes]{
	Name: "client-notes", Kind: client.KindNotes, Asks: true, Erasable: true,
	Parts: []edit.Part[clientNotes]{{Fields: []string{"Text"}, ByLine: true, Label: reason.New("edit/part-notes")}},
	Writes: func(v *view.View, act edit.Act) []edit.Write[clientNotes] {
		b := edit.BodyOf[client.NotesBody](act)
		w := edit.Write[clientNotes]{Key: edit.Key{In: b.Client}, Doc: b.Notes}
		if typed, ok := act.Text.(string); ok {
			w.Value.Text = typed
		} else if b.Notes == (record.ID{}) {
			w.Removes = true
		} else {
			w.Value.Text, w.Err = v.Unseal(b.Notes)
		}
		return []edit.Write[clientNotes]{w}
	},
	Stored: func(v *view.View, _ *coop.Acts, key edit.Key) (clientNotes, bool) {
		n, _ := openClientNotes(v, key)
		return n, true
	},
	Unreadable: func(v *view.View, key edit.Key) error {
		_, err := openClientNotes(v, key)
		return err
	},
	Save: func(a *command.Author, all []edit.Merged[clientNotes]) ([]command.Unsigned, error) {
		return SetClientNotes{Client: all[0].Key.In.String(), Text: all[0].Value.Text}.Records(a)
	},
	MayEdit: func(v *view.View, m member.Member, _ edit.Key) bool { return client.MayPlan(v.State.People, m) },
	Title: func(v *view.View, key edit.Key, _ clientNotes) *reason.Reason {
		return reason.New("edit/of-client", clientAt(&v.State.Acts, key).Name)
	},
})

// clientTerms has what a [client.EditBody] can change besides the details.
type clientTerms struct {
	Rates    map[string]client.Rate // by their first day, as a number
	Days     int64
	Language string
	Archived bool
}

func rateKey(from bank.Day) string { return strconv.Itoa(int(from)) }

// ClientTermsEdits tells of overwritten edits of a client's rates and terms of payment.
var ClientTermsEdits = edit.Declare(edit.Type[clientTerms]{
	Name: "client-terms", Kind: client.KindEdit, Unbased: true,
	Parts: []edit.Part[clientTerms]{
		{
			Fields:  []string{"Rates"},
			LabelOf: func(*view.View, clientTerms, string) *reason.Reason { return reason.New("edit/part-rate") },
			Show:    showClientRate,
		},
		edit.Plain[clientTerms]("Days", reason.New("edit/part-days")),
		edit.Plain[clientTerms]("Language", reason.New("edit/part-language")),
		edit.Plain[clientTerms]("Archived", reason.New("edit/part-archived")),
	},
	Writes: writtenClientTerms,
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (clientTerms, bool) {
		c := clientAt(a, key)
		t := clientTerms{map[string]client.Rate{}, c.Days, c.Language, c.Archived}
		for _, r := range c.Rates {
			t.Rates[rateKey(r.From)] = r
		}
		return t, true
	},
	Save: func(a *command.Author, all []edit.Merged[clientTerms]) ([]command.Unsigned, error) {
		c, t := clientAt(&a.State.Acts, all[0].Key), all[0].Value
		b := client.EditBody{Client: c.ID}
		for _, r := range c.Rates {
			if _, kept := t.Rates[rateKey(r.From)]; !kept {
				b.Dropped = append(b.Dropped, r.From)
			}
		}
		for _, key := range slices.Sorted(maps.Keys(t.Rates)) {
			if !slices.Contains(c.Rates, t.Rates[key]) {
				b.Rates = append(b.Rates, t.Rates[key])
			}
		}
		return SaveClient{Days: new(int(t.Days)), Language: &t.Language, Archived: &t.Archived}.editTerms(a, c, b)
	},
	MayEdit: mayEditClient,
	Title: func(v *view.View, key edit.Key, _ clientTerms) *reason.Reason {
		return reason.New("edit/of-client", clientAt(&v.State.Acts, key).Name)
	},
})

func writtenClientTerms(_ *view.View, act edit.Act) []edit.Write[clientTerms] {
	b := edit.BodyOf[client.EditBody](act)
	w := edit.Write[clientTerms]{Key: edit.Key{In: b.Client}}
	w.Value = clientTerms{map[string]client.Rate{}, b.Days, b.Language, b.Archived}
	for _, from := range b.Dropped {
		w.State(edit.Entry("Rates", rateKey(from)), true)
	}
	for _, r := range b.Rates {
		w.Value.Rates[rateKey(r.From)] = r
		w.State(edit.Entry("Rates", rateKey(r.From)), true)
	}
	w.State("Days", b.SetDays)
	w.State("Language", b.SetLanguage)
	w.State("Archived", b.SetArchived)
	return w.IfAnyStated()
}

func showClientRate(v *view.View, key edit.Key, t clientTerms, from string) []*reason.Reason {
	r, ok := t.Rates[from]
	if !ok {
		return nil
	}
	rate := reason.New("edit/price-hourly", reason.Amount{N: r.Amount, Unit: clientAt(&v.State.Acts, key).Unit})
	if r.From != 0 {
		rate = reason.New("edit/from-day", rate, r.From.String())
	}
	return []*reason.Reason{rate}
}

// jobTitle has the one part of a job that [jobNotifier.tellLoser] does not cover.
type jobTitle struct{ Title string }

// JobTitleEdits tells of an overwritten edit of a job's title.
var JobTitleEdits = edit.Declare(edit.Type[jobTitle]{
	Name: "job", Kind: client.KindJob, Unbased: true,
	Parts: []edit.Part[jobTitle]{edit.Plain[jobTitle]("Title", reason.New("edit/part-title"))},
	Writes: func(_ *view.View, act edit.Act) []edit.Write[jobTitle] {
		b := edit.BodyOf[client.JobBody](act)
		w := edit.Write[jobTitle]{Key: edit.Key{In: b.Job}, Value: jobTitle{b.Title}}
		w.State("Title", b.Job != record.ID{} && b.Title != "")
		return w.IfAnyStated()
	},
	Stored: func(_ *view.View, a *coop.Acts, key edit.Key) (jobTitle, bool) {
		j, ok := a.Clients.Jobs.Get(key.In)
		return jobTitle{j.Title}, ok
	},
	Save: func(a *command.Author, all []edit.Merged[jobTitle]) ([]command.Unsigned, error) {
		return PlanJob{Job: all[0].Key.In.String(), Title: all[0].Value.Title}.Records(a)
	},
	MayEdit: func(v *view.View, m member.Member, _ edit.Key) bool { return client.MayPlan(v.State.People, m) },
	Title:   func(_ *view.View, _ edit.Key, j jobTitle) *reason.Reason { return reason.New("edit/of-named", j.Title) },
})
