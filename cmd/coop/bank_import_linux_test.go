package main_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"strings"
	"syscall"
	"testing"
	"time"

	"coop/internal/lab/tier"
	"coop/node/format/sheet"
	"coop/node/format/statement"
)

// bankHome is the data folder of a co-op with one bank account.
type bankHome struct {
	tb  testing.TB
	dir string
}

func newBankHome(tb testing.TB) bankHome {
	h := bankHome{tb, orPanic(os.MkdirTemp("", "coop"))}
	tb.Cleanup(func() { os.RemoveAll(h.dir) })
	h.run("create", "--name", "Mill", "--as", "Ana", "--unit", "euro")
	h.run("vote", strings.TrimSpace(h.run("bank", "add", "Current", "--quiet")), "yes")
	return h
}

func (h bankHome) args(args ...string) []string {
	return append([]string{"--home", h.dir + "/ana"}, args...)
}

func (h bankHome) run(args ...string) string {
	return string(orPanic(exec.Command("coop", h.args(args...)...).Output()))
}

// file saves a statement, and returns its path.
func (h bankHome) file(content string) string {
	path := filepath.Join(h.dir, "statement")
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		h.tb.Fatal(err)
	}
	return path
}

func TestBankImportAsksAboutAnotherAccount(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	h := newBankHome(t)
	h.run("bank", "import", h.file("Date,Amount,Balance\n2020-01-10,10.00,110.00\n"))
	other := h.file("Date,Amount,Balance\n2020-01-05,30.00,77.00\n2020-01-11,1.00,78.00\n")
	for _, answer := range []string{"n", "y"} {
		c, typed, seen := startOnTerminal(t, h.args("bank", "import", other)...)
		waitForScreen(t, seen, func(s string) bool {
			return strings.Contains(s, "replaces the opening balance") && strings.Contains(s, "anyway? [y/N]")
		})
		fmt.Fprintln(typed, answer)
		err, shown := c.Wait(), h.run("bank", "show", "Current")
		yes := answer == "y"
		if (err == nil) != yes || strings.Contains(shown, "47.00") != yes ||
			strings.Contains(shown, "2020-01-11") != yes {
			t.Errorf("after the answer %s, the command gives %v and the account has:\n%s", answer, err, shown)
		}
	}
}

// largestStatements returns files at the size limit, with as many entries as allowed or with huge texts.
func largestStatements() map[string]func() string {
	// entries fills a format that takes a date, an amount and a text.
	entries := func(size int, start, format, date, end string) func() string {
		return func() string {
			var b strings.Builder
			padding := size/sheet.MaxRows - len(format) - 8
			for i := range sheet.MaxRows - 1 {
				day := time.Date(2020, 1, 1+i/30, 0, 0, 0, 0, time.UTC).Format(date)
				fmt.Fprintf(&b, format, day, 1+i%7, strings.Repeat(fmt.Sprint("hall ", i, " "), 50)[:padding])
			}
			return start + b.String() + end
		}
	}
	repeated := func(start, part, end string) func() string {
		return func() string { return start + strings.Repeat(part, (statement.MaxBytes-200)/len(part)) + end }
	}
	const (
		ofx, ofxEnd   = "<OFX><STMTRS>", "</STMTRS></OFX>"
		ofxMemo       = "<STMTTRN><DTPOSTED>20200102<TRNAMT>1<MEMO>"
		camt, camtEnd = "<Document><BkToCstmrStmt><Stmt>", "</Stmt></BkToCstmrStmt></Document>"
		camtEntry     = "<Ntry><BookgDt><Dt>%s</Dt></BookgDt><Amt>%d</Amt><CdtDbtInd>CRDT</CdtDbtInd><NtryDtls>" +
			"<TxDtls><RmtInf><Ustrd>%s</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"
		mt940, mt940End = ":25:1\n:60F:C200101EUR0,\n", ":62F:C250101EUR199991,\n"
		size            = statement.MaxBytes
	)
	return map[string]func() string{
		"camt":        entries(size, camt, camtEntry, time.DateOnly, camtEnd),
		"csv":         entries(sheet.MaxBytes, "Date,Amount,Text\n", "%s,%d,%s\n", time.DateOnly, ""),
		"mt940":       entries(size, mt940, ":61:%sC%d,N\n:86:%s\n", "060102", mt940End),
		"ofx":         entries(size, ofx, "<STMTTRN><DTPOSTED>%s<TRNAMT>%d<MEMO>%s", "20060102", ofxEnd),
		"qif":         entries(size, "!Type:Bank\n", "D%s\nT%d\nM%s\n^\n", time.DateOnly, ""),
		"ofx-texts":   repeated(ofx, ofxMemo+strings.Repeat("\x80 ", 30_000), ofxEnd),
		"ofx-field":   repeated(ofx+ofxMemo, "\x80 ", ofxEnd),
		"camt-field":  repeated(camt+"<Ntry><AddtlNtryInf>", "\x80 ", "</AddtlNtryInf></Ntry>"+camtEnd),
		"mt940-field": repeated(mt940+":61:200102C1,N\n:86:", "/ID/", "\n"+mt940End),
		"mt940-short": repeated(mt940, ":61:200102C1,NTRFNONREF//12\n", mt940End),
	}
}

// BenchmarkTargetBankImportMemory reports the peak memory of a command that imports or refuses one of the largest
// statements, and runs the node itself. It has no target: a co-op's statements are a hundred times smaller, and any
// computer that runs a browser has that much.
func BenchmarkTargetBankImportMemory(b *testing.B) {
	for name, content := range largestStatements() {
		b.Run(name, func(b *testing.B) {
			h := newBankHome(b)
			c := exec.Command("coop", h.args("bank", "import", "--encoding", "Windows-1252", h.file(content()))...)
			c.Env = append(os.Environ(), "GOGC=100")
			debug.FreeOSMemory()
			_ = os.WriteFile("/proc/self/clear_refs", []byte("5"), 0) // or the command inherits this process's peak
			refused := strings.HasSuffix(name, "-field") || strings.HasSuffix(name, "-short")
			if err := c.Run(); (err != nil) != refused {
				b.Fatalf("the import gives %v", err)
			}
			mb := float64(c.ProcessState.SysUsage().(*syscall.Rusage).Maxrss) * 1024 / 1e6
			b.ReportMetric(mb, "peak-MB")
		})
	}
}
