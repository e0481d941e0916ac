package words

// syncMessages has the messages about connections, networks and sync files.
var syncMessages = Table{
	"door/closed":   {Text: "refused the connection from {0}: {1}"},
	"door/shut-out": {Text: "{0} refused the connection from this device: {1}"},

	// Why a connection was refused. Both sides show the same message, so none of these says "this device".
	"door/anew": {Text: "the same device has opened a newer connection"},
	"door/awaited": {
		Text: "{0} is expected to join with their keys from the previous co-op",
		Hint: "if that is you, join from an empty data folder with --from OLD-FOLDER or --old-words. Otherwise " +
			"choose another name: coop join - --as NAME",
	},
	"door/broken":     {Text: "a message violated the sync protocol ({0})"},
	"door/card":       {Text: "the join request cannot be read: {0}"},
	"door/device":     {Text: "{0}"},
	"door/flood":      {Text: "more than {0} MiB of records arrived that could not be accepted"},
	"door/invite":     {Text: "{0}"},
	"door/late":       {Text: "the connection timed out"},
	"door/nobody":     {Text: "the person asking to restore their access is not in the co-op"},
	"door/not-in":     {Text: "the device that was asked to identify itself does not have access to the co-op"},
	"door/other-card": {Text: "the join request is for another co-op or device"},
	"door/other-code": {Text: "the device that was contacted does not know the invitation code"},
	"door/out":        {Text: "{0}"},
	"door/too-new":    {Text: "the device that refused the connection needs a newer version of Coop to read a record"},
	"door/unknown":    {Text: "the co-op does not recognize the device", Hint: "ask a member for an invitation"},
	"door/unknown-code": {
		Text: "the co-op does not recognize the invitation code or the device's keys",
		Hint: askForInvitation,
	},
	"door/unread":   {Text: "the device that refused the connection cannot read its own records"},
	"door/unsigned": {Text: "the device did not prove its identity"},

	// Other devices.
	"address/no-peer": {
		Text:   "the address {0q} does not identify a device",
		Hint:   "copy the whole address from `coop peers` on that device. It ends in /p2p/ and an ID",
		Status: Usage,
	},
	"address/unclear": {
		Text:   "{0q} is not a valid address",
		Hint:   "use host:port, or an address such as /ip4/192.168.1.5/tcp/4001",
		Status: Usage,
	},
	"peer/clock": {
		Text:   "cannot connect to {0}: its certificate is not valid according to this computer's clock",
		Hint:   "check the date and time on both devices",
		Status: Pending,
	},
	"peer/device": {Text: "{0}"},
	"peer/flood": {
		Text: "{0} sent {1 record records} from devices that no member has vouched for, which were not accepted; " +
			"{2}",
	},
	"peer/gap": {Text: "{0} sent records without the earlier ones that they depend on: {1}"},
	"peer/garbage": {
		Text: "{0} sent invalid or unexpected data, so it may be running faulty or different software ({1})",
	},
	"peer/newer": {
		Text: "{0} uses a newer version of Coop, whose changes this version cannot read",
		Hint: installLatest,
	},
	"peer/not-connected": {
		Text:   "no device of {0q} is connected",
		Hint:   "run `coop peers` to see who is online, or use the address that it shows on their device",
		Status: NotFound,
	},
	"peer/not-let-in": {Text: "the other device was reached but refused the connection"},
	"peer/secret":     {Text: "the other device does not have the co-op's network key"},
	"peer/silent": {
		Text:   "cannot reach {0}",
		Hint:   "check that the other device is on and connected to this network",
		Status: Pending,
	},
	"peer/somebody": {Text: "someone in the co-op"},
	"peer/stranger": {Text: "an unknown device"},
	"peer/unanswered-for": {
		Text: "{0} sent {1 record records} from devices that no member has vouched for, which were not accepted",
	},
	"peer/unknown-device": {Text: "device {0#}"},

	// Rate limits.
	"bundle/delayed": {
		Text: "{0} made more changes than the limit per person, so this computer has not imported " +
			"{1 record records} from the file",
		Hint: "if you expected this many, run `coop member allow {0!}` and import the file again",
	},
	"staging/delayed": {
		Text: "{0} made more changes than the limit per person, so {1 record records} will arrive slowly",
		Hint: "ask them why. To accept the changes now, run `coop member allow {0!}`. If it is abuse, run `coop " +
			"proposal open --title Flood --effect expel:{0!}`",
	},
	"staging/no-room": {Text: "they could not be stored for later: {0}"},
	"staging/pause": {
		Text: "syncing with it is paused for {0 second seconds}, after which up to {1} MiB can be queued",
	},
	"staging/unread": {Text: "the queued records cannot be read: {0}", Status: Failed},
	"staging/yours": {
		Text: "{0} is accepting your changes slowly, including payments and votes, because they exceed the limit " +
			"per person",
		Hint: "nothing is lost. Wait, or ask them to run `coop member allow` with your name",
	},

	// The network, and the results of checking it.
	"network/cannot-listen": {
		Text:   "cannot listen on {0}: {1}",
		Hint:   "if the port is in use, choose another with --listen",
		Status: Failed,
	},
	"network/no-link": {
		Text: "this computer has an address but is not connected to a network",
		Hint: "plug in the network cable, or turn on Wi-Fi",
	},
	"network/no-multicast": {
		Text: "{0 device devices} on this network cannot be found automatically. The network blocks multicast, " +
			"or discovery is turned off there",
		Hint: "allow multicast and UDP port 5353 in the router and firewall, or connect to a device by its address",
	},
	"network/phones-blocked": {
		Text: "other computers can connect, but a test connection for phones to {0} got no answer",
		Hint: "allow that port for UDP in this computer's firewall",
	},
	"network/phones-need-udp": {
		Text: "other computers can connect, but phones cannot, because Coop is listening for TCP only",
		Hint: "to use both TCP and UDP, write the --listen option like :4001",
	},
	"network/none": {Text: "other devices cannot reach this computer until it is connected to a network"},
	"network/not-listening": {
		Text: "other devices cannot reach this computer, because Coop is not listening on any of its addresses",
		Hint: "check the --listen option",
	},
	"network/off": {
		Text: "Coop is not running on this computer, so nothing is syncing",
		Hint: "start it with `coop up`",
	},
	"network/one-cable": {
		Text: "only computers on the same cable or switch can reach this one, because its only address is {0}",
		Hint: "to connect phones or other networks, give it an IPv4 address",
	},
	"network/other-port": {
		Text: "Coop's usual port ({0} {1}) is taken or reserved, so it uses another for now",
		Hint: "other devices find it again automatically. If you have forwarded that port, free it and " +
			"restart Coop",
	},
	"network/no-udp": {
		Text: "other computers can connect, but phones on this network cannot, because UDP cannot be used: " +
			"{0}",
		Hint: "allow Coop in your firewall or security software, and restart it",
	},
	"network/port-taken": {
		Text: "another program is using Coop's address, {0}",
		Hint: "close that program, or choose another port with `coop up --listen`",
	},
	"doctor/clock-alone": {Text: "no other device is connected to compare clocks with"},
	"doctor/clock-apart": {
		Text: "this computer's clock differs from that of {0} by {1 minute minutes}",
		Hint: "correct the one that is wrong",
	},
	"doctor/clock-same": {Text: "this computer's clock agrees with {0 device devices}"},
	"doctor/connected":  {Text: "connected to {0 device devices} in the co-op"},
	"doctor/connecting": {
		Text: "still connecting to {0}. The other side has answered",
		Hint: "leave Coop running. On a slow connection this can take a minute or two",
	},
	"doctor/slow-link": {
		Text: "the connection to {0} is slow: an answer takes about {1 second seconds}",
		Hint: "leave Coop running. Changes that have arrived are kept if the connection drops",
	},
	"doctor/backlog": {Text: "received {0} of {1} changes from {2}"},
	"doctor/nobody": {
		Text: "no one else can be reached. Their devices are off or on another network, or this network blocks " +
			"discovery",
		Hint: "if a device is on this network, run `coop peers` there to get its address, then `coop sync ADDR` " +
			"here",
	},
	"doctor/not-looking": {Text: "Coop is not running, so it is not looking for other devices"},
	"doctor/reachable":   {Text: "this computer is on a network and accepts connections"},
	"doctor/signs":       {Text: "this device can make changes"},

	// Sync files and QR codes.
	"bundle/cut": {
		Text:   "the sync file is incomplete, but the part that could be read is valid",
		Hint:   "import a complete copy to get the rest",
		Status: Failed,
	},
	"bundle/damaged": {
		Text:   "the sync file is damaged, but the part before the damage is valid: {0}",
		Hint:   "import an undamaged copy to get the rest",
		Status: Failed,
	},
	"bundle/foreign": {Text: "the sync file is damaged: it contains unexpected data", Status: Failed},
	"bundle/gap": {
		Text: "the sync file depends on records that this computer has not received yet: {0}",
		Hint: "import the earlier sync files first, or send the output of `coop bundle have` to whoever made " +
			"this one",
		Status: Pending,
	},
	"bundle/longer": {Text: "the sync file is damaged: it has extra data at the end", Status: Failed},
	"bundle/needs-passphrase": {
		Text:   "this sync file is protected by a passphrase",
		Hint:   "add --passphrase",
		Status: Usage,
	},
	"bundle/no-device": {Text: "{0} has no device in the co-op that could open the sync file"},
	"bundle/none":      {Text: "this is not a sync file, or almost all of it is missing", Status: Usage},
	"bundle/not-for-us": {
		Text: "this device cannot open the sync file. It is for another co-op, or was made before this device " +
			"joined",
		Hint: "ask for a new one",
	},
	"bundle/note": {
		Text:   "this is not a sync note, or it is incomplete",
		Hint:   "run `coop bundle have` on the device that will import the sync file",
		Status: Usage,
	},
	"bundle/other-coop":       {Text: "this sync file is for another co-op"},
	"bundle/other-note":       {Text: "this sync note is from a device in another co-op", Status: Usage},
	"bundle/other-passphrase": {Text: "the passphrase for this sync file is incorrect", Status: Usage},
	"pictures/foreign": {
		Text:   "this QR code does not contain changes from a co-op",
		Hint:   "scan the code that this page shows on the other device",
		Status: Usage,
	},
	"pictures/too-much": {
		Text: "the other device is missing too many changes to sync by QR code",
		Hint: "use a USB drive instead. You can still receive its changes by QR code",
	},
}
