package main

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/internal/host"
	"coop/internal/lab/tier"
)

// TestOnlyTerminalFollowsLocale checks that a terminal follows the locale, with and without a running
// node, and that pipes and JSON do not.
func TestOnlyTerminalFollowsLocale(t *testing.T) {
	tier.Long(t)
	dir := filepath.Join(t.TempDir(), "a")
	open := func(lang string, tty bool) (*cli.Terminal, *bytes.Buffer) {
		var out bytes.Buffer
		env := map[string]string{"COOP_HOME": dir, "LANG": lang}
		term := cli.NewTerminal(strings.NewReader(""), &out, &out, func(name string) string { return env[name] })
		term.TTY = tty
		return term, &out
	}
	run := func(lang string, tty bool, command string) string {
		term, out := open(lang, tty)
		execute(t.Context(), term, strings.Fields(command))
		return out.String()
	}
	run("C", false, "create --name Willow --as Ana --unit euro")
	run("C", false, "pay treasury 4.50")
	check := func() {
		for command, want := range map[string][3]string{
			"--help":             {"Everyday commands:", "Befehle für den Alltag:", "Comandos de uso diario:"},
			"help decide":        {"Create and view proposals", "Anträge stellen", "Crear y consultar propuestas"},
			"up --help":          {"Global Flags:", "Allgemeine Optionen:", "(por defecto: 1024)"},
			"man":                {".SH COMMANDS", ".SH BEFEHLE", ".SH COMANDOS"},
			"exit-codes":         {"success", "erfolgreich", "correcto"},
			"pay Bo":             {"usage: coop pay", "fehlt ein Argument", "uso: coop pay"},
			"log --after x":      {"not a valid value", "kein gültiger Wert", "consulta: coop log --help"},
			"log":                {"DEVICE", "GERÄT", "DISPOSITIVO"},
			"status":             {"€4.50", "4,50 €", "4,50 €"},
			"pay treasury 1234":  {"€1,234.00", "1.234,00 €", "234,00 €"},
			"keys show":          {"not protected", "nicht geschützt", "no están protegidas"},
			"--home no-such log": {"there is no co-op", "keine Genossenschaft", "cooperativa"},
		} {
			for i, lang := range []string{"en_GB.UTF-8", "de_DE.UTF-8", "es_MX.UTF-8"} {
				if got := run(lang, true, command); !strings.Contains(got, want[i]) {
					t.Errorf("LANG=%s coop %s lacks %q:\n%s", lang, command, want[i], got)
				}
			}
			if got, want := run("de_DE", false, command), run("C", false, command); got != want {
				t.Errorf("coop %s in a pipe:\n%s\nwant\n%s", command, got, want)
			}
		}
		for _, command := range []string{"ledger --json", "pay treasury 1234 --json", "pay Bo --json"} {
			if got, want := run("de_DE", true, command), run("C", false, command); got != want {
				t.Errorf("coop %s on a terminal:\n%s\nwant\n%s", command, got, want)
			}
		}
	}
	check()
	term, _ := open("C", false)
	running, err := term.Host().Start(t.Context(), dir, host.Network{Listen: []string{"127.0.0.1:0"}, NoMDNS: true}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer running.Close()
	check()
	if got := run("C", false, "man --language de"); !strings.Contains(got, ".SH BEFEHLE") {
		t.Errorf("the manual is not in German:\n%s", got)
	}
}

// TestHelpIsTranslated finds help that the source scan of package locale cannot see,
// such as text that is computed or comes from cobra.
func TestHelpIsTranslated(t *testing.T) {
	texts := func(tag string) (all []string) {
		var walk func(*cobra.Command)
		walk = func(c *cobra.Command) {
			all = append(append(all, c.Short), strings.Split(c.Long, "\n\n")...)
			c.LocalFlags().VisitAll(func(f *pflag.Flag) { all = append(all, f.Usage) })
			for _, sub := range c.Commands() {
				walk(sub)
			}
		}
		walk(translatedRoot(tag))
		return all
	}
	english := texts("en")
	for _, tag := range []string{"de", "es"} {
		for i, text := range texts(tag) {
			if text == english[i] && text != "" && !strings.HasPrefix(strings.TrimSpace(text), "coop ") {
				t.Errorf("not translated into %s: %q", tag, text)
			}
		}
	}
}
