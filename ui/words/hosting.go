package words

// hostingWording has the sentences about the always-on node.
var hostingWording = wording{
	messages: Table{
		"bylaw/host-name": {
			Text: "Name of the always-on node",
			Hint: "Every device connects to this domain name, and invitations include it.",
		},
		"host/name": {
			Text:   "{0q} is not a domain name",
			Hint:   "enter a name such as coop.example.org",
			Status: Usage,
		},
		"host/name-long": {
			Text:   "the domain name can have at most {0} characters",
			Hint:   "choose a shorter one, so that it fits into invitations",
			Status: Usage,
		},
		"host/storefront-name": {
			Text:   "the storefront needs a domain name of its own, without a port",
			Hint:   "use a name such as shop.{0}",
			Status: Usage,
		},
		"site/other-file": {
			Text: "{0} already exists and is not part of the storefront",
			Hint: "move that file, or choose an empty folder",
		},
		"host/unknown": {
			Text: "the name {0} was not found",
			Hint: "check its spelling, its DNS record and your internet connection. A new record can take an " +
				"hour to work",
			Status: Unavailable,
		},
		"host/elsewhere": {
			Text:   "{0} leads to {1}, but this computer's address is {2}",
			Hint:   "change the name's DNS record, and try again when the change has taken effect",
			Status: Unavailable,
		},
		"host/unreachable": {
			Text: "{0} can't be reached from here",
			Hint: "check your internet connection, that the server is running, and that its name and firewall " +
				"settings are right",
			Status: Unavailable,
		},
		"host/untrusted": {
			Text:   "{0} has no valid certificate",
			Hint:   "check the name and this computer's clock, then repeat the set-up on the server",
			Status: Unavailable,
		},
		"host/not-coop": {
			Text:   "{0} answers, but not as an always-on node",
			Hint:   "check the name, and that the set-up on the server has finished",
			Status: Unavailable,
		},
		"host/not-invited": {
			Text: "{0} has no valid invitation to this co-op",
			Hint: "create a new invitation, and repeat the set-up on the server with it",
		},
		"host/is-member": {
			Text: "the always-on node must not have a member's keys",
			Hint: "set it up in an empty data folder, with an invitation for a new person",
		},
		"host/few-computers": {
			Text: "the always-on node can be a teller only together with two members who have computers",
			Hint: "add it without this option for now, so that the co-op keeps working when it is off",
		},
		"host/unchanged": {Text: "{0} is already the always-on node with these options"},
		"host/former": {
			Text: "{0} is no longer the always-on node, but still receives the co-op's records until the " +
				"members expel it",
		},
		"host/none": {Text: "this co-op has no always-on node"},
		"host/no-app": {
			Text: "{0} does not serve the phone app",
			Hint: "repeat the set-up on the server with the app turned on",
		},
		"host/can-read": {
			Text: "whoever controls {0} can read all the co-op's records, see who connects from where, hold " +
				"changes back and send false reminders. The server itself cannot vote, pay or alter a record," +
				" and the members can remove it",
		},
		"host/can-confirm": {
			Text: "as a teller, {0} confirms payments and votes and states that deadlines have passed. If " +
				"another teller controls it, that person counts twice. Two thirds of the members can replace " +
				"it without its help",
		},
		"host/can-undo": {
			Text: "with fewer than four tellers, any dishonest one could undo confirmed payments",
		},
		"host/can-decide": {
			Text: "as the only teller, it could also delay anything, close votes and orders early, and choose " +
				"who wins a draw",
		},
		"host/can-stall": {Text: "with two tellers, nothing is confirmed while either is off"},
		"host/can-take-keys": {
			Text: "phones get the app from {0}. Whoever controls it could ship an update that takes their keys," +
				" and then pay and vote in their owners' names",
		},
		"host/answers":  {Text: "the name and the certificate of {0} work"},
		"host/app-same": {Text: "the phone app at {0} matches this release of Coop"},
		"host/app-differs": {
			Text: "the phone app at {0} does not match your release of Coop (file {1})",
			Hint: "ask whoever hosts it which release they installed. If it is the same as yours, tell the " +
				"members to stop using the app",
		},
		"host/no-copy": {
			Text: "the phone app was not checked, because this installation has no copy to compare it with",
		},
		"host/settings": {
			Text:   "the always-on node's settings in {0} can't be read: {1}",
			Hint:   "repeat the set-up on the server",
			Status: Unavailable,
		},
		"host/same-port": {
			Text:   "port {0} is needed for HTTPS",
			Hint:   "choose another port for members' devices",
			Status: Usage,
		},
		"host/needs-certificate": {
			Text:   "{0} can't get a certificate automatically",
			Hint:   "use a public name without a port, or supply your own certificate",
			Status: Usage,
		},
		"host/listen": {
			Text:   "port {0} can't be used: {1}",
			Hint:   "stop any other server that uses it. Port 443 also needs administrator rights",
			Status: Unavailable,
		},
		"host/certificate-file": {
			Text:   "the certificate in {0} can't be used: {1}",
			Hint:   "put the certificate chain for this name and its private key into one PEM file",
			Status: Usage,
		},
		"host/no-certificate": {
			Text:   "{0} did not get a certificate: {2}",
			Hint:   "check that the name leads here, and that your firewall or router forwards these ports: {1}",
			Status: Unavailable,
		},
		"host/rate-limited": {
			Text:   "the certificate authority refuses further requests for {0} for now: {1}",
			Hint:   "wait for an hour, or as long as it says, and try again",
			Status: Unavailable,
		},
		"host/forward": {
			Text:   "the router did not open these ports: {0}",
			Hint:   "forward them to this computer in the router's settings",
			Status: Unavailable,
		},
		"host/shared-address": {
			Text:   "the router's address, {0}, can't be reached from the internet",
			Hint:   "ask your provider for a public IPv4 address, or use a rented server",
			Status: Unavailable,
		},
		"host/no-systemd": {
			Text:   "the service needs Linux with systemd",
			Hint:   "the command's help shows how to run the always-on node in the foreground",
			Status: Unavailable,
		},
		"host/not-root": {
			Text:   "changing a system service needs administrator rights",
			Hint:   "run the command again with sudo",
			Status: Unavailable,
		},
		"host/odd-path": {
			Text:   "{0q} can't be used in a system service",
			Hint:   "choose a name without spaces or special characters",
			Status: Usage,
		},
		"host/other-owner": {
			Text:   "the folder {0} does not belong to the user {1}",
			Hint:   "choose a folder that does not exist yet, or run the service as its owner",
			Status: Usage,
		},
		"host/cannot-run": {
			Text:   "the user {1} can't run {0}",
			Hint:   "install Coop for all users, for example in /usr/local/bin",
			Status: Unavailable,
		},
		"host/not-installed": {
			Text:   "the set-up did not finish",
			Hint:   "fix the problem above, and run the same command again",
			Status: Unavailable,
		},
		"host/command": {Text: "{0} failed: {1}", Status: Unavailable},
		"health/not-renewed": {
			Text: "the certificate of {0} has not been renewed. Phones and the storefront stop working when it " +
				"expires ({1})",
			Hint: "check that the name still leads to the server, and that port 443 is open. If you supplied " +
				"the certificate yourself, replace its file",
		},
		"health/expired": {
			Text: "the certificate of {0} has expired ({1}), so phones and customers cannot connect",
			Hint: "check that the name still leads to the server, and that port 443 is open. If you supplied " +
				"the certificate yourself, replace its file",
		},
		"health/disk": {
			Text: "{0} has less than 1 GB of free disk space",
			Hint: "free some space on the server. It stops accepting changes when its disk is full",
		},
		"health/mail-login": {
			Text: "{0} cannot send email, because the mail server refuses its login (since {1})",
			Hint: "set the mail account on the server again, with its current password",
		},
		"health/mail-server": {
			Text: "{0} cannot send email, because it cannot reach the mail server (since {1})",
			Hint: "check that the mail provider works, and that your hosting company allows outgoing mail",
		},
		"health/mail-refused": {
			Text: "the mail server keeps refusing reminders from {0} (members affected: {1})",
			Hint: "the log on the server has the reason",
		},
		"health/push": {
			Text: "{0} keeps failing to send reminders to phones (members affected: {1})",
			Hint: "check that the server can reach the internet. Its log has the reason",
		},
		"network/stale": {
			Text: "this computer announces {0}, which does not lead here. Its address is now {1}",
			Hint: "update the DNS record or the announced address. A name with dynamic DNS follows such changes",
		},
		"network/unconfirmed": {
			Text: "this computer announces {0}, but does not answer there, and no member is connected from " +
				"outside",
			Hint: "compare it with the internet address that your router shows. Some routers answer only from " +
				"outside",
		},
	},
}
