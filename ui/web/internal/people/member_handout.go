package people

import (
	"fmt"
	"net/http"
	"os"
	"runtime"
	"strings"
	"time"

	"coop/crdt/reason"
	"coop/crdt/rules/member"
	"coop/ui/web/internal/handout"
	"coop/ui/web/internal/kit"
)

const (
	invitationFile   = "coop-invite.txt"
	instructionsFile = "coop-readme.txt"
	downloadLifetime = 30 * time.Minute
)

// downloads is the download page. It belongs to no co-op, so all accounts on this computer share it.
var downloads handout.Server

// handOn gives a page what the forms that pass on the program need.
type handOn struct{}

// Programs returns what this computer can hand on. Templates call it, so the disk is read outside the event loop.
func (handOn) Programs() (handout.Programs, error) { return findPrograms() }

// Drives returns the drives to suggest.
func (handOn) Drives() []string { return handout.Drives() }

// Downloads returns the status of the download page.
func (handOn) Downloads() handout.Status { return downloads.Status() }

func findPrograms() (handout.Programs, error) {
	executable, err := os.Executable()
	userDir, _ := os.UserHomeDir() // without one, there is one place less to look
	return handout.Find(executable, userDir), err
}

// programsToHandOn is like findPrograms, but refuses in the sample, which must leave no trace.
func programsToHandOn(r *kit.Request) (handout.Programs, error) {
	if r.Server.Sample {
		return nil, reason.New("sample/unavailable")
	}
	return findPrograms()
}

// writeDrive puts the programs and instructions on a drive, and the posted invitation if there is one.
func writeDrive(r *kit.Request) (string, error) {
	programs, err := programsToHandOn(r)
	if err != nil {
		return "", err
	}
	texts := map[string]string{}
	if code := r.Typed("code"); code != "" {
		invite, err := member.ParseInvite(code)
		if err != nil {
			return "", err
		}
		texts[invitationFile] = invite.String() + "\n"
	}
	err = programs.WriteDrive(r.Typed("drive"), func(onDrive handout.Programs) map[string]string {
		texts[instructionsFile] = instructions(r, onDrive, texts[invitationFile] != "")
		return texts
	})
	if err == nil {
		r.SetConfirmation(r.Say("The drive is ready. Eject it, and ask them to open {0} on it.", instructionsFile))
	}
	return kit.ShowAgain, err
}

// instructions returns the three steps for whoever gets the drive: to join if they are invited, or else to update.
func instructions(r *kit.Request, programs handout.Programs, invited bool) string {
	var b strings.Builder
	fmt.Fprintf(&b, "1. %s\n\n", r.Language.Say(
		"Copy the folder {0} to your home folder. In the copy, unpack the file for your computer:", handout.Folder))
	for _, p := range programs {
		fmt.Fprintf(&b, "   %s: %s\n", p.System, p.Name)
	}
	last := r.Language.Say("If you already use Coop, the newer version takes over and your data stays as it is. " +
		"You don’t need to join again. If you are new, ask a member for an invitation.")
	if invited {
		last = r.Language.Say("Coop opens in your browser. Paste the text of {0} under “{1}”.",
			invitationFile, r.Language.Say("Join a co-op"))
	}
	fmt.Fprintf(&b, "\n2. %s\n\n3. %s\n",
		r.Language.Say("Open the unpacked program. It is not signed, so your system may ask you to allow it."), last)
	if missing := programs.Missing(); missing != "" {
		fmt.Fprintf(&b, "\n%s\n", r.Language.Say("Not included: {0}. Ask a member who uses that system for a copy. "+
			"If there is none, someone has to build it from Coop’s source code.", missing))
	}
	return b.String()
}

// openDownloads offers the programs on the local network.
func openDownloads(r *kit.Request) (string, error) {
	if runtime.GOOS == "js" { // keeps the HTTP server out of the phone app
		return "", reason.New("phone/not-available")
	}
	programs, err := programsToHandOn(r)
	if err != nil {
		return "", err
	}
	s, page := r.Server, http.NewServeMux()
	page.HandleFunc("GET "+kit.StaticPath, kit.ServeStatic)
	page.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		v := s.TranslatorFor(r)
		f := kit.Frame{Title: v.Language.Say("Download Coop"), Translator: v, D: programs}
		s.WritePage(w, http.StatusOK, "download", f)
	})
	return "", downloads.Start(kit.WithHeaders(kit.SecurityHeaders, programs.Handler(page)), downloadLifetime)
}

func closeDownloads(*kit.Request) (string, error) {
	downloads.Stop()
	return "", nil
}
