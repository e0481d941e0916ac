package main

import (
	"fmt"
	"html"
	"strings"
)

// starter is how a system runs a command whenever its user logs in: by a file in a folder of that user.
type starter struct {
	variable, otherwise string // see userFolder
	file                string // below that; %s is the name
	text                string // the name, then the command
	word                func(string) string
	systemd             bool // which is told of the file, and can start it at once
}

// starters are by runtime.GOOS.
var starters = map[string]starter{
	"linux": {
		variable: "XDG_CONFIG_HOME", otherwise: ".config", file: "systemd/user/%s.service", systemd: true,
		text: "[Unit]\nDescription=Coop: %s\n\n[Service]\nExecStart=%s\nRestart=on-failure\n\n" +
			"[Install]\nWantedBy=default.target\n",
		word: func(s string) string {
			return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "%", "%%", "$", "$$").Replace(s) + `"`
		},
	},
	"darwin": {
		otherwise: "Library", file: "LaunchAgents/%s.plist",
		text: `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict>
<key>Label</key><string>%s</string>
<key>ProgramArguments</key><array>%s</array>
<key>RunAtLoad</key><true/>
</dict></plist>
`,
		word: func(s string) string { return "<string>" + html.EscapeString(s) + "</string>" },
	},
	"windows": {
		variable: "APPDATA", otherwise: "AppData/Roaming", file: "Microsoft/Windows/Start Menu/Programs/Startup/%s.cmd",
		text: "@chcp 65001 >nul\r\n@start \"%s\" /min %s\r\n", // the first line has the second read as UTF-8
		word: func(s string) string { return `"` + strings.ReplaceAll(s, "%", "%%") + `"` },
	},
}

// command writes words as the system reads them.
func (s starter) command(words ...string) string {
	written := make([]string, len(words))
	for i, w := range words {
		written[i] = s.word(w)
	}
	return strings.Join(written, " ")
}

func (s starter) runs(name string, words []string) string {
	return fmt.Sprintf(s.text, name, s.command(words...))
}
