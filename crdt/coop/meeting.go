package coop

// meetingRules is the [module] for meetings.
type meetingRules struct{ noRules }
