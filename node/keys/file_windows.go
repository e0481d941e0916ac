package keys

import (
	"encoding/binary"
	"os"

	"golang.org/x/sys/windows"
)

// fileOf names a file by its volume and its number there.
func fileOf(f *os.File) (name []byte) {
	var info windows.ByHandleFileInformation
	if windows.GetFileInformationByHandle(windows.Handle(f.Fd()), &info) == nil {
		for _, n := range []uint32{info.VolumeSerialNumber, info.FileIndexHigh, info.FileIndexLow} {
			name = binary.BigEndian.AppendUint32(name, n)
		}
	}
	return name
}
