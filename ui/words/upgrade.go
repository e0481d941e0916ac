package words

// upgrade has the messages about upgrading and succession.
var upgrade = Table{}
