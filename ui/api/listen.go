package api

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"

	"coop/crdt/reason"
	"coop/node/files"
)

// Listen listens on a node's Unix socket. The socket's folder must be accessible
// only to its owner, so that no other user can connect even before the socket's
// own mode is set. The caller must hold the lock on the data directory: any
// existing socket is then stale, and Listen replaces it.
func Listen(socket string) (net.Listener, error) {
	if err := prepareSocketPath(socket); err != nil {
		return nil, reason.New("socket/way", err)
	}
	l, err := net.Listen("unix", socket)
	if err != nil {
		return nil, reason.New("socket/path", err)
	}
	if err := os.Chmod(socket, 0o600); err != nil {
		l.Close()
		return nil, reason.New("socket/way", err)
	}
	return l, nil
}

// prepareSocketPath checks that the folder is private and removes a stale
// socket. It refuses to remove any other kind of file.
func prepareSocketPath(socket string) error {
	dir := filepath.Dir(socket)
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	if files.Exposed(info) {
		return reason.New("socket/open-folder", dir, fmt.Sprintf("%04o", info.Mode().Perm()))
	}
	info, err = os.Lstat(socket)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err == nil && info.Mode().Type() != fs.ModeSocket {
		return reason.New("socket/something-else", socket)
	}
	if err != nil {
		return err
	}
	return os.Remove(socket)
}
