package proposal

// meetingEffects are the effects that concern meetings.
var meetingEffects = map[string]effectSpec{}
