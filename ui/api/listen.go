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

// Listen listens on a node's socket, in a folder that only its owner can open: so no
// other user of the computer reaches the socket, not even before its own mode is set. A
// socket that is left of a node that was killed is in nobody's use: the caller holds
// the lock of the home.
func Listen(socket string) (net.Listener, error) {
	if err := makeWay(socket); err != nil {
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

// makeWay removes the socket of a node that was killed, and nothing else.
func makeWay(socket string) error {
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
