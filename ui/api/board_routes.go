package api

// boardCommands lists the commands for boards and committees.
var boardCommands = []Wish{}
