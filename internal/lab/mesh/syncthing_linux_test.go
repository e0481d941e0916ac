package mesh

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

// syncthingConfig turns off everything that would contact a third party.
const syncthingConfig = `<configuration version="36">
	<folder id="shared" path=%[1]q rescanIntervalS="3600" fsWatcherEnabled="true" fsWatcherDelayS="1">%[2]s</folder>
	%[3]s
	<gui enabled="false"/>
	<options>
		<listenAddress>tcp://0.0.0.0:22000</listenAddress>
		<globalAnnounceEnabled>false</globalAnnounceEnabled>
		<localAnnounceEnabled>%[4]t</localAnnounceEnabled>
		<relaysEnabled>false</relaysEnabled>
		<natEnabled>false</natEnabled>
		<stunKeepaliveStartS>0</stunKeepaliveStartS>
		<autoUpgradeIntervalH>0</autoUpgradeIntervalH>
		<urAccepted>-1</urAccepted>
		<crashReportingEnabled>false</crashReportingEnabled>
		<setLowPriority>false</setLowPriority>
	</options>
</configuration>`

// initSyncthing creates the keys and the shared folder of a computer whose program is Syncthing.
func (c *computer) initSyncthing() (id string) {
	c.do("generate", "--home", c.path("data"), "--no-default-folder", "--skip-port-probing")
	check(c.t, os.MkdirAll(c.path("shared/.stfolder"), 0o700))
	return c.do("serve", "--home", c.path("data"), "--device-id")
}

// configureSyncthing shares the folder with peers, given by their IDs. It dials those that have an IP address.
func (c *computer) configureSyncthing(peers map[string]string, discover bool) {
	var sharing, devices string
	for id, ip := range peers {
		address := "dynamic"
		if ip != "" {
			address = "tcp://" + ip + ":22000"
		}
		sharing += fmt.Sprintf("<device id=%q/>", id)
		devices += fmt.Sprintf("<device id=%q><address>%s</address></device>", id, address)
	}
	config := fmt.Appendf(nil, syncthingConfig, c.path("shared"), sharing, devices, discover)
	check(c.t, os.WriteFile(c.path("data/config.xml"), config, 0o600))
}

func (c *computer) startSyncthing() {
	cmd := c.command("serve", "--home", c.path("data"), "--no-browser", "--no-restart", "--no-upgrade")
	cmd.Env = append(cmd.Env, "STHASHING=standard") // skips a benchmark at each start
	_, c.down = c.spawn(cmd, "Completed initial scan")
}

// syncthingFolders returns three folders that real Syncthing keeps equal.
func syncthingFolders(t *testing.T) (folders []string) {
	program, err := exec.LookPath("syncthing")
	if err != nil {
		machine.Lacks(t, "%v", err)
	}
	hub := newComputer(t, program, "hub")
	hubID := hub.initSyncthing()
	spokes := map[string]string{}
	all := []*computer{hub}
	for subnet := 1; subnet <= 2; subnet++ {
		c := newComputer(t, program, fmt.Sprint("spoke ", subnet))
		cable(subnet, hub, c)
		spokes[c.initSyncthing()] = ""
		c.configureSyncthing(map[string]string{hubID: fmt.Sprintf("192.168.%d.1", subnet)}, false)
		all = append(all, c)
	}
	hub.configureSyncthing(spokes, false)
	for _, c := range all {
		c.startSyncthing()
		folders = append(folders, c.path("shared"))
	}
	return folders
}

// syncFiles returns the contents of a folder's sync files by their names.
func syncFiles(folder string) map[string]string {
	paths, _ := filepath.Glob(filepath.Join(folder, "coop-*.bundle"))
	contents := map[string]string{}
	for _, path := range paths {
		b, _ := os.ReadFile(path) // Syncthing may be replacing it
		contents[filepath.Base(path)] = string(b)
	}
	return contents
}

func TestTellersConfirmThroughSyncthing(t *testing.T) {
	tier.Repetition(t)
	t.Parallel()
	folders := syncthingFolders(t)
	var tellers []*computer
	for _, name := range []string{"Ana", "Bo", "Chi"} {
		tellers = append(tellers, newComputer(t, buildProgram(t), name))
	}
	ana, bo, chi := tellers[0], tellers[1], tellers[2]
	d := found(ana, bo, chi)
	d.electTellers(ana, bo)
	d.visit(chi, bo, ana, chi, bo, ana)
	ana.do("pay", "Bo", "3")

	// Only the first start names the folder.
	round := func(first bool) {
		for i, c := range tellers {
			args := []string{"up", "--no-browser"}
			if first {
				args = append(args, "--folder", folders[i])
			}
			_, stop := c.spawn(c.command(args...), "ready")
			time.Sleep(3 * time.Second)
			stop()
			c.await("Syncthing has copied the files", func() bool {
				return maps.Equal(syncFiles(folders[0]), syncFiles(folders[1])) &&
					maps.Equal(syncFiles(folders[0]), syncFiles(folders[2]))
			})
		}
	}
	if ana.status().Provisional == 0 {
		t.Fatal("the payment was confirmed before the other tellers had it")
	}
	round(true)
	for rounds := 1; ; rounds++ {
		before := syncFiles(folders[0])
		round(false)
		if maps.Equal(before, syncFiles(folders[0])) {
			t.Logf("the folder is idle after %d rounds", rounds)
			break
		}
		if rounds == 8 {
			t.Fatal("the files are rewritten for ever")
		}
	}
	if pending := ana.status().Provisional; pending != 0 || !agree(tellers...) {
		t.Errorf("%d records are pending, or the tellers disagree", pending)
	}
}
