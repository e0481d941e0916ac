package keys

import (
	"encoding/binary"
	"os"

	"golang.org/x/sys/windows"
)

// fileIdentity identifies a file by its volume and file index.
func fileIdentity(f *os.File) (name []byte) {
	var info windows.ByHandleFileInformation
	if windows.GetFileInformationByHandle(windows.Handle(f.Fd()), &info) == nil {
		for _, n := range []uint32{info.VolumeSerialNumber, info.FileIndexHigh, info.FileIndexLow} {
			name = binary.BigEndian.AppendUint32(name, n)
		}
	}
	return name
}
