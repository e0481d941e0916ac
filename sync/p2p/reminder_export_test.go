package p2p

// TakeForAlwaysOn acts as if other had answered with the certificate for the always-on node's name.
func (n *Net) TakeForAlwaysOn(other *Net) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.alwaysOn.identified = other.host.ID()
}
