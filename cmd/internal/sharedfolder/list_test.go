package sharedfolder

import (
	"os"
	"testing"
)

func TestCloudFilesAreReadButPipesAreNot(t *testing.T) {
	for mode, want := range map[os.FileMode]bool{
		0: true, os.ModeIrregular: true, os.ModeIrregular | os.ModeDir: false, os.ModeNamedPipe: false,
	} {
		if HoldsData(mode) != want {
			t.Errorf("%v: want %v", mode, want)
		}
	}
}
