package market

// These commands are no new business, so they work in a co-op that must upgrade.

func (CloseListing) WorksBeforeUpgrade() bool    { return true }
func (WithdrawComment) WorksBeforeUpgrade() bool { return true }
func (Hide) WorksBeforeUpgrade() bool            { return true }
func (Erase) WorksBeforeUpgrade() bool           { return true }
func (PublishReviews) WorksBeforeUpgrade() bool  { return true }
