package words

// tallies has the messages about vote counts and effects.
var tallies = Table{}
