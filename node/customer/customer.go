// Package customer carries customers' requests from the storefront's host to the sellers' devices, and their answers
// back. The host keeps a request encrypted in a [Mailbox], and a seller keeps it in a [Book].
//
// The sellers of a booked service are the planners.
//
// Both use plain files beside the store, which no backup or sync file includes. Sellers pass requests to one another
// as sealed documents, through [Book.Share]. See docs/protocol/requests.md.
package customer

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"coop/crdt/record"
	"coop/node/files"
	"coop/node/view"
)

const (
	maxWaiting    = 200      // unanswered requests of one seller
	maxReaders    = 64       // devices to which one request is encrypted
	maxBatchBytes = 16 << 10 // a response takes no further request once it has this many bytes of them
	maxTold       = 50       // stages in one response
	maxFileBytes  = 1 << 20

	day          = 24 * time.Hour
	keptByHost   = view.RequestLifetime
	keptReceipt  = 45 * day // by the host, from its arrival, unless it has a job
	keptUnsold   = 30 * day // by a seller, from its arrival
	keptAfterEnd = 90 * day // by a seller, from the closing of its sale
)

// fetch is the message of a seller's device.
type fetch struct {
	Have   []record.ID `json:"have"` // the requests on the device that the host may still be offering
	Letter *Letter     `json:"letter,omitempty"`
	Update *Update     `json:"update,omitempty"`
}

// A Letter is a seller's answer on its way to the customer.
type Letter struct {
	ID       record.ID `json:"id"` // of the request
	Declined bool      `json:"declined"`
	To       string    `json:"to"` // empty if nothing is to be sent
	Subject  string    `json:"subject"`
	Body     string    `json:"body"`
	Stage    string    `json:"stage,omitempty"` // the [sales.Outlook.Stage] that it describes

	// A letter that declines a booking has these, so that the customer's link can show the reason.
	Reason  string `json:"reason,omitempty"`
	Receipt string `json:"receipt,omitempty"` // its key
}

// delivery is the host's response to a [fetch].
type delivery struct {
	Sealed   [][]byte    `json:"sealed"`            // new requests
	Answered []record.ID `json:"answered"`          // those in Have that some seller has answered
	Emailed  bool        `json:"emailed"`           // whether the mail server took the letter
	Updated  string      `json:"updated,omitempty"` // the result of the update

	Told       map[string]string `json:"told,omitempty"`       // by answered request, the stage that was last emailed
	Unreadable []record.ID       `json:"unreadable,omitempty"` // those that wait from before the device was a seller's
}

func encode(v any) []byte {
	b, _ := json.Marshal(v) // the types of this package always encode
	return b
}

// A folder has one file for each request.
type folder string

func (f folder) path(id record.ID) string { return filepath.Join(string(f), id.String()+".json") }

func (f folder) write(id record.ID, v any) error {
	if err := os.Mkdir(string(f), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if err := files.Write(f.path(id), encode(v)); err != nil {
		return err
	}
	return files.SyncDir(string(f))
}

func (f folder) remove(id record.ID) error { return os.RemoveAll(f.path(id)) }

// readFolder decodes the files that it can, and reports the others. It deletes what an interrupted write has left.
func readFolder[T any](f folder) (all []T, err error) {
	entries, err := os.ReadDir(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		path := filepath.Join(string(f), e.Name())
		if e.Name()[0] == '.' {
			err = errors.Join(err, os.Remove(path))
			continue
		}
		var v T
		b, failed := files.Read(path, maxFileBytes)
		if failed = errors.Join(failed, json.Unmarshal(b, &v)); failed != nil {
			err = errors.Join(err, &fs.PathError{Op: "read", Path: path, Err: failed})
		} else {
			all = append(all, v)
		}
	}
	return all, err
}
