package wish

// This command is no new business, so it works in a co-op that must upgrade.

func (LeaveShift) WorksBeforeUpgrade() bool { return true }
