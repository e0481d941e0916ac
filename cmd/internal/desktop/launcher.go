package desktop

import (
	"os"
	"path/filepath"
	"strings"
	"unicode/utf16"

	"coop/crdt/reason"
)

// A launcher is one way in which an operating system runs a command at login.
type launcher struct {
	store    store
	template string // an entry's text; the verbs are the name and the command
	syntax   syntax
	manager  manager
	onOff    loginSwitch
	retired  bool // whether only earlier releases write such entries
}

// A manager is a program that runs services, and can start one on request.
type manager int

const (
	noManager manager = iota
	systemd
	launchd
)

const (
	// Without RestartSec, systemd retries five times within a second and then gives up.
	unitTemplate = "[Unit]\nDescription=Coop: %s\n\n[Service]\nExecStart=%s\nRestart=on-failure\nRestartSec=10\n\n" +
		"[Install]\nWantedBy=default.target\n"

	autostartTemplate = "[Desktop Entry]\nType=Application\nName=Coop\nExec=%[2]s\nIcon=coop\nTerminal=false\n"

	// KeepAlive restarts a node that failed, but not one that was stopped.
	agentTemplate = `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict>
<key>Label</key><string>%s</string>
<key>ProgramArguments</key><array>%s</array>
<key>RunAtLoad</key><true/>
<key>KeepAlive</key><dict><key>SuccessfulExit</key><false/></dict>
` + cloudFilesKey + "<true/>\n" + agentEnd

	agentEnd = "</dict></plist>\n"

	// Without cloudFilesKey, a job of launchd cannot read a backup or a sync file that is only in the cloud.
	cloudFilesKey = "<key>MaterializeDatalessFiles</key>"

	windowsPrograms = "Microsoft/Windows/Start Menu/Programs"
)

// launchers returns the system's launchers, the preferred one first.
func (s Session) launchers() ([]launcher, error) {
	switch s.system() {
	case "darwin":
		user, err := s.userDir("HOME", "")
		agents := folder{filepath.Join(user, "Library/LaunchAgents"), ".plist"}
		return []launcher{
			{store: agents, template: agentTemplate, syntax: plistSyntax(), manager: launchd, onOff: agentSwitch{}},
		}, err
	case "windows":
		roaming, err := s.userDir("APPDATA", "AppData/Roaming")
		run := runKey{s.registry()}
		startup := folder{filepath.Join(roaming, windowsPrograms, "Startup"), ".cmd"}
		return []launcher{
			{store: run, template: "%[2]s", syntax: windowsSyntax(), onOff: approvalSwitch{key: runApprovals}},
			{store: startup, syntax: batchSyntax(), onOff: approvalSwitch{folderApprovals, ".cmd"}, retired: true},
		}, err
	}
	config, err := s.userDir("XDG_CONFIG_HOME", ".config")
	units := unitFolder{folder{filepath.Join(config, "systemd/user"), ".service"}}
	autostart := folder{filepath.Join(config, "autostart"), ".desktop"}
	return []launcher{
		{store: units, template: unitTemplate, syntax: unitSyntax(), manager: systemd, onOff: unitSwitch{}},
		{store: autostart, template: autostartTemplate, syntax: entrySyntax(), onOff: autostartSwitch{}},
	}, err
}

// A store holds the entries of a launcher by name.
type store interface {
	names() []string
	location(name string) string
	read(name string) string // returns "" if there is no such entry
	write(name, text string) error
	remove(name string) error
}

// A folder is a [store] with a file for each entry.
type folder struct{ dir, extension string }

func (f folder) names() (names []string) {
	entries, _ := os.ReadDir(f.dir) // a missing folder has no entries
	for _, e := range entries {
		if name, ok := strings.CutSuffix(e.Name(), f.extension); ok {
			names = append(names, name)
		}
	}
	return names
}

func (f folder) location(name string) string   { return filepath.Join(f.dir, name+f.extension) }
func (f folder) read(name string) string       { return readFile(f.location(name)) }
func (f folder) write(name, text string) error { return writeFile(f.location(name), text) }
func (f folder) remove(name string) error      { return removeFile(f.location(name)) }

// A unitFolder is the [store] of the user's systemd units. It includes a package's unit that the user has enabled.
// Writing that one overrides it, and leaves the package's file alone.
type unitFolder struct{ folder }

func (f unitFolder) enabled() folder {
	return folder{filepath.Join(f.dir, "default.target.wants"), f.extension}
}

func (f unitFolder) names() []string { return append(f.folder.names(), f.enabled().names()...) }

func (f unitFolder) read(name string) string {
	if text := f.folder.read(name); text != "" {
		return text
	}
	return f.enabled().read(name)
}

// A registry is the current user's part of the Windows registry.
type registry interface {
	names(key string) []string
	get(key, name string) string // returns "" if there is no such value
	getBinary(key, name string) []byte
	set(key, name, value string) error
	unset(key, name string) error
	removeKey(key string) error // fails if the key has subkeys
}

func (s Session) registry() registry {
	if s.testRegistry != nil {
		return s.testRegistry
	}
	return userRegistry()
}

// runKey is the [store] of the commands that Windows runs at login.
type runKey struct{ registry registry }

const (
	runKeyPath    = `Software\Microsoft\Windows\CurrentVersion\Run`
	maxRunCommand = 260 // the documented limit, in characters
)

func (k runKey) names() []string             { return k.registry.names(runKeyPath) }
func (k runKey) location(name string) string { return runKeyPath + `\` + name }
func (k runKey) read(name string) string     { return k.registry.get(runKeyPath, name) }

func (k runKey) write(name, text string) error {
	if len(utf16.Encode([]rune(text))) > maxRunCommand {
		return reason.New("desktop/long-command", maxRunCommand)
	}
	return ExplainWrite(runKeyPath, k.registry.set(runKeyPath, name, text))
}

func (k runKey) remove(name string) error {
	return ExplainWrite(runKeyPath, k.registry.unset(runKeyPath, name))
}
