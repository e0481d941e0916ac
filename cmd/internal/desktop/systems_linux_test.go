package desktop

import (
	"encoding/xml"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"coop/crdt/reason"
)

// fakeRegistry holds the values of each key.
type fakeRegistry map[string]map[string]string

func (r fakeRegistry) names(key string) []string   { return slices.Collect(maps.Keys(r[key])) }
func (r fakeRegistry) get(key, name string) string { return r[key][name] }

func (r fakeRegistry) getBinary(key, name string) []byte { return []byte(r[key][name]) }

func (r fakeRegistry) set(key, name, value string) error {
	if r[key] == nil {
		r[key] = map[string]string{}
	}
	r[key][name] = value
	return nil
}

func (r fakeRegistry) unset(key, name string) error {
	delete(r[key], name)
	return nil
}

func (r fakeRegistry) removeKey(key string) error {
	delete(r, key)
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantEqual(t *testing.T, what, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%s:\n got %q\nwant %q", what, got, want)
	}
}

// sessionOn returns a session of release 0.9 on a system. All the user's folders are the returned one.
func sessionOn(t *testing.T, system string) (_ Session, home string) {
	session, _ := testSession(t)
	home = session.Getenv("HOME")
	session.goos = system
	session.testRegistry = fakeRegistry{}
	session.Release = Release{0, 9}
	session.Entry = "[Desktop Entry]\nExec=coop %u\n"
	session.Icon = func() string { return "<svg/>" }
	return session, home
}

// standIn makes a shell script one of the system's tools.
func standIn(t *testing.T, home, name, script string) {
	t.Helper()
	must(t, os.WriteFile(filepath.Join(home, name), []byte("#!/bin/sh\n"+script), 0o700))
}

// unpack writes files into a new folder, and returns the first. Each has the stamp of a release.
func unpack(t *testing.T, release string, names ...string) string {
	dir := t.TempDir()
	for _, name := range names {
		must(t, writeFile(filepath.Join(dir, name), StampStart+release+StampEnd))
		must(t, os.Chmod(filepath.Join(dir, name), 0o755))
	}
	return filepath.Join(dir, names[0])
}

// takeOver does for the session's program what opening it does.
func takeOver(t *testing.T, session Session) Session {
	t.Helper()
	must(t, session.CheckNewest())
	program, err := session.InstallProgram()
	must(t, err)
	session.Program = program
	must(t, session.Follow(t.Context()))
	return session
}

func TestWindowsStartsWithoutConsoleFromOnePath(t *testing.T) {
	session, home := sessionOn(t, "windows")
	registry := session.testRegistry
	batch := filepath.Join(home, windowsPrograms, "Startup/coop-default.cmd") // as 0.8 wrote it
	must(t, writeFile(batch, "@chcp 65001 >nul\r\n"+
		`@start "coop-default" /min "C:\old\coop.exe" "--home" "/100%% ours" "up" "--no-browser" "--relay"`+"\r\n"))
	session.Program = unpack(t, "0.9", "coop.exe", "Start Coop.exe", "phone/index.html")
	session = takeOver(t, session)
	launcher := `"` + home + `/Programs/Coop/Start Coop.exe"`
	wantEqual(t, "the Run value", registry.get(runKeyPath, "coop-default"),
		launcher+` "--home" "/100% ours" "up" "--no-browser" "--relay"`)
	if exists(batch) || !exists(home+"/Programs/Coop/phone/index.html") {
		t.Error("the batch file remains, or the phone app is missing")
	}
	_, err := serviceOf(t, session, "/"+strings.Repeat("x", maxRunCommand)).Install(t.Context())
	if !reason.Is(err, "desktop/long-command") {
		t.Errorf("a command that Windows would not run: %v", err)
	}

	script := "#!/bin/sh\nprintf %s \"$COOP_PROGRAM\" >\"$COOP_FOLDER/$COOP_SHORTCUT\"\n"
	must(t, os.WriteFile(filepath.Join(home, "powershell"), []byte(script), 0o700))
	m, err := session.Menu()
	must(t, err)
	must(t, m.Install(t.Context()))
	wantEqual(t, "the shortcut", `"`+readFile(filepath.Join(home, windowsPrograms, "Coop.lnk"))+`"`, launcher)
	wantEqual(t, "the link handler", registry.get(handlerKey, ""), launcher+` -- "%1"`)
	if !m.Installed() || !slices.Contains(registry.names(schemeKey), "URL Protocol") {
		t.Errorf("the menu entry is incomplete: %v", registry)
	}
	must(t, m.Remove())
	must(t, serviceOf(t, session, "/100% ours").Remove(t.Context(), false))
	if session.hasEntries() {
		t.Errorf("left: %v", registry)
	}
}

func TestMacAgentNamesTheCopyInApplications(t *testing.T) {
	session, home := sessionOn(t, "darwin")
	session.Program = "/gone/Coop.app/Contents/MacOS/coop"
	_, err := serviceOf(t, session, AllFolders).Install(t.Context(), "--dht=<a&b>")
	must(t, err)
	if serviceOf(t, session, AllFolders).Installed() {
		t.Error("an entry without its program counts as installed")
	}
	const contents = "Coop.app/Contents/"
	parts := []string{
		contents + "MacOS/coop", contents + "MacOS/launch", contents + "Info.plist", contents + "Resources/phone/a.js",
	}
	session.Program = unpack(t, "0.9", parts...)
	session = takeOver(t, session)
	for _, part := range parts {
		if info, err := os.Stat(filepath.Join(home, "Applications", part)); err != nil || info.Mode()&0o100 == 0 {
			t.Errorf("%s was not copied with its mode: %v", part, err)
		}
	}
	var agent struct {
		Strings []string `xml:"dict>array>string"`
	}
	must(t, xml.Unmarshal([]byte(readFile(home+"/Library/LaunchAgents/coop.plist")), &agent))
	wantEqual(t, "the agent", strings.Join(agent.Strings, " "),
		home+"/Applications/"+parts[0]+" up --all --dht=<a&b>")

	must(t, os.WriteFile(home+"/launchctl", []byte("#!/bin/sh\necho $1 ${3##*/} >>"+home+"/log"), 0o700))
	must(t, serviceOf(t, session, AllFolders).Start(t.Context()))
	wantEqual(t, "launchctl", readFile(home+"/log"), "bootout\nbootstrap coop.plist\n")
}

func TestMacAgentMayReadFilesInTheCloud(t *testing.T) {
	const key = "<key>MaterializeDatalessFiles</key><true/>\n"
	session, home := sessionOn(t, "darwin")
	service, err := session.Service(AllFolders)
	must(t, err)
	_, err = service.Install(t.Context())
	must(t, err)
	path := home + "/Library/LaunchAgents/coop.plist"
	installed := readFile(path)
	if !strings.Contains(installed, key) {
		t.Fatalf("the entry is:\n%s", installed)
	}
	must(t, os.WriteFile(path, []byte(strings.Replace(installed, key, "", 1)), 0o600)) // as release 0.10 wrote it
	must(t, session.Follow(t.Context()))
	wantEqual(t, "the entry of an earlier release", readFile(path), installed)
}

func TestFollowChangesOnlyTheProgram(t *testing.T) {
	session, home := sessionOn(t, "linux")
	units := home + "/systemd/user/"
	const edited = "[Service]\nEnvironment=COOP_LOG=info\nExecStart=%s --home \"/my co-op\" up --no-browser --relay\n"
	const foreign = "[Service]\nExecStart=/usr/bin/coop backup\n"
	packaged := unpack(t, "", "coop.service")
	must(t, writeFile(units+"coop-mine.service", strings.Replace(edited, "%s", "/old/coop", 1)))
	must(t, writeFile(units+"coop-backup.service", foreign))
	must(t, writeFile(packaged, "ExecStart=/usr/bin/coop up --all\n"))
	must(t, os.Mkdir(units+"default.target.wants", 0o755))
	must(t, os.Symlink(packaged, units+"default.target.wants/coop.service"))
	session.Program = unpack(t, "0.9", "coop")
	session = takeOver(t, session)
	placed := `"` + home + `/coop-program/coop"`
	wantEqual(t, "her unit", readFile(units+"coop-mine.service"), strings.Replace(edited, "%s", placed, 1))
	wantEqual(t, "another unit", readFile(units+"coop-backup.service"), foreign)
	wantEqual(t, "the override", readFile(units+"coop.service"), "ExecStart="+placed+" up --all\n")
	wantEqual(t, "the package's unit", readFile(packaged), "ExecStart=/usr/bin/coop up --all\n")
	if exists(home + "/applications") {
		t.Error("a menu entry was added")
	}
}

func TestOlderProgramNeverReplacesNewer(t *testing.T) {
	session, home := sessionOn(t, "linux")
	newer := session
	newer.Release = Release{0, 10}
	newer.Program = unpack(t, "0.10", "coop")
	newer = takeOver(t, newer)
	session.Program = unpack(t, "0.9", "coop")
	if _, err := session.InstallProgram(); !reason.Is(err, "desktop/newer-installed") {
		t.Errorf("copying: %v", err)
	}
	wantEqual(t, "the copy", releaseOf(home+"/coop-program/coop").String(), "0.10")
	m, err := newer.Menu()
	must(t, err)
	must(t, m.Install(t.Context()))
	if err := session.CheckNewest(); !reason.Is(err, "desktop/newer-installed") {
		t.Errorf("with a menu entry: %v", err)
	}
}

func TestPackagesAndCheckoutsStay(t *testing.T) {
	for program, system := range map[string]string{
		"/usr/bin/coop": "linux", "/opt/coop/coop": "linux", "/home/ana/src/coop/bin/coop": "linux",
		"/Applications/Coop.app/Contents/MacOS/coop": "darwin",
	} {
		session, _ := sessionOn(t, system)
		session.Program = program
		got, err := session.InstallProgram()
		must(t, err)
		wantEqual(t, system, got, program)
	}
}

func TestOnlyTheAppAndLoginEntriesAreTheUsers(t *testing.T) {
	for line, want := range map[string]bool{
		"coop": true, "/a/coop -": true, "coop --listen 127.0.0.1:0 --no-mdns": true, "coop.exe -- coop:abc": true,
		"coop up": false, "coop host example.org": false, "coop --home /a": false, "coop --coop=Mill": false,
		"coop --no-mdns up --all": false, "sleep": false, "": false,
	} {
		if got := opensApp(strings.Fields(line)); got != want {
			t.Errorf("%q opens the app: %t", line, got)
		}
	}

	session, setSystemctl := testSession(t)
	s := serviceOf(t, session, AllFolders)
	_, err := s.Install(t.Context())
	must(t, err)
	dir := t.TempDir()
	must(t, writeFile(dir+"/up", "echo; read line"))
	c := exec.Command("/bin/sh", "up", "--all") // it has the entry's arguments
	c.Dir = dir
	stdin, _ := c.StdinPipe()
	stdout, _ := c.StdoutPipe()
	must(t, c.Start())
	defer c.Wait()
	defer stdin.Close()
	_, err = stdout.Read(make([]byte, 1))
	must(t, err)
	for answer, want := range map[string]bool{"echo 0": false, fmt.Sprint("echo ", c.Process.Pid): true, "exit 1": true} {
		setSystemctl(answer)
		if got := session.StartedByUser(t.Context(), c.Process.Pid); got != want {
			t.Errorf("systemctl does %q: started by the user: %t", answer, got)
		}
	}
}

func TestServiceLearnsOfTheDesktop(t *testing.T) {
	session, setSystemctl := testSession(t)
	session.Getenv = os.Getenv
	for _, name := range desktopVariables {
		t.Setenv(name, "")
	}
	t.Setenv("INVOCATION_ID", "1")
	setSystemctl(`echo DISPLAY=:7; echo "DBUS_SESSION_BUS_ADDRESS=\$'unix:path=/a b'"`)
	session.AwaitDesktop(t.Context())
	wantEqual(t, "the display", os.Getenv("DISPLAY"), ":7")
	wantEqual(t, "the bus", os.Getenv("DBUS_SESSION_BUS_ADDRESS"), "unix:path=/a b")
}

func TestWindowsQuotingFollowsCommandLineToArgv(t *testing.T) {
	for word, want := range map[string]string{`C:\a b`: `"C:\a b"`, `C:\`: `"C:\\"`, `a\"b`: `"a\\\"b"`} {
		wantEqual(t, word, windowsSyntax().quote(word), want)
	}
}

// FuzzEntriesKeepTheirWords writes a command into each kind of entry and reads it back. It also reads arbitrary text.
func FuzzEntriesKeepTheirWords(f *testing.F) {
	f.Add(`/a b/c\`, "$`%\"<&\\\"")
	f.Add("", `\\"`)
	f.Add("/o'neil/coop", unitSyntax().wrapper)
	f.Fuzz(func(t *testing.T, program, flag string) {
		FindRelease([]byte(StampStart + flag))
		for template, s := range map[string]syntax{
			unitTemplate: unitSyntax(), autostartTemplate: entrySyntax(), agentTemplate: plistSyntax(),
			"%[2]s": windowsSyntax(),
		} {
			if len(s.command(flag)) > 0 {
				s.withProgram(flag, program)
			}
			if checkWords(program, flag) != nil {
				continue
			}
			entry := s.withProgram(fmt.Sprintf(template, "coop", s.join([]string{flag, flag})), program)
			if got := s.command(entry); !slices.Equal(got, []string{program, flag}) {
				t.Errorf("%q gives %q", entry, got)
			}
		}
	})
}
