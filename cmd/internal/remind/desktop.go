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
	Show     func(ctx context.Context, title, body string) error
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

// Test shows a notification that says that they are on.
func (d *Desktop) Test(ctx context.Context, language string) error {
	return d.Show(ctx, "Coop", writerFor(language).say(reason.New("reminder/desktop-test")))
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
			err := d.Show(ctx, a.Title, a.Body)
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
