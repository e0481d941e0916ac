package host

import (
	"bytes"
	"context"
	"fmt"
	"path/filepath"
	"sync/atomic"
	"time"

	"coop/crdt/member"
	"coop/node/start"
	"coop/node/wish"
	"coop/ui/api"
	"coop/ui/words"
)

// sampleAge is how long ago the sample co-op appears to have been created.
const sampleAge = 5 * 24 * time.Hour

// A sampleBuilder plays the history of the sample co-op. Each person has a node of
// their own and signs their own records, which are exchanged as sync files in
// memory. After the first error, its methods do nothing.
type sampleBuilder struct {
	ctx      context.Context
	host     Host // with a clock that runs behind by lag
	dir      string
	template string
	language string
	lag      atomic.Int64 // a time.Duration
	people   []*samplePerson
	err      error
}

type samplePerson struct {
	folder
	client *api.Client
}

// buildSample creates the sample co-op below dir, and returns the visitor's open
// folder. The visitor is the only teller, so whatever they do is confirmed at once.
func (h *Host) buildSample(ctx context.Context, dir, template, language string) (folder, error) {
	b := &sampleBuilder{ctx: ctx, host: *h, dir: dir, template: template, language: language}
	b.lag.Store(int64(sampleAge))
	b.host.Now = func() time.Time { return h.Now().Add(-time.Duration(b.lag.Load())) }
	sampleStories[template](b)
	b.lag.Store(0)
	if b.err == nil { // the recovery phrase could bring the sample back as a real co-op
		b.err = b.people[0].node.ForgetWords(ctx, "")
	}
	b.dismissChecklist()
	for i, p := range b.people {
		if i > 0 || b.err != nil {
			p.close()
		}
	}
	if b.err != nil {
		return folder{}, fmt.Errorf("creating the sample co-op: %w", b.err)
	}
	return b.people[0].folder, nil
}

// dismissChecklist hides the visitor's first steps, because the sample is past them.
func (b *sampleBuilder) dismissChecklist() {
	if b.err != nil {
		return
	}
	status, err := api.Ask(b.ctx, b.people[0].client, api.StatusR, api.StatusQ{})
	if b.err = err; status.Checklist != nil {
		b.err = b.people[0].node.Dismiss(b.ctx, status.Checklist.Dismiss.String())
	}
}

// text chooses the wording in the sample's language.
func (b *sampleBuilder) text(english, german, spanish string) string {
	switch b.language {
	case "de":
		return german
	case "es":
		return spanish
	}
	return english
}

// sampleDevice is the name of every device in the sample.
const sampleDevice = "laptop"

// addPerson fills a new data folder and opens its node.
func (b *sampleBuilder) addPerson(fill Filler) *samplePerson {
	if b.err != nil {
		return nil
	}
	dir := filepath.Join(b.dir, fmt.Sprint(len(b.people)))
	home, err := OpenKeys(b.ctx, dir, nil)
	if err == nil {
		_, err = Fill(home, fill)
		home.Close()
	}
	var f folder
	if err == nil {
		f, err = b.host.open(b.ctx, dir, nil)
	}
	if b.err = err; err != nil {
		return nil
	}
	f.home.RemoveOnClose()
	p := &samplePerson{f, api.Direct(api.New(f.node, words.English, api.Process{}))}
	b.people = append(b.people, p)
	return p
}

// admit has the founder invite a person and approve their join request.
func (b *sampleBuilder) admit(name string) *samplePerson {
	if b.err != nil {
		return nil
	}
	founder := b.people[0]
	invited, err := founder.node.Invite(b.ctx, 1, 0, false)
	b.err = err
	p := b.addPerson(b.host.joiner(start.JoinAs{Code: invited.Code, As: name, Device: sampleDevice}))
	if b.err != nil {
		return nil
	}
	card, err := member.ParseCard(p.home.Secrets().Card)
	if b.err = err; err == nil {
		_, b.err = founder.node.Do(b.ctx, admission(member.Admit(card, founder.home.Device())))
	}
	b.copyRecords(founder, p)
	return p
}

// An admission is the command that signs an encoded [member.Admission]. The usual
// command needs the join request to have arrived over the network.
type admission []byte

func (a admission) Statements(*wish.Author) ([]wish.Statement, error) {
	return []wish.Statement{{Kind: member.KindAdmit, Body: a}}, nil
}

// do executes a command as p, after catching up with the founder, and passes the
// result back. It returns the ID of the new record.
func (b *sampleBuilder) do(p *samplePerson, w wish.Wish) string {
	if b.err != nil {
		return ""
	}
	b.copyRecords(b.people[0], p)
	var made api.Made
	if b.err == nil {
		made, b.err = p.client.Do(b.ctx, w)
	}
	b.copyRecords(p, b.people[0])
	return made.ID.String()
}

// copyRecords gives one person all records of another.
func (b *sampleBuilder) copyRecords(from, to *samplePerson) {
	if b.err != nil || from == to {
		return
	}
	var file bytes.Buffer
	if _, b.err = api.Fetch(b.ctx, from.client, api.BundleR, api.BundleQ{Have: []string{""}}, &file); b.err == nil {
		_, b.err = api.Send(b.ctx, to.client, api.ReadBundleR, api.ReadBundleQ{}, &file)
	}
}

// nextDay moves the clock forward by a day.
func (b *sampleBuilder) nextDay() { b.lag.Add(-int64(24 * time.Hour)) }

// post publishes a listing, and returns its ID.
func (b *sampleBuilder) post(p *samplePerson, kind, price, category, title string) string {
	fields := wish.Listing{Kind: &kind, Title: &title, Price: &price, Category: &category}
	return b.do(p, wish.AddListing{Listing: fields})
}
