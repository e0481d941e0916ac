package keys

import "os"

// memoryDir is unused, because there is no witness.
const memoryDir = ""

// bootID returns "". A browser does not say when the device was started.
func bootID() string { return "" }

// fileIdentity returns nil. A browser's files have no identity that a copy lacks.
func fileIdentity(*os.File) []byte { return nil }

// A webLock stands for the Web Lock that is held while the program runs, and that
// covers all files.
type webLock struct{}

func newLock(string, int) fileLock { return webLock{} }

func (webLock) TryLock() (bool, error) { return true, nil }
func (webLock) Unlock() error          { return nil }
func (webLock) Close() error           { return nil }
