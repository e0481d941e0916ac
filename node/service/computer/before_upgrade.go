package computer

// These commands are no new business, so they work in a co-op that must upgrade.

func (RevokeDevice) WorksBeforeUpgrade() bool { return true }
func (NameSpare) WorksBeforeUpgrade() bool    { return true }
func (PassSeat) WorksBeforeUpgrade() bool     { return true }
