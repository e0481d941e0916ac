package kvfs_test

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"coop/node/store/kv"
	"coop/node/store/kvfs"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(t *testing.T, host kv.Host) *kvfs.FS {
	t.Helper()
	f, err := kvfs.Open(host)
	check(t, err)
	return f
}

// contents returns everything below dir by path. A directory has the contents "/".
func contents(t *testing.T, f *kvfs.FS, dir string) map[string]string {
	t.Helper()
	names, err := f.ReadDir(dir)
	check(t, err)
	all := map[string]string{}
	for _, name := range names {
		name = path.Join(dir, name)
		info, err := f.Stat(name)
		check(t, err)
		if info.IsDir {
			all[name] = "/"
			maps.Copy(all, contents(t, f, name))
			continue
		}
		b, err := f.ReadFile(name)
		check(t, err)
		if all[name] = string(b); info.Size != int64(len(b)) {
			t.Fatalf("%s has the size %d and %d bytes", name, info.Size, len(b))
		}
	}
	return all
}

func expect(t *testing.T, f *kvfs.FS, want map[string]string) {
	t.Helper()
	if got := contents(t, f, "/"); !maps.Equal(got, want) {
		t.Fatalf("the files are %.100q, want %.100q", got, want)
	}
}

func writeAt(f *kvfs.FS, name string, flags int, text string, offset int64) error {
	file, err := f.OpenFile(name, flags)
	if err != nil {
		return err
	}
	return errors.Join(file.Pwrite([]byte(text), offset), file.Close())
}

// Random operations have the same outcome as on the system's own files, also after reopening.
func TestFilesBehaveLikeTheSystems(t *testing.T) {
	host, root, random := &kv.Memory{}, t.TempDir(), rand.New(rand.NewPCG(1, 2))
	f := open(t, host)
	pick := func() (name string) {
		for range 1 + random.IntN(3) {
			name += "/" + []string{"a", "b", "ab"}[random.IntN(3)]
		}
		return name
	}
	succeeded := map[int]int{}
	for step := range 600 {
		name, other, operation := pick(), pick(), random.IntN(5)
		var got, want error
		switch operation {
		case 0:
			got, want = f.Mkdir(name), os.Mkdir(root+name, 0o700)
		case 1:
			got, want = f.Remove(name), os.Remove(root+name)
		case 2:
			if name != other {
				got, want = f.Rename(name, other), os.Rename(root+name, root+other)
			}
		case 3:
			flags := os.O_WRONLY | []int{0, os.O_CREATE, os.O_CREATE | os.O_EXCL, os.O_TRUNC}[random.IntN(4)]
			text, offset := fmt.Sprint(step), random.Int64N(8)
			got = writeAt(f, name, flags, text, offset)
			var file *os.File
			if file, want = os.OpenFile(root+name, flags, 0o600); want == nil {
				_, err := file.WriteAt([]byte(text), offset)
				check(t, errors.Join(err, file.Close()))
			}
		case 4:
			if step%2 == 0 {
				check(t, f.Purge())
			}
			f = open(t, host)
		}
		if (got == nil) != (want == nil) {
			t.Fatalf("step %d, operation %d on %s and %s: got %v, want %v", step, operation, name, other, got, want)
		}
		if got != nil {
			continue
		}
		succeeded[operation]++
		system := map[string]string{}
		check(t, filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
			b := []byte("/")
			if err == nil && !d.IsDir() {
				b, err = os.ReadFile(name)
			}
			system[filepath.ToSlash(strings.TrimPrefix(name, root))] = string(b)
			return err
		}))
		delete(system, "")
		expect(t, f, system)
	}
	for operation := range 5 {
		if succeeded[operation] < 10 {
			t.Errorf("operation %d succeeded only %d times", operation, succeeded[operation])
		}
	}
}

func TestRemovedFileStaysReadableWhileOpen(t *testing.T) {
	host := &kv.Memory{}
	f := open(t, host)
	file, err := f.OpenFile("/new", os.O_RDWR|os.O_CREATE)
	check(t, err)
	check(t, file.Pwrite([]byte("one"), 0))
	expect(t, f, map[string]string{"/new": "one"})
	expect(t, open(t, host), map[string]string{})

	check(t, f.Rename("/new", "/kept"))
	expect(t, open(t, host), map[string]string{"/kept": "one"})
	check(t, errors.Join(file.Truncate(2), file.Sync()))
	expect(t, open(t, host), map[string]string{"/kept": "on"})

	check(t, errors.Join(f.Remove("/kept"), file.Pwrite([]byte("ly"), 2)))
	b := make([]byte, 10)
	if n, err := file.Pread(b, 1); string(b[:n]) != "nly" || err != nil {
		t.Errorf("a removed file reads %q, %v", b[:n], err)
	}
	if err := file.Pwrite(b, 1<<62); !errors.Is(err, syscall.EFBIG) {
		t.Errorf("a write at a huge offset: %v", err)
	}
	check(t, file.Close())
	expect(t, open(t, host), map[string]string{})
}

func TestFullQuotaChangesNothing(t *testing.T) {
	host := &kv.Memory{}
	f := open(t, host)
	check(t, f.Write(kv.Set("/d/a", []byte("old")), kv.Set("/b", []byte("other"))))
	before := map[string]string{"/d": "/", "/d/a": "old", "/b": "other"}
	host.Quota = host.Used()
	for name, change := range map[string]func() error{
		"write":     func() error { return f.Write(kv.Set("/e/c", []byte("new")), kv.Change{Key: "/b"}) },
		"create":    func() error { return writeAt(f, "/c", os.O_WRONLY|os.O_CREATE, "new", 0) },
		"overwrite": func() error { return writeAt(f, "/d/a", os.O_WRONLY|os.O_TRUNC, "longer", 0) },
		"mkdir":     func() error { return f.Mkdir("/e") },
		"rename":    func() error { return f.Rename("/b", "/d/a") },
		"purge":     f.Purge,
	} {
		if err := change(); !errors.Is(err, kv.ErrFull) {
			t.Errorf("%s: got %v", name, err)
		}
		expect(t, f, before)
		expect(t, open(t, host), before)
	}
	check(t, f.Remove("/b"))
}

// Whichever step of a purge is the last before a crash, the files stay, and the next purge completes.
func TestPurgeSurvivesCrashes(t *testing.T) {
	large := strings.Repeat("x", 1<<20)
	want := map[string]string{"/a": large, "/b": large, "/c": "new"}
	for steps, crashed := 0, true; crashed; steps++ {
		host := &kv.Memory{}
		f := open(t, host)
		check(t, f.Write(kv.Set("/a", []byte(large)), kv.Set("/b", []byte(large)), kv.Set("/c", []byte("secret"))))
		check(t, f.Write(kv.Set("/c", []byte("new"))))
		if !host.Retains([]byte("secret")) {
			t.Fatal("the host does not retain old values")
		}
		left := steps
		host.Before = func() error {
			if left--; left < 0 {
				return errors.New("crashed")
			}
			return nil
		}
		crashed, host.Before = f.Purge() != nil, nil
		if crashed {
			f = open(t, host)
			expect(t, f, want)
			check(t, f.Purge())
		}
		if host.Retains([]byte("secret")) || host.Used() > 2*len(large)+1000 {
			t.Fatalf("after a crash at step %d, old data remains among %d bytes", steps, host.Used())
		}
		expect(t, open(t, host), want)
	}
}

// unsureHost reports a failure for commits that it has applied to the root database.
type unsureHost struct{ kv.Memory }

type unsureDB struct{ kv.DB }

func (h *unsureHost) Open(name string) (kv.DB, error) {
	db, err := h.Memory.Open(name)
	if name == "coop" {
		db = unsureDB{db}
	}
	return db, err
}

func (db unsureDB) Commit(changes ...kv.Change) error {
	return errors.Join(db.DB.Commit(changes...), errors.New("the connection was lost"))
}

func TestUnsurePurgeStopsWrites(t *testing.T) {
	host := &unsureHost{}
	f := open(t, host)
	check(t, f.Write(kv.Set("/a", []byte("kept"))))
	if first, again := f.Purge(), f.Purge(); first == nil || again == nil || f.Write(kv.Set("/b", nil)) == nil {
		t.Error("a write was acknowledged although the current database is unknown")
	}
	expect(t, open(t, host), map[string]string{"/a": "kept"})
}
