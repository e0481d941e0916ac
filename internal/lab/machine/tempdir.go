package machine

import (
	"os"
	"runtime"
)

// maxTempDirLen leaves room for a test's folders in the path of a Unix socket, which may have about 100 bytes.
const maxTempDirLen = 16

// ShortenTempDir moves the temporary files of this process and its children to /tmp if TMPDIR is long, as it is on
// macOS. Call it before making a folder that will hold a Unix socket.
func ShortenTempDir() {
	if runtime.GOOS != "windows" && len(os.TempDir()) > maxTempDirLen {
		_ = os.Setenv("TMPDIR", "/tmp") // fails only for an invalid name
	}
}
