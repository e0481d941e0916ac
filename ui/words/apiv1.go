package words

// apiv1 has the messages about version 1 of the API.
var apiv1 = Table{}
