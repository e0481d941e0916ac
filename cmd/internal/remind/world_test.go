package remind

import (
	"bytes"
	"context"
	"crypto/ecdh"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"log/slog"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"coop/crdt/record"
	"coop/internal/lab/mailtest"
	"coop/node/mail"
	"coop/node/push"
	"coop/node/reminder"
	"coop/ui/words"
)

// A world is a service with a mail server and one member, Bo, who has two devices. It is the service's Source and
// Pusher. The clock starts at noon in Bo's zone.
type world struct {
	t       *testing.T
	service *Service
	smtp    *mailtest.Server
	log     bytes.Buffer
	now     time.Time
	session uint64

	devices    map[record.Key]*reminder.Device
	authorized []record.Key
	items      []reminder.Item
	sourceErr  error

	pushed   []alert
	lifetime time.Duration // of the last push
	urgent   int           // the number of urgent pushes
	pushErr  error
}

var (
	bo            = record.ID{1}
	phone, laptop = record.Key{1}, record.Key{2}
)

const day = 24 * time.Hour

func newWorld(t *testing.T) *world {
	w := &world{t: t, smtp: mailtest.Serve(t, mailtest.Listen(t), nil), now: time.Date(2027, 3, 1, 3, 0, 0, 0, time.UTC),
		authorized: []record.Key{phone, laptop}, devices: map[record.Key]*reminder.Device{}}
	for _, key := range w.authorized {
		w.devices[key] = reminder.OpenDevice(nil, func([]byte) error { return nil })
	}
	w.replaceMachine()
	return w
}

func (w *world) replaceMachine() {
	folder := Folder(filepath.Join(w.t.TempDir(), "reminders"))
	account := mail.Account{Server: w.smtp.Addr, User: mailtest.User, Password: mailtest.Password, From: "coop@example.org"}
	w.equal("setting the account", folder.SetAccount(w.t.Context(), account, "en", w.now), nil)
	w.oneMail("can send email")
	w.service = Open(Config{folder, "https://coop.example.org", w, w, func() time.Time { return w.now },
		slog.New(slog.NewTextHandler(&w.log, nil))})
}

func (w *world) Devices(context.Context, record.ID) ([]record.Key, error) {
	return w.authorized, w.sourceErr
}

func (w *world) List(context.Context, record.Key, []record.ID, *words.Language) (List, error) {
	return List{"Willow", "Bo", w.items, "https://app.example.org/"}, w.sourceErr
}

func (*world) PublicKey() string { return "key" }

func (w *world) Send(_ context.Context, _ push.Subscription, payload []byte, lifetime time.Duration) error {
	var a alert
	w.equal("the payload", json.Unmarshal(payload, &a), nil)
	w.pushed, w.lifetime = append(w.pushed, a), lifetime
	return w.pushErr
}

func (w *world) SendUrgent(ctx context.Context, to push.Subscription, payload []byte, lifetime time.Duration) error {
	w.urgent++
	return w.Send(ctx, to, payload, lifetime)
}

func (w *world) equal(what string, got, want any) {
	w.t.Helper()
	if !reflect.DeepEqual(got, want) {
		w.t.Fatalf("%s: got %v, want %v", what, got, want)
	}
}

func (w *world) exchange(key record.Key) error {
	w.session++
	_, err := w.devices[key].Exchange(w.t.Context(), reminder.Link{Session: w.session, Zone: reminder.Zone{Name: "Asia/Tokyo"},
		Ask: func(_ context.Context, b []byte) ([]byte, error) { return w.service.Answer(bo, key, b) }}, false)
	return err
}

// connect lets a device reach the service, and returns its settings.
func (w *world) connect(key record.Key) reminder.Settings {
	w.t.Helper()
	w.equal("the exchange", w.exchange(key), nil)
	w.wait(0)
	return w.devices[key].Settings()
}

func (w *world) change(key record.Key, c reminder.Change) reminder.Delivery {
	w.t.Helper()
	w.equal("the change", w.devices[key].Change(c), nil)
	return w.connect(key).Delivery
}

func (w *world) wait(d time.Duration) {
	w.now = w.now.Add(d)
	w.service.sendDue(w.t.Context())
}

func (w *world) add(kind reminder.Kind, topic, text string) {
	w.items = append(w.items, reminder.Item{Key: text, Kind: kind, Topic: topic, Text: text})
}

func (w *world) oneMail(has string) mailtest.Received {
	w.t.Helper()
	all := w.smtp.Take()
	if len(all) != 1 || !strings.Contains(all[0].Body, has) {
		w.t.Fatalf("want one email with %q, got %v", has, all)
	}
	return all[0]
}

func (w *world) noMail(when string) {
	w.t.Helper()
	w.equal("emails "+when, w.smtp.Take(), []mailtest.Received(nil))
}

// pushes checks the bodies of the alerts since the last call.
func (w *world) pushes(want ...string) {
	w.t.Helper()
	var got []string
	for _, a := range w.pushed {
		got = append(got, a.Body)
	}
	w.pushed = nil
	w.equal("alerts", got, want)
}

func (w *world) open(method, link, has string) {
	w.t.Helper()
	page := httptest.NewRecorder()
	if w.service.ServeHTTP(page, httptest.NewRequest(method, link, nil)); !strings.Contains(page.Body.String(), has) {
		w.t.Fatalf("%s %s lacks %q:\n%s", method, link, has, page.Body)
	}
	w.wait(0)
}

func (w *world) subscribeByEmail() {
	w.t.Helper()
	w.change(laptop, reminder.Change{Email: new("bo@example.org")})
	w.open("POST", w.oneMail("").Link("confirm"), "is confirmed")
}

func newSubscription(endpoint string) reminder.Change {
	key, _ := ecdh.P256().GenerateKey(rand.Reader)
	b64 := base64.RawURLEncoding.EncodeToString
	return reminder.Change{Push: &reminder.Subscription{Endpoint: endpoint, Key: b64(key.PublicKey().Bytes()), Auth: b64(make([]byte, 16))}}
}

func (w *world) subscribeByPush() { w.change(phone, newSubscription("https://push.example.org/1")) }

func (w *world) path() string { return filepath.Join(string(w.service.cfg.Folder), fileOf(bo)) }

func (w *world) stored() string {
	b, _ := os.ReadFile(w.path())
	return string(b)
}
