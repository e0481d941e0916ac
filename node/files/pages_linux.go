package files

import (
	"os"

	"golang.org/x/sys/unix"
)

// adviceLen is what Linux reads for one piece of advice on any disk, in bytes.
const adviceLen = 128 << 10

// SmallPages has the system hold the first bytes of a file in pages of the least size, as far as it holds none yet. Who
// writes on through a map gets ever larger ones, of up to 2 MiB, and each sync writes a whole page. It is only advice.
func SmallPages(path string, lenBytes int64) {
	f, err := os.Open(path)
	if err != nil {
		return
	}
	defer f.Close()
	for at := int64(0); at < lenBytes; at += adviceLen {
		_ = unix.Fadvise(int(f.Fd()), at, adviceLen, unix.FADV_WILLNEED)
	}
}
