package main

import (
	"log/slog"
	"os"
	"syscall/js"
	"time"
	_ "time/tzdata"

	"coop/node/store/kvfs"
	"coop/ui/api"
)

// version is set by the linker.
var version = "unknown"

// shell has the functions by which this program reports to node-worker.js.
var shell = js.Global().Get("shell")

func main() {
	startCollector()
	useLocalZone()
	kvfs.BeforeErasing = deleteLastHome
	if err := kvfs.Mount(); err != nil {
		fail(err)
	}
	a := &app{log: slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))}
	a.cookies.load()
	if err := a.open(); err != nil {
		fail(err)
	}
	shell.Call("ready", map[string]any{
		"serve": js.FuncOf(func(_ js.Value, args []js.Value) any { return serve(a, args[0], args[1]) }),
		"entry": js.FuncOf(func(_ js.Value, args []js.Value) any {
			return a.current.Load().ui.Entry(args[0].String())
		}),
	})
	select {}
}

// deleteLastHome returns once the copy of the last Home page is gone. It must not be called from a [js.Func].
func deleteLastHome() {
	deleted := make(chan struct{})
	onDeleted := js.FuncOf(func(js.Value, []js.Value) any {
		close(deleted)
		return nil
	})
	defer onDeleted.Release()
	shell.Call("erasing").Call("then", onDeleted)
	<-deleted
}

// fail reports an error after which the app cannot go on, and waits for the shell to end the worker.
func fail(err error) {
	shell.Call("failed", api.AsError(err).Text)
	for {
		time.Sleep(time.Hour)
	}
}

// useLocalZone gives Go the phone's time zone. By itself Go knows only the current offset, and would show times on
// the other side of a daylight saving change an hour off.
func useLocalZone() {
	name := js.Global().Get("Intl").Call("DateTimeFormat").Call("resolvedOptions").Get("timeZone")
	if zone, err := time.LoadLocation(name.String()); err == nil {
		time.Local = zone
	}
}
