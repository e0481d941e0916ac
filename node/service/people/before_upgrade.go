package people

// These commands are no new business, so they work in a co-op that must upgrade.

func (Leave) WorksBeforeUpgrade() bool                { return true }
func (TakeBackInvite) WorksBeforeUpgrade() bool       { return true }
func (RemoveHelper) WorksBeforeUpgrade() bool         { return true }
func (ObjectToLink) WorksBeforeUpgrade() bool         { return true }
func (WithdrawClassConsent) WorksBeforeUpgrade() bool { return true }

func (ErasePrivateDetails) WorksBeforeUpgrade() bool { return true }
func (EraseProfile) WorksBeforeUpgrade() bool        { return true }
func (ForgetProfile) WorksBeforeUpgrade() bool       { return true }
