package parsetest

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"reflect"
	"strings"
	"sync"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/nodetest"
	"coop/node/command"
	"coop/node/service"
	"coop/node/service/orders"
	"coop/node/service/sales"
	"coop/node/view"
	"coop/ui/api"
	"coop/ui/api/allapi"
	"coop/ui/api/ordersapi"
	"coop/ui/words"
)

// DryRun serves the API of a node. During [DryRun.Record] it refuses commands, and notes how they were read.
type DryRun struct {
	house *nodetest.House
	api   http.Handler
	now   time.Time // fixed, so that equal commands have equal bodies

	mu      sync.Mutex
	reading *Reading // nil unless it is recording
}

// Reading is what a command was taken to mean. It is zero if no command was given.
type Reading struct {
	Records string // the kind and a hash of each record, whether or not the rules would allow it
	Refusal string // a reason code
}

// NewDryRun returns a handler for the node of h.
func NewDryRun(h *nodetest.House) *DryRun {
	return &DryRun{house: h, api: allapi.New(h.Node, words.English, api.Process{}), now: h.Now()}
}

// Record calls f, and returns the reading of the last command that f sent.
func (d *DryRun) Record(f func()) (reading Reading) {
	into := func(r *Reading) {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.reading = r
	}
	into(&reading)
	defer into(nil)
	f()
	return
}

func (d *DryRun) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	command := commandAt(strings.TrimPrefix(r.URL.Path, api.Base))
	d.mu.Lock()
	if command == nil || d.reading == nil {
		d.mu.Unlock()
		d.api.ServeHTTP(w, r)
		return
	}
	defer d.mu.Unlock()
	*d.reading = Reading{}
	if records, err := d.read(command, r); err != nil {
		d.reading.Refusal = reason.Of(err).Code
	} else {
		for _, s := range records {
			d.reading.Records += fmt.Sprintf("%s:%.6x ", s.Kind, sha256.Sum256(s.Body))
		}
	}
	r.Body = io.NopCloser(strings.NewReader(Unreadable)) // so that the API answers with an error
	d.api.ServeHTTP(w, r)
}

// commandAt returns the type of the command that is posted to a path, or nil.
func commandAt(path string) reflect.Type {
	if path == ordersapi.OpenOrderRoute.Path {
		return reflect.TypeFor[orders.OpenOrder]()
	}
	for _, row := range allapi.Commands {
		if path == "do/"+row.Name {
			return row.Type
		}
	}
	return nil
}

func (d *DryRun) read(cmd reflect.Type, r *http.Request) (all []command.Unsigned, err error) {
	value := reflect.New(cmd)
	if err := json.NewDecoder(r.Body).Decode(value.Interface()); err != nil {
		return nil, err
	}
	if sale, ok := value.Interface().(*sales.OpenSale); ok {
		sale.Source = record.ID{1}.String() // it would be random
	}
	owner, err := url.PathUnescape(r.Header.Get(api.BehalfHeader))
	if err != nil {
		return nil, err
	}
	unread := d.house.Node.Read(r.Context(), func(view *view.View) {
		view.Now = d.now
		author := &command.Author{
			View: view, Effects: service.AllEffects, Key: d.house.DataDir.Device(), Held: func(record.ID) int64 {
				return 0
			},
		}
		all, err = command.OnBehalfOf(owner, value.Elem().Interface().(command.Command)).Records(author)
	})
	return all, cmp.Or(unread, err)
}
