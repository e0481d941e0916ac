package remind

import (
	"bytes"
	"context"
	"log/slog"
	"time"

	"coop/crdt/reason"
	"coop/node/reminder"
	"coop/ui/words"
)

// Desktop shows a member's reminders on their own computer, with the limits of push messages. All exported fields are
// required.
type Desktop struct {
	Folder   Folder
	Settings func() reminder.Settings
	List     func(context.Context, *words.Language) (List, error)
	Show     func(context.Context, Notification) error
	Now      func() time.Time
	Log      *slog.Logger

	shown *channel // nil until it has been read from the folder
}

// Run shows reminders until ctx ends. It starts with a pause, in which the node can catch up.
func (d *Desktop) Run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(time.Minute):
			d.showDue(ctx)
		}
	}
}

// A Notification is the text of a message on the desktop.
type Notification struct {
	Title, Body string
	Path        string // the page that a click opens, or "" for none
	Action      string // the label of that click
}

// Notice returns a notification from Coop itself, whose click opens the first page.
func Notice(language string, text *reason.Reason) Notification {
	w := writerFor(language)
	return w.notification(alert{Title: "Coop", Body: w.say(text), Path: "/"})
}

// Confirmation returns the notification that says that reminders are on.
func Confirmation(language string) Notification {
	return Notification{Title: "Coop", Body: writerFor(language).say(reason.New("reminder/desktop-test"))}
}

func (w writer) notification(a alert) Notification {
	return Notification{Title: a.Title, Body: a.Body, Path: a.Path, Action: w.say(reason.New("desktop/open"))}
}

// Test shows the [Confirmation], unless whoever called [Folder.RequestDesktop] has done so.
func (d *Desktop) Test(ctx context.Context, language string) error {
	if d.Folder.desktopRequest() != "" {
		return nil
	}
	return d.Show(ctx, Confirmation(language))
}

// RequestDesktop asks the folder's node to turn on the desktop's reminders as soon as it can. It may be stopped, locked
// or not admitted yet. The caller must have shown the [Confirmation].
func (f Folder) RequestDesktop(language string) error { return f.write(requestFile, language) }

// desktopRequest returns the language of a request that waits, or "".
func (f Folder) desktopRequest() (language string) {
	_ = f.read(requestFile, &language) // a damaged request asks for nothing
	return language
}

// ApplyDesktopRequest calls turnOn if a request waits, and removes the request if that succeeds.
func (f Folder) ApplyDesktopRequest(turnOn func(language string) error) error {
	language := f.desktopRequest()
	if language == "" {
		return nil
	}
	if err := turnOn(language); err != nil {
		return err
	}
	return f.remove(requestFile)
}

func (d *Desktop) showDue(ctx context.Context) {
	if d.shown == nil {
		d.shown = new(channel)
		d.warn(d.Folder.read(desktopFile, d.shown))
	}
	s := d.Settings()
	now := d.Now()
	before := encode(d.shown)
	if !s.Desktop {
		*d.shown = channel{}
	} else if list, err := d.List(ctx, writerFor(s.Choices.Language).language); err == nil {
		d.shown.alert(now, list, s.Choices, func(a alert) bool {
			err := d.Show(ctx, writerFor(s.Choices.Language).notification(a))
			d.warn(err)
			return err == nil
		})
	}
	if !bytes.Equal(before, encode(d.shown)) {
		d.warn(d.Folder.write(desktopFile, d.shown))
	}
}

func (d *Desktop) warn(err error) {
	if err != nil {
		d.Log.Warn("desktop notifications failed", "error", err)
	}
}
