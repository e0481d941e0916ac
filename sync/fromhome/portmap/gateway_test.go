package portmap

import "testing"

func TestGatewayIsFoundInTheTablesOfAllSystems(t *testing.T) {
	const want = "02:1a:00:0b:4c:5d"
	for system, table := range map[string]string{
		"Linux": "IP address  HW type  Flags  HW address  Mask  Device\n" +
			"192.168.1.10  0x1  0x2  aa:aa:aa:aa:aa:aa  *  wlan0\n" +
			"192.168.1.1  0x1  0x0  00:00:00:00:00:00  *  eth0\n" +
			"192.168.1.1  0x1  0x2  02:1a:00:0b:4c:5d  *  wlan0\n",
		"macOS": "? (192.168.1.10) at aa:aa:aa:aa:aa:aa on en0 ifscope [ethernet]\n" +
			"? (192.168.1.1) at 2:1a:0:b:4c:5d on en0 ifscope [ethernet]\n",
		"Windows": "Schnittstelle: 192.168.1.5 --- 0x7\r\n  192.168.1.1   02-1a-00-0b-4c-5d   dynamisch\r\n",
	} {
		if got := findHardwareAddr(table, "192.168.1.1"); got != want {
			t.Errorf("%s: got %q, want %q", system, got, want)
		}
		if got := findHardwareAddr(table, "192.168.1.5"); got != "" {
			t.Errorf("%s: got %q for an address that is no neighbour", system, got)
		}
	}
}
