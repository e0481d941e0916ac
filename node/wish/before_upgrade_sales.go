package wish

// These commands are no new business, so they work in a co-op that must upgrade.

func (copyRequest) WorksBeforeUpgrade() bool  { return true }
func (eraseRequest) WorksBeforeUpgrade() bool { return true }
