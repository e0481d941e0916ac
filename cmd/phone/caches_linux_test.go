package main_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"coop/crdt/column"
	"coop/internal/lab/tier"
)

func TestPhoneReadsItsCachesInPages(t *testing.T) {
	tier.Long(t)
	tier.Stories(t)
	host, shop := newAppHost(t), newShop(t)
	open, _ := addWeeklyOrders(shop, 8)
	p := newPhone(t, host)
	p.join(shop, "Bo")
	p.awaitSame(shop)
	restart := func(beforeLaunch func()) {
		p.kill()
		beforeLaunch()
		p.start()
		p.launch("")
		p.awaitSame(shop)
		p.visit("/orders/" + open.String() + "?view=all")
		p.await("Organic article")
	}
	awaitBulks := func() (names []string) {
		p.eventually("the bulks of both caches", func() bool {
			p.awaitSame(shop) // the node answers only between saves
			before := bulkNames(p)
			p.awaitSame(shop)
			names = bulkNames(p)
			return len(names) == 2 && slices.Equal(names, before)
		})
		return names
	}

	t.Log("a start keeps the files")
	awaitBulks()
	restart(func() {}) // completes a save that was still due
	written := awaitBulks()
	restart(func() {})
	if kept := bulkNames(p); !slices.Equal(kept, written) {
		t.Errorf("the files %q were replaced by %q", written, kept)
	}

	t.Log("damaged files are replaced")
	restart(func() { damageBulks(p) })
	for _, name := range awaitBulks() {
		if slices.Contains(written, name) {
			t.Errorf("the damaged file %s is still there", name)
		}
	}
}

// bulkNames lists the files with the bulks of the phone's caches.
func bulkNames(p *phone) []string {
	return evaluate[[]string](p.tab, `(await Array.fromAsync(
		(await (await navigator.storage.getDirectory()).getDirectoryHandle('caches')).keys())).sort()`)
}

// damageBulks changes the last byte of each large file in the private file system of a browser that is not running.
func damageBulks(p *phone) {
	dir := filepath.Join(p.profile, "Default", "File System")
	check(p.t, filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		if err != nil || len(content) < column.MinPagedBytes {
			return err
		}
		content[len(content)-1]++
		return os.WriteFile(path, content, 0o600)
	}))
}
