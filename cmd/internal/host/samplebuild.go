package host

import (
	"bytes"
	"context"
	"embed"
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

const (
	sampleDays  = 5                             // how often a story may call nextDay
	sampleDay   = 24*time.Hour + 37*time.Minute // so that its days differ in their times
	sampleNodes = 3                             // how many people's nodes keep running
)

// sampleStart returns the latest morning from which a story ends before now. All its events then fall into daytime.
func sampleStart(now time.Time) time.Time {
	const hour = 10
	year, month, day := now.Add(-sampleDays*sampleDay - (hour+1)*time.Hour).Date() // an hour for daylight saving
	return time.Date(year, month, day, hour, 0, 0, 0, now.Location())
}

// samplePictures has the pictures of listings. Each is an export of the SVG file beside it.
//
//go:embed pictures/*.png
var samplePictures embed.FS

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

	draft, poll string // the IDs of what the visitor can edit and vote on in both windows
	stopOthers  func() // closes the other co-ops of its story; may be nil
}

type samplePerson struct {
	folder
	client *api.Client
	port   *samplePort // nil until the story has ended
}

// buildSample creates the sample co-op below dir, and connects its nodes. The visitor is the only teller, so whatever
// they do is confirmed at once. Even after an error, the caller must close the nodes with keepPeople.
func (h *Host) buildSample(ctx context.Context, dir, template, language string) *sampleBuilder {
	b := &sampleBuilder{ctx: ctx, host: *h, dir: dir, template: template, language: language}
	now := h.Now().Local()
	b.lag.Store(int64(now.Sub(sampleStart(now))))
	b.host.Now = func() time.Time { return h.Now().Add(-time.Duration(b.lag.Load())) }
	sampleStories[template](b)
	b.keepPeople(sampleNodes)
	for _, p := range b.people {
		b.copyRecords(b.people[0], p)
	}
	b.lag.Store(0)
	if b.err == nil {
		b.err = b.goLive()
	}
	return b
}

// keepPeople closes the nodes of all but the first n people.
func (b *sampleBuilder) keepPeople(n int) {
	n = min(n, len(b.people))
	for _, p := range b.people[n:] {
		if p.port != nil {
			p.port.Stop()
		}
		p.close()
	}
	b.people = b.people[:n]
}

// goLive connects the nodes, and prepares them for a visitor.
func (b *sampleBuilder) goLive() error {
	network, err := newSampleNetwork()
	if err != nil {
		return err
	}
	for _, p := range b.people {
		if p.port, err = network.attach(p.folder); err != nil {
			return err
		}
		p.port.setOnline(true)
		p.awaitPeers(b.ctx)
		if err := p.skipFirstSteps(b.ctx); err != nil {
			return err
		}
	}
	return nil
}

// skipFirstSteps hides the checklist, and deletes the recovery phrase, which could make the sample a real co-op.
func (p *samplePerson) skipFirstSteps(ctx context.Context) error {
	if err := p.node.ForgetWords(ctx, ""); err != nil {
		return err
	}
	status, err := api.Ask(ctx, p.client, api.StatusR, api.StatusQ{})
	if status.Checklist != nil {
		return p.node.Dismiss(ctx, status.Checklist.Dismiss.String())
	}
	return err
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
	p := &samplePerson{folder: f, client: api.Direct(api.New(f.node, words.English, api.Process{}))}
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
func (b *sampleBuilder) nextDay() { b.lag.Add(-int64(sampleDay)) }

// post publishes a listing with a picture, and returns its ID.
func (b *sampleBuilder) post(p *samplePerson, picture, kind, price, category, title string) string {
	photos := []string{b.addPhoto(p, picture)}
	if b.err == nil && p != b.people[0] { // the author's node may not keep running
		b.addPhoto(b.people[0], picture)
	}
	fields := wish.Listing{Kind: &kind, Title: &title, Price: &price, Category: &category, Photos: &photos}
	return b.do(p, wish.AddListing{Listing: fields})
}

// addPhoto stores one of samplePictures on a person's node, and returns its name there.
func (b *sampleBuilder) addPhoto(p *samplePerson, picture string) string {
	if b.err != nil {
		return ""
	}
	file, _ := samplePictures.ReadFile("pictures/" + picture + ".png") // AddPhoto refuses an empty file
	photo, err := p.node.AddPhoto(file)
	b.err = err
	return photo.String()
}
