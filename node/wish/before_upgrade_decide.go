package wish

// These commands are no new business, so they work in a co-op that must upgrade.

func (Vote) WorksBeforeUpgrade() bool               { return true }
func (CastBallot) WorksBeforeUpgrade() bool         { return true }
func (VoteByProxy) WorksBeforeUpgrade() bool        { return true }
func (SupportProposal) WorksBeforeUpgrade() bool    { return true }
func (CloseProposal) WorksBeforeUpgrade() bool      { return true }
func (RevokeProxy) WorksBeforeUpgrade() bool        { return true }
func (DeletePollTemplate) WorksBeforeUpgrade() bool { return true }
func (WithdrawProposal) WorksBeforeUpgrade() bool   { return true }
func (WithdrawPoll) WorksBeforeUpgrade() bool       { return true }
func (SecondChange) WorksBeforeUpgrade() bool       { return true }
