package words

// hostingWording has the sentences about the always-on node.
var hostingWording = wording{}
