package api

// classCommands lists the commands for classes of member.
var classCommands = []Wish{}
