package nodetest

import (
	"context"
	"log/slog"

	"coop/node"
)

// bugLog is the log of a house's node. A node survives panics, so without it a test could miss one.
type bugLog struct {
	slog.Handler
	house *House
}

func (l bugLog) Enabled(_ context.Context, level slog.Level) bool {
	return level >= slog.LevelError || l.house.OnLog != nil
}

func (l bugLog) Handle(_ context.Context, r slog.Record) error {
	text := r.Message
	r.Attrs(func(a slog.Attr) bool { text += " " + a.String(); return true })
	if l.house.OnLog != nil {
		l.house.OnLog(text)
	}
	if r.Message != node.BugLogMessage {
		return nil
	}
	if l.house.OnBug != nil {
		l.house.OnBug(text)
	} else {
		l.house.t.Errorf("%s: %s", l.house.Name, text)
	}
	return nil
}
