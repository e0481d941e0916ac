package keys_test

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"coop/crdt/reason"
	"coop/crdt/record"
	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
	"coop/node/keys"
)

func open(t testing.TB, dir string) *keys.DataDir {
	t.Helper()
	d, err := keys.Open(dir)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { d.Close() })
	return d
}

func secrets() keys.Secrets {
	return keys.Secrets{
		Coop: record.ID{1}, Device: keys.Secret{2}, Transport: keys.Secret{3}, Network: keys.Secret{4},
		Words: fixedPhrase, Invite: "coop1…", JoinRequest: []byte{5, 6}, Port: 4711,
		Kept: keys.Kept{Joined: true, Anchors: []record.ID{{7}}, Copied: true, ForcedChange: []byte{8}, Fork: [][]byte{{9}, {10}}},
	}
}

// filled returns a closed data directory that belongs to a co-op.
func filled(t *testing.T) (dir string) {
	t.Helper()
	dir = t.TempDir()
	d := open(t, dir)
	if err := errors.Join(d.Create(secrets()), d.Close()); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestSecretsAreStoredOnceAndPrivately(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "deep", "home")
	t.Setenv("TMPDIR", t.TempDir())
	d := open(t, dir)
	if !d.Empty() {
		t.Fatal("a new home is not empty")
	}
	if err := d.Create(secrets()); err != nil {
		t.Fatal(err)
	}
	if err := d.Create(secrets()); !reason.Is(err, keys.HasCoop) {
		t.Errorf("second Create: %v, want HasCoop", err)
	}
	invites := []keys.DeviceInvite{{Key: record.Key{7}, Expires: 8}, {Key: record.Key{9}, Expires: 10}}
	for _, i := range invites {
		if err := d.AddDeviceInvite(i); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(d.DropDeviceInvite(record.Key{7}), d.SetPort(4712), d.ForgetWords("")); err != nil {
		t.Fatal(err)
	}
	d.Close()

	want := secrets()
	want.DeviceInvites, want.Port, want.Words = invites[1:], 4712, ""
	d = open(t, dir)
	if got := d.Secrets(); d.Empty() || fmt.Sprintf("%#v", got) != fmt.Sprintf("%#v", want) {
		t.Errorf("secrets are %#v, want %#v", got, want)
	}
	if d.Device().Public() != record.NewPrivate([32]byte{2}).Public() {
		t.Error("the device's key is another")
	}
	info, err := os.Stat(filepath.Join(dir, "secrets"))
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("mode of the secrets is %v, %v, want 0600", info.Mode(), err)
	}
	b, _ := os.ReadFile(filepath.Join(dir, "secrets"))
	if bytes.Contains(b, []byte("meadow")) {
		t.Error("the words are still in the file")
	}
	for _, d := range []string{dir, os.TempDir()} {
		files, _ := os.ReadDir(d)
		for _, f := range files {
			if !slices.Contains([]string{"secrets", "lock", "marker", "format"}, f.Name()) {
				t.Errorf("%s was left in %s", f.Name(), d)
			}
		}
	}
}

// TestCompleteDirectoryLosesRestoreFlag checks that the restore flag is removed from a complete
// directory, even after a crash. Otherwise losing the secrets later would get
// its records deleted.
func TestCompleteDirectoryLosesRestoreFlag(t *testing.T) {
	dir := filled(t)
	begun := filepath.Join(dir, "restoring")
	if err := os.WriteFile(begun, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	open(t, dir)
	if _, err := os.Lstat(begun); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a home that has a co-op is still being filled: %v", err)
	}
}

// TestPhraseIsRemovedOnlyAfterConfirmation checks that the recovery phrase is removed only if the
// three requested words are right, and that four letters of each suffice.
func TestPhraseIsRemovedOnlyAfterConfirmation(t *testing.T) {
	d := open(t, t.TempDir())
	phrase, err := keys.ParsePhrase(fixedPhrase)
	if err := errors.Join(err, d.Create(secrets())); err != nil {
		t.Fatal(err)
	}
	asked, said := phrase.Asked(), []string{}
	for _, n := range asked {
		word := strings.Fields(fixedPhrase)[n-1]
		said = append(said, word[:min(len(word), 4)])
	}
	for i, n := range asked {
		other := slices.Clone(said)
		other[i] = "zoo"
		for _, typed := range [][]string{other, said[:i]} {
			err := d.ForgetWords(strings.Join(typed, " ") + " ")
			if err == nil || err.Error() != fmt.Sprintf("phrase/other(%d)", n) || d.Secrets().Words != fixedPhrase {
				t.Errorf("%q for the words %v: %v, the home has %q", typed, asked, err, d.Secrets().Words)
			}
		}
	}
	if err := d.ForgetWords(strings.Join(said, " ")); err != nil || d.Secrets().Words != "" {
		t.Errorf("%q for the words %v: %v, the home has %q", said, asked, err, d.Secrets().Words)
	}
}

// TestConcurrentUpdatesAreNotLost checks that no concurrent update of the secrets is lost. The
// port is chosen while the node's loop may already be saving state.
func TestConcurrentUpdatesAreNotLost(t *testing.T) {
	d := open(t, t.TempDir())
	if err := d.Create(secrets()); err != nil {
		t.Fatal(err)
	}
	const each = 20
	var changes sync.WaitGroup
	for first := range 2 {
		changes.Go(func() {
			for i := range each {
				if err := d.AddDeviceInvite(keys.DeviceInvite{Key: record.Key{byte(first), byte(i)}}); err != nil {
					t.Error(err)
				}
			}
		})
	}
	changes.Wait()
	if got := len(d.DeviceInvites()); got != 2*each {
		t.Errorf("the home has %d of %d codes", got, 2*each)
	}
}

// TestFailedCreateLeavesDirectoryEmpty checks that a failed Create leaves the directory empty and
// usable.
func TestFailedCreateLeavesDirectoryEmpty(t *testing.T) {
	dir := t.TempDir()
	d := open(t, dir)
	if err := os.Mkdir(filepath.Join(dir, "marker"), 0o700); err != nil { // makes the marker unwritable
		t.Fatal(err)
	}
	if err := d.Create(secrets()); err == nil {
		t.Fatal("it was created without a marker")
	}
	if !d.Empty() {
		t.Error("the home is not empty")
	}
	if err := d.Create(secrets()); err != nil {
		t.Errorf("filled later: %v", err)
	}
}

func TestSecretsAreNotPrinted(t *testing.T) {
	s := secrets()
	for _, verb := range []string{"%v", "%+v", "%s"} {
		if got := fmt.Sprintf(verb+verb+verb, s, &s, s.Device); strings.Contains(got, "meadow") || strings.Contains(got, "2 0 0") {
			t.Errorf("%s prints %s", verb, got)
		}
	}
}

func TestDamagedSecretsAreReportedAndUntouched(t *testing.T) {
	dir := filled(t)
	path := filepath.Join(dir, "secrets")
	whole, _ := os.ReadFile(path)
	text := whole[:bytes.LastIndex(whole, []byte("sha256 "))]
	for name, b := range map[string][]byte{
		"empty":             {},
		"cut":               whole[:len(whole)/2],
		"zeros":             make([]byte, len(whole)),
		"null":              []byte("null"),
		"no device key":     sealed(bytes.Replace(text, []byte(`"0200`), []byte(`"0000`), 1)),
		"short key":         sealed(bytes.Replace(text, []byte(`"0200`), []byte(`"02`), 1)),
		"no network secret": sealed(bytes.Replace(text, []byte(`"0400`), []byte(`"0000`), 1)),
		"a digit changed":   bytes.Replace(whole, []byte(`"0200`), []byte(`"0210`), 1),
		"no checksum":       text,
		"half a checksum":   whole[:len(whole)-9],
	} {
		t.Run(name, func(t *testing.T) {
			if bytes.Equal(b, whole) {
				t.Fatal("nothing is damaged")
			}
			os.WriteFile(path, b, 0o600)
			if _, err := keys.Open(dir); !reason.Is(err, keys.Damaged) || !strings.Contains(err.Error(), path) {
				t.Errorf("Open: %v, want Damaged with the file", err)
			}
			if now, _ := os.ReadFile(path); !bytes.Equal(now, b) {
				t.Error("Open changed the file")
			}
		})
	}
}

// TestLaterSecretsVersionIsNotDamage checks that secrets of a later version are neither reported
// as damaged nor read in part.
func TestLaterSecretsVersionIsNotDamage(t *testing.T) {
	dir := filled(t)
	path := filepath.Join(dir, "secrets")
	whole, _ := os.ReadFile(path)
	text := whole[:bytes.LastIndex(whole, []byte("sha256 "))]
	newer := sealed(bytes.Replace(text, []byte(`"port"`), []byte(`"harbour"`), 1))
	os.WriteFile(path, newer, 0o600)
	if _, err := keys.Open(dir); !reason.Is(err, keys.OtherVersion) {
		t.Errorf("Open: %v, want OtherVersion", err)
	}
	if now, _ := os.ReadFile(path); !bytes.Equal(now, newer) {
		t.Error("Open changed the file")
	}
}

// sealed appends the checksum line to b.
func sealed(b []byte) []byte { return fmt.Appendf(bytes.Clone(b), "sha256 %x\n", sha256.Sum256(b)) }

// TestMissingSecretsAreNotAnEmptyDirectory checks that a directory that lost its secrets is not
// mistaken for an empty one.
func TestMissingSecretsAreNotAnEmptyDirectory(t *testing.T) {
	dir := filled(t)
	path := filepath.Join(dir, "secrets")
	whole, err := os.ReadFile(path)
	if err == nil {
		err = os.Remove(path)
	}
	if err != nil {
		t.Fatal(err)
	}
	if _, err := keys.Open(dir); !reason.Is(err, keys.NoSecrets) || !strings.Contains(err.Error(), dir) {
		t.Errorf("Open: %v, want NoSecrets with the folder", err)
	}
	if err := os.WriteFile(path, whole, 0o600); err != nil {
		t.Fatal(err)
	}
	d := open(t, dir)
	if err := d.Discard(); err != nil || !d.Empty() {
		t.Fatal(err)
	}
	d.Close()
	if !open(t, dir).Empty() {
		t.Error("what was discarded is not empty")
	}
}

// otherUser is a user ID that is neither root's nor that of the tests.
var otherUser = os.Getuid() + 1

// TestPlantedFilesAreNotUsed checks that files that another user may have planted are neither
// read nor written.
func TestPlantedFilesAreNotUsed(t *testing.T) {
	victim := filepath.Join(t.TempDir(), "victim.txt")
	for name, prepare := range map[string]func(path string) error{
		"a link":       func(path string) error { return os.Symlink(victim, path) },
		"another name": func(path string) error { return os.Link(victim, path) },
		"a pipe":       func(path string) error { return exec.Command("mkfifo", path).Run() },
		"a file of somebody else": func(path string) error {
			return errors.Join(os.WriteFile(path, nil, 0o666), os.Lchown(path, otherUser, -1))
		},
	} {
		for _, file := range []string{"lock", "secrets", "marker", "peers", "node.sock", "store", "store/count"} {
			if err := os.WriteFile(victim, []byte("precious"), 0o600); err != nil {
				t.Fatal(err)
			}
			dir := t.TempDir()
			if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, file)), 0o777); err != nil {
				t.Fatal(err)
			}
			if err := prepare(filepath.Join(dir, file)); errors.Is(err, fs.ErrPermission) {
				continue // changing a file's owner requires root
			} else if err != nil {
				t.Fatal(err)
			}
			_, err := keys.Open(dir)
			if !reason.Is(err, keys.Foreign) || !strings.Contains(err.Error(), filepath.Join(dir, file)) {
				t.Errorf("%s is %s: Open says %v", file, name, err)
			}
			if b, _ := os.ReadFile(victim); string(b) != "precious" {
				t.Errorf("%s is %s: the other file was changed to %q", file, name, b)
			}
		}
	}
}

// TestDirectoryIsRestrictedToOwner checks that Open restricts the directory to its owner, and refuses
// another user's directory.
func TestDirectoryIsRestrictedToOwner(t *testing.T) {
	dir := t.TempDir()
	for _, mode := range []os.FileMode{0o777, 0o770, 0o755, 0o710} {
		if err := os.Chmod(dir, mode); err != nil {
			t.Fatal(err)
		}
		open(t, dir).Close()
		if info, err := os.Stat(dir); err != nil || info.Mode().Perm() != 0o700 {
			t.Errorf("from mode %o it became %v, %v", mode, info.Mode(), err)
		}
	}
	link := filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(dir, link); err != nil {
		t.Fatal(err)
	}
	open(t, link).Close() // a link that the user names explicitly is followed
	if err := os.Chown(dir, otherUser, -1); err != nil {
		machine.Lacks(t, "it takes root to give a folder away")
	}
	if _, err := keys.Open(dir); err == nil || err.Error() != fmt.Sprintf("home/of-another(%s, %d)", dir, otherUser) {
		t.Errorf("the folder of somebody else: %v", err)
	}
}

func TestExposedSecretsAreRefused(t *testing.T) {
	dir := filled(t)
	path := filepath.Join(dir, "secrets")
	for _, mode := range []os.FileMode{0o604, 0o640, 0o602, 0o660, 0o666} {
		os.Chmod(path, mode)
		_, err := keys.Open(dir)
		if err == nil || err.Error() != fmt.Sprintf("secrets/exposed(%s, %04o)", path, mode) {
			t.Errorf("mode %o: %v, want Exposed with the file and its mode", mode, err)
		}
	}
	os.Chmod(path, 0o600)
	open(t, dir)
}

// TestMain lets the test binary act as a second process that holds a data
// directory.
func TestMain(m *testing.M) {
	if dir := os.Getenv("KEYS_CHILD"); dir != "" {
		if _, err := keys.Open(dir); err != nil {
			fmt.Println(err)
			os.Exit(1)
		}
		fmt.Println("open")
		os.Stdin.Read(make([]byte, 1)) // until the parent is done
		os.Exit(0)
	}
	run, err := os.MkdirTemp("", "run")
	if err != nil {
		panic(err)
	}
	os.Setenv("XDG_RUNTIME_DIR", run)
	code := m.Run()
	os.RemoveAll(run)
	os.Exit(code)
}

func TestSecondOpenIsRefused(t *testing.T) {
	exe, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	cmd := exec.Command(exe)
	cmd.Env = append(os.Environ(), "KEYS_CHILD="+dir)
	in, _ := cmd.StdinPipe()
	out, _ := cmd.StdoutPipe()
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if n, err := out.Read(make([]byte, 10)); n == 0 {
		t.Fatal(err)
	}
	for range 2 {
		_, err = keys.Open(dir)
		if err == nil || err.Error() != fmt.Sprintf("home/in-use(%s, process/number(%d))", dir, cmd.Process.Pid) {
			t.Errorf("Open: %v, want InUse with process %d", err, cmd.Process.Pid)
		}
	}
	in.Close()
	cmd.Wait()
	open(t, dir).Close()
	open(t, dir)
}

func TestNewestPeerAddressesAreKept(t *testing.T) {
	bo, chi := record.NewPrivate([32]byte{1}).Public(), record.NewPrivate([32]byte{2}).Public()
	dir := t.TempDir()
	d := open(t, dir)
	if got := d.PeerAddrs(); len(got) != 0 {
		t.Errorf("addresses of a new home: %v", got)
	}
	for _, addrs := range [][]string{{"/a", "/b"}, {"/c"}, {"/a", "/" + strings.Repeat("x", 300)}, {}} {
		if err := rememberPeer(d, bo, addrs); err != nil {
			t.Fatal(err)
		}
	}
	d.Close()
	d = open(t, dir)
	if got := d.PeerAddrs(); !slices.Equal(got, []string{"/b", "/c", "/a"}) {
		t.Errorf("addresses are %v, want the newest last and the long one forgotten", got)
	}
	rememberPeer(d, chi, []string{"/b"}) // it is there now
	gone, err := d.ForgetPeers(func(device record.Key) bool { return device == bo })
	if err != nil || !slices.Equal(gone, []string{"/c", "/a"}) || !slices.Equal(d.PeerAddrs(), []string{"/b"}) {
		t.Errorf("of Bo's device are forgotten %v, %v, and left %v", gone, err, d.PeerAddrs())
	}
	var many []string
	for i := range 1030 {
		many = append(many, fmt.Sprint("/", i))
	}
	if err := os.WriteFile(filepath.Join(dir, "peers"), []byte("/x\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := d.PeerAddrs(); len(got) != 0 {
		t.Errorf("of a file without its checksum: %v", got)
	}
	rememberPeer(d, bo, many)
	if got := d.PeerAddrs(); len(got) != 1024 || got[1023] != "/1029" {
		t.Errorf("%d addresses, want the newest 1024", len(got))
	}
}

// TestKnownPeersDoNotRewriteFile checks that seeing the same peers again does not rewrite the
// file.
func TestKnownPeersDoNotRewriteFile(t *testing.T) {
	d, err := keys.Open(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	for _, addr := range []string{"/a", "/b", "/a"} {
		if err := rememberPeer(d, record.Key{1}, []string{addr}); err != nil {
			t.Fatal(err)
		}
	}
	if got := d.PeerAddrs(); !slices.Equal(got, []string{"/a", "/b"}) {
		t.Errorf("the file has %v", got)
	}
}

// TestChangingGuardNeedsOldPassphrase checks that changing the guard needs the old passphrase. The
// CLI asks for it first, but another client of the node might not.
func TestChangingGuardNeedsOldPassphrase(t *testing.T) {
	tier.Long(t)
	d := open(t, filled(t))
	defer d.Close()
	lock := keys.NewLock(d, time.Now)
	if err := lock.Protect(keys.GuardPassphrase, "a long sentence of ours", ""); err != nil {
		t.Fatal(err)
	}
	if err := lock.Protect(keys.GuardPassphrase, "a long sentence of theirs", "a guess"); !reason.Is(err, keys.OtherPassphrase) {
		t.Errorf("with a wrong passphrase: %v", err)
	}
}

func rememberPeer(d *keys.DataDir, device record.Key, addrs []string) error {
	var met []keys.Met
	for _, addr := range addrs {
		met = append(met, keys.Met{Addr: addr, Device: device})
	}
	return d.RememberPeers(met)
}
