package words

// audits has the messages about verifying exported records.
var audits = Table{}
