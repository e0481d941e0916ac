package backup

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"coop/crdt/blob"
	"coop/crdt/record"
	"coop/node/files"
	"coop/node/photostore"
	"coop/sync/bundle"
)

// blobDir is the subdirectory with the photos and attached files of automatic backups.
const blobDir = "files"

// blobFile matches the name of a blob's file, and that of its temporary file; see [files.Unfinished].
var blobFile = regexp.MustCompile(`^[0-9a-f]{32}$|^\.[0-9a-f]{32}-`)

// blobName returns the name of a blob's file. It depends on the co-op's network secret, because a plain hash would
// show a stranger whether the backups have a file that they know.
func blobName(network [32]byte, id record.ID) string {
	mac := hmac.New(sha256.New, network[:])
	mac.Write([]byte(versionPrefix))
	mac.Write(id[:])
	return hex.EncodeToString(mac.Sum(nil)[:16])
}

// blobPath spreads the blobs over 16 directories, because one on a FAT drive holds only 16,000 such names.
func blobPath(dir, name string) string { return filepath.Join(dir, blobDir, name[:1], name) }

// loadBlob returns a blob from beside the backups in dir, or nil if it is missing or damaged. Its ID, which a signed
// backup lists, authenticates it.
func loadBlob(dir string, network [32]byte, id record.ID, root *record.Private) []byte {
	f, err := os.Open(blobPath(dir, blobName(network, id)))
	if err != nil {
		return nil
	}
	defer f.Close()
	decrypted, err := bundle.Open(f, "", root)
	if err != nil {
		return nil
	}
	b, err := files.ReadAll(decrypted, blob.MaxLen)
	if err != nil || len(b) == 0 || blob.Name(b) != id {
		return nil
	}
	return b
}

// storedBlobs has the sizes of the blobs' files in a directory of backups, by name.
type storedBlobs map[string]int64

// listBlobs returns the blobs in dir, and deletes the temporary files that a crash has left among them.
func listBlobs(dir string) (storedBlobs, error) {
	stored := storedBlobs{}
	err := filepath.WalkDir(filepath.Join(dir, blobDir), func(path string, e fs.DirEntry, err error) error {
		switch {
		case errors.Is(err, fs.ErrNotExist):
			return nil
		case err != nil || e.IsDir() || !blobFile.MatchString(e.Name()):
			return err
		case e.Name()[0] == '.':
			_ = os.Remove(path) // one that stays only takes space
		case path == blobPath(dir, e.Name()):
			if info, err := e.Info(); err == nil {
				stored[e.Name()] = info.Size()
			}
		}
		return nil
	})
	return stored, writeError(dir, err)
}

// has reports whether a blob's file is there. The node cannot decrypt it, so it only checks that it is longer than
// the plaintext, which finds most truncated files.
func (s storedBlobs) has(name string, p photostore.Photo) bool { return s[name] > p.Len }

// holdsAllBlobs reports whether dir has a file for each of the node's blobs.
func (m *Maker) holdsAllBlobs(dir string) bool {
	stored, err := listBlobs(dir)
	network := m.DataDir.Secrets().Network
	isMissing := func(p photostore.Photo) bool { return !stored.has(blobName(network, p.ID), p) }
	return err == nil && !slices.ContainsFunc(m.allBlobs(), isMissing)
}

func (m *Maker) allBlobs() []photostore.Photo {
	return slices.Concat(m.PhotoStore.All(), m.Files.All())
}

// copyBlobs writes the blobs of a store that p.Dir lacks. It returns the list for the backup, without any that were
// deleted meanwhile.
func (m *Maker) copyBlobs(
	ctx context.Context, p plan, s snapshot, from *photostore.Store, stored storedBlobs,
) (list []listedBlob, err error) {
	changed := map[string]bool{} // the directories with new entries
	defer func() {
		for dir := range changed {
			_ = files.SyncDir(dir) // a USB drive may not support it
		}
	}()
	for _, photo := range from.All() {
		name := blobName(s.header.Network, photo.ID)
		if !stored.has(name, photo) {
			b := from.Read(photo.ID)
			if b == nil {
				continue
			}
			path := blobPath(p.Dir, name)
			if err := m.writeBlob(ctx, p, path, s.root, b); err != nil {
				return nil, err
			}
			changed[filepath.Dir(path)] = true
			changed[filepath.Join(p.Dir, blobDir)] = true
		}
		list = append(list, listedBlob{ID: photo.ID, Own: photo.Own})
	}
	return list, nil
}

// writeBlob encrypts b to root, and writes it to path.
func (m *Maker) writeBlob(ctx context.Context, p plan, path string, root record.Key, b []byte) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	// MkdirAll would create p.Dir on the mount point of a drive that has just been removed.
	for _, dir := range []string{filepath.Join(p.Dir, blobDir), filepath.Dir(path)} {
		if err := os.Mkdir(dir, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
			return writeError(dir, err)
		}
	}
	sum := sha256.New()
	err := replaceFile(path, func(to io.Writer) error {
		encrypted, err := bundle.Seal(m.spare(p, io.MultiWriter(to, sum)), []record.Key{root})
		if err != nil {
			return err
		}
		if _, err := encrypted.Write(b); err != nil {
			return err
		}
		return encrypted.Close()
	})
	if err != nil {
		return err
	}
	return readBack(p, path, record.ID(sum.Sum(nil)))
}

// list writes the parts that name blobs beside the backup.
func (w *writer) list(kind string, blobs []listedBlob) error {
	for some := range slices.Chunk(blobs, maxListedBlobs) {
		if err := w.part(kind, record.Marshal(some)); err != nil {
			return err
		}
	}
	return nil
}
