package api

// helperCommands lists the commands for acting for someone else.
var helperCommands = []Wish{}
