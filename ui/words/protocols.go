package words

// protocols has the messages about the versions of peers and sync files.
var protocols = Table{}
