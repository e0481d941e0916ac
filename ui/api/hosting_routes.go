package api

// hostingCommands lists the commands for the always-on node.
var hostingCommands = []Wish{}
