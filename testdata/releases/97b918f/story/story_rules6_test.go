package compat

// sixthFolder holds the [sixthHomes] in a fixture.
const sixthFolder = "rules6/"

// sixthHomes are a delegate's data folders for a co-op and for its network.
var sixthHomes = []string{"valley", "ring"}

// tellSixth plays the sixth story, in which a co-op joins a network and pays a group that books by hand.
func tellSixth(l *lab) *lab {
	l.do("ring", "create", "--name", "Ring", "--as", "Valley", "--template", "network")
	l.do("valley", "create", "--name", "Valley", "--as", "Eva")
	l.up("ring")
	l.join("abacus", l.field("code", "ring", "invite"), "Abacus")
	l.down("ring", "abacus")
	code := l.field("code", "ring", "network", "show")
	l.do("valley", "vote", l.field("id", "valley", "network", "propose", code, "--max", "20", "--delegate", "Eva"), "yes")
	l.do("valley", "network", "sync")
	l.do("valley", "pay", "Abacus/00042", "2")
	l.do("valley", "network", "sync")
	l.up("ring")
	l.up("abacus")
	l.settle()
	l.do("abacus", "network", "finish", l.field("payments.0.id", "abacus", "network", "show"))
	l.settle()
	l.down("ring", "abacus")
	l.do("valley", "network", "sync")
	if status := l.field("payments.0.status", "valley", "network", "show"); status != "paid" {
		l.t.Errorf("the payment is %q", status)
	}
	return l
}
