package api

// roomCommands lists the commands for votes at meetings.
var roomCommands = []Wish{}
