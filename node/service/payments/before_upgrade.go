package payments

// These commands are no new business, so they work in a co-op that must upgrade.

func (Accept) WorksBeforeUpgrade() bool        { return true }
func (AcceptSlips) WorksBeforeUpgrade() bool   { return true }
func (Decline) WorksBeforeUpgrade() bool       { return true }
func (Cancel) WorksBeforeUpgrade() bool        { return true }
func (AcceptByHand) WorksBeforeUpgrade() bool  { return true }
func (CloseRound) WorksBeforeUpgrade() bool    { return true }
func (CancelExpense) WorksBeforeUpgrade() bool { return true }
func (CancelBill) WorksBeforeUpgrade() bool    { return true }
