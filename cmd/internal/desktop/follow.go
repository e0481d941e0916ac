package desktop

import (
	"context"
	"path/filepath"
	"strings"

	"coop/crdt/reason"
)

// On Windows, entries name a launcher, which runs the program beside it without a console.
const (
	windowsLauncher = "Start Coop.exe"
	windowsProgram  = "coop.exe"
)

// entryProgram returns what an entry must name to run the session's program.
func (s Session) entryProgram() (string, error) {
	program, err := s.Executable()
	if err != nil {
		return "", err
	}
	launcher := filepath.Join(filepath.Dir(program), windowsLauncher)
	if s.system() == "windows" && filepath.Base(program) == windowsProgram && exists(launcher) {
		program = launcher
	}
	return program, checkWords(program)
}

// namedPrograms returns what the entries for login and the menu name.
func (s Session) namedPrograms() (programs []string) {
	for _, service := range s.Services() {
		programs = append(programs, service.command()[0])
	}
	if m, err := s.Menu(); err == nil && m.program() != "" {
		programs = append(programs, m.program())
	}
	return programs
}

// hasEntries reports whether the user has an entry for login or the menu, even one whose program is gone.
func (s Session) hasEntries() bool { return len(s.namedPrograms()) > 0 }

// CheckNewest fails if an entry names a program that is newer than the session's.
func (s Session) CheckNewest() error {
	own, err := s.entryProgram()
	if err != nil {
		return err
	}
	checked := map[string]bool{own: true}
	for _, named := range s.namedPrograms() {
		if checked[named] {
			continue
		}
		checked[named] = true
		if filepath.Base(named) == windowsLauncher {
			named = filepath.Join(filepath.Dir(named), windowsProgram)
		}
		if releaseOf(named).After(s.Release) {
			return reason.New("desktop/newer-installed", named)
		}
	}
	return nil
}

// Follow makes the existing entries for login and the menu name the session's program. It adds none, and changes
// nothing else in them, except as [withCloudFiles] does. The caller must have called [Session.CheckNewest].
func (s Session) Follow(ctx context.Context) error {
	program, err := s.entryProgram()
	if err != nil {
		return err
	}
	for _, service := range s.Services() {
		if err := service.follow(ctx, program); err != nil {
			return err
		}
	}
	m, err := s.Menu()
	if err != nil || m.program() == "" || m.program() == program {
		return err
	}
	s.LogStep("menu", program)
	return m.follow(ctx)
}

func (s Service) follow(ctx context.Context, program string) error {
	syntax := s.launcher.syntax
	definition := withCloudFiles(s.definition())
	namesProgram := s.command()[0] == program && strings.Contains(definition, syntax.wrapperOf(program))
	isCurrent := namesProgram && definition == s.definition()
	migrates := s.launcher.retired && !s.isSwitchedOff() // its successor would be on
	if isCurrent && !migrates {
		return nil
	}
	s.session.LogStep("login", s.name)
	if migrates {
		return s.migrate(ctx, s.Flags())
	}
	if err := s.launcher.store.write(s.name, syntax.withProgram(definition, program)); err != nil {
		return err
	}
	_, _ = s.systemctl(ctx, "daemon-reload") // a systemd that is not running reads the file when it starts
	return nil
}

// withCloudFiles adds [cloudFilesKey] to an entry for launchd that an earlier release wrote.
func withCloudFiles(definition string) string {
	start, isAgent := strings.CutSuffix(definition, agentEnd)
	if !isAgent || strings.Contains(definition, cloudFilesKey) {
		return definition
	}
	return start + cloudFilesKey + "<true/>\n" + agentEnd
}
