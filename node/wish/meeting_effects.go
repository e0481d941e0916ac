package wish

// meetingEffects describes the effects that concern meetings.
var meetingEffects []effectSpec
