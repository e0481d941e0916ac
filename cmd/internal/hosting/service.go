package hosting

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/node/files"
)

// The defaults of a [Service].
const (
	ServiceUser = "coop"
	ServiceDir  = "/var/lib/coop-host"
)

const (
	unitName = "coop-host.service"
	unitPath = "/etc/systemd/system/" + unitName
)

// unitTemplate takes the user, the program and the data folder.
const unitTemplate = `[Unit]
Description=Coop always-on node
Wants=network-online.target
After=network-online.target time-sync.target
StartLimitIntervalSec=0

[Service]
User=%[1]s
ExecStart=%[2]s --home %[3]s up --archive
Restart=always
RestartSec=10
AmbientCapabilities=CAP_NET_BIND_SERVICE
CapabilityBoundingSet=CAP_NET_BIND_SERVICE
NoNewPrivileges=yes
ProtectSystem=strict
ReadWritePaths=%[3]s
PrivateTmp=yes
PrivateDevices=yes

[Install]
WantedBy=multi-user.target
`

// Service is the systemd service that runs an always-on node from boot, under its own user.
type Service struct {
	User    string
	Program string // an absolute path
	Dir     string // the absolute path of the data folder
}

// plainWord matches what needs no quoting in a unit, and cannot be taken for an option.
var plainWord = regexp.MustCompile(`^[\w/][\w/.+-]*$`)

// Check returns an error unless this process can install s.
func (s Service) Check() error {
	if _, err := exec.LookPath("systemctl"); err != nil || runtime.GOOS != "linux" {
		return reason.New("host/no-systemd")
	}
	if os.Geteuid() != 0 {
		return reason.New("host/not-root")
	}
	for _, word := range []string{s.User, s.Program, s.Dir} {
		if !plainWord.MatchString(word) {
			return reason.New("host/odd-path", word)
		}
	}
	return nil
}

// Command returns a command that runs the program as the service would, so that root serves no caller and a
// failure shows in the terminal. It first creates the user and the data folder if necessary.
func (s Service) Command(ctx context.Context, args ...string) (*exec.Cmd, error) {
	account, err := user.Lookup(s.User)
	if err != nil {
		err = run(ctx, "useradd", "--system", "--home-dir", s.Dir, "--shell", "/usr/sbin/nologin", s.User)
		if err == nil {
			account, err = user.Lookup(s.User)
		}
	}
	if err != nil {
		return nil, err
	}
	uid, _ := strconv.Atoi(account.Uid)
	gid, _ := strconv.Atoi(account.Gid)
	if err := s.createDir(uid, gid); err != nil {
		return nil, err
	}
	c := exec.CommandContext(ctx, s.Program, append([]string{"--home", s.Dir}, args...)...)
	c.Dir, c.Env, c.SysProcAttr = "/", append(os.Environ(), "HOME="+s.Dir), asUser(uid, gid)
	return c, nil
}

// createDir creates the data folder. It never takes an existing folder from its owner.
func (s Service) createDir(uid, gid int) error {
	if info, err := os.Stat(s.Dir); err == nil {
		if owner, _ := files.Owner(info); owner != uid {
			return reason.New("host/other-owner", s.Dir, s.User)
		}
		return nil
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(s.Dir), 0o755), os.Mkdir(s.Dir, 0o700)); err != nil {
		return err
	}
	return os.Chown(s.Dir, uid, gid)
}

// Install stops the service if there is one, calls setUp, and then starts the service now and at each boot. If setUp
// fails, the previous service runs again.
func (s Service) Install(ctx context.Context, setUp func() error) error {
	if _, err := os.Stat(unitPath); err == nil {
		if err := run(ctx, "systemctl", "stop", unitName); err != nil {
			return err
		}
		defer run(context.WithoutCancel(ctx), "systemctl", "start", unitName)
	}
	if err := setUp(); err != nil {
		return err
	}
	if err := os.WriteFile(unitPath, fmt.Appendf(nil, unitTemplate, s.User, s.Program, s.Dir), 0o644); err != nil {
		return err
	}
	if err := run(ctx, "systemctl", "daemon-reload"); err != nil {
		return err
	}
	return run(ctx, "systemctl", "enable", "--now", unitName)
}

// RemoveService stops and uninstalls the service, if there is one. The user and the data folder stay.
func RemoveService(ctx context.Context) error {
	if _, err := os.Stat(unitPath); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if os.Geteuid() != 0 {
		return reason.New("host/not-root")
	}
	if err := run(ctx, "systemctl", "disable", "--now", unitName); err != nil {
		return err
	}
	return errors.Join(os.Remove(unitPath), run(ctx, "systemctl", "daemon-reload"))
}

func run(ctx context.Context, program string, args ...string) error {
	if out, err := exec.CommandContext(ctx, program, args...).CombinedOutput(); err != nil {
		return reason.New("host/command", program, strings.TrimSpace(string(out)+" "+err.Error()))
	}
	return nil
}
