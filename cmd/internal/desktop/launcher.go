package desktop

import (
	"html"
	"strings"
)

// A launcher describes how an operating system runs a command at login: by a file
// in one of the user's folders.
type launcher struct {
	variable, fallback string              // locate that folder; see [Session.userDir]
	file               string              // the file's path within it; %s is the service's name
	template           string              // the file's text; the verbs are the name and the command
	quote              func(string) string // escapes one word of the command
	systemd            bool                // whether systemctl manages it, and so can start it at once
}

// launchers holds the launcher of each runtime.GOOS.
var launchers = map[string]launcher{
	"linux": {
		variable: "XDG_CONFIG_HOME", fallback: ".config", file: "systemd/user/%s.service", systemd: true,
		// Without RestartSec, systemd retries five times within a second and then gives up.
		template: "[Unit]\nDescription=Coop: %s\n\n[Service]\nExecStart=%s\nRestart=on-failure\nRestartSec=10\n\n" +
			"[Install]\nWantedBy=default.target\n",
		quote: func(s string) string {
			return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "%", "%%", "$", "$$").Replace(s) + `"`
		},
	},
	"darwin": {
		fallback: "Library", file: "LaunchAgents/%s.plist",
		// KeepAlive restarts a node that failed, but not one that was stopped. The bundle identifier, which is that of
		// tools/release/Info.plist, gives the agent the app's permission for the local network.
		template: `<?xml version="1.0" encoding="UTF-8"?>
<plist version="1.0"><dict>
<key>Label</key><string>%s</string>
<key>ProgramArguments</key><array>%s</array>
<key>RunAtLoad</key><true/>
<key>KeepAlive</key><dict><key>SuccessfulExit</key><false/></dict>
<key>AssociatedBundleIdentifiers</key><array><string>coop.node</string></array>
</dict></plist>
`,
		quote: func(s string) string { return "<string>" + html.EscapeString(s) + "</string>" },
	},
	"windows": {
		variable: "APPDATA", fallback: "AppData/Roaming", file: "Microsoft/Windows/Start Menu/Programs/Startup/%s.cmd",
		template: "@chcp 65001 >nul\r\n@start \"%s\" /min %s\r\n", // chcp makes cmd.exe read the rest as UTF-8
		quote:    func(s string) string { return `"` + strings.ReplaceAll(s, "%", "%%") + `"` },
	},
}

// commandLine quotes and joins the words of a command.
func (l launcher) commandLine(words []string) string {
	quoted := make([]string, len(words))
	for i, w := range words {
		quoted[i] = l.quote(w)
	}
	return strings.Join(quoted, " ")
}
