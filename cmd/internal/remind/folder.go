package remind

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"coop/crdt/reason"
	"coop/node/files"
	"coop/node/mail"
)

// Folder is the path of the private folder that holds the mail account and the members' addresses. They are plain
// files and not part of the store, so that deleting an address leaves no copy, and no backup or sync file has one.
type Folder string

const (
	accountFile  = "mail.json"
	desktopFile  = "desktop.json"
	requestFile  = "desktop-request.json"
	memberFiles  = "member-*.json" // the star stands for a member's ID
	maxFileBytes = 1 << 20
)

// read decodes a file. A missing one leaves into as it is.
func (f Folder) read(name string, into any) error {
	path := filepath.Join(string(f), name)
	b, err := files.Read(path, maxFileBytes)
	if err == nil {
		err = json.Unmarshal(b, into)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return reason.New("reminder/unreadable", path, err)
	}
	return nil
}

func (f Folder) write(name string, v any) error {
	if err := os.Mkdir(string(f), 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if err := files.Write(filepath.Join(string(f), name), encode(v)); err != nil {
		return err
	}
	return files.SyncDir(string(f))
}

func encode(v any) []byte {
	b, _ := json.Marshal(v) // the types of this package always encode
	return b
}

func (f Folder) remove(name string) error { return os.RemoveAll(filepath.Join(string(f), name)) }

// Account returns the mail account, which is zero if none is set.
func (f Folder) Account() (a mail.Account, err error) {
	err = f.read(accountFile, &a)
	return a, err
}

// SetAccount sends a test email to the account's own address, and stores the account if that works. A running
// [Service] notices the change automatically.
func (f Folder) SetAccount(ctx context.Context, a mail.Account, language string, now time.Time) error {
	text := writerFor(language).say(reason.New("reminder/test"))
	test := mail.Message{FromName: "Coop", To: a.From, Subject: text, Body: text + ".\n", Date: now}
	if err := a.Send(ctx, test); err != nil {
		return err
	}
	return f.write(accountFile, a)
}

// RemoveAccount deletes the mail account, if there is one.
func (f Folder) RemoveAccount() error { return f.remove(accountFile) }
