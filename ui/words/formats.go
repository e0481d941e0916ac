package words

// formats has the messages about the versions of stored data.
var formats = Table{}
