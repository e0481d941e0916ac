// Command launcher is "Start Coop.exe". It runs the coop.exe beside it without a console window, and shows its last
// output if it fails. coop.exe itself stays a console program, so that terminals and scripts wait for it.
package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"unsafe"
)

const (
	createNoWindow = 0x08000000 // CREATE_NO_WINDOW
	errorIcon      = 0x10       // MB_ICONERROR
	maxShownBytes  = 1000
)

func main() {
	self, _ := os.Executable() // without it, coop.exe is reported as missing
	program := filepath.Join(filepath.Dir(self), "coop.exe")
	if _, err := os.Stat(program); err != nil { // Explorer unpacks only the file that was opened
		fail("Unpack the whole ZIP file first.\nEntpacke zuerst die ganze ZIP-Datei.\n" +
			"Descomprime primero todo el archivo ZIP.")
	}
	var output tail
	c := exec.Command(program, os.Args[1:]...)
	c.Stderr, c.SysProcAttr = &output, &syscall.SysProcAttr{CreationFlags: createNoWindow}
	if err := c.Run(); err != nil {
		fail(string(output) + "\n" + err.Error())
	}
}

// A tail keeps the end of what is written to it.
type tail []byte

func (t *tail) Write(b []byte) (int, error) {
	all := append(*t, b...)
	*t = all[max(0, len(all)-maxShownBytes):]
	return len(b), nil
}

// fail shows a message, and exits.
func fail(message string) {
	text, _ := syscall.UTF16PtrFromString(strings.ReplaceAll(message, "\x00", "")) // only a NUL is an error
	title, _ := syscall.UTF16PtrFromString("Coop")
	_, _, _ = syscall.NewLazyDLL("user32.dll").NewProc("MessageBoxW").Call(
		0, uintptr(unsafe.Pointer(text)), uintptr(unsafe.Pointer(title)), errorIcon)
	os.Exit(1)
}
