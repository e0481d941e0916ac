package node

import "coop/node/courier"

// Courier returns who writes what this node holds into files for a person to carry, and reads those of others.
func (n *Node) Courier() courier.Courier {
	return courier.Courier{Do: n.do, Ask: n.look, Stored: n.cfg.Store.Count, Now: n.cfg.Now,
		Replica: n.replica, Photos: n.photos, Names: n.photosNamed, Home: n.cfg.Home}
}
