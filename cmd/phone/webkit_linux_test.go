package main_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"coop/cmd/internal/hosting"
	"coop/internal/lab/machine"
)

const (
	shopName   = "shop.example.com"
	driverPort = "4444" // in the phone's namespace
)

// acceptSockets restarts the shop's computer as an always-on node.
func (s *shop) acceptSockets(certificate tls.Certificate) {
	key, err := x509.MarshalPKCS8PrivateKey(certificate.PrivateKey)
	check(s.t, err)
	file := filepath.Join(s.t.TempDir(), "shop.pem")
	chain := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: certificate.Certificate[0]})
	check(s.t, os.WriteFile(file, append(chain, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})...), 0o600))
	check(s.t, hosting.Settings{Name: shopName, Certificate: file}.Save(s.dir))
	s.move()
}

// A webKit is a running WebKitGTK, driven through WebDriver.
type webKit struct {
	client *http.Client
	url    string // of the driver, and then of its session
}

// newWebKitPhone is like [newPhone]. The browser has one tab, and cannot be killed.
func newWebKitPhone(t *testing.T, host *appHost) *phone {
	for _, program := range []string{"WebKitWebDriver", "Xvfb"} {
		if _, err := exec.LookPath(program); err != nil {
			machine.Lacks(t, "there is no %s", program)
		}
	}
	p := &phone{radio: newRadio(t), t: t, host: host, appURL: host.url, profile: t.TempDir()}
	p.startDriver()
	dial := func(_ context.Context, _, address string) (net.Conn, error) { return p.dial(address) }
	w := &webKit{&http.Client{Timeout: *patience, Transport: &http.Transport{DialContext: dial}},
		"http://127.0.0.1:" + driverPort}
	p.tab = &tab{t: t, webKit: w}
	p.eventually("the driver", func() bool { return w.call(http.MethodGet, "/status", nil, new(any)) == nil })
	var session struct{ SessionID string }
	wanted := json.RawMessage(`{"capabilities": {"alwaysMatch": {"acceptInsecureCerts": true, "pageLoadStrategy": "none"}}}`)
	check(t, w.call(http.MethodPost, "/session", wanted, &session))
	w.url += "/session/" + session.SessionID
	check(t, w.call(http.MethodPost, "/window/rect", map[string]int{"width": screenWidth, "height": screenHeight}, new(any)))
	return p
}

// startDriver runs the driver in the phone's namespace, with a display and a hosts file of its own. The display has
// only an abstract socket, which belongs to that namespace.
func (p *phone) startDriver() {
	hosts := fmt.Sprintf("127.0.0.1 localhost\n%s app.example.com\n%s %s\n", hostIP, shopIP, shopName)
	check(p.t, os.WriteFile(filepath.Join(p.profile, "hosts"), []byte(hosts), 0o644))
	driver := exec.Command("unshare", "--mount", "sh", "-ec", `mount --bind "$HOME/hosts" /etc/hosts
		Xvfb -displayfd 1 -nolisten unix | { read -r n; DISPLAY=:$n WebKitWebDriver --port=`+driverPort+`; }`)
	driver.Env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + p.profile, "LANG=C.UTF-8", "NO_AT_BRIDGE=1",
		"DBUS_SESSION_BUS_ADDRESS=disabled:", "WEBKIT_DISABLE_COMPOSITING_MODE=1",
	}
	driver.Stdout, driver.Stderr, driver.WaitDelay = &p.output, &p.output, time.Second
	p.enter(driver)
	check(p.t, driver.Start())
	p.t.Cleanup(func() {
		_ = syscall.Kill(-driver.Process.Pid, syscall.SIGKILL) // it may have crashed already
		_ = driver.Wait()
		if p.t.Failed() || *console {
			p.t.Logf("the browser's output:\n%s", p.output.String())
		}
	})
}

// call sends a command, and decodes its value into result.
func (w *webKit) call(method, path string, parameters, result any) error {
	var body []byte
	if parameters != nil {
		body, _ = json.Marshal(parameters) // plain data cannot fail
	}
	request, err := http.NewRequest(method, w.url+path, bytes.NewReader(body))
	if err != nil {
		return err
	}
	response, err := w.client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	var answer struct{ Value json.RawMessage }
	if err := json.NewDecoder(response.Body).Decode(&answer); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", path, answer.Value)
	}
	return json.Unmarshal(answer.Value, result)
}

func (w *webKit) evaluate(expression string, result any) error {
	return w.call(http.MethodPost, "/execute/sync", map[string]any{"script": "return " + expression, "args": []any{}}, result)
}
