package main

import (
	"fmt"
	"os"
	"path/filepath"

	"coop/cmd/coop/internal/cli"
	"coop/ui/api"
)

// millList is the price list of the demo's order.
const millList = `supplier,code,name,price,unit,case
Mill Farm,flour,Wheat flour,1.50,1 kg,6
Mill Farm,juice,Apple juice,1.20,1 l,6
`

// order plays one collective order, from the price list to the members' charges.
func (d *demo) order() {
	d.narrate(cli.Msg("7. They order from a mill, which sells cases of six. Chi would take two more bags to fill one."))
	path := filepath.Join(d.dir, "mill.csv")
	if err := os.WriteFile(path, []byte(millList), 0o600); err != nil {
		d.fail("%v", err)
	}
	id := d.run("ana", "order", "open", path, "--title", "Week 20", "--unit", "euro")[:8]
	d.equal("ana", "bo", "chi", "phone")
	d.run("bo", "order", "basket", id, "flour=2", "juice=4")
	d.run("chi", "order", "basket", id, "flour=2+2", "juice=2")
	d.equal("ana", "bo", "chi", "phone")
	d.run("ana", "order", "close", id)
	d.equal("ana", "bo", "chi", "phone")

	d.remark(cli.Msg("One bottle is missing from the delivery. Everyone pays for what they get:"))
	d.run("ana", "order", "deliver", id, "juice=5")
	d.run("ana", "order", "settle", id, "--yes")
	d.equal("ana", "bo", "chi", "phone")
	var settled api.OrderA
	d.read("chi", &settled, "order", "show", id, "--list", "members")
	if len(settled.Members) != 2 {
		d.fail("the order charged %d members, not two", len(settled.Members))
	}
	for _, m := range settled.Members {
		fmt.Fprintf(d.out, "      %-9s %s\n", m.Who.Name, d.t.Amount(m.Charge, "euro"))
	}
}
