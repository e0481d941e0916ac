package main_test

import (
	"bytes"
	"crypto/rand"
	"encoding/hex"
	"flag"
	"image/color"
	"io/fs"
	mathrand "math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/storage"
	"github.com/chromedp/chromedp"

	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/internal/lab/tier"
	"coop/node/service/decide"
	"coop/node/service/market"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/computerapi"
	"coop/ui/api/marketapi"
)

var kills = flag.Int("kills", 2, "how often to kill the browser while it writes")

// The parts share one installation, which costs more than any of them.
func TestPhoneStorageSurvivesKills(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	host := newAppHost(t)
	host.appendTo("node-worker.js", databaseFaults)
	s := &storageTest{t: t, shop: newShop(t), phone: newPhone(t, host), acknowledged: map[record.ID]bool{}}
	s.phone.join(s.shop, "Bo")
	makeMember(s.shop, "Bo")
	s.phone.awaitSame(s.shop)
	s.phone.setInternet(false)

	s.loseConnections()
	s.erase()
	random := mathrand.New(mathrand.NewPCG(1, 2))
	for round := range *kills {
		s.killWhileWriting(round%2 == 0, random)
	}
	s.fillQuota()
	t.Logf("%d kills, %d acknowledged listings", *kills, len(s.acknowledged))
}

type storageTest struct {
	t            *testing.T
	shop         *shop
	phone        *phone
	acknowledged map[record.ID]bool // the listings that the phone has reported as saved, except erased ones
}

func makeMember(s *shop, name string) {
	opened := s.do(decide.OpenProposal{Title: "Welcome", Effects: []string{"members:" + name}})
	s.do(decide.Vote{Proposal: opened.ID.String(), Option: "yes"})
}

func newOffer(title, text string) market.AddListing {
	return market.AddListing{ListingFields: market.ListingFields{Kind: new("offer"), Title: &title, Text: &text}}
}

// randomText returns text that a browser cannot compress much.
func randomText(length int) string {
	var b strings.Builder
	for b.Len() < length {
		b.WriteString(rand.Text() + " ")
	}
	return strings.TrimSpace(b.String())
}

// awaitSigning waits until the phone may sign, which after a start takes a peer's answer.
func awaitSigning(p *phone) {
	p.t.Helper()
	p.eventually("permission to sign", func() bool {
		status, err := api.Call(p.t.Context(), p.client(), allapi.StatusRoute, allapi.StatusRequest{})
		return err == nil && status.Joined && status.Broken == nil
	})
}

// listingsOfBo returns the IDs of the phone's listings that a node holds.
func (s *storageTest) listingsOfBo(c *api.Client) map[record.ID]bool {
	ids := map[record.ID]bool{}
	for q := (marketapi.ListingsRequest{Owner: "Bo"}); ; {
		page := ask(s.t, c, marketapi.ListingsRoute, q)
		for _, l := range page.Listings {
			ids[l.ID] = true
		}
		if q.After = page.Next; q.After == "" {
			return ids
		}
	}
}

// restartOffline restarts the browser out of the shop's reach, so that it has only what it stored. That must include
// all that it has acknowledged or sent.
func (s *storageTest) restartOffline(beforeLaunch func()) {
	s.t.Helper()
	p := s.phone
	p.kill()
	p.setWiFi(false)
	p.start()
	beforeLaunch()
	p.launch("")
	held := s.listingsOfBo(p.client())
	for what, ids := range map[string]map[record.ID]bool{
		"acknowledged": s.acknowledged, "sent": s.listingsOfBo(s.shop.Client()),
	} {
		for id := range ids {
			if !held[id] {
				s.t.Fatalf("the phone has lost the listing %v, which it had %s", id, what)
			}
		}
	}
}

// reconnect opens the app on the Wi-Fi, and waits until it has met the shop.
func (s *storageTest) reconnect() {
	s.t.Helper()
	s.phone.setWiFi(true)
	s.phone.awaitTrue("the network", `navigator.onLine`)
	s.phone.launch("")
	s.phone.eventually("the shop", func() bool {
		return len(ask(s.t, s.phone.client(), allapi.StatusRoute, allapi.StatusRequest{}).Peers) > 0
	})
	s.expectAgreement()
}

// expectAgreement waits for the phone to sync, and checks that neither side has seen a fork or damage.
func (s *storageTest) expectAgreement() {
	s.t.Helper()
	s.phone.awaitSame(s.shop)
	awaitSigning(s.phone)
	for _, status := range []allapi.Status{s.shop.status(), ask(s.t, s.phone.client(), allapi.StatusRoute, allapi.StatusRequest{})} {
		if status.Trouble > 0 || status.Damage != nil {
			s.t.Fatalf("%s reports %d problems and the damage %v", status.DeviceName, status.Trouble, status.Damage)
		}
	}
}

// killWhileWriting kills the browser at a random moment while it publishes one listing after another. Online, it also
// stores the shop's records, and erases a listing.
func (s *storageTest) killWhileWriting(online bool, random *mathrand.Rand) {
	s.phone.setWiFi(online)
	client, saved := s.phone.client(), make(chan record.ID, 1000)
	var refusal error
	go func() {
		defer close(saved)
		for i := 0; i < cap(saved) && refusal == nil; i++ {
			var made api.CommandResult
			if made, refusal = client.Do(s.t.Context(), newOffer("Jam", randomText(200))); refusal == nil {
				saved <- made.ID
			}
		}
	}()
	for range 1 + random.IntN(4) {
		id, ok := <-saved
		if !ok {
			s.t.Fatal(refusal)
		}
		s.acknowledged[id] = true
	}
	s.shop.do(market.Erase{ID: s.shop.do(newOffer("Bread", "")).ID.String()})
	time.Sleep(time.Duration(random.Int64N(int64(300 * time.Millisecond)))) // picks the moment, and awaits nothing
	s.phone.kill()
	for id := range saved {
		s.acknowledged[id] = true
	}
	s.restartOffline(func() {})
	s.reconnect()
}

// fillQuota writes until the quota is used up, and again after there is room.
func (s *storageTest) fillQuota() {
	p, origin := s.phone, strings.TrimSuffix(s.phone.host.url, "/")
	setQuota := func(bytes *float64) {
		_, err := chromedp.Call(p.ctx, storage.OverrideQuotaForOrigin,
			storage.OverrideQuotaForOriginParams{Origin: origin, QuotaSize: bytes})
		check(s.t, err)
	}
	// A browser that has written lately goes on with the quota that it remembers. One that has just started counts
	// IndexedDB only after the app has opened it.
	s.restartOffline(func() {})
	now, err := chromedp.Call(p.ctx, storage.GetUsageAndQuota, storage.GetUsageAndQuotaParams{Origin: origin})
	check(s.t, err)
	setQuota(new(now.Usage + 200<<10))
	s.reconnect()
	publish := func(text string) error {
		made, err := p.client().Do(s.t.Context(), newOffer("Honey", text))
		if err == nil {
			s.acknowledged[made.ID] = true
		}
		return err
	}
	p.eventually("a full quota", func() bool { err = publish(randomText(7000)); return err != nil })
	// If a write meets the quota before the check for room does, the node stops writing, with that as its cause.
	refusal := api.AsError(err)
	stoppedByIt := refusal.Code == "node/stopped-writing" && strings.Contains(refusal.Text, "storage is full")
	if refusal.Code != "storage/full" && !stoppedByIt {
		s.t.Fatalf("with a full quota, a command returns %v", err)
	}
	p.visit("/")
	p.await("storage is full")
	p.screenshot("storage-full")

	if setQuota(nil); stoppedByIt { // its message says to reopen the app
		s.restartOffline(func() {})
		s.reconnect()
	}
	p.eventually("room to write", func() bool { return publish("") == nil })
	s.expectAgreement()
	s.restartOffline(func() { setQuota(new(1.0)) }) // it also starts with no room at all
}

// erase has the phone erase a listing with a photo and forget its recovery phrase. Each time, the browser's files must
// lose the seed from which the old contents could be decrypted.
func (s *storageTest) erase() {
	p, client, secret := s.phone, s.phone.client(), rand.Text()
	photo := ask(s.t, client, marketapi.AddPhotoRoute, marketapi.AddPhotoRequest{Picture: nodetest.Picture(color.Black)})
	offer := newOffer("Private", secret)
	offer.Photos = &[]string{photo.Name}
	made, err := client.Do(s.t.Context(), offer)
	check(s.t, err)
	phrase := ask(s.t, client, computerapi.WordsRoute, api.Nothing{}).Words
	jpeg := ask(s.t, client, marketapi.PhotoRoute, api.IDRequest{ID: photo.Large.String()}).JPEG

	s.expectPurged("the listing", [][]byte{[]byte(secret), jpeg}, func() {
		_, err := client.Do(s.t.Context(), market.Erase{ID: made.ID.String()})
		check(s.t, err)
	})
	s.expectPurged("the recovery phrase", [][]byte{[]byte(phrase)}, func() {
		ask(s.t, client, computerapi.ForgetWordsRoute, computerapi.ForgetWordsRequest{})
	})
	p.awaitSame(s.shop)
}

// expectPurged checks that contents can be recovered from the browser before remove is called, and not afterwards.
func (s *storageTest) expectPurged(what string, contents [][]byte, remove func()) {
	s.t.Helper()
	seed, plain := s.readDatabase()
	for _, b := range contents {
		if !bytes.Contains(plain, b) || len(s.filesWith(seed)) == 0 {
			s.t.Fatalf("%s or the seed is not where the test looks for it", what)
		}
	}
	remove()
	s.phone.eventually("the removal of the seed of "+what, func() bool { return len(s.filesWith(seed)) == 0 })
	_, plain = s.readDatabase()
	for _, b := range contents {
		if names := s.filesWith(b); bytes.Contains(plain, b) || len(names) > 0 {
			s.t.Errorf("%s remains in the database or in the files %q", what, names)
		}
	}
}

// readDatabase returns a piece of the current database's seed, and the contents of all small files. It reads them as
// docs/internals/phone-storage.md describes.
func (s *storageTest) readDatabase() (seed, plain []byte) {
	found := evaluate[[]string](s.phone.tab, `(async () => {
		const result = request => new Promise((resolve, reject) => {
			request.onsuccess = () => resolve(request.result)
			request.onerror = () => reject(request.error)
		})
		const read = async (name, ask) => {
			const db = await result(indexedDB.open(name))
			return result(ask(db.transaction('values').objectStore('values'))).finally(() => db.close())
		}
		const generation = await read('coop', store => store.get('generation'))
		const name = 'coop-' + (generation ? new TextDecoder().decode(generation) : 0)
		const seed = await read(name, store => store.get('seed'))
		const hash = await crypto.subtle.digest('SHA-256', seed)
		const key = await crypto.subtle.importKey('raw', hash, 'AES-CTR', false, ['decrypt'])
		const files = await read(name, store => store.getAll(IDBKeyRange.bound('data:', 'data;')))
		const plain = await Promise.all(files.filter(([, data]) => data.byteLength < 1e6)
			.map(([counter, data]) => crypto.subtle.decrypt({name: 'AES-CTR', counter, length: 64}, key, data)))
		return [seed.slice(1000, 1032), ...plain]
			.map(b => Array.from(new Uint8Array(b), byte => byte.toString(16).padStart(2, '0')).join(''))
	})()`)
	seed, err := hex.DecodeString(found[0])
	check(s.t, err)
	plain, err = hex.DecodeString(strings.Join(found[1:], ""))
	check(s.t, err)
	return seed, plain
}

// filesWith returns the files of the browser's profile that contain b.
func (s *storageTest) filesWith(b []byte) (names []string) {
	check(s.t, filepath.WalkDir(s.phone.profile, func(name string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() { // the browser may have deleted it meanwhile
			if content, _ := os.ReadFile(name); bytes.Contains(content, b) {
				names = append(names, name)
			}
		}
		return nil
	}))
	return names
}
